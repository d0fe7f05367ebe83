// node_cost: what the loss of a node costs users, in time and in data. A figure is measured by a
// fault, or else predicted by `check` and a rehearsal, or unknown.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "harness/analysis/table/row.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/named.h"

namespace ernstfall {

struct LintReport;

// What was found out about the cluster as it is now, without a fault.
struct Survey {
  Cluster cluster;  // as its file has it
  std::string utc;
  std::shared_ptr<const LintReport> check;
  Row rehearsal = {};
  Text why_no_rehearsal = {};
};

enum class Basis : std::uint8_t { unknown, predicted, measured };
inline NameTable<Basis> enum_names(Basis /*basis*/) {
  static constexpr std::array<Named<Basis>, 3> kNames{{
      {Basis::unknown, "unknown", Msg::unknown},
      {Basis::predicted, "predicted", Msg::basis_predicted},
      {Basis::measured, "measured", Msg::basis_measured},
  }};
  return kNames;
}

struct GapOption {
  Text what;
  Text trade_off;
};

struct TimeCost {
  // What ends the outage, from best to worst.
  enum class Until : std::uint8_t { unknown, no_outage, by_itself, person, node_back };
  Basis basis = Basis::unknown;
  Until until = Until::unknown;
  Text words = {};
  Text note = {};
  std::optional<double> ms = {};       // a prediction leaves out a person or a cluster manager
  std::optional<GapOption> mend = {};  // if the node's roles do not say what would help

  bool is_single_point() const { return until >= Until::person; }
};
constexpr auto enum_names(TimeCost::Until /*until*/) {
  return std::array{"unknown", "no-outage", "by-itself", "person", "node-back"};
}

struct DataCost {
  Basis basis = Basis::unknown;
  Text words = {};
  Text note = {};
  std::uint64_t lost = 0;
  std::uint64_t acknowledged = 0;
};

struct NodeCost {
  std::string node;
  std::optional<std::size_t> need = {};  // index in Assessment::needs of the fault that measures it
  TimeCost time = {};
  DataCost data = {};
  TimeCost predicted = {};  // also where `time` is measured
};

// In prediction.cpp. `survey` and `rehearsal` may be null.
TimeCost predict_time(const std::string& node, const std::string& primary, const Survey* survey,
                      const Row& rehearsal);
DataCost predict_data(const std::string& node, const std::string& primary, const Survey* survey,
                      const Row& rehearsal);

}  // namespace ernstfall
