#!/usr/bin/perl
# reason LOG HARMLESS-LOG [first]: prints the two lines of a service's log that most likely say why it failed. What the service also
# logged while it worked, in the second file, explains nothing. With `first` it prints only the first
# error, which is the cause if the second file is of the same version.
use strict;

# Times, ids and line numbers differ from start to start.
sub gist { $_[0] =~ s/\w*\d\w*//gr =~ s/\s+$//r }
my %harmless;
if (open(my $earlier, '<', $ARGV[1])) { $harmless{gist($_)} = 1 while <$earlier> }

my (@fatal, @after_json, @errors, @last, $has_json, $first);
open(my $log, '<', $ARGV[0]) or exit;
while (<$log>) {
  chomp;
  ($has_json, @after_json) = (1) if /^\{/;
  next if !/\S/ || $harmless{gist($_)};
  @last = ($last[-1] // (), $_);
  next if /"level":\s*"(?:trace|debug|info)"/i;
  my $is_fatal = /fatal|panic/i;
  my $is_error = /error|fail|cannot|could not|no such/i && !/connect to .*bus|world-inaccessible/;
  push @fatal, $_ if @fatal < 2 && $is_fatal;
  push @errors, $_ if @errors < 2 && $is_error;
  my $only_warns = /"level":\s*"warn/i && !/"(?:message|msg)":\s*"\s*error\b/i;
  $first //= $_ if ($is_fatal || $is_error) && !$only_warns;
  # A program that logs JSON, as OpenCloud does, prints the reason for its exit as plain text.
  push @after_json, $_ if @after_json < 2 && $has_json && !/^\{/;
}
if ($ARGV[2]) {
  print "$first\n" if defined $first;
  exit;
}
my %said;  # each start may log the same
my @reason = @fatal ? @fatal : @after_json ? @after_json : @errors ? @errors : @last;
print "$_\n" for grep { !$said{gist($_)}++ } @reason;
