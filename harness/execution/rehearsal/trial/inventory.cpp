// inventory: finds users and spaces; the standby lists and compares their files itself.
#include "harness/execution/rehearsal/trial/inventory.h"

#include "embedded/rehearsal.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/http/url.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall::trial {
namespace {

constexpr std::size_t kMaxNames = 20;

// A membership is known by its member, because a migration gives it a new id.
std::set<std::string> ids_in(const nlohmann::json& list) {
  std::set<std::string> ids;
  for (const nlohmann::json& item : list) {
    const std::string member = json_text_at(item, {"grantedToV2", "user", "id"}) +
                               json_text_at(item, {"grantedToV2", "group", "id"});
    ids.insert(member.empty() ? json_text_at(item, {"id"}) : member);
  }
  return ids;
}

// `said` is what inventory.pl printed.
Status add_space(Counts& counts, const Argv& said, const std::string& owner) {
  const std::array sums{&counts.files, &counts.bytes, &counts.read, &counts.missing,
                        &counts.changed};
  const std::uint64_t wrong_before = counts.missing + counts.changed;
  Argv words = words_of(said.empty() ? "" : said.front());
  words.resize(sums.size());
  for (std::size_t i = 0; i < sums.size(); ++i) {
    const auto number = parse_number<std::uint64_t>(words[i]);
    if (!number) return fail(Errc::protocol, "the standby does not say what it counted");
    *sums.at(i) += *number;
  }
  ++counts.spaces;
  if (counts.missing + counts.changed > wrong_before) ++counts.damaged_spaces;
  for (std::size_t i = 1; i < said.size() && counts.names.size() < kMaxNames; ++i)
    counts.names.push_back(owner + "/" + said[i]);
  return {};
}

}  // namespace

nlohmann::json Counts::numbers() const {
  return {{"counts",
           {{"users", users},
            {"spaces", spaces},
            {"files", files},
            {"bytes", bytes},
            {"read", read},
            {"missing", missing},
            {"changed", changed},
            {"lost_access", lost_access}}}};
}

Text Counts::found() const {
  return {
      Msg::try_found,
      {CountValue{files}, FigureValue{format_bytes(bytes)}, CountValue{spaces}, CountValue{users}}};
}

Result<Text> Counts::judge() const {
  Text wrong;
  if (damaged_spaces > 0)
    wrong = with_note({Msg::try_lost,
                       {CountValue{missing}, CountValue{changed}, CountValue{damaged_spaces},
                        CountValue{spaces}}},
                      join(names, ", "));
  if (lost_access > 0) wrong = clauses(wrong, {Msg::try_lost_access, {CountValue{lost_access}}});
  if (!wrong.empty()) return fail_with(Errc::corrupt, wrong);
  return Text(Msg::try_same, {CountValue{files}, CountValue{read}});
}

Result<Argv> Inventory::call(const Argv& words) const {
  return site_.copy(embedded::trial_inventory_sh, words);
}

// Null if the service refuses.
Result<nlohmann::json> Inventory::list(const std::string& login, const std::string& path) const {
  ERNSTFALL_TRY(const nlohmann::json answer,
                as_json(call({"get_json", site_.served.host, login, path})));
  if (!answer.is_object()) return nlohmann::json();
  const nlohmann::json& items = json_at(answer, {"value"});
  return items.is_array() ? items : nlohmann::json::array();
}

Result<nlohmann::json> Inventory::remember(const std::string& login, const std::string& path) {
  ERNSTFALL_TRY(nlohmann::json items, list(login, path));
  if (items.is_null()) return fail_with(Errc::refused, {Msg::try_no_list, {path}});
  access_.push_back({path, login, ids_in(items)});
  return items;
}

Result<std::string> Inventory::log_in(const std::string& user) {
  std::string number = std::to_string(std::ranges::find(users_, user) - users_.begin() + 1);
  if (contains(users_, user)) return number;
  const std::string quoted = dump_json(nlohmann::json(user));
  ERNSTFALL_CHECK(
      call({"issue_token", number, shell_quote_word(user), quoted.substr(1, quoted.size() - 2)}));
  users_.push_back(user);
  return number;
}

Status Inventory::add_user(const std::string& user) {
  ERNSTFALL_TRY(const std::string login, log_in(user));
  ERNSTFALL_TRY(const nlohmann::json drives, remember(login, "/graph/v1.0/me/drives"));
  for (const nlohmann::json& drive : drives) {
    const std::string type = json_text_at(drive, {"driveType"});
    const std::string id = percent_encode(json_text_at(drive, {"id"}), "$");
    const std::string path = "/dav/spaces/" + id;
    // A share's files lie in its owner's space, and nobody can open a disabled space.
    if ((type != "personal" && type != "project") ||
        !json_at(drive, {"root", "deleted"}).is_null() || contains(spaces_, &Space::path, path))
      continue;
    spaces_.push_back({path, login, json_text_at(drive, {"name"})});
    if (type == "project")
      ERNSTFALL_CHECK(remember(login, "/graph/v1beta1/drives/" + id + "/root/permissions"));
  }
  return {};
}

Status Inventory::add_all_users() {
  ERNSTFALL_TRY(const std::string admin, log_in(site_.request.admin));
  ERNSTFALL_TRY(const nlohmann::json users, remember(admin, "/graph/v1.0/users"));
  for (const nlohmann::json& user : users)
    if (json_at(user, {"accountEnabled"}) != false)
      ERNSTFALL_CHECK(add_user(json_text_at(user, {"onPremisesSamAccountName"})));
  return {};
}

Result<Counts> Inventory::count_files() const {
  Counts counts;
  counts.users = std::max<std::size_t>(users_.size(), 1);
  for (const Space& space : spaces_) {
    ERNSTFALL_TRY(const Argv said, call({"count_files", site_.served.host, space.login, space.path,
                                         std::to_string(counts.spaces)}));
    ERNSTFALL_CHECK(add_space(counts, said, space.owner));
  }
  if (counts.read == 0) return fail_with(Errc::refused, Msg::try_no_stock);
  return counts;
}

Result<Counts> Inventory::take() {
  ERNSTFALL_CHECK(call({"keep_login", "0", site_.served.login}));
  if (site_.request.all_users)
    ERNSTFALL_CHECK(add_all_users());
  else
    spaces_.push_back({site_.served.home(), "0", site_.cluster.service->user});
  return count_files();
}

Result<Counts> Inventory::compare() const {
  ERNSTFALL_TRY(Counts counts, count_files());
  for (const Access& before : access_) {
    ERNSTFALL_TRY(const nlohmann::json items, list(before.login, before.path));
    const std::set<std::string> now = ids_in(items);
    for (const std::string& id : before.ids)
      if (!now.contains(id)) ++counts.lost_access;
  }
  return counts;
}

}  // namespace ernstfall::trial
