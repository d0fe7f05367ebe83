// rehearsal: the steps in order. The file system check comes last, because it is the one that takes
// longest, while the copy's room fills.
#include "harness/execution/rehearsal/rehearsal.h"

#include "embedded/rehearsal.h"
#include "harness/execution/rehearsal/rehearser.h"
#include "harness/execution/rehearsal/replicas.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/rehearsal_steps.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/kubernetes/objects.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

constexpr Nanos kAskPrimaryMax = std::chrono::seconds(5);  // scaled
constexpr Nanos kAskPrimaryPeriod = std::chrono::seconds(1);
constexpr std::size_t kShortestSecret = 6;  // masking "true" or "80" would garble a log

Text only_first_resource(const Cluster& cluster) {
  return {Msg::reh_only_first, {join(pluck(cluster.drbd->also, &FurtherResource::resource), ", ")}};
}

// Other options may name the Primary's devices or files, or ask for a panic.
bool decides_what_a_cut_leaves(const std::string& option) {
  return contains(Argv{"sync", "dirsync", "wsync", "nodelalloc", "nodioread_nolock",
                       "noauto_da_alloc", "data=journal", "data=writeback"},
                  option) ||
         option.starts_with("commit=");
}

// While the disk is detached, the Primary has the only copy of new writes.
bool may_detach_disk(const RunContext& run) {
  return !run.options.is_unattended || run.cluster.disposable ||
         run.cluster.nights.value_or(NightsConfig()).detach;
}

}  // namespace

void record_rehearsal_step(RunContext& run, const std::string& standby, std::string_view step,
                           const Result<Text>& result, nlohmann::json numbers) {
  if (!result && result.error().code == Errc::cancelled) return;
  const Text text = result ? *result : message_of(result.error());
  numbers["node"] = standby;
  numbers["step"] = step;
  numbers["verdict"] = result ? "pass" : result.error().code == Errc::corrupt ? "fail" : "unknown";
  run.event(kinds::kRehearsalStep, put_message("what", text, std::move(numbers)));
  run.progress.note(labelled(rehearsal_step_title(step), text).english());
}

Rehearsal::Rehearsal(RunContext& run, const PlannedStep& planned, std::optional<TrialRequest> trial,
                     std::stop_token stop)
    : run_(run),
      step_(planned.step),
      trial_(std::move(trial)),
      standby_(planned.plans.front().node),
      token_(planned.plans.front().dead_man->token),
      primary_(run.plan.state.primary()),
      may_copy_(planned.keeps_replicating || may_detach_disk(run)),
      stop_(std::move(stop)),
      deadline_(run.within(step_.hold)) {
  if (run.cluster.service)
    secrets_.push_back(read_secret(run.cluster.service->password).value_or(""));
  if ((run.cluster.serves_from_pods() || run.cluster.serves_from_containers()) &&
      param("service").number != 0)
    containers_ = read_containers();
}

Result<std::vector<ConfinedContainer>> Rehearsal::read_containers() {
  const std::string mark = "ernstfall-" + token_;
  if (auto& service = cluster_.service; service && service->containers) {
    const TrialRequest asked = trial_.value_or(TrialRequest());
    ERNSTFALL_TRY(service->containers,
                  with_target_first(on(primary_), *service->containers,
                                    asked.target.empty() ? asked.image : asked.target));
  }
  ERNSTFALL_TRY(auto own, read_pod(on(primary_), primary_, cluster_, mark));
  ERNSTFALL_TRY(companions_, read_companions(on(primary_), run_.plan.path, cluster_, mark));
  all_containers_ = own;
  for (const Companion& one : companions_)
    std::ranges::copy(one.containers, std::back_inserter(all_containers_));
  for (const ConfinedContainer& container : all_containers_)
    std::ranges::copy(container.secrets, std::back_inserter(secrets_));
  return own;
}

// What stands in the way of any rehearsal is left to the run, whose report explains it.
bool Rehearsal::look_ahead() {
  if (!trial_ || !containers_) return true;
  const Status looked = trial::look_ahead(trial_site(*trial_, on(standby_)));
  if (looked || stop_.stop_requested()) return true;
  record("ahead", tl::unexpected(looked.error()));
  return false;
}

void Rehearsal::examine_replicas() {
  // The baseline's files are enough for the copy, and from here on the Primary has our work, too.
  if (run_.traffic) run_.traffic->stop_sparing_loads();
  run_.phase("examine", fmt::format("the replicas on {} and {}", primary_, standby_));
  const Replicas replicas{on(primary_), on(standby_), *run_.cluster.drbd};
  record("generation", compare_generations(replicas));
  if (!trial_) record("verify", find_online_verify(replicas));
  volume_ = describe_volume();
  if (volume_ && !may_copy_) volume_ = fail_with(Errc::refused, Msg::reh_would_detach);
  if (!volume_) record("copy", tl::unexpected(volume_.error()));
}

