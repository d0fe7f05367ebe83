// service_turns: limits what all probes and loads together ask of a slow service that is down or has
// only just come back, and lets one probe look for the end of the outage between its slots.
//
//   state       until                     the lead              other probes      loads
//   steady      the lead or page fails    in its slots          in their slots    in their slots
//   down        the lead succeeds         also between slots    now and then      not at all
//   recovering  it succeeds promptly      in its slots          one at a time, in turn
//
// The lead is the probe that decides the outage. It has one request open, and a second one only if
// the first was lost. The page is the cheap health page: it is always asked, and tells when requests
// were lost and when the service is back.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/foundation/core/threads.h"
#include "harness/foundation/history/history.h"
#include "harness/foundation/http/engine.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

class ServiceTurns;

// The share of one probe or load in the turns. A request is known by the time that it was due. The
// default one allows every slot.
class ServiceTurn {
 public:
  ServiceTurn() = default;

  // False: send no request in this slot.
  bool take(TimeNs at) const;
  // True: send one now, although it is no slot.
  bool take_between_slots(TimeNs at) const;
  void end(TimeNs at, Outcome outcome, const HttpResponse& last) const;
  // The request was never sent.
  void forget(TimeNs at) const;

  // The longest that this asker should back off by itself; none: as long as it likes.
  std::optional<Nanos> longest_pause() const;
  // Whether the service is down or recovering.
  bool is_strained(TimeNs now) const;

 private:
  friend class ServiceTurns;
  ServiceTurn(std::shared_ptr<ServiceTurns> turns, std::size_t asker)
      : turns_(std::move(turns)), asker_(asker) {}

  std::shared_ptr<ServiceTurns> turns_;
  std::size_t asker_ = 0;
};

// Thread-safe.
class ServiceTurns : public std::enable_shared_from_this<ServiceTurns> {
 public:
  // How often the lead checks whether to ask between its slots.
  static constexpr Nanos kLookPeriod = std::chrono::milliseconds(100);

  // Null if these probes ask often and give up soon, which needs no turns. `may_freeze`: the service
  // may stand still and later work off every request, even those for its page.
  static std::shared_ptr<ServiceTurns> among(const std::vector<ProbeSpec>& probes, bool may_freeze);

  // `spec` has its id, rate and timeout filled in.
  ServiceTurn join_probe(const ProbeSpec& spec);
  ServiceTurn join_load(Nanos period);
  bool is_lead(const std::string& id) const { return id == lead_id_; }

 private:
  friend class ServiceTurn;
  enum class Role { lead, page, probe, load };
  struct Request {
    enum class State { open, good, failed, unanswered };
    State state = State::open;
    bool in_slot = true;
    bool while_down = false;
    TimeNs ended = 0;

    bool is_bad() const { return state == State::failed || state == State::unanswered; }
  };
  struct Asker {
    Role role = Role::load;
    Nanos period{};
    std::map<TimeNs, Request> requests = {};  // the open ones, and the latest that ended
    std::optional<TimeNs> waits_since = {};   // for a turn
    TimeNs denied_at = 0;

    bool is_failing() const;
  };

  ServiceTurn join(Role role, Nanos period);
  bool take(std::size_t index, TimeNs at, bool in_slot);
  void end(std::size_t index, TimeNs at, bool good, const HttpResponse& last);
  void end_page(TimeNs at, bool good, const HttpResponse& last);

  bool is_slow() const;
  bool is_down(TimeNs now) const;
  bool is_page_silent(TimeNs now) const;
  bool is_page_down(TimeNs now) const;
  bool is_lost(const std::pair<const TimeNs, Request>& request) const;
  std::size_t open_of(const Asker& asker) const;
  std::size_t open_beside_lead() const;
  Nanos long_pause() const;
  bool lead_may_ask_while_down(TimeNs at, bool in_slot) const;
  bool other_may_ask_while_down(const Asker& asker, TimeNs at) const;
  bool load_must_rest(const Asker& load, TimeNs at) const;
  bool may_ask_while_recovering(const Asker& asker, TimeNs at) const;

  std::string lead_id_;
  std::string page_id_;
  bool may_freeze_ = false;

  Mutex mutex_;
  std::vector<Asker> askers_;
  std::optional<std::size_t> lead_;
  Nanos timeout_{};            // the lead's
  std::optional<Nanos> work_;  // its shortest good answer
  Nanos last_took_{};          // its latest good answer
  TimeNs worked_at_ = -1;      // when that was asked
  TimeNs lost_until_ = -1;     // the service is not working on requests that were sent until then
  bool is_recovering_ = false;

  std::set<TimeNs> page_unanswered_;  // since its latest answer
  TimeNs page_answered_at_ = -1;      // when that was asked
  TimeNs page_prompt_at_ = -1;        // likewise, of the latest that met no load
  std::optional<TimeNs> page_refused_since_;
  std::optional<Nanos> page_work_;
};

}  // namespace ernstfall
