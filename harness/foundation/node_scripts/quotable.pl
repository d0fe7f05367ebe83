#!/usr/bin/perl
# quotable ROOM [whole]: passes on a few lines of a service's log as one, without secrets. With
# ROOM/hide-names, also without users' file names. With `whole`, the lines keep their form.
# The service's variables come from ROOM/environment or from $ERNSTFALL_ENVIRONMENT, one a line.
use strict;
my ($room, $is_whole) = @ARGV;

sub each_line {
  my ($path, $take) = @_;
  open(my $file, '<', $path) or return;
  while (my $line = <$file>) { $take->($line) }
}

# Of a line in JSON, the rest is bookkeeping that would crowd out the reason.
my $text = join '', map { !$is_whole && /^\{/ ? (join(': ', /"(?:message|msg|error|err)":\s*"((?:[^"\\]|\\.)*)"/g) || $_) . "\n" : $_ } <STDIN>;
$text =~ s/\e\[[0-9;]*m//g;

my @secrets;
my $take_value = sub { push @secrets, $_[0] =~ /=["']?([^\/"'].{3,}?)["']?\s*$/ };
each_line("$room/environment", $take_value);
$take_value->($_) for split /\n/, $ENV{ERNSTFALL_ENVIRONMENT} // '';
# Masking a log level or a switch would only garble the log.
@secrets = grep { !/^(?:true|false|trace|debug|info|warn|warning|error)$/i } @secrets;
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
my @lines = grep { /\S/ } split /\n/, $text;
# Two lines in JSON may have differed only in their bookkeeping.
my %said;
print $is_whole ? join("\n", @lines) : join(' | ', grep { !$said{$_}++ } @lines), "\n";
