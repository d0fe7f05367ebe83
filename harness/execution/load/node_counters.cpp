// node_counters: differences of what counters.sh prints. The busiest disk and card count.
#include "harness/execution/load/node_counters.h"

#include <cmath>
#include <map>

#include "embedded/load.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

using Counters = std::map<std::pair<std::string, std::string>, std::array<double, 3>>;

Counters counters_in(const std::string& text) {
  Counters all;
  for (const std::string& line : split(text, '\n')) {
    const Argv words = words_of(line);
    for (std::size_t i = 2; i < std::min<std::size_t>(words.size(), 5); ++i)
      all[{words[0], words[1]}][i - 2] = parse_number<double>(words[i]).value_or(0);
  }
  return all;
}

}  // namespace

std::string read_counters(Remote& remote, Deadline deadline, const std::stop_token& stop) {
  const auto said = exec_script(remote, embedded::counters_sh, {}, deadline, stop);
  return said && said->ok() ? said->out : "";
}

nlohmann::json use_between(const std::string& before, const std::string& after) {
  Counters first = counters_in(before);
  Counters last = counters_in(after);
  nlohmann::json use;
  const double seconds = last[{"time", "s"}][0] - first[{"time", "s"}][0];
  if (before.empty() || seconds <= 0) return use;
  const auto take = [&use](const char* key, double value) {
    if (std::isfinite(value) && value >= 0)
      use[key] =
          std::max<std::int64_t>(json_integer_at(use, {key}).value_or(0), std::llround(value));
  };
  for (const auto& [name, now] : last) {
    if (!first.contains(name)) continue;
    const double one = (now[0] - first[name][0]) / seconds;
    const double other = (now[1] - first[name][1]) / seconds;
    if (name.first == "processor") take("processor_percent", 100 * one / (one + other));
    if (name.first == "memory") take("memory_percent", 100 * (1 - now[1] / now[0]));
    if (name.first == "disk") take("disk_percent", std::min(100.0, one / 10));
    if (name.first != "card") continue;
    take("in_bits_per_s", 8 * one);
    take("out_bits_per_s", 8 * other);
    if (now[2] > 0) take("link_percent", 100 * 8 * std::max(one, other) / (now[2] * 1e6));
  }
  return use;
}

}  // namespace ernstfall
