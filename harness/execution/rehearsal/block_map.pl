#!/usr/bin/perl
# block_map DEVICE SIZE MOUNT QUESTION...: what the file system at MOUNT keeps where on DEVICE. Only blocks in use are
# compared: good replicas differ elsewhere after a discard, or if the first sync was skipped.
#   used FROM UNTIL BYTES          OFFSET:BYTES of about BYTES in use, then "NEXT-OFFSET SIZE ALL-BYTES-IN-USE"
#   owners SECONDS OFFSET:BYTES... "OFFSET:BYTES:FILE" for the parts that hold data; FILE is empty where none was found
use strict;
use Fcntl qw(O_RDONLY O_NOFOLLOW O_NONBLOCK);
my ($device, $size, $mount, $question, @arguments) = @ARGV;
my ($FS_IOC_GETFSMAP, $FS_IOC_FIEMAP, $most_extents) = (0xC0C0583B, 0xC020660B, 2048);
my $own = (stat $mount)[0] // die "$mount: $!\n";

sub min { $_[0] < $_[1] ? $_[0] : $_[1] }
sub max { $_[0] > $_[1] ? $_[0] : $_[1] }
sub output_of { open(my $out, '-|', @_) or return; <$out> }

# Where the file system begins on the device; undefined if it does not lie there in one piece, as btrfs does not.
my ($source) = map { /(\S+)/ } output_of(qw(findmnt -nfv -o SOURCE --mountpoint), $mount);
my $shift;
if ($own == (stat $device)[6]) {
  $shift = 0;
} elsif ($own == (stat $source)[6]) {
  my @table = output_of(qw(dmsetup table), $source);
  $shift = 512 * $1 if @table == 1 && $table[0] =~ /^0 \d+ crypt \S+ \S+ \d+ \S+ (\d+)(?!.*integrity)/;
}

# Calls back with each stretch between FROM and UNTIL that is not known to be free, until that returns false.
sub each_used {
  my ($at, $until, $take) = @_;
  my $folder;
  my $low = defined $shift && open($folder, '<', $mount) && pack('L x4 Q x48', $own, max($at - $shift, 0));
  while ($low && $at < $until) {
    my $map = pack('L4 x48', 0, 0, 1024, 0) . $low . pack('L', $own) . "\xff" x 28 . "\0" x (32 + 64 * 1024);
    ioctl($folder, $FS_IOC_GETFSMAP, $map) or last;
    my $count = unpack('x12 L', $map) or last;
    for my $index (0 .. $count - 1) {
      $low = substr($map, 192 + 64 * $index, 64);
      my ($flags, $begin, $owner, $length) = unpack('x4 L Q Q x8 Q', $low);
      $begin += $shift;
      if ($flags & 0x10 && $owner == 1 && $at < $until) {
        $take->($at, min($begin, $until)) or return if $begin > $at;
        $at = max($at, $begin + $length);
      }
      undef $low, last if $flags & 0x20;
    }
  }
  $take->($at, $until) if $at < $until;
}

sub list_used {
  my ($from, $until, $left) = @_;
  $until = min($until, $size);
  my ($next, $extents) = ($until, 0);
  each_used($from, $until, sub {
    my ($begin, $end) = @_;
    my $bytes = min($end - $begin, $left);
    print "$begin:$bytes\n";
    $left -= $bytes;
    return 1 if $left > 0 && ++$extents < $most_extents;
    $next = $begin + $bytes;
    return 0;
  });
  my ($free, $block) = map { split } output_of('stat', '-f', '-c', '%f %S', $mount);
  printf "%d %d %d\n", $next, $size, defined $shift ? $size - $free * $block : $size;
}

# [BEGIN, END] of what nobody has claimed yet, in order.
my @open;
# Takes a stretch out of @open, and returns the parts that were in it.
sub claim {
  my ($begin, $end) = @_;
  return if !@open || $end <= $open[0][0] || $begin >= $open[-1][1];
  my ($low, $high, @taken) = (0, scalar @open);
  while ($low < $high) {
    my $middle = ($low + $high) >> 1;
    if ($open[$middle][1] <= $begin) { $low = $middle + 1 } else { $high = $middle }
  }
  while ($low < @open && $open[$low][0] < $end) {
    my ($from, $until) = @{ $open[$low] };
    push @taken, [max($from, $begin), min($until, $end)];
    my @rest = grep { $_->[0] < $_->[1] } [$from, $begin], [$end, $until];
    splice(@open, $low, 1, @rest);
    $low += @rest;
  }
  return @taken;
}

# ext4 reports blocks as used that it has only set aside in memory.
sub drop_free_on_disk {
  my $block;
  for (output_of('sh', '-c', 'exec dumpe2fs "$1" 2>/dev/null', 'sh', $source)) {
    $block = $1 if /^Block size: +(\d+)/;
    return if /^Filesystem features:.*bigalloc/;
    next unless /^ +Free blocks: (.*)/;
    for my $range (split /, /, $1) {
      my ($first, $last) = split /-/, $range;
      claim($shift + $first * $block, $shift + (($last // $first) + 1) * $block);
    }
  }
}

my $named = 0;
sub claim_for_file {
  my ($path) = @_;
  sysopen(my $file, $path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK) or return;
  my $name = $path =~ tr/\x00-\x1f\x7f/?/r;
  for (my $from = 0;;) {
    my $map = pack('Q q L4', $from, -1, 0, 0, 64, 0) . "\0" x (56 * 64);
    ioctl($file, $FS_IOC_FIEMAP, $map) or return;
    my $count = unpack('x20 L', $map) or return;
    for my $index (0 .. $count - 1) {
      my ($logical, $physical, $length, $flags) = unpack('Q3 x16 L', substr($map, 32 + 56 * $index, 56));
      my ($is_last, $has_no_block, $is_unwritten) = ($flags & 1, $flags & 0x102, $flags & 0x800);
      for my $part ($has_no_block ? () : claim($shift + $physical, $shift + $physical + $length)) {
        next if $is_unwritten;
        printf "%d:%d:%s\n", $part->[0], $part->[1] - $part->[0], $name;
        ++$named;
      }
      return if $is_last;
      $from = $logical + $length;
    }
  }
}

sub list_owners {
  my ($seconds, @ranges) = @_;
  for my $range (@ranges) {
    my ($offset, $bytes) = split /:/, $range;
    each_used($offset, min($offset + $bytes, $size), sub { push @open, [@_] });
  }
  drop_free_on_disk() if defined $shift;
  my ($limit, @folders) = (time + $seconds, defined $shift ? $mount : ());
  while (@folders && @open && $named < $most_extents && time < $limit) {
    my $folder = pop @folders;
    claim_for_file($folder);
    opendir(my $entries, $folder) or next;
    while (@open && $named < $most_extents && time < $limit && defined(my $entry = readdir $entries)) {
      next if $entry =~ /^\.\.?\z/ || ((lstat "$folder/$entry")[0] // -1) != $own;
      if (-d _) { push @folders, "$folder/$entry" } elsif (-f _) { claim_for_file("$folder/$entry") }
    }
  }
  printf "%d:%d:\n", $_->[0], $_->[1] - $_->[0] for @open;
  print "end\n";
}

$question eq 'used' ? list_used(@arguments) : list_owners(@arguments);
