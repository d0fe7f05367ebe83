#!/usr/bin/perl
# hash_pieces DISK SECONDS PIECE...: prints one SHA-256 for each piece, which is OFFSET:BYTES,OFFSET:BYTES... Begins no further
# piece after SECONDS, unless that is 0.
use strict;
use Fcntl qw(O_RDONLY O_DIRECT);
my ($path, $seconds, @pieces) = @ARGV;
my ($chunk, $F_SETPIPE_SZ, $EIO) = (1 << 20, 1031, 5);

# DRBD writes below the page cache of its disk. Direct I/O needs a buffer that begins with a page.
sysopen(my $disk, $path, O_RDONLY | O_DIRECT) or die "$path: $!\n";
my $buffer = "\0" x ($chunk + 8192);
vec($buffer, 0, 8) = 0;
my $start = -unpack('L!', pack('p', $buffer)) & 4095;

sub copy_extent {
  my ($hash, $offset, $left) = @_;
  sysseek($disk, $offset, 0) or die "$path: $!\n";
  while ($left > 0) {
    my $read = sysread($disk, $buffer, $left < $chunk ? $left : $chunk, $start);
    # A bad sector is a difference, and is narrowed down like one.
    return syswrite($hash, `cat /proc/sys/kernel/random/boot_id`) if !defined $read && $! == $EIO;
    $read or die "$path at byte $offset: ", defined $read ? 'it ends there' : $!, "\n";
    syswrite($hash, $buffer, $read, $start) == $read or die "sha256sum: $!\n";
    $left -= $read;
  }
}

my $limit = time + $seconds;
for my $piece (@pieces) {
  open(my $hash, '|-', 'sha256sum') or die "sha256sum: $!\n";
  fcntl($hash, $F_SETPIPE_SZ, $chunk); # the disk then works while the last chunk is hashed
  copy_extent($hash, split /:/) for split /,/, $piece;
  close $hash or die "sha256sum failed\n";
  last if $seconds && time >= $limit;
}
