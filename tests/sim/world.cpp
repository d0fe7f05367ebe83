// world: SSH, power controls, HTTP, pings and the keeper.
#include "tests/sim/world.h"

#include "harness/commands/check/first_aid.h"
#include "harness/execution/inject/power.h"
#include "harness/execution/run/recovery/heal.h"
#include "tests/mocks/sim_http.h"
#include "tests/sim/shell.h"

namespace ernstfall::sim {
namespace {

constexpr Nanos kSshGivesUp = 10s;

template <typename Work>
auto over_the_line(const SimWorld& world, const Work& work) -> decltype(work()) {
  pass(between(world.mishaps.round_trip / 3, world.mishaps.round_trip / 2));
  auto answer = world.line_is_up() ? work() : std::nullopt;
  pass(world.mishaps.round_trip / 2);
  return world.line_is_up() ? answer : std::nullopt;
}

template <typename Value>
std::optional<Value> ask_afar(const SimWorld& world, Deadline deadline, const std::stop_token& stop,
                              const std::function<std::optional<Value>()>& far_end) {
  return ask<Value>(deadline, stop, [&world, far_end] { return over_the_line(world, far_end); });
}

template <typename Value>
Result<Value> ask_unreliably(const SimWorld& world, Deadline deadline, const std::stop_token& stop,
                             const std::function<std::optional<Value>()>& far_end) {
  const Nanos late = one_in(world.mishaps.late_answers) ? between(1s, SimWorld::kLatestAnswer) : 0s;
  auto answer =
      ask_afar<Value>(world, deadline.at_most(kSshGivesUp + world.mishaps.longest_command + late),
                      stop, [&world, far_end, late]() -> std::optional<Value> {
                        if (one_in(world.mishaps.lost_questions)) return std::nullopt;
                        std::optional<Value> value = far_end();
                        world.model.step();
                        pass(late);
                        return one_in(world.mishaps.lost_answers) ? std::nullopt : value;
                      });
  if (answer) return std::move(*answer);
  if (stop.stop_requested()) return fail(Errc::cancelled, "stopped");
  return fail(deadline.expired() ? Errc::timeout : Errc::unreachable, "no answer");
}

class EventStream final : public LineStream {
 public:
  EventStream(const SimWorld& world, Machine& machine, const std::string& dump)
      : world_(world), machine_(machine), first_(split(trim(dump), '\n')) {}

  Result<std::optional<std::string>> next_line(Deadline deadline,
                                               const std::stop_token& stop) override {
    if (!first_.empty()) {
      std::string line = first_.front();
      first_.erase(first_.begin());
      return line;
    }
    const auto is_alive = [this] {
      return machine_.up && machine_.boots == boots_ && world_.line_is_up();
    };
    if (!is_alive() || next_ == machine_.events.size())
      Simulator::current->wait(&machine_, deadline.time());
    if (stop.stop_requested()) return fail(Errc::cancelled, "stopped");
    if (is_alive()) heard_ = steady_now();
    if (steady_now() - heard_ > kSshGivesUp) return fail(Errc::unreachable, "connection lost");
    if (!is_alive() || next_ == machine_.events.size()) return fail(Errc::timeout, "nothing yet");
    return machine_.events[next_++];
  }

 private:
  const SimWorld& world_;
  Machine& machine_;
  Argv first_;
  const int boots_ = machine_.boots;
  std::size_t next_ = machine_.events.size();
  SteadyTime heard_ = steady_now();
};

// Repeats a script's answer every few seconds, whenever the node can be heard.
class RepeatingStream final : public LineStream {
 public:
  RepeatingStream(const SimWorld& world, Machine& machine, RemoteCommand command)
      : world_(world), machine_(machine), command_(std::move(command)) {}

  Result<std::optional<std::string>> next_line(Deadline /*deadline*/,
                                               const std::stop_token& stop) override {
    while (lines_.empty()) {
      if (!sleep_until(Deadline::after(4s), stop)) return fail(Errc::cancelled, "stopped");
      if (machine_.up && world_.line_is_up())
        lines_ = split(trim(execute(world_.model, machine_, command_).out), '\n');
    }
    std::string line = lines_.front();
    lines_.erase(lines_.begin());
    return line;
  }

 private:
  const SimWorld& world_;
  Machine& machine_;
  RemoteCommand command_;
  Argv lines_;
};

class SimSsh final : public Remote {
 public:
  SimSsh(const SimWorld& world, Machine& machine) : world_(world), machine_(machine) {}

