// plan_command: `ernstfall plan`: which steps lead to `ha`, which of them are in place, and their
// files. The real cluster is only read.
#include "harness/cli/base/scenario_check.h"
#include "harness/cli/base/signals.h"
#include "harness/cli/options.h"
#include "harness/cli/plan.h"
#include "harness/cli/twin_lab.h"
#include "harness/core/json.h"
#include "harness/core/lists.h"
#include "harness/core/units.h"
#include "harness/inject/executor.h"

namespace ernstfall::cli {
namespace {

namespace fs = std::filesystem;

constexpr Nanos kCheckMax = std::chrono::seconds(60);

// A script without `undo` would else be found out when somebody needs the way back.
Status check_script(const fs::path& file, const std::string& text) {
  ERNSTFALL_TRY(const ProcessResult said,
                run_process({{"sh", "-n"}, text}, Deadline::after(kCheckMax), {}));
  if (!said.ok()) return fail_at(Errc::usage, file.string(), "{}", trim(said.err));
  std::string packed = "\n" + text;
  std::erase_if(packed, [](char one) { return one == ' ' || one == '\t'; });
  for (const char* function : {"in_place", "apply", "undo"})
    if (packed.find(fmt::format("\n{}()", function)) == std::string::npos)
      return fail_at(Errc::usage, file.string(), "expected a line that begins with {}()", function);
  return {};
}

Status check_remedy(const Remedy& remedy, const PlanRequest& request) {
  for (const RemedyPart& part : remedy.parts)
    ERNSTFALL_CHECK(check_script(remedy.folder / part.script, part.text));
  std::error_code ec;
  for (const std::string& name : remedy.proven_by)
    if (const auto found = find_scenario(name, request.cluster.file);
        !found && !fs::exists(fs::path(request.scenarios) / (name + ".yaml"), ec))
      return fail_at(Errc::usage, (remedy.folder / "remedy.yaml").string(), "proven_by: {}",
                     found.error().what);
  return {};
}

Result<PlanSubject> read_subject(const PlanRequest& request) {
  PlanSubject subject;
  ERNSTFALL_TRY(subject.remedies, load_remedies(request.remedies));
  for (const Remedy& remedy : subject.remedies.all) ERNSTFALL_CHECK(check_remedy(remedy, request));
  ERNSTFALL_TRY(subject.cluster, read_cluster(request.cluster));
  ERNSTFALL_CHECK(needs_of(subject.cluster));
  Variables set;
  for (const std::string& pair : request.set) {
    const std::size_t equals = pair.find('=');
    if (equals == std::string::npos)
      return fail(Errc::usage, "--set {}: expected NAME=VALUE", pair);
    set[pair.substr(0, equals)] = pair.substr(equals + 1);
  }
  ERNSTFALL_TRY(subject.variables, variables_of(subject.cluster, set));
  return subject;
}

Result<Ladder> list_steps(const PlanRequest& request, const PlanSubject& subject) {
  ERNSTFALL_TRY(const auto chosen,
                choose_remedies(subject.remedies, request.only, request.without));
  Ladder ladder;
  ladder.cluster = subject.cluster.name;
  ladder.target_ms = to_ms(request.target.count());
  ladder.is_whole = request.only.empty();
  for (const Remedy& remedy : subject.remedies.all) {
    Rung rung{fit_remedy(remedy, subject.remedies, subject.variables)};
    rung.folder = fmt::format("{}-{}", ladder.rungs.size() + 1, remedy.name);
    if (!rung.step.fits())
      rung.state = RungState::does_not_fit;
    else if (!contains(chosen, remedy.name))
      rung.state = RungState::left_out;
    ladder.rungs.push_back(std::move(rung));
  }
  return ladder;
}

Result<bool> is_in_place(const Step& step, const NodeSet& nodes, const std::stop_token& stop) {
  for (const StepScript& script : step.scripts) {
    ERNSTFALL_TRY(const ExecResult said, exec_script(*nodes.remote(script.node), script.text,
                                                     {"check"}, Deadline::after(kCheckMax), stop));
    if (said.ok()) continue;
    if (trim(said.out).ends_with("not in place")) return false;
    return fail_at(Errc::protocol, script.node, "{}: {}", step.remedy.name, said.summary());
  }
  return true;
}

// The least of "rtt min/avg/max/mdev = 20.1/20.4/21.0/0.3 ms".
std::optional<double> round_trip_ms(const NodeSet& nodes, const Variables& variables,
                                    const std::stop_token& stop) {
  if (!variables.contains("primary") || !variables.contains("standby")) return std::nullopt;
  const std::string said =
      exec_ok(*nodes.remote(variables.at("primary")),
              {"ping", "-q", "-c", "5", "-i", "0.2", "-w", "3", variables.at("standby_address")},
              Deadline::after(kCheckMax), stop)
          .value_or("");
  const std::size_t at = said.rfind("= ");
  if (at == std::string::npos) return std::nullopt;
  return parse_number<double>(split(said.substr(at + 2), '/').front());
}

std::optional<std::uint64_t> volume_bytes(const NodeSet& nodes, const Variables& variables,
                                          const std::stop_token& stop) {
  if (!variables.contains("primary") || !variables.contains("resource")) return std::nullopt;
  const char* ask = R"sh(blockdev --getsize64 "$(drbdadm sh-ll-dev "$0" | head -n 1)")sh";
  return parse_number<std::uint64_t>(
      trim(exec_ok(*nodes.remote(variables.at("primary")),
                   {"sh", "-c", ask, variables.at("resource")}, Deadline::after(kCheckMax), stop)
               .value_or("")));
}

// Also those that are left out: a twin has to have what the cluster has.
Status ask_nodes(const PlanSubject& subject, Ladder& ladder) {
  Cluster cluster = subject.cluster;
  ERNSTFALL_CHECK(enter_namespace_of(cluster));
  for (Node& node : cluster.nodes) node.power = {};
  const std::stop_token stop = stop_on_signals();
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster));
  for (Rung& rung : ladder.rungs) {
    if (rung.state == RungState::does_not_fit ||
        !is_in_cluster_file(rung.step.remedy, cluster, subject.variables))
      continue;
    ERNSTFALL_TRY(const bool in_place, is_in_place(rung.step, *nodes, stop));
    if (in_place) rung.state = RungState::in_place;
  }
  ladder.round_trip_ms = round_trip_ms(*nodes, subject.variables, stop);
  ladder.volume_bytes = volume_bytes(*nodes, subject.variables, stop);
  return {};
}

