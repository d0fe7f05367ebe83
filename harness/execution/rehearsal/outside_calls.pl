#!/usr/bin/perl
# outside_calls FILE NODE: notes the names that are looked up in a private network, and the addresses that refuse a connection.
# Every address is local there, so raw sockets see both. Returns once it listens.
use strict;
use Socket;
my ($file, $node) = @ARGV;
socket(my $tcp, AF_INET, SOCK_RAW, 6) and socket(my $udp, AF_INET, SOCK_RAW, 17) or die "raw socket: $!\n";
open(my $notes, '>', $file) or die "$file: $!\n";
exit if fork;

my %noted;
sub note {
  my ($whom) = @_;
  syswrite($notes, "$whom\n") if keys %noted < 1000 && !$noted{$whom}++;
}

my $both = '';
vec($both, fileno $_, 1) = 1 for $tcp, $udp;
while (select(my $ready = $both, undef, undef, undef)) {
  for my $socket (grep { vec($ready, fileno $_, 1) } $tcp, $udp) {
    sysread($socket, my $packet, 512) or next;
    my $source = inet_ntoa(substr($packet, 12, 4));
    my $payload = substr($packet, (ord($packet) & 15) * 4);
    my ($from_port, $to_port, $sequence, $flags) = unpack('n n N x5 C', $payload . "\0" x 14);
    if ($socket == $tcp) {
      my $refuses = $flags & 4 && $sequence == 0;
      note("$source:$from_port") if $refuses && $source !~ /^127\./;
    } elsif ($to_port == 53) {
      my ($question) = unpack('x20 Z*', $payload . "\0" x 20);
      my $name = join('.', unpack('(C/a)*', $question)) =~ tr/A-Za-z0-9._-//cdr;
      note($name) if $name !~ /^(\Q$node\E|localhost)(\.|$)|\.arpa$|^$/i;
    }
  }
}
