// new_scenario: the questions, and the file that their answers make.
#include "harness/commands/setup/new_scenario.h"

#include <unistd.h>

#include <filesystem>
#include <iostream>

#include "harness/commands/launch/catalogue.h"
#include "harness/commands/launch/scenario_check.h"
#include "harness/commands/output.h"
#include "harness/commands/setup/new_file.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// One line from the user; `usual` when it is empty. Errc::usage at the end of the input.
Result<std::string> ask_user(const std::string& question, const std::string& usual) {
  fmt::print(stderr, "{}{}: ", question, usual.empty() ? "" : " [" + usual + "]");
  std::string line;
  if (!std::getline(std::cin, line)) return fail(Errc::usage, "no answer; nothing was written");
  const std::string answer(trim(line));
  return answer.empty() ? usual : answer;
}

Status ask_for_fault(FaultOptions& fault) {
  std::vector<const FaultType*> usual;
  for (const FaultType* type : all_faults())
    if (!type->in_plain_words.empty()) usual.push_back(type);
  for (std::size_t i = 0; i < usual.size(); ++i)
    fmt::print(stderr, "  {}  {}\n", i + 1, usual[i]->in_plain_words);
  ERNSTFALL_TRY(const std::string answer,
                ask_user("What happens? A number, or a name from `ernstfall list faults`", "1"));
  const std::size_t number = answer.size() == 1 ? static_cast<std::size_t>(answer[0] - '1') : 99;
  fault.fault = number < usual.size() ? usual[number]->name : answer;
  const FaultType* type = find_fault(fault.fault);
  if (type == nullptr) return {};  // named with the nearest one when the file is read
  std::vector<std::string> more;
  for (const ParamSpec& spec : type->params) {
    if (!spec.required) {
      more.emplace_back(spec.name);
      continue;
    }
    ERNSTFALL_TRY(const std::string value, ask_user(std::string(spec.help), ""));
    fault.with.push_back(std::string(spec.name) + "=" + value);
  }
  if (more.empty()) return {};
  ERNSTFALL_TRY(const std::string given,
                ask_user("Anything else, as NAME=VALUE? Available: " + join(more, ", "), ""));
  for (const std::string& pair : split(given, ' '))
    if (!pair.empty()) fault.with.push_back(pair);
  return {};
}

Status ask_what_is_missing(NewScenario& wanted, const Cluster& cluster) {
  if (wanted.fault.fault.empty()) ERNSTFALL_CHECK(ask_for_fault(wanted.fault));
  if (wanted.fault.on.empty()) {
    std::vector<std::string> names = pluck(cluster.nodes, &Node::name);
    ERNSTFALL_TRY(wanted.fault.on, ask_user("To which node? " + join(names, ", "), names.front()));
  }
  if (wanted.fault.hold.empty()) {
    ERNSTFALL_TRY(wanted.fault.hold, ask_user("For how long?", "30s"));
  }
  if (wanted.allowed.empty()) {
    ERNSTFALL_TRY(wanted.allowed, ask_user("For how long may users be cut off?", "60s"));
  }
  return {};
}

// JSON's texts, lists and mappings are YAML's.
std::string as_yaml(const nlohmann::ordered_json& value) {
  return dump_json(value);
}

std::string scenario_text(const NewScenario& wanted, const nlohmann::ordered_json& fault,
                          const Cluster& cluster) {
  std::string probes;
  const bool has_user = cluster.service && cluster.service->can_store();
  if (has_user)
    probes += "  - {probe: webdav.write, timeout: 2s}\n  - {probe: webdav.read, timeout: 2s}\n";
  probes += "  - {probe: http.get, timeout: 2s, with: {path: \"{health}\"}}\n";
  if (cluster.drbd) probes += "  - {probe: drbd.state, on: \"*\"}\n";
  return fmt::format(
      R"(# Written by `ernstfall scenario new`: it is yours now. All keys: ernstfall schema scenario --markdown
title: {}
# For whoever reads the report: what happens, and what you expect.
cause: {}
effect: users are served again within {}
# `nightly` makes it a part of `ernstfall night`.
tags: [own]

baseline: 10s      # the service must be healthy for this long before anything is broken
stable: 5s         # and afterwards, to count as recovered
settle_max: 10min  # until every replica has all data again
resync_max: 24h    # instead, while a resync makes progress
{}
faults:
  - {}

# Requests that are sent throughout the run, as users would send them.
probes:
{}  - {{probe: node.reach, on: "*", rate: 2Hz, timeout: 1s}}
{}
expect:
  rto_max: {}  # users may be cut off for this long
{})",
      as_yaml(wanted.title), as_yaml(wanted.title), wanted.allowed,
      has_user ? "outlast_page_cache: true  # upload for long enough to see how far back a loss "
                 "reaches\n"
               : "",
      as_yaml(fault), probes,
      has_user ? "\n# Every write that the service acknowledged is looked for at the end.\nload:\n"
                 "  - {load: ledger.webdav, size: 4KiB}\n"
               : "",
      wanted.allowed, has_user ? "  lost_max: 0\n" : "");
}

std::string file_name_of(const std::string& title) {
  std::string name;
  for (const char c : title)
    if (std::isalnum(static_cast<unsigned char>(c)) != 0)
      name += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    else if (!name.empty() && name.back() != '-')
      name += '-';
  return std::string(name.substr(0, name.find_last_not_of('-') + 1)) + ".yaml";
}

}  // namespace

Status write_new_scenario(NewScenario wanted) {
  ERNSTFALL_TRY(const Cluster cluster, read_cluster(wanted.cluster));
  if (::isatty(STDIN_FILENO) == 1) ERNSTFALL_CHECK(ask_what_is_missing(wanted, cluster));
  if (wanted.fault.fault.empty() || wanted.fault.on.empty())
    return fail(Errc::usage,
                "which fault, and where? --fault NAME --on NODE; all: ernstfall list "
                "faults");
  if (wanted.fault.hold.empty()) wanted.fault.hold = "30s";
  if (wanted.allowed.empty()) wanted.allowed = "60s";
  if (wanted.title.empty()) wanted.title = wanted.fault.fault + " on " + wanted.fault.on;
  std::error_code ec;
  if (wanted.output.empty())
    wanted.output =
        ((fs::is_directory("scenarios", ec) ? "scenarios/" : "") + file_name_of(wanted.title));
  if (fs::exists(wanted.output, ec)) return tl::unexpected(is_there(wanted.output));
  ERNSTFALL_TRY(const nlohmann::ordered_json fault, fault_of(wanted.fault));
  const std::string text = scenario_text(wanted, fault, cluster);
  // Validate the answers before creating the file.
  ERNSTFALL_TRY(const Scenario scenario, parse_scenario(text, wanted.output, catalogue()));
  ERNSTFALL_CHECK(scenario_for(scenario, cluster));
  ERNSTFALL_CHECK(write_new_file(wanted.output, text));
  const std::string whom = wanted.cluster.file.empty()
                               ? "--lab " + shell_quote_word(cluster.name)
                               : "--cluster " + shell_quote_word(wanted.cluster.file);
  fmt::print("{0}: written. What it would do: ernstfall run {0} {1} --dry-run\n",
             shell_quote_word(wanted.output), whom);
  return {};
}

}  // namespace ernstfall
