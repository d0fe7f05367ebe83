# watch: sends packets of our own through a queue and reads them behind it, on the device that they are led through, and
# those that come in also before it. Prints for every packet seen: arrived|out|in NUMBER whole|damaged.
use strict;
use Socket qw(:DEFAULT :addrinfo inet_pton pack_sockaddr_in6 AF_INET6 MSG_DONTWAIT);
my ($token, $count, $port, $wait, $out, $in, $devices, @peers) = @ARGV;
my ($mark, $repeats) = ("ernstfall$token", 32);
my @taps;
sub tap {
  my ($device, $way) = @_;
  open(my $file, "<", "/sys/class/net/$device/ifindex") or return;
  my $index = <$file> + 0;
  socket(my $socket, 17, SOCK_DGRAM, 0) or die "no packet socket: $!\n";
  setsockopt($socket, SOL_SOCKET, 33, pack("i", 1 << 23));
  bind($socket, pack("S n l S C C a8", 17, 3, $index, 0, 0, 0, "")) or die "$device cannot be watched: $!\n";
  push @taps, [$socket, $way];
}
tap($_, "arrived") for split " ", $devices;
tap($out, "out");
tap($in, "in");
sub look {
  for my $tap (@taps) {
    my ($socket, $way) = @$tap;
    for (1 .. 20000) {
      my $from = recv($socket, my $packet, 65536, MSG_DONTWAIT);
      last unless defined $from;
      next if $way eq "arrived" && (unpack "S n l S C", $from)[4] == 4;
      my %seen;
      $seen{$1}++ while $packet =~ /$mark(\d{5})/g;
      my ($number) = sort { $seen{$b} <=> $seen{$a} || $a cmp $b } keys %seen;
      next unless defined $number;
      print "$way ", $number + 0, index($packet, "$mark$number" x $repeats) >= 0 ? " whole" : " damaged", "\n";
    }
  }
}
sub checksum {
  my $sum = unpack "%32n*", $_[0];
  $sum = ($sum >> 16) + ($sum & 0xffff) for 1 .. 2;
  return ~$sum & 0xffff;
}
my $number = 0;
for my $peer (@peers) {
  my ($address, $zone) = split /%/, $peer;
  my $six = $address =~ /:/;
  my $scope = 0;
  if ($zone && open(my $file, "<", "/sys/class/net/$zone/ifindex")) { $scope = <$file> + 0 }
  my $to = $six ? pack_sockaddr_in6($port, inet_pton(AF_INET6, $address), $scope) : pack_sockaddr_in($port, inet_aton($address));
  my ($kind, $protocol) = $port ? (SOCK_DGRAM, 17) : (SOCK_RAW, $six ? 58 : 1);
  socket(my $socket, $six ? AF_INET6 : AF_INET, $kind, $protocol) or die "no socket to $peer: $!\n";
  for my $n (1 .. $count) {
    my $packet = sprintf("%s%05d", $mark, ++$number) x $repeats;
    if (!$port) {
      my @head = ($six ? 128 : 8, 0, 0, $$ & 0xffff, $number & 0xffff);
      # The kernel sums up ICMP of version 6 only.
      $head[2] = checksum(pack("C C n n n a*", @head, $packet)) unless $six;
      $packet = pack("C C n n n a*", @head, $packet);
    }
    send($socket, $packet, 0, $to);
    next if $n % 20;
    select undef, undef, undef, 0.02;
    look();
  }
  for (1 .. $wait * 50) { select undef, undef, undef, 0.02; look() }
}
