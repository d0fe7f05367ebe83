// limits_measure: chooses, prices and takes the measurements, in place or on a twin.
#include "harness/commands/limits/limits_measure.h"

#include "harness/analysis/limits/ranges.h"
#include "harness/analysis/table/impact_estimate.h"
#include "harness/analysis/twin/plan_topology.h"
#include "harness/analysis/twin/twin.h"
#include "harness/commands/chosen_scenarios.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/limits/limits_page.h"
#include "harness/commands/results/remembered.h"
#include "harness/commands/run/awake.h"
#include "harness/commands/run/run_and_print.h"
#include "harness/commands/run/suite_run.h"
#include "harness/commands/setup/twin_lab.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/suite/whole_price.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/config/yaml_decoder.h"
#include "lab/lab.h"

namespace ernstfall {
namespace {

bool uses_twin(const LimitsRequest& request) {
  return !request.in_place && !request.cluster.file.empty();
}

const std::string& name_of_measurement(const Measurement& one) {
  return one.scenario.name;
}

Error why_not_offered(const std::string& name, const Argv& missing, const Cluster& cluster,
                      const LimitsRequest& request) {
  std::vector<Misfit> misfits;
  (void)load_scenarios_for(cluster, request.scenarios, &misfits);
  for (const Misfit& misfit : misfits)
    if (misfit.scenario.name == name) return misfit.why;
  return fail(Errc::usage, "--only {}: no such measurement is missing{}", name,
              yaml::suggestion(name, missing))
      .value();
}

Cluster as_measured(const Cluster& cluster, const LimitsRequest& request) {
  return request.measure && uses_twin(request) ? equipped_like_twin(cluster) : cluster;
}

Status check_own_searches(const LimitsRequest& request) {
  ERNSTFALL_TRY(const Cluster cluster, read_cluster(request.cluster));
  ERNSTFALL_TRY(const ScenarioFiles found, scenario_files_of(cluster, request.scenarios));
  return check_own_scenarios(as_measured(cluster, request), found.files,
                             [](const Scenario& own) { return own.threshold || own.capacity; });
}

struct Agenda {
  Argv names;
  std::string text;  // with the prices
};

Result<Agenda> agenda_of(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                         const LimitsRequest& request, const std::stop_token& stop) {
  ERNSTFALL_TRY(const LimitsSurvey survey, survey_limits(cluster, scenarios, request, stop));
  for (const Node& node : cluster.nodes)
    if (!contains(survey.report.limits, &Limit::node, node.name))
      return fail(Errc::unreachable, "{}", sentences(survey.report.unread).english());
  const Argv missing = pluck(survey.missing, name_of_measurement);
  for (const std::string& name : request.only)
    if (!contains(missing, name) && !contains(scenarios, &Scenario::name, name))
      return tl::unexpected(why_not_offered(name, missing, cluster, request));
  Agenda agenda;
  if (uses_twin(request))
    agenda.text = fmt::format(
        "These run on a staging copy, which is a lab like {}. Your users notice nothing.\n",
        cluster.name);
  const std::vector<RunSummary> past = past_runs(request.runs, cluster.name, request.dry_run);
  WholePrice sum;
  Argv not_on_twin;
  for (const Measurement& one : survey.missing) {
    const std::string& name = one.scenario.name;
    if (!request.only.empty() && !contains(request.only, name)) continue;
    if (uses_twin(request) && !one.suits_twin) {
      not_on_twin.push_back(name);
    } else if (const auto fitted = fit_search(one.scenario, survey.report)) {
      ERNSTFALL_TRY(const WholePrice price,
                    whole_price(*fitted, estimate_impact(*fitted, cluster, past)));
      sum += price;
      agenda.names.push_back(name);
      agenda.text +=
          fmt::format("{}{}\n  {}\n", name, one.resumes.empty() ? "" : " (begun already)",
                      price.words(uses_twin(request)));
    } else {
      agenda.text += to_string(fitted.error()) + "\n";
    }
  }
  agenda.text += agenda.names.empty()
                     ? "nothing is left to measure here\n"
                     : fmt::format("in all, on {}{}:\n  {}\n",
                                   uses_twin(request) ? "the staging copy of " : "", cluster.name,
                                   sum.words(uses_twin(request)));
  if (!not_on_twin.empty())
    agenda.text += fmt::format(
        "a staging copy's memory, CPUs and disks are not yours, so these need --in-place:\n  {}\n",
        join(not_on_twin, "\n  "));
  return agenda;
}

Result<ExitCode> print_agenda(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                              const LimitsRequest& request, const std::stop_token& stop) {
  ERNSTFALL_TRY(const Agenda agenda, agenda_of(cluster, scenarios, request, stop));
  if (!request.output.json) {
    fmt::print("{}", agenda.text);
    return ExitCode::pass;
  }
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster, *request.world));
  nlohmann::json json{{"scenarios", agenda.names}, {"text", agenda.text}};
  const Variables variables = variables_of(cluster, {}).value_or(Variables());
  json["volume_bytes"] = volume_bytes(*nodes, variables, stop).value_or(0);
  if (const auto ms = round_trip_to_standby_ms(*nodes, variables, stop))
    json["round_trip_ms"] = *ms;
  fmt::print("{}\n", dump_json(json, 2));
  return ExitCode::pass;
}

