// remedy: reads remedy.yaml and the scripts that it names.
#include "harness/analysis/remedy/remedy.h"

#include <algorithm>

#include "harness/analysis/remedy/variables.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/installed.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/cluster_keys.h"

namespace ernstfall {
namespace remedy_file {
namespace {

namespace fs = std::filesystem;
using yaml::Keys;
using yaml::required;

constexpr const char* kEndOfFile = "END-OF-FILE";

// Editors on Windows save line ends and a mark that a shell would take for commands.
Result<std::string> read_script(const fs::path& file) {
  ERNSTFALL_TRY(std::string text, yaml::read_config(file));
  if (text.starts_with("\xEF\xBB\xBF")) text.erase(0, 3);
  std::erase(text, '\r');
  if (!text.ends_with('\n')) text += '\n';
  return text;
}

// A file beside the script, or with "../" beside its folder.
std::optional<fs::path> file_near(const fs::path& script, const std::string& name) {
  std::error_code ec;
  const fs::path file = script.parent_path() / name;
  if (!is_alphanumeric(name.substr(starts_with_any(name, {"../", "./"}) ? name.find('/') + 1 : 0),
                       "._-") ||
      !fs::is_regular_file(file, ec))
    return std::nullopt;
  return file;
}

// A line ". FILE" becomes that file, and one that ends in " <FILE" gets it as a here-document.
Result<std::string> with_its_files(const fs::path& script, bool may_source = true) {
  ERNSTFALL_TRY(const std::string text, read_script(script));
  std::string whole;
  for (const std::string& line : split(text.substr(0, text.size() - 1), '\n')) {
    const std::size_t at = line.rfind(" <");
    if (const auto file = file_near(script, line.starts_with(". ") ? line.substr(2) : "");
        file && may_source) {
      ERNSTFALL_TRY(const std::string content, with_its_files(*file, false));
      whole += content;
    } else if (const auto input = file_near(script, at == line.npos ? "" : line.substr(at + 2))) {
      ERNSTFALL_TRY(const std::string content, read_script(*input));
      whole += fmt::format("{0} <<'{1}'\n{2}{1}\n", line.substr(0, at), kEndOfFile, content);
    } else {
      whole += line + '\n';
    }
  }
  return whole;
}

yaml::Format one_of(const std::vector<std::string>& known, const char* what) {
  return {{{"enum", known}}, [known, what](std::string_view key, const std::string& name) {
            return contains(known, name)
                       ? std::string()
                       : fmt::format("{}: {}", key, unknown_name(name, known, what).what);
          }};
}

void phrase_keys(Keys& keys, Phrase& phrase) {
  keys.text("en", phrase.english, required("in English"));
  keys.text("de", phrase.german, {"in German", "the English one"});
}

void part_keys(Keys& keys, RemedyPart& part, const fs::path& folder) {
  const yaml::Format node = one_of(node_variables(), "node");
  keys.distinct_words("on", part.on, node,
                      required("[variables](#variables) that name nodes, in this order"));
  keys.refuse_empty("on", "on: the list is empty");
  keys.distinct_words("also_on", part.also_on, node, "further ones, where the cluster has them");
  keys.text("script", part.script, yaml::plain_name(), required("a file in this folder"));
  keys.words("packages", part.packages,
             yaml::like("^[a-z0-9][a-z0-9+.-]+$", " is no name of a Debian package"),
             "Debian packages, installed first");
  keys.distinct_words("opens", part.opens, yaml::like("^[1-9][0-9]{0,4}$", " is no port"),
                      "TCP ports of its nodes that may begin to answer from outside; any other "
                      "rolls the change back");
  keys.texts("twin_copies", part.twin_copies, one_of(variable_names(), "variable"), node,
             "for a file that the owner has to bring: the variable with its path -> the node from "
             "which a staging copy takes it");
  keys.texts("keys", part.keys, yaml::plain_name(), node,
             "a file in `$keys` -> the node whose script makes it, earlier in the change; it is "
             "copied here before `apply`");
  keys.texts("when", part.when, one_of(variable_names(), "variable"), yaml::any_text(),
             "variable -> value; unless all hold, the part is left out and its variables are not "
             "needed");
  for (const auto& [name, value] : part.when)
    if (const Status known = check_choice(name, value); !known)
      keys.refuse("when", "when: " + known.error().what);
  keys.mapping("cost", part.cost, phrase_keys, "added to the remedy's while the part applies");
  keys.mapping("before", part.before, phrase_keys, "the same");
  keys.mapping("unproven", part.unproven, phrase_keys, "the same");
  keys.boolean("stops_service", part.stops_service, "as the remedy's, while the part applies");
  keys.boolean("restarts_pod", part.restarts_pod, "the same");
  if (!keys.reading() || part.script.empty()) return;
  if (const auto text = with_its_files(folder / part.script))
    part.text = *text;
  else
    keys.refuse("script", "script: " + to_string(text.error()));
}

void change_keys(Keys& keys, ClusterFileChange& change) {
  keys.texts("roles", change.roles, one_of(node_variables(), "node"), yaml::plain_name(),
             "node -> a role that it gains");
  keys.boolean("moves_address", change.moves_address,
               "`service.resolve` becomes `service_address`");
  keys.boolean("usual_runbook", change.usual_runbook, "it gains the runbook that scenarios assume");
  keys.mapping(
      "runbook", change.runbook,
      [](Keys& inner, Runbook& runbook) {
        runbook_keys(inner, runbook, required("what the operator does"));
        restore_after_takeover_key(inner, runbook);
      },
      "replaces `steps` and `restore` of the runbook");
}

void remedy_keys(Keys& keys, Remedy& remedy, const fs::path& folder,
                 const std::vector<std::string>& names) {
  keys.integer("order", remedy.order, 0, 1000,
               "lower ones come first; the shipped ones have 10 to 70");
  keys.mapping(
      "what", remedy.title, phrase_keys,
      required("what it is, in a few words. This and the next five have the keys `en` and `de`"));
  keys.mapping("change", remedy.change, phrase_keys,
               "what to do, as half a sentence; reports, `assess` and `check` advise the shipped "
               "ones in these words");
  keys.mapping("cost", remedy.cost, phrase_keys, required("what it costs from then on"));
  keys.mapping("before", remedy.before, phrase_keys, "what the owner has to see to first");
  keys.mapping("to_fit", remedy.to_fit, phrase_keys,
               "what it takes, for a cluster that it does not fit");
  keys.mapping("unproven", remedy.unproven, phrase_keys, "what a staging copy cannot show");
  keys.distinct_words("needs", remedy.needs,
                      keys.reading() ? one_of(names, "remedy") : yaml::plain_name(),
                      "remedies that must be in place; they have a lower `order`");
  keys.distinct_words("unless", remedy.unless, one_of(variable_names(), "variable"),
                      "variables; it does not fit a cluster that has one of them");
  keys.distinct_words("proven_by", remedy.proven_by, yaml::plain_name(),
                      required("scenarios that are run before and after it"));
  keys.refuse_empty("proven_by", "proven_by: the list is empty");
  keys.distinct_words("also_changes", remedy.also_changes, yaml::plain_name(),
                      "further scenarios that a whole plan runs after it, so that the minutes a "
                      "year show what it changes");
  keys.boolean("stops_service", remedy.stops_service,
               "the service is stopped before the parts, and started after them");
  keys.boolean("restarts_pod", remedy.restarts_pod,
               "its scripts replace a pod that users need; the plan lists that as its downtime");
  keys.list(
      "parts", remedy.parts, "a part",
      [&folder](Keys& inner, RemedyPart& part) { part_keys(inner, part, folder); },
      "the scripts, in this order; undone in the opposite one");
  keys.mapping("cluster_file", remedy.cluster_file, change_keys,
               "what changes in the cluster file");
}

Status add_folders(const fs::path& root, std::map<std::string, fs::path>& folders) {
  std::error_code ec;
  bool any = false;
  for (const auto& entry : fs::directory_iterator(root, ec)) {
    if (!fs::exists(entry.path() / "remedy.yaml", ec)) continue;
    const std::string name = entry.path().filename().string();
    if (!is_alphanumeric(name, "-_"))
      return fail_at(Errc::usage, entry.path().string(),
                     "expected letters, digits and \"-\" in the name of a remedy");
    folders[name] = entry.path();
    any = true;
  }
  if (any) return {};
  return fail_at(Errc::usage, root.string(), "expected folders with a remedy.yaml each");
}

std::vector<std::string> names_of(const std::map<std::string, fs::path>& folders) {
  return pluck(folders, [](const auto& one) { return one.first; });
}

// `names`: the remedies that it may need.
Status read_remedy(const fs::path& file, const std::vector<std::string>& names, Remedy& remedy) {
  ERNSTFALL_TRY(const std::string text, yaml::read_config(file));
  return yaml::read_keys(text, file, "the remedy",
                         [&](Keys& keys) { remedy_keys(keys, remedy, file.parent_path(), names); });
}

Status check_order(const fs::path& file, const Remedy& remedy, const Remedy& needed) {
  if (needed.order < remedy.order) return {};
  return fail_at(Errc::usage, file.string(),
                 "it needs {}, so expected a higher order than that has", needed.name);
}

}  // namespace
}  // namespace remedy_file

Status validate_remedy(const std::filesystem::path& file) {
  using namespace remedy_file;
  std::map<std::string, fs::path> folders;
  ERNSTFALL_CHECK(add_folders(data_folder() / "remedies", folders));
  // It may need its neighbours, if it has any.
  (void)add_folders(fs::absolute(file).lexically_normal().parent_path().parent_path(), folders);
  Remedy remedy;
  ERNSTFALL_CHECK(read_remedy(file, names_of(folders), remedy));
  for (const std::string& need : remedy.needs) {
    Remedy needed;
    needed.name = need;
    ERNSTFALL_CHECK(read_remedy(folders[need] / "remedy.yaml", names_of(folders), needed));
    ERNSTFALL_CHECK(check_order(file, remedy, needed));
  }
  return {};
}

std::string RemedyPart::version() const {
  return sha256_hex(text).substr(0, 12);
}

Result<Remedies> load_remedies(const std::filesystem::path& own) {
  using namespace remedy_file;
  const fs::path shipped = data_folder() / "remedies";
  std::map<std::string, fs::path> folders;
  ERNSTFALL_CHECK(add_folders(shipped, folders));
  if (!own.empty()) ERNSTFALL_CHECK(add_folders(own, folders));
  const std::vector<std::string> names = names_of(folders);
  Remedies remedies;
  ERNSTFALL_TRY(remedies.common, with_its_files(shipped / "common.sh"));
  ERNSTFALL_TRY(remedies.pause_service, with_its_files(shipped / "pause-service.sh"));
  for (const std::string& name : names) {
    Remedy& remedy = remedies.all.emplace_back();
    remedy.name = name;
    remedy.folder = folders[name];
    remedy.is_shipped = remedy.folder == shipped / name;
    ERNSTFALL_CHECK(read_remedy(remedy.folder / "remedy.yaml", names, remedy));
  }
  std::ranges::stable_sort(remedies.all, {}, &Remedy::order);
  for (const Remedy& remedy : remedies.all)
    for (const std::string& need : remedy.needs)
      ERNSTFALL_CHECK(check_order(remedy.folder / "remedy.yaml", remedy,
                                  *find_by(remedies.all, &Remedy::name, need)));
  return remedies;
}

FileFormat remedy_format() {
  FileFormat format = yaml::describe_file(
      "remedy", "One change that brings a cluster closer to `ha`.", [](yaml::Keys& keys) {
        Remedy remedy;
        remedy_file::remedy_keys(keys, remedy, {}, {});
      });
  format.key_tables += "\n## Variables\n\n" + variables_table();
  return format;
}

}  // namespace ernstfall
