# memory_hog: holds as much memory as keeps the given percentage of MemTotal in use, whatever others do.
my ($level, $confirmed) = @ARGV;
# A node that is all but full may stop answering, so the last two points wait until the fault is confirmed.
my $to = $level > 96 ? $level - 2 : $level;
my @held;
my $piece = 1 << 20;
sub kb {
  my %kb;
  open(my $f, "<", "/proc/meminfo") or die;
  while (<$f>) { $kb{$1} = $2 if /^(\w+):\s+(\d+)/ }
  return %kb;
}
while (1) {
  if ($to < $level && -e $confirmed) { select undef, undef, undef, 0.3; $to = $level }
  my %kb = kb();
  my $more = int(($kb{MemAvailable} - $kb{MemTotal} * (100 - $to) / 100) / 1024);
  $more = 64 if $more > 64;
  if ($more > 0) { push @held, "e" x $piece for 1 .. $more }
  elsif ($more < -4) { for (1 .. -$more) { pop @held } }
  select undef, undef, undef, 0.1;
}
