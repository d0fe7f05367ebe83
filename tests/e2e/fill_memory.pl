# fill_memory FILE PERCENT: grows a file in a tmpfs whenever less than that share of the memory is in use.
# It frees the memory by itself after 150 s, because the node may stop answering meanwhile.
use strict;
my ($path, $percent) = @ARGV;
open(my $fill, ">", $path) or die "$path: $!";
unlink $path;
alarm 150;
sleep 2;
while (1) {
  open(my $info, "<", "/proc/meminfo") or die;
  my %kib = map { /^(\w+): +(\d+)/ } <$info>;
  if ($kib{MemAvailable} > $kib{MemTotal} * (100 - $percent) / 100) { syswrite $fill, "x" x 262144 }
  else { select undef, undef, undef, 0.1 }
}
