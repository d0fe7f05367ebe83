// filter: one nft table per fault; hooks before connection tracking, so that established
// connections are hit as new ones are. Where nft cannot, filters of tc on every device that IP
// uses: they see the same packets, before connection tracking as well.
#include "harness/execution/faults/net/filter.h"

#include "harness/execution/faults/node_script.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::faults::net {

FaultPlan plan_filter(const FaultRequest& fault, const Scope& scope, const Filter& filter) {
  const auto in_seconds = [](Nanos duration) {
    return duration.count() == 0
               ? std::string("0")
               : fmt::format("{:.3f}", std::chrono::duration<double>(duration).count());
  };
  const std::string mode = fault.params.contains("mode") ? fault.param("mode").text : "drop";
  Argv args = scope.args();
  args.insert(args.end(),
              {mode, std::to_string(filter.longer_than), filter.loopback ? "yes" : "no",
               in_seconds(filter.down), in_seconds(filter.up), filter.answers ? "yes" : "no"});
  std::string intended = fmt::format("{} packets {}", mode, scope.words);
  if (filter.above_bits_per_s > 0) {
    args.push_back(fmt::format("{:.0f}", filter.above_bits_per_s / 8));
    intended += ", above " + fault.param("rate").text;
  }
  if (filter.longer_than > 0) intended += fmt::format(", longer than {} bytes", filter.longer_than);
  if (filter.down.count() > 0 && filter.up.count() == 0)
    intended += ", for " + format_duration(filter.down);
  else if (filter.down.count() > 0)
    intended += fmt::format(", for {}, then not for {}, and so on", format_duration(filter.down),
                            format_duration(filter.up));
  return plan_scripts(fault, {embedded::net_filter_sh}, args, intended,
                      "packets are thrown away " + scope.words);
}

}  // namespace ernstfall::faults::net