Result<Argv> Rehearsal::describe_volume() const {
  const DrbdConfig& drbd = *run_.cluster.drbd;
  auto volume = on(primary_)(embedded::replicas_sh, {"describe_volume", drbd.disk, drbd.mount});
  if (volume && volume->size() != 3)
    return fail_at(Errc::protocol, primary_, "it does not say what the volume holds");
  return volume;
}

Result<Argv> Rehearsal::mount_copy() const {
  const Argv& volume = *volume_;
  return on_copy(embedded::copy_sh,
                 {"mount_copy", volume[0], volume[1], volume[2], param("key_file").text});
}

Result<ServedFiles> Rehearsal::served_files() const {
  ERNSTFALL_TRY(const HttpRequest request,
                webdav_request(*run_.cluster.service, "GET", run_folder(run_.id())));
  const std::size_t host = request.url.find("//") + 2;
  const std::size_t path = request.url.find('/', host);
  // curl's configuration escapes a string as JSON does.
  return ServedFiles{request.url.substr(host, path - host),
                     "user = " + dump_json(nlohmann::json(request.user + ":" + request.password)),
                     request.url.substr(path) + "/"};
}

Text Rehearsal::refusal() const {
  return volume_ ? Text() : message_of(volume_.error());
}

NodeCall Rehearsal::on(const std::string& node) const {
  return [this, node](std::string_view script, const Argv& call) {
    return call_node(run_.nodes, {node, token_, secrets_}, script, call, deadline_, stop_);
  };
}

Result<Argv> Rehearsal::on_copy(std::string_view script, const Argv& call) const {
  auto said = on(standby_)(script, with_more({"step"}, call));
  // The node kills a step when it ends the rehearsal by itself, and knows why.
  if (!said && said.error().code == Errc::io)
    ERNSTFALL_CHECK(on(standby_)(script, {"still_valid"}));
  return said;
}

ParamValue Rehearsal::param(std::string_view name) const {
  return param_of(*find_fault(step_.fault), step_, name).value_or(ParamValue());
}

void Rehearsal::record(std::string_view step, const Result<Text>& result, nlohmann::json numbers) {
  record_rehearsal_step(run_, standby_, step, result, std::move(numbers));
}

void Rehearsal::flush_primary() {
  deadline_ = run_.within(step_.hold);
  flushed_at_ = run_.clock.now();
  flushed_ = on(primary_)(embedded::replicas_sh, {"flush", run_.cluster.drbd->mount});
}

// An error unless the Primary answers, and is in order.
Result<std::int64_t> Rehearsal::unreplicated_bytes(const std::stop_token& stop) const {
  const std::string& resource = run_.cluster.drbd->resource;
  ERNSTFALL_TRY(const std::string dump,
                ask_patiently(*run_.nodes.remote(primary_),
                              {"drbdsetup", "events2", "--now", "--statistics", resource},
                              run_.cluster.scaled(kAskPrimaryMax), stop));
  ERNSTFALL_TRY(const DrbdNodeState state, parse_events2_dump(dump, resource));
  const auto is_good = [](const auto& volume) {
    return volume.second.disk == "UpToDate" && volume.second.quorum.value_or(true);
  };
  if (state.role != "Primary" || state.suspended != "no" ||
      !std::ranges::all_of(state.volumes, is_good))
    return fail_at(Errc::refused, primary_, "{}", state.summary());
  std::int64_t kib = 0;
  for (const auto& [name, connection] : state.connections)
    for (const auto& [number, volume] : connection.volumes)
      if (!volume.peer_client.value_or(false)) kib += volume.out_of_sync_kib.value_or(0);
  return kib * 1024;
}

void Rehearsal::examine_copy(const std::stop_token& stop) {
  run_.phase("hold", "examining the copy on " + standby_);
  if (!flushed_) return record("copy", tl::unexpected(flushed_.error()));
  std::stop_source end;
  const std::stop_callback forward(stop, [&end] { end.request_stop(); });
  stop_ = end.get_token();
  const Thread watch([&](const std::stop_token& done) {
    while (sleep_until(Deadline::after(kAskPrimaryPeriod), done)) {
      const auto seen = unreplicated_bytes(done);
      if (seen || done.stop_requested()) continue;
      run_.abort({Msg::reh_primary_trouble, {inner(message_of(seen.error()))}});
      end.request_stop();
      return;
    }
  });
  take_steps();
  if (const auto bytes = unreplicated_bytes(stop_))
    run_.event(kinds::kRehearsalCost, {{"node", standby_}, {"resync_bytes", *bytes}});
  else if (!stop_.stop_requested())  // the watch may still be waiting for its answer
    run_.abort({Msg::reh_primary_trouble, {inner(message_of(bytes.error()))}});
}

