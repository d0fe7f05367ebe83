// price_list: what the latest runs of a cluster say about the price of the next ones.
#pragma once

#include <filesystem>
#include <map>

#include "harness/execution/suite/price.h"

namespace ernstfall {

class PriceList {
 public:
  // Reads the results below `runs`, and no node.
  PriceList(const std::filesystem::path& runs, const Cluster& cluster);

  EarlierRuns earlier(const std::string& scenario) const;
  // With DRBD's settings as the newest run found them, or else its defaults.
  Price of(const Scenario& scenario) const;
  // What the reader of a list of such prices has to know; may be empty.
  std::string caveats() const;

 private:
  void take(const nlohmann::json& result);

  const Cluster& cluster_;
  std::optional<std::vector<CrashCost>> crash_costs_;
  std::map<std::string, std::vector<EarlierRuns>> runs_;  // by scenario, the newest first
  std::map<std::string, EarlierRuns> survived_;           // by scenario
  std::string product_;
  std::vector<double> resync_bits_per_s_;
};

}  // namespace ernstfall
