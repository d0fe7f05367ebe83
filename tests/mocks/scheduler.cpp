// scheduler: a stack for each thread, and swapcontext(3) between them.
#include "tests/mocks/scheduler.h"

#include <sys/file.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <limits>
#include <utility>

#ifdef __SANITIZE_ADDRESS__
#include <sanitizer/common_interface_defs.h>
#include <sanitizer/lsan_interface.h>
#define TELL_SANITIZER(call) __sanitizer_##call
#else
#define TELL_SANITIZER(call)
#endif
#ifdef __SANITIZE_THREAD__
#include <sanitizer/tsan_interface.h>
#endif

namespace ernstfall::sim {
namespace {

constexpr std::size_t kStackBytes = 2U << 20U;
constexpr std::size_t kGuardBytes = 64U << 10U;
constexpr std::time_t kFirstNight = 1'800'759'600;  // 2027-01-24 03:00 UTC
constexpr std::int64_t kNever = std::numeric_limits<std::int64_t>::max();

[[noreturn]] void give_up(const char* why) {
  (void)std::fprintf(stderr, "%s\n", why);
  std::abort();
}

void* new_stack() {
  void* stack = ::mmap(nullptr, kStackBytes, PROT_READ | PROT_WRITE,
                       MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK, -1, 0);
  if (stack == MAP_FAILED || ::mprotect(stack, kGuardBytes, PROT_NONE) != 0)
    give_up("no memory for a simulated thread");
  return stack;
}

}  // namespace

Scheduler::Scheduler(std::uint64_t seed) : random_(seed) {
  current = this;
}

Scheduler::~Scheduler() {
  current = nullptr;
#ifdef __SANITIZE_ADDRESS__
  // A simulated server may still be at work on requests whose client has given up.
  for (const Fiber& fiber : fibers_)
    if (fiber.stack != nullptr) __lsan_register_root_region(fiber.stack, kStackBytes);
#endif
  for (void* stack : spare_stacks_) ::munmap(stack, kStackBytes);
}

std::chrono::system_clock::time_point Scheduler::wall_now() const {
  return std::chrono::system_clock::from_time_t(kFirstNight) + now_.time_since_epoch() -
         std::chrono::hours(1);
}

void Scheduler::start_thread(std::function<void()> work) {
  start_in(running_->process, std::move(work));
}

void Scheduler::start_in(Process process, std::function<void()> work) {
  if (spare_stacks_.empty()) spare_stacks_.push_back(new_stack());
  Fiber& fiber =
      fibers_.emplace_back(Fiber{process, std::move(work), nullptr, 0, spare_stacks_.back()});
  spare_stacks_.pop_back();
  ::getcontext(&fiber.context);
  fiber.context.uc_stack = {fiber.stack, 0, kStackBytes};
  ::makecontext(&fiber.context, enter, 0);
}

void Scheduler::enter() {
  Scheduler& self = get();
  self.arrive(nullptr);
  std::exchange(self.running_->work, {})();
  self.ended_ = self.running_;
  self.wait(nullptr, SteadyTime::max());
}

// Its stacks stay, because others may still point into them.
void Scheduler::kill(Process process) {
  for (Fiber& fiber : fibers_) {
    if (fiber.process != process) continue;
    fiber.reason = nullptr;
    fiber.until_ns = kNever;
  }
  for (const auto& file : std::filesystem::directory_iterator("/proc/self/fd"))
    ::flock(std::stoi(file.path().filename()), LOCK_UN);
}

void Scheduler::pause(Process process, Nanos time) {
  for (Fiber& fiber : fibers_)
    if (fiber.process == process) fiber.paused_until_ns = (now_ + time).time_since_epoch().count();
}

Scheduler::Fiber& Scheduler::next_fiber() {
  std::int64_t first_ns = kNever;
  for (const Fiber& fiber : fibers_)
    if (const std::int64_t ready_ns = fiber.ready_ns(); ready_ns < first_ns) first_ns = ready_ns;
  if (first_ns == kNever) give_up("deadlock: every thread waits for ever");
  // Running takes time too, so that no loop can stop the clock.
  now_ = std::max(now_, SteadyTime(Nanos(first_ns))) + std::chrono::microseconds(1);
  const std::int64_t now_ns = now_.time_since_epoch().count();
  Fiber* chosen = running_;
  std::uint64_t ready = 0;
  for (Fiber& fiber : fibers_)
    if (fiber.ready_ns() <= now_ns && (++ready == 1 || random_() % ready == 0)) chosen = &fiber;
  return *chosen;
}

void Scheduler::switch_to_next() {
  Fiber* const from = std::exchange(running_, &next_fiber());
  if (from == running_) return;
  void* sanitizer_state = nullptr;
  TELL_SANITIZER(start_switch_fiber(from == ended_ ? nullptr : &sanitizer_state,
                                    running_->stack != nullptr ? running_->stack : own_stack_,
                                    running_->stack != nullptr ? kStackBytes : own_stack_bytes_));
#ifdef __SANITIZE_THREAD__
  from->for_thread_sanitizer = __tsan_get_current_fiber();
  if (running_->for_thread_sanitizer == nullptr)
    running_->for_thread_sanitizer = __tsan_create_fiber(0);
  __tsan_switch_to_fiber(running_->for_thread_sanitizer, 0);
#endif
  ::swapcontext(&from->context, &running_->context);
  arrive(sanitizer_state);
}

void Scheduler::arrive([[maybe_unused]] void* sanitizer_state) {
  // The first switch is the one that leaves the caller's stack.
  TELL_SANITIZER(finish_switch_fiber(sanitizer_state, own_stack_ == nullptr ? &own_stack_ : nullptr,
                                     own_stack_ == nullptr ? &own_stack_bytes_ : nullptr));
  if (ended_ == nullptr) return;
#ifdef __SANITIZE_THREAD__
  __tsan_destroy_fiber(ended_->for_thread_sanitizer);
#endif
  spare_stacks_.push_back(ended_->stack);
  fibers_.remove_if([this](const Fiber& one) { return &one == ended_; });
  ended_ = nullptr;
}

void Scheduler::wait(const void* reason, SteadyTime until) {
  running_->reason = reason;
  running_->until_ns = until.time_since_epoch().count();
  switch_to_next();
  running_->reason = nullptr;
}

void Scheduler::wake(const void* reason) {
  for (Fiber& fiber : fibers_)
    if (fiber.reason == reason) fiber.until_ns = 0;
}

}  // namespace ernstfall::sim

// No simulated power cut hits the harness's disk, and real flushes would be most of a test's time.
extern "C" int fsync(int fd) {
  return ernstfall::Simulator::current != nullptr ? 0 : static_cast<int>(::syscall(SYS_fsync, fd));
}
extern "C" int fdatasync(int fd) {
  return fsync(fd);
}
extern "C" int msync(void* addr, std::size_t len, int flags) {
  return ernstfall::Simulator::current != nullptr
             ? 0
             : static_cast<int>(::syscall(SYS_msync, addr, len, flags));
}