Result<nlohmann::json> agenda_from_child(const Cluster& cluster, const LimitsRequest& request) {
  Argv argv = options_for(cluster, request);
  argv.insert(argv.begin(), {"limits", "--measure"});
  for (const std::string& name : request.only) argv.insert(argv.end(), {"--only", name});
  return ask_dry_run(argv);
}

Result<Cluster> start_limits_twin(const Cluster& cluster, const nlohmann::json& agenda) {
  if (agenda.value("volume_bytes", 0ULL) == 0)
    return fail(Errc::unreachable,
                "the size of the disk below DRBD could not be read, and the staging copy needs it");
  TwinWishes wishes{twin_name(cluster, TwinUse::limits),
                    cluster.drbd ? cluster.drbd->line_bits_per_s : 0,
                    agenda.value("round_trip_ms", 0.0),
                    agenda.value("volume_bytes", 0ULL),
                    {},
                    false};
  ERNSTFALL_TRY(const std::filesystem::path model, write_twin(cluster.source));
  ERNSTFALL_TRY(const std::string text, topology_for_plan(model, wishes));
  const std::filesystem::path file = model.parent_path() / (wishes.name + ".yaml");
  ERNSTFALL_CHECK(write_file_atomic(file, text));
  fmt::print(stderr, "starting the staging copy, lab {}\n", wishes.name);
  ERNSTFALL_TRY(Cluster twin, start_twin(wishes.name, file, cluster));
  twin.household = cluster.household;
  return twin;
}

Result<ExitCode> measure_limits_on_twin(LimitsRequest request) {
  ERNSTFALL_TRY(const Cluster cluster, read_cluster(request.cluster));
  ERNSTFALL_TRY(const nlohmann::json agenda, agenda_from_child(cluster, request));
  fmt::print(stderr, "{}", json_text_at(agenda, {"text"}));
  request.only = agenda.value("scenarios", Argv());
  request.in_place = true;
  if (request.only.empty()) return ExitCode::pass;
  ERNSTFALL_TRY(const Cluster twin, start_limits_twin(cluster, agenda));
  auto ended = scenario_files_of(cluster, request.scenarios)
                   .and_then([&twin](const ScenarioFiles& found) {
                     return load_scenarios(twin, found.files);
                   })
                   .and_then([&](const std::vector<Scenario>& scenarios) {
                     return measure_limits(twin, scenarios, request, stop_on_signals());
                   });
  // `heal` needs the machines of a dirty run.
  if (ended != ExitCode::dirty) warn_on(lab_down(twin.name, true));
  fmt::print(stderr, "next: {}\n",
             as_usable_here("ernstfall limits " + shell_quote(options_for(cluster, request))));
  return ended;
}

}  // namespace

Result<ExitCode> measure_limits(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                                const LimitsRequest& request, const std::stop_token& stop) {
  ERNSTFALL_TRY(const Agenda agenda, agenda_of(cluster, scenarios, request, stop));
  fmt::print(stderr, "{}", agenda.text);
  ERNSTFALL_CHECK(check_consent(cluster, request.consent));
  // A program that reads the output expects one document.
  LimitsRequest each = request;
  if (!request.output.view().brief())
    each.output = {.language = request.output.language, .to = stderr};
  ExitCode worst = ExitCode::pass;
  for (const std::string& name : agenda.names) {
    if (stop.stop_requested() || worst == ExitCode::dirty) break;
    ERNSTFALL_CHECK(check_window_now(cluster));
    // One result can make the next search needless.
    ERNSTFALL_TRY(const LimitsSurvey survey, survey_limits(cluster, scenarios, request, stop));
    const Measurement* one = find_by(survey.missing, name_of_measurement, name);
    if (one == nullptr) {
      if (!survey.report.unread.empty()) worst = worse(worst, ExitCode::inconclusive);
      continue;
    }
    const auto ended = !one->resumes.empty() && has_trials_left(one->resumes)
                           ? resume_suite(one->resumes, cluster, each, stop)
                           : run_and_print(cluster, one->scenario, each, stop);
    warn_on(ended);
    worst = worse(worst, ended ? *ended : exit_code_for(ended.error()));
  }
  if (stop.stop_requested() && worst != ExitCode::dirty)
    return fail(Errc::cancelled, "stopped; the same command resumes");
  return worst;
}

Result<ExitCode> show_limits(const LimitsRequest& request) {
  ERNSTFALL_CHECK(check_own_searches(request));
  if (request.measure && uses_twin(request) && !request.dry_run)
    return measure_limits_on_twin(request);
  ERNSTFALL_TRY(Cluster cluster, open_cluster(request.cluster));
  ERNSTFALL_TRY(cluster, with_roles_now(cluster, request));
  const std::stop_token stop = stop_on_signals();
  if (!request.measure) return print_limits(cluster, request, stop);
  ERNSTFALL_TRY(cluster, vetted(cluster, request));
  const Cluster subject = as_measured(cluster, request);
  cluster.runbook = subject.runbook;
  ERNSTFALL_TRY(const std::vector<Scenario> scenarios,
                load_scenarios_for(subject, request.scenarios));
  if (request.dry_run) return print_agenda(cluster, scenarios, request, stop);
  const auto awake = stay_awake();
  ERNSTFALL_TRY(const ExitCode measured, measure_limits(cluster, scenarios, request, stop));
  if (measured != ExitCode::dirty) ERNSTFALL_CHECK(print_limits(cluster, request, stop));
  return measured;
}

}  // namespace ernstfall
