// kubelet_probes: the standby only notes when each answer changes, so delays, periods and thresholds are applied here.
#include "harness/execution/rehearsal/trial/kubelet_probes.h"

#include "harness/execution/rehearsal/trial/pod_settings.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall::trial {
namespace {

using nlohmann::json;

constexpr const char* kStartup = "startupProbe";
constexpr const char* kLiveness = "livenessProbe";
constexpr const char* kReadiness = "readinessProbe";
constexpr std::array kProbeKinds{kStartup, kLiveness, kReadiness};

Nanos seconds_at(const json& probe, const char* key, std::int64_t usual_s) {
  const std::int64_t given_s = json_integer_at(probe, {key}).value_or(0);
  return std::chrono::seconds(given_s > 0 ? given_s : usual_s);
}

Nanos delay_of(const json& probe) {
  return seconds_at(probe, "initialDelaySeconds", 0);
}

// The first failure can come at any moment of a period, so this is the shortest time that may kill.
Nanos patience_of(const json& probe) {
  const std::int64_t failures = json_integer_at(probe, {"failureThreshold"}).value_or(0);
  return ((failures > 0 ? failures : 3) - 1) * seconds_at(probe, "periodSeconds", 10);
}

std::string port_of(const json& handler, const json& container) {
  const json& port = json_at(handler, {"port"});
  for (const json& named : json_at(container, {"ports"}))
    if (port.is_string() && json_at(named, {"name"}) == port)
      return dump_json(json_at(named, {"containerPort"}));
  return port.is_string() ? port.get<std::string>() : dump_json(port);
}

// The kubelet expands only the variables whose values stand in the specification.
Argv with_fixed_variables(const Argv& words, const json& container) {
  Settings variables;
  for (const json& one : json_at(container, {"env"}))
    variables[text_of(one, "name")] = text_of(one, "value");
  return pluck(words, [&](const std::string& word) { return with_variables(word, variables); });
}

// Its headers may be secret, so they go to curl as configuration, whose strings are escaped as in JSON.
std::string curl_settings(const json& get) {
  std::string settings;
  for (const json& header : json_at(get, {"httpHeaders"}))
    settings +=
        "\nheader = " +
        dump_json(json(json_text_at(header, {"name"}) + ": " + json_text_at(header, {"value"})));
  return settings;
}

// Empty: it cannot be run here. An empty host is the pod's own address.
Argv command_of(const json& container, const char* kind, std::size_t number) {
  const json& probe = json_at(container, {kind});
  const std::string timeout_s =
      std::to_string(seconds_at(probe, "timeoutSeconds", 1) / std::chrono::seconds(1));
  if (const json& get = json_at(probe, {"httpGet"}); get.is_object())
    return {"probe_http",
            timeout_s,
            json_at(get, {"scheme"}) == "HTTPS" ? "https" : "http",
            text_of(get, "host"),
            port_of(get, container),
            text_of(get, "path"),
            curl_settings(get)};
  if (const json& socket = json_at(probe, {"tcpSocket"}); socket.is_object())
    return {"probe_tcp", text_of(socket, "host"), port_of(socket, container)};
  Argv words = with_fixed_variables(texts_of(json_at(probe, {"exec"}), "command"), container);
  if (!words.empty())
    words.insert(words.begin(), {"probe_exec", timeout_s, std::to_string(number)});
  return words;
}

// Probes that ask the same share the name of the first, and are run once.
std::string name_of(const json& container, const char* kind, std::size_t number) {
  const auto* first = std::ranges::find_if(kProbeKinds, [&](const char* other) {
    return command_of(container, other, number) == command_of(container, kind, number);
  });
  return fmt::format("{}-{}", number, *first);
}

// From the container's start or a failed look, to the next look that passed.
struct FailingSpell {
  Nanos from{};
  std::optional<Nanos> until;  // none: it still failed at the last look
  std::string answer;
};

// From lines "probe NAME MILLISECONDS ANSWER", where the answer is "pass" or says what was wrong.
std::vector<FailingSpell> failing_spells(const std::string& name, const ProbedStart& start) {
  std::vector<FailingSpell> spells;
  for (const std::string& line : start.said) {
    const Argv words = words_of(line);
    if (words.size() < 4 || words[0] != "probe" || words[1] != name) continue;
    const Nanos at = std::chrono::milliseconds(parse_number<std::int64_t>(words[2]).value_or(0));
    const std::string answer = join(std::span(words).subspan(3), " ");
    if (spells.empty()) spells.emplace_back();
    if (answer == "pass") {
      spells.back().until = spells.back().until.value_or(at);
      continue;
    }
    if (spells.back().until) spells.push_back({at, std::nullopt, {}});
    spells.back().answer = answer;
  }
  if (spells.empty()) spells.push_back({{}, start.serving, {}});
  return spells;
}

}  // namespace

std::string probe_commands(const json& container, std::size_t number) {
  Argv lines;
  for (const char* kind : kProbeKinds)
    if (const Argv command = command_of(container, kind, number); !command.empty())
      add_once(lines, fmt::format("look_at {} {}", name_of(container, kind, number),
                                  shell_quote(command)));
  return join(lines, "\n");
}

Argv await_startup_call(const json& container, std::size_t number) {
  if (command_of(container, kStartup, number).empty()) return {};
  const json& probe = json_at(container, {kStartup});
  const Nanos allowed =
      delay_of(probe) + patience_of(probe) + seconds_at(probe, "periodSeconds", 10);
  return {"await_sidecar", std::to_string(allowed / std::chrono::seconds(1)),
          name_of(container, kStartup, number)};
}

Status judge_probes(const json& container, std::size_t number, const ProbedStart& start) {
  const std::string name = json_text_at(container, {"name"});
  Nanos started{};  // the other probes wait for the startup probe
  for (const char* const kind : kProbeKinds) {
    const json& probe = json_at(container, {kind});
    if (!probe.is_object()) continue;
    auto spells = failing_spells(name_of(container, kind, number), start);
    if (kind == kStartup) spells.resize(1);
    // The standby has waited for it at the end of the step.
    if (!spells.back().until)
      return fail_with(Errc::corrupt,
                       {spells.size() == 1 ? Msg::try_probe_fails : Msg::try_probe_stays_failed,
                        {std::string(kind), name, spells.back().answer}});
    if (kind == kReadiness) continue;
    for (const FailingSpell& spell : spells) {
      const Nanos watched_from = std::max({spell.from, started, delay_of(probe)});
      const Nanos allowed = watched_from + patience_of(probe) - spell.from;
      if (!spell.until || *spell.until - spell.from <= allowed) continue;
      const Text killed(Msg::try_probe_kills,
                        {std::string(kind), name, duration_value(*spell.until - spell.from),
                         duration_value(allowed)});
      const bool lacks_startup = kind == kLiveness && &spell == &spells.front();
      return fail_with(Errc::corrupt, clauses(killed, lacks_startup ? Msg::try_add_startup_probe
                                                                    : Msg::try_raise_threshold));
    }
    if (kind == kStartup) started = spells.front().until.value_or(Nanos());
  }
  return {};
}

Text start_allowance(const json& container) {
  for (const char* kind : {kStartup, kLiveness})
    if (const json& probe = json_at(container, {kind}); probe.is_object())
      return {Msg::try_probe_allows,
              {std::string(kind), duration_value(delay_of(probe) + patience_of(probe))}};
  return {};
}

}  // namespace ernstfall::trial