void Rehearsal::take_steps() {
  const TimeNs copied_at = run_.clock.now();
  const auto how = on_copy(embedded::copy_sh, {"method"});
  if (!how) return record("copy", tl::unexpected(how.error()));
  const bool detached = contains(*how, "detached");
  record("copy", Text(detached ? Msg::reh_copy_detached : Msg::reh_copy_live),
         {{"paused", detached}});

  const TimeNs began = run_.clock.now();
  const std::string& type = volume_->front();
  const auto mounted = mount_copy();
  if (!mounted) return record("mount", tl::unexpected(mounted.error()));
  const TimeNs took = run_.clock.now() - began;
  record("mount", Text(Msg::reh_mounted, {type, DurationValue{to_ms(took)}}), {{"took_ns", took}});

  const auto history = read_history(run_.folder / "history");
  if (!history) return record("files", fail(Errc::io, "{}", to_string(history.error())));
  OwedFiles files(*history, run_.scenario, flushed_at_);
  if (trial_) {
    if (const Status begun = try_upgrade(*trial_, files); !begun)
      record("fetch", tl::unexpected(begun.error()));
    return;
  }
  Status searched = search_storage(files);
  if (start_service(files) && searched) searched = ask_service(files);
  // What is not on this volume may be on another.
  if (searched && !files.missing().empty() && !run_.cluster.drbd->also.empty())
    searched = fail_with(Errc::unsupported, only_first_resource(run_.cluster));
  if (!run_.cluster.service || !files.can_be_found(*run_.cluster.service))
    record("files", fail_with(Errc::unsupported, Msg::reh_no_web_service), {{"wanted", false}});
  else
    record("files", searched.and_then([&] { return files.judge(copied_at); }));
  try_way();
  record("fsck", on_copy(embedded::copy_sh, {"check_file_system", type}).map([](const Argv& by) {
    return Text(Msg::reh_clean, {join(by, " ")});
  }));
}

Status Rehearsal::search_storage(OwedFiles& files) const {
  for (const std::string& folder : {run_folder(run_.id()), std::string()})
    for (const std::uint64_t bytes : files.sizes_bytes()) {
      if (files.missing().empty()) return {};
      ERNSTFALL_TRY(const Argv hashes,
                    on_copy(embedded::copy_sh, {"hash_files", std::to_string(bytes), folder}));
      files.found(hashes);
    }
  return {};
}

Result<Nanos> Rehearsal::start_others() const {
  return start_companions(std::bind_front(&Rehearsal::on_copy, this), companions_,
                          run_.cluster.drbd->mount,
                          run_.cluster.scaled(param("start_max").duration()));
}

// It was started with the Primary's command and variables, which another image may not share.
Result<Text> Rehearsal::with_image_compared(Result<Text> started) const {
  const Text differs = differing_image(on(primary_), on(standby_), all_containers_);
  if (differs.empty()) return started;
  if (started) return fail_with(Errc::unsupported, clauses(differs, *started));
  return fail_with(started.error().code, clauses(differs, message_of(started.error())));
}

// Empty if the service can be started on the copy.
Text Rehearsal::why_no_service() const {
  const auto& service = run_.cluster.service;
  if (!service || (!service->pods && !service->containers && service->units.empty()))
    return Msg::reh_no_units;
  if (param("service").number == 0) return Msg::reh_turned_off;
  if (service->has_client()) return Msg::reh_no_web_service;
  return run_.cluster.drbd->also.empty() ? Text() : only_first_resource(run_.cluster);
}

// Starts the service's companions first, and returns how long that took.
Result<Nanos> Rehearsal::prepare_service() const {
  const std::string& mount = run_.cluster.drbd->mount;
  ERNSTFALL_TRY(const Nanos took, start_others());
  ERNSTFALL_CHECK(containers_);
  if (containers_->empty())
    ERNSTFALL_CHECK(on_copy(embedded::unit_sh, with_more({"prepare_units", mount, kWithoutIngress},
                                                         run_.cluster.service->units)));
  for (const ConfinedContainer& container : *containers_)
    ERNSTFALL_CHECK(on_copy(embedded::pod_sh, container.after({"prepare_container", mount})));
  return took;
}

// The service is up when the user has logged in and read `file`. One without a name is the folder.
Argv Rehearsal::start_arguments(const ServedFiles& served, const OwedFiles::File& file) const {
  const auto limit = run_.cluster.scaled(param("start_max").duration()) / std::chrono::seconds(1);
  return {std::to_string(limit), param("port").text,        served.host,
          served.login,          served.folder + file.name, file.sha256};
}

