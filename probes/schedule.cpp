// schedule: a heap of due slots, and a thread that sleeps to absolute times.
#include "probes/schedule.h"

#include <sched.h>
#include <sys/prctl.h>

#include <queue>

namespace ernstfall {
namespace {

struct DueTask {
  TimeNs due = 0;
  std::size_t task = 0;
  // std::priority_queue has the largest on top; the first task of two that are due together wins.
  bool operator<(const DueTask& other) const {
    return due != other.due ? due > other.due : task > other.task;
  }
};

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
  std::priority_queue<DueTask> slots;
  const TimeNs begin = clock.now();
  for (std::size_t i = 0; i < tasks.size(); ++i) slots.push({begin, i});
  while (!slots.empty() && sleep_until(Deadline::at(clock.steady(slots.top().due)), stop)) {
    const DueTask slot = slots.top();
    slots.pop();
    const ScheduledTask& task = tasks[slot.task];
    const TimeNs now = clock.now();
    if (now - slot.due > task.period.count())
      task.missed(slot.due, now);
    else
      task.fire(slot.due);
    slots.push({slot.due + task.period.count(), slot.task});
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
