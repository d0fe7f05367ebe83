// accept_key: the scenario outcomes and risks that a cluster file accepts for now.
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/cluster_keys.h"

namespace ernstfall {
namespace {

using yaml::Keys;
using yaml::required;

void accepted_keys(Keys& keys, AcceptedOutcome& accepted) {
  keys.place(accepted.place);
  keys.text("scenario", accepted.scenario, yaml::plain_name(), required("its name: `kill-prod`"));
  keys.duration("rto_max", accepted.rto_max, Nanos(0),
                {"longest allowed outage", "the scenario's"});
  lost_max_key(keys, accepted.lost_max, "the scenario's");
  keys.duration("redundancy_max", accepted.redundancy_max, Nanos(0),
                {"time allowed to restore redundancy", "the scenario's"});
  for_now_keys(keys, accepted.reason, accepted.until, "expiry date");
  if (!accepted.rto_max && !accepted.lost_max && !accepted.redundancy_max)
    keys.refuse("an accepted outcome needs a limit: rto_max, lost_max or redundancy_max");
  if (keys.describing())
    keys.schema(OrderedJson::parse(R"({"anyOf": [{"required": ["rto_max"]},
      {"required": ["lost_max"]}, {"required": ["redundancy_max"]}]})"));
}

yaml::Format risk_format(const Cluster& cluster) {
  yaml::Format format =
      yaml::like("^(power-cut|alerts|(node|test|data|slower):[^ ]+)$",
                 "; expected power-cut, alerts, node:NODE, test:SCENARIO, data:SCENARIO or "
                 "slower:SCENARIO");
  format.problem = [&cluster, misspelt = format.problem](std::string_view key,
                                                         const std::string& name) {
    constexpr std::string_view kNode = "node:";
    return name.starts_with(kNode) ? node_format(cluster).problem(key, name.substr(kNode.size()))
                                   : misspelt(key, name);
  };
  return format;
}

}  // namespace

void for_now_keys(Keys& keys, std::string& reason, std::string& until, const std::string& help) {
  keys.text("reason", reason, required("why this is acceptable"));
  keys.text("until", until,
            yaml::like("^20[0-9][0-9]-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$",
                       "; expected a day, as 2027-03-01"),
            required((help + ": `2027-03-01`").c_str()));
}

void lost_max_key(Keys& keys, std::optional<std::uint64_t>& lost_max, const std::string& without) {
  if (!keys.has("lost_max", lost_max)) return;
  int lost = static_cast<int>(*lost_max);
  keys.integer("lost_max", lost, 0, 1'000'000'000,
               {"most acknowledged writes that may be lost", without});
  lost_max = static_cast<std::uint64_t>(lost);
}

void accept_key(Keys& keys, std::vector<AcceptedOutcome>& accepted) {
  // Omitted when empty, so that older versions can read the file and an entry can be appended.
  if (keys.writing() && accepted.empty()) return;
  const auto visit = [&accepted](Keys& inner, AcceptedOutcome& value) {
    accepted_keys(inner, value);
    for (const AcceptedOutcome& other : accepted)
      if (&other != &value && other.scenario == value.scenario)
        inner.refuse("scenario", "scenario: " + value.scenario + " is accepted twice");
  };
  keys.list("accept", accepted, "an accepted outcome", visit,
            {"scenario outcomes that `night` accepts for now", "none"});
}

void accept_risks_key(Keys& keys, Cluster& cluster) {
  // Runs of earlier releases have no such key, and must not differ from new ones by its default.
  if (keys.writing() && cluster.accepted_risks.empty()) return;
  const auto visit = [&cluster](Keys& inner, AcceptedRisk& risk) {
    inner.place(risk.place);
    inner.text("risk", risk.subject, risk_format(cluster),
               required("as the status page names it: `node:load`"));
    for_now_keys(inner, risk.reason, risk.until, "expiry date");
  };
  keys.list("accept_risks", cluster.accepted_risks, "an accepted risk", visit,
            {"standing risks to live with for now", "none"});
}

const AcceptedOutcome* Cluster::find_accepted(std::string_view scenario) const {
  return find_by(accepted, &AcceptedOutcome::scenario, scenario);
}

}  // namespace ernstfall