// This process will enter the twin's network, so a dry run asks the nodes.
Status ask_nodes_in_child(const PlanRequest& request, const PlanSubject& subject, Ladder& ladder) {
  Argv argv{"plan", "--dry-run", "--json", "--cluster", subject.cluster.source.string()};
  argv.insert(argv.end(), {"--output", ""});
  if (!request.remedies.empty()) argv.insert(argv.end(), {"--remedies", request.remedies});
  if (!request.scenarios.empty()) argv.insert(argv.end(), {"--scenarios", request.scenarios});
  for (const std::string& pair : request.set) argv.insert(argv.end(), {"--set", pair});
  ERNSTFALL_TRY(const ProcessResult said, run_own(argv, std::chrono::minutes(10), Traced::yes));
  const auto answer = nlohmann::json::parse(said.out, nullptr, false);
  if (!answer.is_object()) return fail(Errc::unreachable, "{}", trim(said.err));
  if (const std::string why = json_text_at(answer, {"not_asked"}); !why.empty())
    return fail(Errc::unreachable, "{}", why);
  if (const auto& time = answer.at("round_trip_ms"); time.is_number())
    ladder.round_trip_ms = time.get<double>();
  if (const auto& size = answer.at("volume_bytes"); size.is_number())
    ladder.volume_bytes = size.get<std::uint64_t>();
  for (std::size_t i = 0; i < ladder.rungs.size(); ++i)
    if (json_text_at(answer.at("steps").at(i), {"state"}) == rung_state_name(RungState::in_place))
      ladder.rungs[i].state = RungState::in_place;
  return {};
}

Status write_step_files(const fs::path& folder, const Step& step, const Cluster& after) {
  ERNSTFALL_CHECK(make_directories(folder));
  for (const StepCommand& command : step.commands(false))
    ERNSTFALL_CHECK(write_file_atomic(folder / command.script->file, command.script->text));
  return write_file_atomic(folder / "cluster.yaml", dump_cluster(after));
}

void remove_step_files(const fs::path& folder) {
  std::error_code ec;
  for (const auto& file : fs::directory_iterator(folder, ec))
    if (file.path().filename() == "cluster.yaml" ||
        read_file(file.path()).value_or("").starts_with(kScriptHead))
      fs::remove(file.path(), ec);
  fs::remove(folder, ec);
}

