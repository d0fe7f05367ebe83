// model: a cluster as far as the runner looks at it. `prod` and `mirror` hold a DRBD 8.4 resource,
// the Primary serves WebDAV through its page cache, and `load` is the ingress.
//
// It also keeps the truth that no real cluster tells: when users were served, and what is on disk.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <tuple>

#include "harness/foundation/core/text.h"
#include "harness/foundation/remote/remote.h"
#include "tests/mocks/fake_webdav.h"
#include "tests/mocks/scheduler.h"

namespace ernstfall::sim {

using namespace std::chrono_literals;

// A service on one slow processor, which all its requests share. It finishes a request even if the
// client has given up. The times are those of an idle processor.
struct SlowService {
  Nanos hash = 1s;     // of the password, for each request with a login
  Nanos page = 20ms;   // for a request without one
  Nanos warm_up = 0s;  // work after the start; the page answers meanwhile, and logins wait
};

struct Traits {
  Nanos boot = 20s;
  Nanos service_start = 3s;
  Nanos peer_timeout = 6s;  // until DRBD gives up a silent peer
  Nanos writeback = 30s;    // how long writes stay in the page cache; 0: the service flushes
  Nanos crash_resync = 4s;  // of the activity log, after a Primary has crashed
  std::optional<Nanos> takeover_after = {};  // a manager promotes the standby of a node that is off
  bool starts_at_boot = true;                // false: the service needs a repair then
  bool ingress_waits = false;                // for a backend, instead of answering 503
  std::uint64_t needs_free_bytes = 0;
  std::string kernel = "6.1.0";
  std::string libc = "2.36-9";
  // A cluster manager resets prod after a drop of mirror's line that lasts between these times.
  std::optional<std::pair<Nanos, Nanos>> fatal_drop = {};
  std::optional<SlowService> slow = {};
  bool dead_node_swallows = false;  // a request that finds no backend is never answered
  // What a resync that fills the link does to writes: two of three are late, or all of them wait.
  enum class Resync { harmless, slows_writes, stops_writes };
  Resync resync = Resync::harmless;
  std::optional<Nanos> restart_after = {};  // of a killed service, by systemd
  std::optional<Nanos> boot_wait = {};      // then the boot gives up its peer, and promotes nobody
};

using Write = mocks::HttpServer::Received;

// What one of our fault scripts has left on a node.
struct Mark {
  SteadyTime fires_at;  // the dead-man
  Nanos fires_after;
  bool survives_reboot = false;
  std::string program = {};  // "filter" for net/filter.sh; empty unless the fault is in effect
  Argv args = {};
  bool undo_begun = false;
  SteadyTime applied_at = {};
  std::optional<Nanos> lasts = {};  // net.drop ends on time
};

struct Machine {
  std::string name;
  std::string address;
  bool has_drbd = true;
  bool on = true;
  bool up = true;
  int boots = 1;
  SteadyTime up_at = {};
  Nanos clock_ahead = {};
  std::map<std::string, Mark> marks = {};  // by token
  std::string lock_owner = {};
  SteadyTime lock_until = {};
  SteadyTime upgrades_until = {};
  SteadyTime moved_until = {};  // its journal shows a recent move of the address
  int root_free_percent = 50;
  bool runs_backup = false;  // a neighbour's timer job
  bool has_curl = true;
  bool locks_harness_out = false;  // of SSH, which its peers still reach
  SteadyTime flushes_until = {};   // all the time, by a unit of ours

  bool primary = false;
  std::string disk = "UpToDate";
  bool stands_alone = false;
  bool has_new_data = false;  // was Primary without its peer
  bool crashed_as_primary = false;
  bool promotes_at_connect = false;
  std::vector<std::shared_ptr<const Write>> written = {};
  std::tuple<bool, bool, bool, bool, bool, std::string, std::string, bool> published = {};
  std::vector<std::string> shown = {};   // DRBD's state, object by object
  std::vector<std::string> events = {};  // its changes, stamped

  bool mounted = false;
  bool is_off_volume = false;  // its service, until that starts again
  std::optional<SteadyTime> serves_from = {};
  Nanos warm_up_left = {};
  int pages_at_work = 0;
  int hashes_at_work = 0;
  std::deque<std::pair<SteadyTime, std::shared_ptr<const Write>>> page_cache = {};
  std::unique_ptr<mocks::FakeWebdav> files = {};

  const Mark* fault(std::string_view program) const;
  std::string stamp() const;  // as `drbdsetup events2 --timestamps` prints it
};

class Model {
 public:
  struct Outage {
    SteadyTime from;
    SteadyTime until = SteadyTime::max();
  };

  // A loss of power, and what it took from the user.
  struct Cut {
    enum class By : std::uint8_t { order, late_order, failure };
    const Machine* machine;
    By by;
    SteadyTime at = steady_now();
    std::optional<SteadyTime> on_at = {};
    bool was_flushing = false;
    bool did_flushes_hang = false;          // for a standby that DRBD has not given up yet
    std::vector<std::string> dropped = {};  // of `user_files`
    std::size_t unflushed_writes = 0;       // of anybody
  };

