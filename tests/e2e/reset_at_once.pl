# reset_at_once: for a lab's node only. Many processes reset it, and each interrupts the one before with a higher priority.
use strict;
use warnings;

system('grep', '-qF', 'lab.root=', '/proc/cmdline') == 0 or die "this is no node of a lab\n";

my ($sched_setscheduler, $sched_fifo) = (144, 1);
pipe my $start, my $hold or die "pipe: $!";
for my $priority (1 .. 40) {
  next if fork;
  close $hold;
  open my $trigger, '>', '/proc/sysrq-trigger' or die "sysrq: $!";
  syscall($sched_setscheduler, 0, $sched_fifo, my $parameter = pack 'i', $priority) == 0 or die "priority: $!";
  sysread $start, my $nothing, 1;
  select undef, undef, undef, 0.1 + $priority * 0.0004;
  syswrite $trigger, 'b';
  exit;
}
sleep 2;
close $hold;
wait;