  Result<ExecResult> exec(const RemoteCommand& command, Deadline deadline,
                          const std::stop_token& stop) override {
    if (stop.stop_requested()) return fail(Errc::cancelled, "stopped");
    if (machine_.up && machine_.boots > 1 &&
        steady_now() < machine_.up_at + world_.mishaps.no_login_after_boot)
      return fail(Errc::auth, "System is booting up");
    if (world_.mishaps.key_is_refused && world_.line_is_up())
      return fail(Errc::auth, "Permission denied (publickey)");
    world_.on_order(machine_, order_name(command));
    return ask_unreliably<ExecResult>(
        world_, deadline, stop,
        [&model = world_.model, &machine = machine_, command]() -> std::optional<ExecResult> {
          if (!machine.up || machine.locks_harness_out) return std::nullopt;
          ExecResult result = execute(model, machine, command);
          return machine.up ? std::optional(result) : std::nullopt;
        });
  }
  Result<std::unique_ptr<LineStream>> stream(const RemoteCommand& command, Deadline deadline,
                                             const std::stop_token& stop) override {
    if (command.name() == "mounts")
      return std::make_unique<RepeatingStream>(world_, machine_, command);
    if (command.argv.front() != "drbdsetup") return fail(Errc::unsupported, "not simulated");
    ERNSTFALL_CHECK(exec(command, deadline, stop));
    return std::make_unique<EventStream>(world_, machine_,
                                         execute(world_.model, machine_, command).out);
  }
  std::string describe() const override { return machine_.name; }
  Result<ControlPath> control_path(Deadline, const std::stop_token&) override {
    return ControlPath{"192.0.2.1"};
  }
  SignOfLife knock(Deadline deadline, const std::stop_token& stop) override {
    return ask_afar<SignOfLife>(world_, deadline, stop,
                                [&machine = machine_] {
                                  return machine.up && !machine.locks_harness_out
                                             ? std::optional(SignOfLife::greeting)
                                             : std::nullopt;
                                })
        .value_or(SignOfLife::none);
  }

 private:
  const SimWorld& world_;
  Machine& machine_;
};

class SimSwitch final : public PowerSwitch {
 public:
  SimSwitch(const SimWorld& world, Machine& machine) : world_(world), machine_(machine) {}

  Result<PowerState> state(Deadline deadline, const std::stop_token& stop) override {
    ERNSTFALL_CHECK(answers(deadline, stop));
    return ask_unreliably<PowerState>(world_, deadline, stop, [&machine = machine_] {
      return machine.on ? PowerState::on : PowerState::off;
    });
  }
  // It obeys after a stop as well: whoever orders has to look first.
  Status order(bool on, Deadline deadline, const std::stop_token& stop) override {
    world_.on_order(machine_, on ? "power on" : "power off");
    ERNSTFALL_CHECK(answers(deadline, stop));
    if (on && world_.mishaps.failing_power_ons > 0) {
      --world_.mishaps.failing_power_ons;
      world_.has_refused_power = true;
      return fail(Errc::io, "the power command failed");
    }
    const Nanos late = on ? 0s : std::exchange(world_.mishaps.power_off_late_by, 0s);
    ERNSTFALL_CHECK(ask_unreliably<bool>(world_, deadline, stop,
                                         [&world = world_, &machine = machine_, on, late] {
                                           obey(world, machine, on, late);
                                           return true;
                                         }));
    return {};
  }
  std::string describe() const override { return "simulated"; }

 private:
  static void obey(const SimWorld& world, Machine& machine, bool on, Nanos late) {
    if (late == 0s) return world.model.power(machine, on, Model::Cut::By::order);
    ++world.late_orders;
    Scheduler::get().start_in(Scheduler::kOutside, [&world, &machine, late] {
      const SteadyTime sent = steady_now();
      pass(late);
      --world.late_orders;
      // Nobody could tell such a failure from the order's effect, so it counts as that.
      if (std::ranges::any_of(world.model.cuts, [&](const Model::Cut& cut) {
            return cut.machine == &machine && cut.by == Model::Cut::By::failure &&
                   cut.on_at.value_or(steady_now()) >= sent;
          }))
        return;
      world.model.note("the order to switch off arrives");
      const bool is_in_time = late < kPowerOrderMax;
      world.model.power(machine, false,
                        is_in_time ? Model::Cut::By::order : Model::Cut::By::late_order);
      world.model.step();
    });
  }

  Status answers(Deadline deadline, const std::stop_token& stop) const {
    if (steady_now() >= world_.mishaps.power_down_until) return {};
    if (!world_.mishaps.power_hangs) return fail(Errc::io, "the power command failed");
    if (!sleep_until(deadline, stop)) return fail(Errc::cancelled, "stopped");
    return fail(Errc::timeout, "the power command hangs");
  }

