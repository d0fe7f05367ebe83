// reach_engine: checks many addresses concurrently on one dedicated thread, by ICMP echo if
// permitted, else by TCP connection.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"

namespace ernstfall {

struct ReachRequest {
  enum class Kind {
    icmp,       // echo request; answered = echo reply
    tcp,        // connect; answered = accepted
    ssh_banner  // connect and read "SSH-": the daemon answers, not only the kernel
  };
  Kind kind = Kind::tcp;
  std::string
      address;  // from resolve_to_literal(): a slow name server must not make a node look slow
  std::uint16_t port = 22;
  Nanos timeout = std::chrono::seconds(1);
};

struct ReachResponse {
  TimeNs started = 0;
  TimeNs ended = 0;
  bool answered = false;
  // The address itself refused (RST, ICMP error), so its kernel is alive. A router's reply or a
  // local ARP failure is an error instead.
  bool refused = false;
  bool timed_out = false;
  bool own_fault = false;  // local failure: says nothing about the target
  int error_number = 0;    // errno; 0 when there was none
  std::string detail;      // in words
};

// The address as a literal. May wait for a name server. Errc::usage.
Result<std::string> resolve_to_literal(const std::string& host);

class ReachEngine {
 public:
  using Done = std::function<void(const ReachResponse&)>;

  static Result<std::unique_ptr<ReachEngine>> start(const RunClock& clock);
  // Ends what is in flight; every `done` that was accepted is called before this returns.
  virtual ~ReachEngine() = default;

  // Whether this process may send ICMP echo requests (ping socket or raw socket).
  virtual bool can_icmp() const = 0;
  // Returns at once; `done` is called exactly once, on the engine's thread. false: not accepted.
  virtual bool submit(ReachRequest request, Done done) = 0;

  static constexpr std::size_t kMaxInFlight = 4096;
};

}  // namespace ernstfall
