// schedule: a heap of due slots, and a thread that sleeps to absolute times.
#include "probes/schedule.h"

#include <sched.h>
#include <sys/prctl.h>

#include <queue>

namespace ernstfall {
namespace {

// Without this the kernel may wake us 50 us late to save power. Real-time priority is a bonus that
// an ordinary user does not get; the lowest one is enough to go before everything that is not.
void ask_for_punctuality() {
  if (Simulator::current != nullptr)
    return;  // its one thread never sleeps, and would starve others
  (void)prctl(PR_SET_TIMERSLACK, 1000UL, 0UL, 0UL, 0UL);
  sched_param priority{};
  priority.sched_priority = sched_get_priority_min(SCHED_FIFO);
  (void)sched_setscheduler(0, SCHED_FIFO | SCHED_RESET_ON_FORK, &priority);
}

void follow_schedule(const RunClock& clock, const std::vector<ScheduledTask>& tasks,
                     const std::stop_token& stop) {
  ask_for_punctuality();
  using DueTask =
      std::pair<TimeNs, std::size_t>;  // of two that are due together, the first task wins
  std::priority_queue<DueTask, std::vector<DueTask>, std::greater<>> slots;
  const TimeNs begin = clock.now();
  for (std::size_t i = 0; i < tasks.size(); ++i) slots.push({begin, i});
  while (!slots.empty() && sleep_until(Deadline::at(clock.steady(slots.top().first)), stop)) {
    const auto [due, index] = slots.top();
    slots.pop();
    const ScheduledTask& task = tasks[index];
    const TimeNs now = clock.now();
    if (now - due > task.period.count())
      task.missed(due, now);
    else
      task.fire(due);
    slots.push({due + task.period.count(), index});
  }
}

}  // namespace

Result<Thread> start_schedule(const RunClock& clock, std::vector<ScheduledTask> tasks) {
  for (const ScheduledTask& task : tasks)
    if (task.period <= Nanos::zero())
      return fail(Errc::internal, "a task needs a period of at least one nanosecond");
  return start_thread("for the schedule",
                      std::bind_front(follow_schedule, clock, std::move(tasks)));
}

}  // namespace ernstfall
