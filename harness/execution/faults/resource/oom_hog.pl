# oom_hog: takes memory until the kernel has killed somebody, and then lets go of all of it.
my ($seen, $before) = @ARGV;
my @held;
$SIG{ALRM} = sub { exit 1 };
alarm 60;
open(my $f, "<", "/proc/vmstat") or die;
sub kills { sysseek($f, 0, 0); my ($all, $part) = ("", ""); $all .= $part while sysread($f, $part, 65536); $all =~ /^oom_kill (\d+)/m ? $1 : die }
while (1) {
  push @held, "e" x (1 << 20);
  next if kills() == $before;
  @held = ();
  open(my $note, ">", $seen) or die;
  print $note "seen\n";
  close $note;
  exit 0;
}
