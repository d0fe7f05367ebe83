// reboot_lock: the annotation as kured writes it: one hold, or a list where several nodes may restart at a time.
#include "harness/execution/inject/reboot_lock.h"

#include <algorithm>

#include "embedded/inject.h"
#include "harness/foundation/core/threads.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

using nlohmann::json;

constexpr Nanos kRebootLockFor = std::chrono::minutes(30);
constexpr Nanos kRebootLockPutOff = std::chrono::minutes(5);
constexpr Nanos kAskKuredMax = std::chrono::seconds(15);  // scaled
constexpr int kWriteAttempts = 5;  // the object's status changes whenever a node comes or goes

std::optional<std::string> container_flag(const json& container, std::string_view flag) {
  for (const char* words : {"command", "args"})
    for (const json& word : json_at(container, {words}))
      if (word.is_string() && word.get<std::string>().starts_with(flag))
        return word.get<std::string>().substr(flag.size());
  return std::nullopt;
}

bool has_run_out(const json& hold, const std::string& now_utc) {
  const json& kept_ns = json_at(hold, {"TTL"});
  if (!kept_ns.is_number() || kept_ns.get<double>() <= 0) return false;
  const auto created = parse_utc(json_text_at(hold, {"created"}));
  const auto now = parse_utc(now_utc);
  return created && now && *now - *created >= kept_ns.get<double>() / 1e9;
}

std::string holder(const json& hold) {
  return json_text_at(hold, {"nodeID"});
}

}  // namespace

std::optional<Kured> find_kured(const json& daemon_sets, const std::string& now_utc) {
  for (const json& set : json_at(daemon_sets, {"items"}))
    for (const json& container : json_at(set, {"spec", "template", "spec", "containers"})) {
      if (json_text_at(container, {"image"}).find("kured") == std::string::npos) continue;
      Kured kured{json_text_at(set, {"metadata", "namespace"}),
                  json_text_at(set, {"metadata", "name"}),
                  json_text_at(set, {"metadata", "resourceVersion"})};
      if (const auto own = container_flag(container, "--lock-annotation=")) kured.annotation = *own;
      if (const auto places = container_flag(container, "--concurrency="))
        kured.places = std::max<std::size_t>(1, std::strtoul(places->c_str(), nullptr, 10));
      const std::string text =
          json_text_at(set, {"metadata", "annotations", kured.annotation.c_str()});
      if (text.empty()) return kured;
      json value = json::parse(text, nullptr, false);
      if (!value.is_object()) value = {{"nodeID", text}};  // written by hand, so deliberate
      for (const json& hold : value.contains("locks") ? value["locks"] : json::array({value}))
        if (!has_run_out(hold, now_utc)) kured.holds.push_back(hold);
      return kured;
    }
  return std::nullopt;
}

std::string kured_patch(const Kured& kured, const std::vector<json>& holds) {
  json value;  // null takes the annotation away
  if (!holds.empty())
    value = kured.places == 1 ? holds.front().dump()
                              : json{{"maxOwners", kured.places}, {"locks", holds}}.dump();
  return json{{"metadata",
               {{"resourceVersion", kured.version}, {"annotations", {{kured.annotation, value}}}}}}
      .dump();
}

Result<std::optional<std::string>> RebootLock::ask(const Argv& what, const std::stop_token& stop) {
  constexpr int kNoKey = 4;
  std::optional<Error> problem;
  for (const std::string& node : nodes_with_api_key(nodes_.cluster())) {
    const auto answer =
        exec_script(*nodes_.remote(node),
                    with_time_scale(embedded::reboot_lock_sh, nodes_.cluster().time_scale), what,
                    Deadline::after(nodes_.cluster().scaled(kAskKuredMax)), stop);
    if (answer && answer->ok()) return answer->out;
    if (answer && answer->exit_code == kNoKey) continue;
    problem = answer ? Error{Errc::protocol, answer->summary(), node} : answer.error();
  }
  if (problem) return tl::unexpected(*problem);
  return std::nullopt;
}

Result<std::optional<RebootLock::Seen>> RebootLock::look(const std::stop_token& stop) {
  ERNSTFALL_TRY(const auto said, ask({"look"}, stop));
  if (!said) return std::nullopt;
  const std::size_t end = said->find('\n');
  const std::string now_utc = said->substr(0, end);
  const json sets =
      end == std::string::npos ? json() : json::parse(said->substr(end + 1), nullptr, false);
  if (!sets.is_object()) return fail(Errc::protocol, "Kubernetes' DaemonSets cannot be read");
  auto kured = find_kured(sets, now_utc);
  if (!kured) return std::nullopt;
  return Seen{std::move(*kured), now_utc};
}

Status RebootLock::write(const Kured& kured, const std::vector<json>& holds,
                         const std::stop_token& stop) {
  ERNSTFALL_TRY(const auto written,
                ask({"write", kured.name_space, kured.name, kured_patch(kured, holds)}, stop));
  if (!written) return fail(Errc::unreachable, "no node has a key for Kubernetes' API any more");
  return {};
}

Result<bool> RebootLock::take(const std::stop_token& stop) {
  Status written;
  for (int i = 0; i < kWriteAttempts; ++i) {
    ERNSTFALL_TRY(auto seen, look(stop));
    if (!seen) return false;
    std::vector<json>& holds = seen->kured.holds;
    std::erase_if(holds, [this](const json& hold) { return holder(hold) == owner_; });
    if (!holds.empty()) {
      ERNSTFALL_TRY(const auto nodes, ask({"nodes"}, stop));
      for (const std::string& line : split(nodes.value_or(""), '\n'))
        for (const json& hold : holds)
          if (line == "node/" + holder(hold))
            return fail(Errc::refused, "kured is restarting node {}", holder(hold));
      if (holds.size() >= seen->kured.places) return false;
    }
    const json ours = {{"nodeID", owner_},
                       {"metadata", {{"unschedulable", false}}},
                       {"created", seen->now_utc},
                       {"TTL", kRebootLockFor.count()}};
    holds.resize(seen->kured.places, ours);
    written = write(seen->kured, holds, stop);
    if (written) return true;
  }
  return tl::unexpected(written.error());
}

Status RebootLock::acquire(const std::stop_token& stop) {
  ERNSTFALL_TRY(const bool taken, take(stop));
  if (taken)
    heartbeat_ = Thread([this](const std::stop_token& end) {
      while (sleep_until(Deadline::after(kRebootLockPutOff), end)) (void)take(end);
    });
  return {};
}

Status RebootLock::release(const std::stop_token& stop) {
  heartbeat_ = {};
  Status written;
  for (int i = 0; i < kWriteAttempts; ++i) {
    ERNSTFALL_TRY(auto seen, look(stop));
    if (!seen) return {};
    std::vector<json>& holds = seen->kured.holds;
    if (std::erase_if(holds, [this](const json& hold) { return holder(hold) == owner_; }) == 0)
      return {};
    written = write(seen->kured, holds, stop);
    if (written) return {};
  }
  return written;
}

}  // namespace ernstfall
