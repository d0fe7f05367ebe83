// model: boots, DRBD's decisions, the page cache and the service.
#include "tests/sim/model.h"

#include <fmt/core.h>

#include <algorithm>
#include <set>
#include <utility>

#include "harness/foundation/core/lists.h"

namespace ernstfall::sim {
namespace {

constexpr Nanos kTick = 100ms;
constexpr Nanos kConnectIntervalMax = 10s;
constexpr std::int64_t kLineKibPerSecond = 2000;
constexpr Nanos kResyncOfAWrite = 2ms;
constexpr std::string_view kByUser =
    "USER";  // as a method; the service's mock is not bothered with it

// What each job gets of `time`. More than two hashes do not fit into memory, and slow everything.
Nanos share_of(const Machine& machine, Nanos time) {
  const int jobs =
      machine.pages_at_work + machine.hashes_at_work + (machine.warm_up_left > 0s ? 1 : 0);
  return time * 4 / (4 + std::max(0, machine.hashes_at_work - 2)) / std::max(1, jobs);
}

}  // namespace

const Mark* Machine::fault(std::string_view program) const {
  for (const auto& [token, mark] : marks)
    if (mark.program == program) return &mark;
  return nullptr;
}

std::string Machine::stamp() const {
  const auto now = wall_now() + clock_ahead;
  return fmt::format("{}.{:06}+00:00", format_utc(now).substr(0, 19),
                     now.time_since_epoch() % 1s / 1us);
}

Model::Model(Traits its_traits) : traits(std::move(its_traits)) {
  take_over(prod);
  prod.serves_from = steady_now();
  prod.warm_up_left = {};
  step();
  outages.clear();
  ticker_ = Thread([this](const std::stop_token& stop) {
    while (sleep_until(Deadline::after(kTick), stop)) step();
  });
}

Machine& Model::node(std::string_view name_or_address) {
  for (Machine* machine : {&prod, &mirror})
    if (machine->name == name_or_address || machine->address == name_or_address) return *machine;
  return load;
}

void Model::note(const std::string& what) {
  trace.push_back(format_utc(wall_now()).substr(8, 15) + " " + what);
}

void Model::step() {
  for (Machine* machine : {&prod, &mirror, &load}) step_machine(*machine);
  for (Machine* machine : {&prod, &mirror})
    if (machine->serves_from && *machine->serves_from <= last_step_)
      machine->warm_up_left -=
          std::min(machine->warm_up_left, share_of(*machine, steady_now() - last_step_));
  step_replication();
  // DRBD reports a lost peer before anybody can be promoted in its place.
  for (Machine* machine : {&prod, &mirror}) publish(*machine);
  had_two_primaries = had_two_primaries || (prod.primary && mirror.primary);
  if ((prod.primary && prod.up) || (mirror.primary && mirror.up)) last_primary_ = steady_now();
  for (Machine* machine : {&prod, &mirror}) {
    if (traits.takeover_after && steady_now() - last_primary_ > *traits.takeover_after &&
        machine->up && !peer_of(*machine).on && !connected_ && !machine->primary)
      take_over(*machine);
    const bool is_behind = !connected_ && peer_of(*machine).has_new_data && peer_of(*machine).up;
    if (machine->disk != "UpToDate" || is_behind)
      bad_since_.try_emplace(machine, steady_now());
    else
      bad_since_.erase(machine);
    publish(*machine);
  }
  Machine* const serving = server();
  const bool served =
      serving != nullptr && passes(load, nullptr, "443") && !writes_hang() && !is_full(*serving);
  const bool was_served = outages.empty() || outages.back().until != SteadyTime::max();
  if (served != was_served) note(served ? "users are served" : "users are cut off");
  if (served && !was_served) outages.back().until = steady_now();
  if (!served && was_served) outages.push_back({steady_now()});
  if (served && steady_now() >= next_user_file_) store_user_file(*serving);
  last_step_ = steady_now();
}

void Model::store_user_file(Machine& machine) {
  next_user_file_ = steady_now() + 1s;
  user_files.push_back(fmt::format("/srv/cloud/user/{}", user_files.size()));
  machine.page_cache.emplace_back(
      steady_now(),
      std::make_shared<Write>(Write{std::string(kByUser), user_files.back(), {}, {}}));
  step_machine(machine);
}

std::vector<std::string> Model::user_files_missing_on(const Machine& machine) const {
  const Machine& peer = &machine == &prod ? mirror : prod;
  std::set<std::string> kept;
  for (const auto& write : (machine.disk == "UpToDate" ? machine : peer).written)
    kept.insert(write->target);
  for (const auto& [at, write] : machine.page_cache) kept.insert(write->target);
  std::vector<std::string> missing = user_files;
  std::erase_if(missing, [&kept](const std::string& file) { return kept.contains(file); });
  return missing;
}

void Model::step_machine(Machine& machine) {
  if (const Mark* killed = machine.fault("kill");
      killed != nullptr && traits.restart_after &&
      steady_now() > killed->applied_at + *traits.restart_after)
    start_service(machine);
  if (machine.on && !machine.up && steady_now() >= machine.up_at) {
    note(machine.name + " has booted");
    machine.up = true;
    machine.promotes_at_connect = &machine == &prod || machine.crashed_as_primary;
    if (machine.has_drbd) connected_ = false;
    connects_at_ = {};
    machine.marks.clear();  // a dead-man that survives a reboot fires at boot
  }
  if (!machine.up) return;
  if (traits.boot_wait && steady_now() > machine.up_at + *traits.boot_wait)
    machine.promotes_at_connect = false;
  for (auto& [token, mark] : machine.marks) {
    if (mark.lasts && steady_now() >= mark.applied_at + *mark.lasts) end_drop(machine, mark);
    if (steady_now() < mark.fires_at) continue;
    note(machine.name + ": a dead-man fires");
    undo(machine, mark);
  }
  std::erase_if(machine.marks, [](const auto& one) { return steady_now() >= one.second.fires_at; });
  const Nanos cached = steady_now() < machine.flushes_until ? 0s : traits.writeback;
  if (!connected_ || line_works()) write_back(machine, steady_now() - cached);
}

void Model::end_drop(const Machine& machine, Mark& mark) {
  const Nanos lasted = std::exchange(mark.lasts, {}).value_or(Nanos());
  mark.program.clear();
  if (after_drop) after_drop(lasted);
  if (&machine != &mirror || !traits.fatal_drop || lasted < traits.fatal_drop->first ||
      lasted > traits.fatal_drop->second)
    return;
  note("the watchdog resets prod");
  power(prod, false);
  power(prod, true);
}

void Model::step_replication() {
  if (line_works()) last_heard_ = steady_now();
  const bool was_told = prod.stands_alone || mirror.stands_alone;
  if (connected_ && (was_told || steady_now() - last_heard_ > traits.peer_timeout))
    connected_ = false;
  if (!connected_) {
    for (Machine* machine : {&prod, &mirror})
      machine->has_new_data = machine->has_new_data || machine->primary;
    if (steady_now() < connects_at_) return;
    connects_at_ = steady_now() + between(1s, kConnectIntervalMax);
    if (line_works()) connect();
    return;
  }
  if (!line_works() || resync_left_ == 0s) return;
  resync_left_ = std::max(Nanos(), resync_left_ - (steady_now() - last_step_));
  if (resync_left_ > 0s) return;
  Machine& target = prod.disk == "UpToDate" ? mirror : prod;
  target.written = peer_of(target).written;
  target.disk = "UpToDate";
}

void Model::connect() {
  if (prod.has_new_data && mirror.has_new_data) {
    note("split brain");
    split_ = prod.stands_alone = mirror.stands_alone = true;
    return;
  }
  const auto rank = [](const Machine& one) {
    return std::tuple(one.has_new_data, one.disk == "UpToDate", one.crashed_as_primary);
  };
  connected_ = true;
  if (rank(prod) != rank(mirror)) {
    Machine& target = rank(prod) < rank(mirror) ? prod : mirror;
    target.disk = "Inconsistent";
    peer_of(target).disk = "UpToDate";
    resync_left_ += kTick;
    if (prod.crashed_as_primary || mirror.crashed_as_primary) resync_left_ += traits.crash_resync;
  }
  for (Machine* machine : {&prod, &mirror}) {
    machine->has_new_data = machine->crashed_as_primary = false;
    if (std::exchange(machine->promotes_at_connect, false) && machine->disk == "UpToDate") {
      take_over(*machine);
      if (!traits.starts_at_boot && machine->primary) machine->serves_from.reset();
    }
  }
}

void Model::take_over(Machine& machine) {
  if (promote(machine, false).empty() && mount(machine).empty()) start_service(machine);
}

void Model::write_back(Machine& machine, SteadyTime older_than) {
  for (auto& cache = machine.page_cache; !cache.empty() && cache.front().first <= older_than;
       cache.pop_front()) {
    machine.written.push_back(cache.front().second);
    if (connected_)
      peer_of(machine).written.push_back(cache.front().second);
    else
      resync_left_ += kResyncOfAWrite;
  }
}

void Model::power(Machine& machine, bool on, Cut::By by) {
  if (std::exchange(machine.on, on) == on) return;
  if (on) {
    ++machine.boots;
    machine.up_at = steady_now() + traits.boot;
    for (Cut& cut : cuts)
      if (cut.machine == &machine && !cut.on_at) cut.on_at = steady_now();
    return;
  }
  Cut& cut = cuts.emplace_back(Cut{&machine, by});
  cut.was_flushing = steady_now() < std::exchange(machine.flushes_until, {});
  cut.did_flushes_hang = connected_ && !line_works();
  cut.unflushed_writes = machine.page_cache.size();
  for (const auto& [at, write] : machine.page_cache)
    if (write->method == kByUser) cut.dropped.push_back(write->target);
  machine.crashed_as_primary = machine.crashed_as_primary || machine.primary;
  machine.up = machine.primary = machine.mounted = machine.stands_alone = false;
  machine.serves_from.reset();
  machine.page_cache.clear();
  machine.lock_owner.clear();
  std::erase_if(machine.marks, [](const auto& one) { return !one.second.survives_reboot; });
}

// As in DRBD, a bad disk may be promoted while a good peer is connected.
std::string Model::promote(Machine& machine, bool force) {
  if (connected_ && (peer_of(machine).primary || !line_works()))
    return "Multiple primaries not allowed by config";
  if (machine.disk != "UpToDate" && !connected_) {
    if (!force) return "Need access to UpToDate data";
    machine.disk = "UpToDate";
  }
  machine.primary = true;
  return {};
}

std::string Model::demote(Machine& machine) {
  if (machine.mounted) return "Device is held open by someone";
  machine.primary = false;
  return {};
}

std::string Model::mount(Machine& machine) {
  if (!machine.primary) return "Wrong medium type";
  if (std::exchange(machine.mounted, true)) return "already mounted";
  machine.files = std::make_unique<mocks::FakeWebdav>();
  for (const auto& write : (machine.disk == "UpToDate" ? machine : peer_of(machine)).written)
    if (write->method != kByUser) machine.files->answer(*write);
  return {};
}

std::string Model::unmount(Machine& machine) {
  if (!machine.mounted) return "not mounted";
  if (machine.serves_from) return "target is busy";
  write_back(machine, SteadyTime::max());
  machine.mounted = false;
  return {};
}

std::string Model::start_service(Machine& machine) {
  if (!machine.mounted) return "its volume is not mounted";
  if (machine.serves_from) return {};
  machine.is_off_volume = false;
  machine.serves_from = steady_now() + traits.service_start;
  if (traits.slow) machine.warm_up_left = traits.slow->warm_up;
  return {};
}

void Model::undo(Machine& machine, Mark& mark) {
  mark.undo_begun = true;
  const std::string program = std::exchange(mark.program, {});
  if (program == "kill") start_service(machine);
  if (program == "disconnect") machine.stands_alone = false;
}

void Model::invalidate_standby(Nanos lasts) {
  is_resync_paced_ = true;  // as a neighbour's is
  if (!is_redundant() || prod.primary == mirror.primary) return;
  (prod.primary ? mirror : prod).disk = "Inconsistent";
  resync_left_ = lasts;
}

bool Model::passes(const Machine& a, const Machine* b, std::string_view port) const {
  // The arguments of net/scope.sh.
  const auto drops = [port](const Machine& on, const Machine* other) {
    return std::ranges::any_of(on.marks, [&](const auto& one) {
      const Argv& args = one.second.args;
      if (one.second.program == "hold") return port == "443";
      return one.second.program == "filter" &&
             (args[3] == "any" ||
              (other != nullptr && contains(words_of(args[3]), other->address))) &&
             (args[4] == "any" || args[4].find(port) != std::string::npos);
    });
  };
  if (!a.up || drops(a, b)) return false;
  if (b == nullptr) return true;
  const bool over_the_line = &a == &mirror || b == &mirror;
  return b->up && !drops(*b, &a) && !(over_the_line && steady_now() < line_down_until);
}

bool Model::line_works() const {
  return passes(prod, &mirror, "7789") && !prod.stands_alone && !mirror.stands_alone;
}

bool Model::is_full(const Machine& machine) const {
  const Mark* fill = machine.fault("fill");
  return fill != nullptr &&
         (fill->args[1] != "leave" || std::stoull(fill->args[2]) < traits.needs_free_bytes);
}

Machine* Model::server() {
  for (Machine* machine : {&prod, &mirror})
    if (machine->serves_from && *machine->serves_from <= steady_now() &&
        passes(load, machine, "443"))
      return machine;
  return nullptr;
}

bool Model::work_on(Machine& machine, const Write& request) {
  constexpr Nanos kSlice = 10ms;
  const auto lives = [&machine, since = machine.serves_from] {
    return machine.serves_from == since;
  };
  // OpenCloud answers OPTIONS without a look at the password.
  const bool logs_in = !request.header("authorization").empty() && request.method != "OPTIONS";
  int& at_work = logs_in ? machine.hashes_at_work : machine.pages_at_work;
  ++at_work;
  logins_ += logs_in ? 1 : 0;
  if (machine.warm_up_left > 0s) most_logins_in_warm_up = std::max(most_logins_in_warm_up, logins_);
  for (Nanos left = logs_in ? traits.slow->hash : traits.slow->page; left > 0s && lives();
       left -= share_of(machine, kSlice))
    pass(kSlice);
  --at_work;
  while (logs_in && machine.warm_up_left > 0s && lives()) pass(kSlice);
  logins_ -= logs_in ? 1 : 0;
  return lives();
}

std::optional<mocks::HttpServer::Answer> Model::serve(const Write& request, SteadyTime given_up) {
  const bool writes =
      request.method != "GET" && request.method != "PROPFIND" && request.method != "OPTIONS";
  while (!passes(load, nullptr, "443") || (traits.ingress_waits && server() == nullptr)) {
    pass(kTick);
    if (steady_now() > given_up) return std::nullopt;
  }
  if (auto answer = in_front ? in_front(request) : std::nullopt) return answer;
  while (writes && writes_hang() && server() != nullptr) pass(kTick);
  if (writes && resync_does(Traits::Resync::slows_writes) && !one_in(3)) pass(3s);
  step();
  Machine* const machine = server();
  if (machine == nullptr || (traits.slow && !work_on(*machine, request))) {
    if (traits.dead_node_swallows) return std::nullopt;
    return mocks::HttpServer::Answer{503};
  }
  if (!request.body.empty() && writes && is_full(*machine)) return mocks::HttpServer::Answer{507};
  auto answer = machine->files->answer(request);
  if (writes && answer.status < 300) {
    machine->page_cache.emplace_back(steady_now(), std::make_shared<Write>(request));
    step_machine(*machine);
  }
  return answer;
}

std::vector<std::string> Model::drbd_objects(const Machine& machine, bool statistics) const {
  const Machine& peer = &machine == &prod ? mirror : prod;
  const auto role = [](bool primary) { return primary ? "Primary" : "Secondary"; };
  const char* const resync = machine.disk == "UpToDate" ? "SyncSource" : "SyncTarget";
  const char* const apart = machine.stands_alone ? "StandAlone" : "Connecting";
  const std::string_view to_peer = "name:r0 peer-node-id:0 conn-name:peer";
  return {
      fmt::format("resource name:r0 role:{} suspended:no", role(machine.primary)),
      fmt::format(
          "connection {} connection:{} role:{}", to_peer, connected_ ? "Connected" : apart,
          connected_ ? role(peer.primary || (!peer.up && peer.crashed_as_primary)) : "Unknown"),
      fmt::format("device name:r0 volume:0 minor:0 disk:{}{}", machine.disk,
                  statistics ? " size:104857600" : ""),
      fmt::format(
          "peer-device {} volume:0 replication:{} peer-disk:{}{}", to_peer,
          !connected_         ? "Off"
          : resync_left_ > 0s ? resync
                              : "Established",
          connected_ ? peer.disk : "DUnknown",
          statistics ? fmt::format(" out-of-sync:{}", resync_left_ * kLineKibPerSecond / 1s) : "")};
}

std::vector<std::string> Model::other_resource(const Machine& machine) const {
  const bool primary = &machine == &prod;
  const char* const copy = other_resource_behind_since ? "Outdated" : "UpToDate";
  return {fmt::format("resource name:db role:{}", primary ? "Primary" : "Secondary"),
          fmt::format("connection name:db conn-name:peer connection:{} role:{}",
                      connected_ || prod.up == mirror.up ? "Connected" : "Connecting",
                      primary ? "Secondary" : "Primary"),
          fmt::format("device name:db volume:0 disk:{}", primary ? "UpToDate" : copy),
          fmt::format(
              "peer-device name:db conn-name:peer volume:0 replication:Established peer-disk:{}",
              primary ? copy : "UpToDate")};
}

void Model::publish(Machine& machine) {
  const Machine& peer = peer_of(machine);
  // Most steps change nothing, and formatting would be most of a simulation's work.
  const auto state = std::tuple(machine.up, connected_, machine.stands_alone, machine.primary,
                                peer.primary, machine.disk, peer.disk, resync_left_ > 0s);
  if (std::exchange(machine.published, state) == state || !machine.up) return;
  const std::vector<std::string> objects = drbd_objects(machine, false);
  for (std::size_t i = 0; i < machine.shown.size(); ++i) {
    if (objects[i] == machine.shown[i]) continue;
    machine.events.push_back(machine.stamp() + " change " + drbd_objects(machine)[i]);
    note(machine.name + ": " + objects[i]);
  }
  machine.shown = objects;
  Simulator::current->wake(&machine);
}

bool Model::is_redundant() const {
  return connected_ && line_works() && resync_left_ == 0s;
}

std::optional<SteadyTime> Model::bad_copy_since(const Machine& machine) const {
  const auto since = bad_since_.find(&machine);
  return since == bad_since_.end() ? std::nullopt : std::optional(since->second);
}

std::optional<SteadyTime> Model::only_copy_since(const Machine& machine) const {
  if (!machine.has_drbd) return std::nullopt;
  if (const auto since = bad_copy_since(&machine == &prod ? mirror : prod)) return since;
  return &machine == &prod ? other_resource_behind_since : std::nullopt;
}

std::vector<std::string> Model::leftovers() {
  step();
  std::vector<std::string> left;
  for (const Machine* machine : {&prod, &mirror, &load}) {
    if (!machine->up) left.push_back(machine->name + " is down");
    if (!machine->marks.empty()) left.push_back(machine->name + " has a mark");
  }
  if (!prod.primary && !traits.takeover_after) left.emplace_back("prod is not Primary");
  if (server() == nullptr) left.emplace_back("users are not served");
  if (!is_redundant()) left.emplace_back("there is no second copy");
  return left;
}

}  // namespace ernstfall::sim