// An earlier plan's files may be the way back of a step that was taken, wholly or in part, so only
// those go that are written anew or that the twin has spoken against. Returns the folders of the
// steps that are in place.
std::vector<std::string> clear_earlier_files(const fs::path& files, const Ladder& ladder) {
  std::vector<std::string> earlier;
  std::error_code ec;
  for (const auto& entry : fs::directory_iterator(files, ec))
    if (entry.is_directory(ec)) earlier.push_back(entry.path().filename().string());
  // A new remedy changes the numbers of those after it.
  const auto unnumbered = [](const std::string& name) { return name.substr(name.find('-') + 1); };
  std::vector<std::string> taken;
  for (const Rung& rung : ladder.rungs)
    for (const std::string& folder : earlier) {
      if (unnumbered(folder) != rung.step.remedy.name) continue;
      if (rung.state == RungState::in_place) {
        fs::rename(files / folder, files / rung.folder, ec);
        taken.push_back(rung.folder);
      } else if (rung.state != RungState::left_out && rung.state != RungState::does_not_fit) {
        remove_step_files(files / folder);
      }
    }
  return taken;
}

Result<ExitCode> plan(const PlanRequest& request) {
  ERNSTFALL_TRY(const PlanSubject subject, read_subject(request));
  ERNSTFALL_TRY(Ladder ladder, list_steps(request, subject));
  if (request.folder.empty() && !request.dry_run)
    return fail(Errc::usage, "--output: expected a folder for the runs");
  if (!request.dry_run)
    ERNSTFALL_CHECK(ask_nodes_in_child(request, subject, ladder));
  else if (const Status asked = ask_nodes(subject, ladder); !asked)
    ladder.not_asked = to_string(asked.error());
  leave_out_dependents(ladder);
  if (!request.dry_run) ERNSTFALL_CHECK(measure_on_twin(request, subject, ladder));
  request.output.print(ladder);
  if (!request.folder.empty()) {
    ERNSTFALL_TRY(const fs::path page, write_plan(request, subject, ladder));
    request.output.print_path(page);
  }
  if (!request.dry_run) return exit_code_for(ladder);
  return ladder.not_asked.empty() ? ExitCode::pass : ExitCode::inconclusive;
}

}  // namespace

void leave_out_dependents(Ladder& ladder) {
  const auto name = [](const Rung& rung) { return rung.step.remedy.name; };
  for (Rung& rung : ladder.rungs)
    for (const std::string& need : rung.step.remedy.needs) {
      const Rung* needed = find_by(ladder.rungs, name, need);
      if (rung.state != RungState::unproven || needed->is_recommended() ||
          needed->state == RungState::in_place)
        continue;
      rung.state = RungState::left_out;
      rung.detail = need;
    }
}

Result<fs::path> write_plan(const PlanRequest& request, const PlanSubject& subject,
                            const Ladder& ladder) {
  const fs::path files = fs::path(request.folder) / "files";
  ERNSTFALL_CHECK(make_directories(files));
  const std::vector<std::string> taken = clear_earlier_files(files, ladder);
  Cluster after = subject.cluster;
  for (const Rung& rung : ladder.rungs) {
    if (!rung.is_recommended()) continue;
    after = cluster_after(rung.step.remedy, after, subject.variables);
    ERNSTFALL_CHECK(write_step_files(files / rung.folder, rung.step, after));
  }
  ERNSTFALL_CHECK(write_file_atomic(files / "README.md",
                                    render_instructions(ladder, request.output.language, taken)));
  return write_report(request.folder, "plan", ladder, request.output.language);
}

void add_plan(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<PlanRequest>(
      app, context, "plan", plan, "the steps to HA, each measured on a twin; only reads the nodes");
  add_cluster_options(*command, options->cluster);
  command->add_flag("--dry-run", options->dry_run,
                    "list the steps and write their files at once, unproven");
  command->add_flag("--small", options->small,
                    "give the twin a small volume: quicker, but its resyncs are too short");
  command->add_option("--output", options->folder, "folder for the page, the files and the runs")
      ->capture_default_str();
  add_parsed(*command, "--target", options->target, parse_duration, "longest acceptable outage")
      ->default_str(duration_literal(options->target));
  command->add_option("--without", options->without, "remedies to leave out")->delimiter(',');
  command
      ->add_option("--only", options->only,
                   "only these remedies and what they need, without whole assessments")
      ->delimiter(',');
  command->add_option("--set", options->set, "NAME=VALUE: a variable of the scripts");
  command->add_option("--remedies", options->remedies, "folder with further remedies");
  add_scenarios_option(*command, options->scenarios);
  add_output_options(*command, options->output);
}

}  // namespace ernstfall::cli
