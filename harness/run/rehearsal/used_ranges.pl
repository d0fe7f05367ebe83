#!/usr/bin/perl
# used_ranges DEVICE SIZE MOUNT BUDGET: prints OFFSET:BYTES for the parts of the device that its file system uses, from a random
# place on until the budget is spent, then "all" or "part". Free space may differ between good replicas, after a discard.
use strict;
my ($device, $size, $mount, $budget) = @ARGV;
my ($piece, $ranges_left) = (4 << 20, 4096);

# By ioctl_getfsmap(2). None where the file system does not say, or does not lie right on the device.
sub free_extents {
  open(my $folder, '<', $mount) or return;
  return if (stat $folder)[0] != (stat $device)[6];
  my ($low, @free) = ("\0" x 64);
  while (1) {
    my $map = pack('L4 x48', 0, 0, 1024, 0) . $low . "\xff" x 32 . "\0" x (32 + 64 * 1024);
    ioctl($folder, 0xC0C0583B, $map) or return;
    my $count = unpack('x12 L', $map) or return @free;
    for my $index (0 .. $count - 1) {
      $low = substr($map, 192 + 64 * $index, 64);
      my ($flags, $at, $owner, $length) = unpack('x4 L Q Q x8 Q', $low);
      push @free, [$at, $at + $length] if $flags & 0x10 && $owner == 1;
      return @free if $flags & 0x20;
    }
  }
}

my ($at, @used) = (0);
for my $free (free_extents(), [$size, $size]) {
  for (; $at < $free->[0]; $at += $piece) {
    push @used, [$at, $at + $piece < $free->[0] ? $piece : $free->[0] - $at];
  }
  $at = $free->[1];
}
push @used, splice(@used, 0, rand @used);
while (@used && $budget > 0 && $ranges_left--) {
  my $range = shift @used;
  print "$range->[0]:$range->[1]\n";
  $budget -= $range->[1];
}
print @used ? "part\n" : "all\n";
