#!/usr/bin/perl
# writing_service FOLDER: a web service on port 9200 that stores each body under its path's name, and never flushes.
# A request waits while the file that its header X-Wait names exists. With X-Early, the status is sent before that.
# The answer repeats the header baggage.
use strict;
use warnings;
use IO::Socket::IP;

my ($folder) = @ARGV;
$SIG{CHLD} = 'IGNORE';
my $listener = IO::Socket::IP->new(LocalHost => '::', LocalPort => 9200, V6Only => 0, Listen => 100, ReuseAddr => 1) or die "$!\n";
while (1) {
  my $client = $listener->accept or next;
  next if fork;
  my $head = do { local $/ = "\r\n\r\n"; <$client> } // exit;
  my ($method, $name) = $head =~ m{^(\w+) /(\w*)};
  my $status = $name eq 'forbidden' ? '403 Forbidden' : '200 OK';
  my $answer = "HTTP/1.1 $status\r\nContent-Length: 3\r\nConnection: close\r\n" . join('', $head =~ /^(baggage: .*\n)/mig) . "\r\n";
  print {$client} substr($answer, 0, length $answer, '') if $head =~ /^X-Early:/mi;
  if (my ($flag) = $head =~ /^X-Wait: (\S+)/mi) {
    mkdir "$flag.arrived";
    select undef, undef, undef, 0.05 while -e $flag;
  }
  my ($left) = $head =~ /^Content-Length: (\d+)/mi;
  if ($left) {
    open my $file, '>', "$folder/$name" or die "$!\n";
    while ($left > 0 and my $got = read $client, my $piece, $left < 4096 ? $left : 4096) {
      syswrite $file, $piece;
      $left -= $got;
    }
  }
  print {$client} $answer, "ok\n";
  exit;
}