  const SimWorld& world_;
  Machine& machine_;
};

class SimPing final : public ReachEngine {
 public:
  SimPing(const SimWorld& world, const RunClock& clock) : world_(world), clock_(clock) {}

  bool can_icmp() const override { return true; }
  bool submit(ReachRequest request, Done done) override {
    in_flight_.start([=, this](const std::stop_token& stop) {
      ReachResponse response;
      response.started = clock_.now();
      response.answered =
          ask_afar<bool>(world_, Deadline::after(request.timeout), stop,
                         [&model = world_.model, request] {
                           return model.passes(model.node(request.address), nullptr, "icmp")
                                      ? std::optional(true)
                                      : std::nullopt;
                         })
              .has_value();
      response.ended = clock_.now();
      response.timed_out = !response.answered;
      response.own_fault = !response.answered && world_.mishaps.line_stalls;
      done(response);
    });
    return true;
  }

 private:
  const SimWorld& world_;
  const RunClock clock_;
  InFlight in_flight_;
};

class SimKeeper final : public Keeper {
 public:
  SimKeeper(const std::filesystem::path& run_folder, Nanos timeout)
      : folder_(run_folder), heartbeat_(run_folder, timeout) {}
  bool has_taken_over() override { return heartbeat_.has_lapsed(); }
  Status prove() override { return {}; }
  Status disarm(Deadline) override { return ask_keeper_to_end(folder_); }

 private:
  std::filesystem::path folder_;
  Heartbeat heartbeat_;
};

}  // namespace

Result<std::unique_ptr<Remote>> SimWorld::remote(const Node& node, double) const {
  return std::make_unique<SimSsh>(*this, model.node(node.name));
}

Result<std::unique_ptr<Power>> SimWorld::power(const Node& node, double time_scale) const {
  return confirm_power(node.name, std::make_unique<SimSwitch>(*this, model.node(node.name)),
                       time_scale);
}

Result<std::unique_ptr<HttpEngine>> SimWorld::http(const RunClock& clock) const {
  return simulated_http(
      clock,
      [this](const Write& request, Deadline deadline) {
        return over_the_line(*this, [&]() -> std::optional<mocks::HttpServer::Answer> {
          if (request.target == "/phone") return phone(request);
          if (!model.ban) return model.serve(request, deadline.time());
          return model.ban->fault == mocks::HttpServer::Answer::Fault::hang ? std::nullopt
                                                                            : model.ban;
        });
      },
      [this](const HttpRequest& request, const HttpResponse& response) {
        // Only the audit's own upload and those of a ramp keep their connection.
        if (!request.body.empty() && response.status == 201 && request.fresh_connection)
          acknowledged.push_back(request.url.substr(request.url.find("/remote.php")) +
                                 mocks::tus_file_name({"", "", request.headers, ""}));
      });
}

Result<std::unique_ptr<ReachEngine>> SimWorld::reach(const RunClock& clock) const {
  return std::make_unique<SimPing>(*this, clock);
}

Result<std::unique_ptr<Keeper>> SimWorld::keeper(const std::filesystem::path&,
                                                 const std::filesystem::path& run_folder,
                                                 Nanos timeout, double) const {
  ERNSTFALL_CHECK(write_file_atomic(run_folder / "heartbeat", ""));
  ++keepers_at_work;
  keepers_.push_back(Scheduler::get().new_process());
  Scheduler::get().start_in(keepers_.back(), [this, run_folder, timeout] {
    const auto say = [this](std::string_view text) { model.note("keeper: " + std::string(text)); };
    (void)keep_run(run_folder, timeout,
                   {.say = say, .world = this, .tell = owner(), .advise = ask_for_first_aid});
    --keepers_at_work;
  });
  pass(1ms);  // it arms itself
  return std::make_unique<SimKeeper>(run_folder, timeout);
}

void SimWorld::end_keepers() const {
  for (const Scheduler::Process keeper : std::exchange(keepers_, {})) Scheduler::get().kill(keeper);
  keepers_at_work = 0;
}

TellOwner SimWorld::owner() const {
  return [this](const OwnerNews& news, const std::filesystem::path& /*run_folder*/) {
    if (!line_is_up()) return false;
    const Text all = sentences(news.what, news.aid.to_do);
    told.push_back(all.empty() ? "served again" : all.english());
    news_told.push_back(news.kind);
    model.note("the owner is told: " + told.back());
    return true;
  };
}

}  // namespace ernstfall::sim