  explicit Model(Traits its_traits);

  Machine& node(std::string_view name_or_address);
  Machine& peer_of(const Machine& machine) { return &machine == &prod ? mirror : prod; }
  // Lets everything happen that is due. Call it after each change.
  void step();
  void note(const std::string& what);

  void power(Machine& machine, bool on, Cut::By by = Cut::By::failure);
  // From now on, somebody who knows nothing of the test stores a file every second.
  void let_user_work() { next_user_file_ = steady_now(); }
  // Those of `user_files` that the machine's volume does not have.
  std::vector<std::string> user_files_missing_on(const Machine& machine) const;
  // These return what the program would print on failure; nothing if it succeeds.
  std::string promote(Machine& machine, bool force);
  std::string demote(Machine& machine);
  std::string mount(Machine& machine);
  std::string unmount(Machine& machine);
  std::string start_service(Machine& machine);
  void undo(Machine& machine, Mark& mark);
  void write_back(Machine& machine, SteadyTime older_than);
  // What a neighbour may do: a whole resync onto the Secondary, which takes `lasts`.
  void invalidate_standby(Nanos lasts);
  void add_unshared_writes(Nanos resync_takes) { resync_left_ += resync_takes; }
  // Whether packets to `port` pass; `b` is nullptr for users.
  bool passes(const Machine& a, const Machine* b, std::string_view port) const;
  // Waits as long as the request would. None: no answer ever comes.
  std::optional<mocks::HttpServer::Answer> serve(const Write& request, SteadyTime given_up);

  // `drbdsetup events2 --now --statistics`, without "exists".
  std::vector<std::string> drbd_objects(const Machine& machine, bool statistics = true) const;
  std::vector<std::string> other_resource(const Machine& machine) const;

  Machine* server();
  bool is_redundant() const;
  bool is_split() const { return split_; }
  // Since when DRBD has shown that the machine's copy is the only good one, or is no good one.
  std::optional<SteadyTime> only_copy_since(const Machine& machine) const;
  std::optional<SteadyTime> bad_copy_since(const Machine& machine) const;
  // What is not as it was at the start, or would not be after a failover.
  std::vector<std::string> leftovers();

  Traits traits;
  Machine prod{"prod", "192.0.2.11"};
  Machine mirror{"mirror", "192.0.2.12"};
  Machine load{"load", "192.0.2.13", false};
  SteadyTime line_down_until = {};  // between mirror and the others
  // A second resource, Primary on prod, has no good copy on mirror.
  std::optional<SteadyTime> other_resource_behind_since;
  // A proxy or a defect that answers in the service's place.
  std::function<std::optional<mocks::HttpServer::Answer>(const Write&)> in_front;
  // What the harness alone gets for each request; with Fault::hang, nothing.
  std::optional<mocks::HttpServer::Answer> ban;
  // Answers a script in place of the shell, unless it returns nothing.
  std::function<std::optional<ExecResult>(const Machine&, const std::string& order, const Argv&)>
      own_script;
  std::function<void(Nanos lasted)> after_drop;  // what a cluster manager makes of a net.drop
  std::vector<Outage> outages;                   // a slow service's warm-up is not included
  int most_logins_in_warm_up = 0;                // at the same time
  bool had_two_primaries = false;
  std::vector<std::string> user_files;  // acknowledged
  std::vector<Cut> cuts;
  std::vector<std::string> trace;

 private:
  void step_machine(Machine& machine);
  void store_user_file(Machine& machine);
  // False: the service ended meanwhile.
  bool work_on(Machine& machine, const Write& request);
  void end_drop(const Machine& machine, Mark& mark);
  void step_replication();
  void connect();
  void take_over(Machine& machine);
  void publish(Machine& machine);
  bool line_works() const;
  bool resync_does(Traits::Resync effect) const {
    return traits.resync == effect && !is_resync_paced_ && connected_ && resync_left_ > 0s;
  }
  bool writes_hang() const {
    return (traits.writeback == 0s && connected_ && !line_works()) ||
           resync_does(Traits::Resync::stops_writes);
  }
  bool is_full(const Machine& machine) const;

  bool connected_ = true;
  bool split_ = false;
  int logins_ = 0;  // that a slow service has taken and not answered
  SteadyTime last_heard_ = steady_now();
  SteadyTime last_step_ = steady_now();
  SteadyTime last_primary_ = steady_now();
  SteadyTime connects_at_ = {};
  SteadyTime next_user_file_ = SteadyTime::max();
  Nanos resync_left_ = {};  // at the line's rate
  bool is_resync_paced_ = false;
  std::map<const Machine*, SteadyTime> bad_since_;
  Thread ticker_;
};

}  // namespace ernstfall::sim
