# processes_guard: lowers the limit of tasks, and puts it back when it is ended or its time is over.
my ($file, $was, $ours, $seconds, $noted) = @ARGV;
sub put { open(my $f, ">", $file) or return; print $f $_[0]; close $f }
sub now { open(my $f, "<", $file) or return ""; my $n = <$f>; chomp $n; $n }
sub back { put($was) if now() eq $ours; exit 0 }
$SIG{TERM} = $SIG{INT} = \&back;
open(my $note, ">", "$noted.new") or die; print $note $ours; close $note; rename "$noted.new", $noted or die;
put($ours);
select undef, undef, undef, $seconds;
back();
