#!/usr/bin/perl
# damaged FOLDER MARK: of the paths on stdin, each ended by a NUL, prints those that hold only zeros,
# and then those that were empty already when the file MARK was made.
use strict;
my ($folder, $mark) = @ARGV;
my $marked_at = (stat $mark)[9] // die "$mark: $!\n";
my $most_lines = 500;

sub has_only_zeros {
  open(my $file, '<:raw', $_[0]) or die "$_[0]: $!\n";
  while (read($file, my $piece, 65536)) { return 0 if $piece =~ /[^\0]/ }
  return 1;
}

my (@zeros, @empty);
$/ = "\0";
while (my $path = <STDIN>) {
  chomp $path;
  my ($bytes, $changed_at) = (lstat $path)[7, 10];
  next if !defined $bytes;  # the service on the copy has removed it
  my $name = substr($path, length $folder) =~ s/[\x00-\x1f]/?/gr;
  if ($bytes == 0) {
    push @empty, "empty\t0\t$name\n" if $changed_at <= $marked_at;
  } elsif (has_only_zeros($path)) {
    push @zeros, "zeros\t$bytes\t$name\n";
  }
}
my @all = (sort(@zeros), sort(@empty));
my @left_out = splice(@all, @all < $most_lines ? @all : $most_lines);
print @all;
print "and ", scalar @left_out, " more\n" if @left_out;