Result<Argv> Rehearsal::start_prepared(const ServedFiles& served,
                                       const OwedFiles::File& file) const {
  return on_copy(embedded::service_sh, with_more({"start_service"}, start_arguments(served, file)));
}

trial::Site Rehearsal::trial_site(const TrialRequest& request, NodeCall copy) {
  const Argv with_key = nodes_with_api_key(run_.cluster);
  return {.cluster = cluster_,
          .request = request,
          .copy = std::move(copy),
          .primary = on(primary_),
          .control = on(contains(with_key, primary_) ? primary_ : with_key.front()),
          .mark = "ernstfall-" + token_,
          .served = {},
          .running = *containers_,
          .start = {},
          .keep_secret =
              [this](const std::string& secret) {
                if (secret.size() >= kShortestSecret) add_once(secrets_, secret);
              },
          .record = std::bind_front(&Rehearsal::record, this),
          .announce = [this](const std::string& text) { run_.progress.note(text); }};
}

Status Rehearsal::try_upgrade(const TrialRequest& request, const OwedFiles& files) {
  ERNSTFALL_CHECK(containers_);
  if (files.all().empty()) return fail_with(Errc::unsupported, Msg::reh_no_files);
  trial::Site site = trial_site(request, std::bind_front(&Rehearsal::on_copy, this));
  ERNSTFALL_TRY(site.served, served_files());
  site.start = [&] { return start_prepared(site.served, files.all().front()); };
  site.file_system = volume_->front();
  const Result<Argv> options = volume_options(run_);
  if (options)
    site.mount_options = join(where(*options, decides_what_a_cut_leaves), ",");
  else
    site.why_no_cuts = message_of(options.error());
  site.cuts = static_cast<std::uint64_t>(param("cuts").number);
  site.cuts_of_old = earlier_cuts(run_);
  if (site.file_system == "btrfs") site.why_no_cuts = Msg::cut_btrfs;
  if (!companions_.empty()) site.why_no_cuts = Msg::try_cuts_companions;
  ERNSTFALL_CHECK(start_others());
  trial::try_upgrade(site);
  return {};
}

bool Rehearsal::start_service(const OwedFiles& files) {
  if (const Text why = why_no_service(); !why.empty()) {
    record("service", fail_with(Errc::unsupported, why), {{"wanted", false}});
    return false;
  }
  nlohmann::json numbers;
  const auto up = [&]() -> Result<Text> {
    if (files.all().empty()) return fail_with(Errc::unsupported, Msg::reh_no_files);
    ERNSTFALL_TRY(const ServedFiles served, served_files());
    ERNSTFALL_TRY(const Nanos before, prepare_service());
    ERNSTFALL_TRY(Nanos took, as_duration(start_prepared(served, files.all().front())));
    took += before;
    const std::string others = join(pluck(companions_, &Companion::name), ", ");
    numbers["took_ns"] = took.count();
    const std::size_t claims = other_claims(all_containers_);
    return with_note(
        {Msg::reh_service_up, {duration_value(took)}},
        clauses(others.empty() ? Text() : Text(Msg::reh_with_companions, {others}),
                claims > 0 ? Text(Msg::reh_other_claims, {CountValue{claims}}) : Text()));
  }();
  record("service", with_image_compared(up), numbers);
  return up.has_value();
}

// A service that encrypts or packs its files is the only one who can find them.
Status Rehearsal::ask_service(OwedFiles& files) const {
  ERNSTFALL_TRY(const ServedFiles served, served_files());
  Argv paths;
  for (const OwedFiles::File& file : files.missing()) paths.push_back(served.folder + file.name);
  if (paths.empty()) return {};
  ERNSTFALL_TRY(
      const Argv hashes,
      on_copy(embedded::service_sh, with_more({"hash_served", served.host, served.login}, paths)));
  files.found(hashes);
  return {};
}

std::shared_ptr<const Rehearser> make_rehearser(const RehearsalOptions& options) {
  const auto look_ahead = [options](RunContext& run, const PlannedStep& planned) {
    return !options.trial || Rehearsal(run, planned, options.trial, run.stop).look_ahead();
  };
  const auto begin = [options](RunContext& run, const PlannedStep& planned,
                               const std::stop_token& stop) {
    auto rehearsal = std::make_unique<Rehearsal>(run, planned, options.trial, stop);
    rehearsal->examine_replicas();
    return rehearsal;
  };
  const auto compare = [options](RunContext& run) {
    compare_standby_disks(run, options.compare_all);
  };
  return std::make_shared<Rehearser>(Rehearser{look_ahead, begin, cut_power_on_standby, compare});
}

}  // namespace ernstfall
