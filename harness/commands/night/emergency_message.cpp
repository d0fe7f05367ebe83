// emergency_message: what has happened, what Ernstfall does about it, and what the owner should do.
#include "harness/commands/night/emergency_message.h"

#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace emergency_words {
namespace {

// `heal` would only repeat what has just failed, so it is advised where `check` knows no better.
std::vector<Text> cut_off_lines(const OwnerNews& news, const Cluster& cluster,
                                const std::filesystem::path& run_folder) {
  std::vector<Text> lines{
      {Msg::notice_after_run, {run_folder.filename().string(), inner(news.what)}}};
  if (news.aid.to_do.empty()) {
    lines.push_back(
        {Msg::notice_do_heal, {shell_quote({"ernstfall", "heal", run_folder.string()})}});
    return lines;
  }
  if (!news.aid.findings.empty()) lines.push_back(news.aid.findings);
  if (news.aid.may_pass) lines.emplace_back(Msg::notice_supervisor_waits);
  const std::string file = std::filesystem::absolute(cluster.source).string();
  lines.push_back(
      {Msg::notice_do_first_aid,
       {inner(news.aid.to_do), shell_quote({"ernstfall", "check", "--cluster", file})}});
  return lines;
}

}  // namespace
}  // namespace emergency_words

EmergencyMessage emergency_message(const OwnerNews& news, const Cluster& cluster,
                                   const std::filesystem::path& run_folder) {
  const std::string run = run_folder.filename().string();
  switch (news.kind) {
    case OwnerNews::Kind::cut_off:
      return {{Msg::notice_emergency, {cluster.name}},
              emergency_words::cut_off_lines(news, cluster, run_folder)};
    case OwnerNews::Kind::late_cut:
      return {{Msg::notice_late_cut, {cluster.name}},
              {{Msg::notice_after_run, {run, inner(news.what)}}, Msg::notice_switched_on}};
    case OwnerNews::Kind::files_at_risk:
      return {{Msg::notice_files_at_risk, {cluster.name}},
              {{Msg::notice_served_again_text, {run}}, news.what, Msg::notice_do_ask_users}};
    case OwnerNews::Kind::served_again:
      break;
  }
  return {{Msg::notice_served_again, {cluster.name}}, {{Msg::notice_served_again_text, {run}}}};
}

}  // namespace ernstfall
