#!/usr/bin/perl
# connect MARK SECONDS KIND HOST PORT RESOLVER: prints "works", or what went wrong three times.
# connections.h describes the kinds.
use strict;
use IO::Socket::IP;
use Socket;
my ($mark, $seconds, $kind, $host, $port, $resolver) = @ARGV;
our $awaited = 'answer';
$SIG{ALRM} = sub { die "no $awaited within $seconds s\n" };
$SIG{PIPE} = 'IGNORE';

sub open_socket { IO::Socket::IP->new(PeerHost => $_[0], PeerPort => $_[1], Proto => $_[2]) }

sub ask_dns {
  my ($server, $name) = @_;
  local $awaited = 'answer from DNS';
  my $socket = open_socket($server, 53, 'udp') or die "$!\n";
  my $question = pack('(C/a)*', split /\./, $name) . pack('x n2', 1, 1);
  send($socket, pack('n6', $$ & 0xffff, 0x100, 1, 0, 0, 0) . $question, 0);
  sysread($socket, my $answer, 4096) or die "DNS: $!\n";
  return $answer;
}

sub address {
  return $host if !$resolver || $host =~ /^[0-9.]+$|:/;
  ask_dns($resolver, $host) =~ /\0\x01\0\x01.{4}\0\x04(.{4})/s or die "DNS gives no address\n";
  return inet_ntoa($1);
}

sub connect_tcp { open_socket(address(), $port, 'tcp') or die "$!\n" }

sub echo {
  my $padding = 'x' x $_[0];
  my $socket = connect_tcp();
  print $socket "GET /$mark HTTP/1.0\r\nX-Padding: $padding\r\n\r\n";
  local $/ = "end of $mark";
  my $answer = <$socket>;
  die 'something else answers: ', $answer =~ /^([ -~]{1,60})/, "\n" unless chomp $answer;
}

# A firewall's rejection looks like a closed port, except that no TCP packet comes back.
sub knock {
  my $address = address();
  my $is_v6 = $address =~ /:/;
  socket(my $raw, $is_v6 ? AF_INET6 : AF_INET, SOCK_RAW, 6) or die "raw socket: $!\n";
  return if open_socket($address, $port, 'tcp');
  die "$!\n" unless $!{ECONNREFUSED};
  while (defined recv($raw, my $packet, 128, MSG_DONTWAIT)) {
    my $segment = substr($packet, $is_v6 ? 0 : ord($packet) % 16 * 4);
    my ($from_port, $flags) = unpack('n x11 C', $segment);
    return if $from_port == $port && $flags & 4;
  }
  die "a firewall rejects it\n";
}

my %tries = (
  open => \&connect_tcp,
  knock => \&knock,
  dns => sub { ask_dns($host, 'kubernetes.default.svc.cluster.local') },
  echo => sub {
    echo(1);
    alarm $seconds;
    local $awaited = 'answer to full-sized packets (small ones pass, so check the MTU)';
    echo(30000);
  });
my $result;
for my $attempt (1 .. 3) {
  alarm $seconds;
  $result = eval { $tries{$kind}->(); "works\n" } // $@;
  alarm 0;
  last if $result eq "works\n" || $attempt == 3;
  sleep $seconds / 2;
}
print $result;
