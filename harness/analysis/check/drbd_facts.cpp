// drbd_facts: what drbd.sh says.
#include <algorithm>

#include "harness/analysis/check/facts.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

// "version: 8.4.11 (api:1/proto:86-101)"
std::string parse_version(const std::string& text) {
  const std::vector<std::string> words = split(trim(text), ' ');
  return words.size() > 1 ? words[1] : "";
}

// "# defined at /etc/drbd.d/r0.res:1"
std::string parse_config_file(const std::string& text) {
  constexpr std::string_view kDefined = "# defined at ";
  const std::size_t at = text.find(kDefined);
  if (at == std::string::npos) return "/etc/drbd.conf";
  const std::string line =
      text.substr(at + kDefined.size(), text.find('\n', at) - at - kDefined.size());
  return line.substr(0, line.rfind(':'));
}

// A resource that is not there has no options: then nothing is known, and not that all is well.
Result<DrbdOptions> parse_resource(const std::string& text) {
  ERNSTFALL_TRY(DrbdOptions options, parse_drbd_options(text));
  if (options.all.empty()) return fail(Errc::io, "DRBD says nothing of the resource");
  return options;
}

// Of the commands `adjust` would run, attach and connect do not indicate a changed configuration.
std::vector<std::string> only_options(const std::vector<std::string>& commands) {
  std::vector<std::string> options;
  for (const std::string& command : commands)
    if (command.find("-options ") != std::string::npos) options.push_back(command);
  return options;
}

Result<std::vector<KernelFacts>> parse_kernels(const std::vector<std::string>& lines) {
  if (lines.empty()) return fail(Errc::unsupported, "no kernel is started from /boot");
  std::vector<KernelFacts> kernels;
  for (const std::string& line : lines) {
    const std::size_t end = std::min(line.find(' '), line.size());
    kernels.push_back({line.substr(0, end), std::string(trim(line.substr(end)))});
  }
  return kernels;
}

// "drbd r0/0 drbd0 mirror: pdsk( ..." with DRBD 9. DRBD 8.4 calls its only connection "peer".
std::string connection_in(const std::string& line, bool is_version_8) {
  if (is_version_8) return "peer";
  const std::size_t end = line.find(": ", line.find("drbd "));
  return end == std::string::npos ? "" : words_of(line.substr(0, end)).back();
}

DrbdLog parse_drbd_log(const Argv& newest_first, bool is_version_8) {
  DrbdLog log;
  bool was_mounted_later = false;
  for (const std::string& line : newest_first) {
    const auto has = [&line](const char* words) { return line.find(words) != std::string::npos; };
    const auto at_s = parse_number<std::int64_t>(line.substr(0, line.find('.')));
    if (!log.promoted_s && has("role( Secondary -> Primary )")) log.promoted_s = at_s;
    if (at_s && has("pdsk( UpToDate -> "))
      log.lost_copy_s.emplace(connection_in(line, is_version_8), *at_s);
    was_mounted_later = was_mounted_later || has("): mounted");
    if (!was_mounted_later && has("Aborting journal")) log.has_aborted_journal = true;
  }
  return log;
}

}  // namespace

bool DrbdFacts::is_managed_by(std::string_view manager) const {
  return contains(managers, manager);
}

DrbdFacts drbd_facts(const std::string& node, const DrbdConfig& drbd, Answers answers) {
  answers.must_have({"version", "events2", "options", "config", "adjust", "modules", "astray",
                     "boot-service", "managers"});
  DrbdFacts facts;
  facts.node = node;
  facts.resource = drbd.resource;
  facts.members = drbd.nodes;
  facts.version = read_answer(answers, "version", parse_version);
  const auto dump = answers.text("events2");
  facts.state = dump ? parse_events2_dump(*dump, drbd.resource) : tl::unexpected(dump.error());
  facts.is_down = facts.state && !facts.state->observed();
  if (facts.is_down) facts.state = fail(Errc::io, "the resource {} is not up", drbd.resource);
  // Without its module, DRBD has no version and no state.
  if (!facts.state && answers.text("config") && answers.text("unloaded")) facts.is_down = true;
  facts.options = answers.text("options").and_then(parse_resource);
  facts.config = answers.text("config").and_then(parse_resource);
  if (const auto config = answers.text("config")) facts.config_file = parse_config_file(*config);
  facts.managers = answers.lines("managers").value_or(std::vector<std::string>());
  // Its satellites write their files anew at every change.
  if (facts.config_file.find("/linstor.d/") != std::string::npos)
    facts.managers.emplace_back("linstor");
  facts.not_applied = answers.lines("adjust").map(only_options);
  facts.kernels = answers.lines("modules").and_then(parse_kernels);
  facts.log = parse_drbd_log(answers.lines("log").value_or(Argv()), facts.is_version_8());
  facts.generations = answers.text("generations")
                          .and_then(parse_generations)
                          .value_or(std::vector<DrbdGeneration>());
  facts.waits_at_boot = !answers.lines("boot-wait").value_or(Argv()).empty();
  facts.astray = answers.lines("astray");
  facts.signature = answers.lines("signature");
  facts.boot_service = read_answer(answers, "boot-service",
                                   [](const std::string& text) { return std::string(trim(text)); });
  return facts;
}

}  // namespace ernstfall
