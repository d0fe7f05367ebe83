#!/usr/bin/perl
# listen MARK ADDRESS PORT...: sends each request back, as HTTP, so that it also passes a proxy.
# Returns once it listens.
use strict;
use IO::Socket::IP;
my ($mark, $address, @ports) = @ARGV;
$SIG{CHLD} = 'IGNORE';

sub answer {
  my ($client) = @_;
  alarm 60;
  local $/ = "\r\n\r\n";
  my $body = <$client> . "end of $mark";
  print $client "HTTP/1.0 200 OK\r\nContent-Length: ", length $body, "\r\n\r\n", $body;
  exit;
}

for my $port (@ports) {
  my $server = IO::Socket::IP->new(LocalHost => $address, LocalPort => $port, Listen => 8)
    or die "port $port: $@\n";
  next if fork;
  while (my $client = $server->accept) { fork or answer($client) }
  exit;
}
