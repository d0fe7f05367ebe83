#!/usr/bin/perl
# quotable ROOM: passes on a few lines of a service's log, without secrets. With ROOM/hide-names, also without users' file names.
use strict;
my $room = shift;

sub each_line {
  my ($path, $take) = @_;
  open(my $file, '<', $path) or return;
  while (my $line = <$file>) { $take->($line) }
}

# Of a line in JSON, the rest is bookkeeping that would crowd out the reason.
my $text = join '', map { /^\{/ ? (join(': ', /"(?:message|msg|error|err)":\s*"((?:[^"\\]|\\.)*)"/g) || $_) . "\n" : $_ } <STDIN>;
$text =~ s/\e\[[0-9;]*m//g;

my @secrets;
each_line("$room/environment", sub { push @secrets, $_[0] =~ /=["']?([^\/"'].{3,}?)["']?\s*$/ });
$text =~ s{://[^/\s]*@}{://***@}g;
$text =~ s/\Q$_\E/***/g for sort { length $b <=> length $a } @secrets;
$text =~ s/((?:password|secret|token|_key)["']?[ ]*[:=][ ]*)\S+/$1***/gi;

if (-e "$room/hide-names") {
  $text =~ s{((?:/[^/\s"':]+){3}/)[^"'\n]*?(?=: |["']|$)}{$1***}gm;
  my %names;
  opendir(my $folder, $room) or die "$room: $!\n";
  each_line("$room/$_", sub {
    my ($encoded) = $_[0] =~ m{([^/ \n]+)/?$} or return;
    $names{$_} = 1 for grep { length > 3 && index($text, $_) >= 0 } $encoded, $encoded =~ s/%(..)/chr hex $1/ger;
  }) for grep { /^stock-/ } readdir $folder;
  $text =~ s/(?<!\w)\Q$_\E(?!\w)/***/g for sort { length $b <=> length $a } keys %names;
}
print join(' | ', grep { /\S/ } split /\n/, $text), "\n";
