// virtual: the kernel's command line.
#include "lab/machines/virtual.h"

#include <fmt/core.h>

#if defined(__x86_64__)
#include <x86intrin.h>

#include <chrono>
#include <thread>
#endif

namespace ernstfall {
namespace {

// The host's time stamp counter rate, which qemu passes through. A guest calibrates it at boot
// against an emulated timer, and on a busy host can be off for good (by a factor of 2.9 in one
// case). Empty: the guest calibrates.
std::string emulated_tsc() {
#if defined(__x86_64__)
  static const std::string kArgument = [] {
    using Clock = std::chrono::steady_clock;
    struct Reading {
      Clock::time_point at;
      Clock::duration within;
      unsigned long long ticks;
    };
    // Use the reading whose two clock samples are closest together.
    const auto read = [] {
      Reading best{{}, Clock::duration::max(), 0};
      for (int i = 0; i < 20; ++i) {
        const auto before = Clock::now();
        const unsigned long long ticks = __rdtsc();
        const auto after = Clock::now();
        if (after - before < best.within) best = {before, after - before, ticks};
      }
      return best;
    };
    const Reading first = read();
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
    const Reading last = read();
    const double ms = std::chrono::duration<double, std::milli>(last.at - first.at).count();
    const double khz = static_cast<double>(last.ticks - first.ticks) / ms;
    return khz > 100e3 && khz < 20e6 ? fmt::format("tsc_early_khz={:.0f} ", khz) : std::string();
  }();
  return kArgument;
#else
  return {};
#endif
}

}  // namespace

std::string kernel_command_line(const KernelWords& words) {
  return fmt::format(
      "console=ttyS0 net.ifnames=0 mitigations=off nokaslr audit=0 tsc=reliable no_timer_check "
      "{}random.trust_cpu=on quiet lab.root=/dev/vda {}",
      words.emulated && words.runs_here ? emulated_tsc() : std::string(),
      words.has_modules ? "lab.modules=/dev/vdb lab.data=/dev/vdc" : "lab.data=/dev/vdb");
}

}  // namespace ernstfall
