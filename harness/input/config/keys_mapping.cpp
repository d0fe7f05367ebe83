// keys_mapping: the mapping that the keys are in: read, written and described. yaml-cpp by itself
// accepts duplicate and unknown keys.
#include <algorithm>
#include <cctype>
#include <span>
#include <utility>

#include "harness/foundation/core/files.h"
#include "harness/input/config/keys.h"

namespace ernstfall::yaml {

Keys::Keys(const YAML::Node& yaml, std::string what, Problems& problems, std::string_view alone)
    : problems_(&problems), node_(yaml), at_(yaml.Mark()), what_(std::move(what)) {
  if (!alone.empty() && yaml.IsScalar())
    entries_.push_back({YAML::Node(std::string(alone)), yaml});
  else if (!yaml.IsMap())
    problems.add(yaml, what_ + ": expected a mapping (key: value)");
  if (!yaml.IsMap()) return;
  std::map<std::string, int> lines;
  for (const auto& pair : yaml) {
    const auto key = scalar(pair.first, "a key of " + what_, problems);
    if (!key) continue;
    const auto [first, is_new] = lines.emplace(*key, pair.first.Mark().line + 1);
    if (is_new)
      entries_.push_back({pair.first, pair.second});
    else
      problems.add(pair.first, fmt::format("\"{}\" is given twice in {}; first in line {}", *key,
                                           what_, first->second));
  }
}

Keys::Keys(YAML::Emitter& out) : out_(&out) {}

Keys::Keys(std::vector<KeyTable>& tables)
    : tables_(&tables),
      schema_{{"type", "object"},
              {"properties", OrderedJson::object()},
              {"additionalProperties", false}} {}

YAML::Node Keys::yaml(std::string_view key, bool is_required) {
  known_.emplace(key);
  for (Entry& entry : entries_) {
    if (entry.key.Scalar() != key) continue;
    if (!entry.value.IsNull()) return entry.value;
    // Never the same as absent: "operator:" with its steps lost would be another scenario.
    if (!std::exchange(entry.is_reported, true))
      problems_->add(entry.key, fmt::format("\"{}\" has no value", key));
    return YAML::Node(YAML::NodeType::Undefined);
  }
  if (is_required && node_.IsMap())
    problems_->add(node_, fmt::format("{} needs \"{}\"", what_, key));
  return YAML::Node(YAML::NodeType::Undefined);
}

void Keys::finish() {
  const std::vector<std::string> candidates(known_.begin(), known_.end());
  for (const Entry& entry : entries_)
    if (const std::string& key = entry.key.Scalar(); !is_open_ && known_.count(key) == 0)
      problems_->add(entry.key, fmt::format("unknown key \"{}\" in {}{}", key, what_,
                                            suggestion(key, candidates)));
}

void Keys::read(const YAML::Node& yaml, const std::string& what, const Visit& visit,
                std::string_view alone) {
  Keys inner(yaml, what, *problems_, alone);
  visit(inner);
  inner.finish();
}

void Keys::write(std::string_view key, const std::string& value, bool quoted) {
  begin();
  *out_ << YAML::Key << std::string(key) << YAML::Value;
  // Quoted: a node called "no" or an address like 012 must come back as text.
  if (quoted) *out_ << YAML::DoubleQuoted;
  *out_ << value;
}

// A mapping begins with its first key, so that one without any is not written.
void Keys::begin() {
  if (begin_) std::exchange(begin_, nullptr)();
}

void Keys::enter(std::string_view key, const About& about, const Visit& visit,
                 const std::string& what) {
  const std::string name = what.empty() ? std::string(key) : what;
  if (reading())
    if (const YAML::Node node = yaml(key, about.is_required); node.IsDefined())
      read(node, name, visit);
  if (writing()) {
    Keys inner(*out_);
    inner.begin_ = [&] {
      begin();
      *out_ << YAML::Key << std::string(key) << YAML::Value << YAML::BeginMap;
    };
    visit(inner);
    if (!inner.begin_) *out_ << YAML::EndMap;
  }
  if (describing()) describe(key, about, {}, object(name, visit));
}

void Keys::each(std::string_view key, std::size_t size, const char* what, const About& about,
                std::string_view alone, const std::function<void(Keys&, std::size_t)>& visit) {
  if (reading()) {
    const YAML::Node list = yaml(key, about.is_required);
    if (!list.IsDefined()) return;
    if (!list.IsSequence()) return refuse(key, fmt::format("{}: expected a list", key));
    for (const YAML::Node& item : list)
      read(
          item, what, [&](Keys& keys) { visit(keys, size++); }, alone);
  }
  if (writing()) {
    begin();
    *out_ << YAML::Key << std::string(key) << YAML::Value << YAML::BeginSeq;
    for (std::size_t i = 0; i < size; ++i) {
      *out_ << YAML::BeginMap;
      Keys inner(*out_);
      visit(inner, i);
      *out_ << YAML::EndMap;
    }
    *out_ << YAML::EndSeq;
  }
  if (describing()) {
    OrderedJson items = object(std::string(key), [&](Keys& keys) { visit(keys, size); });
    if (!alone.empty()) items = {{"anyOf", {items["properties"][std::string(alone)], items}}};
    describe(key, about, {}, {{"type", "array"}, {"items", std::move(items)}});
  }
}

void Keys::each_named(std::string_view key, const std::vector<std::string>& names, const char* what,
                      const About& about, const Format& format,
                      const std::function<void(Keys&, std::size_t, const std::string&)>& visit) {
  if (describing()) {
    OrderedJson item = object(std::string(key), [&](Keys& keys) { visit(keys, 0, {}); });
    return describe(key, about, {},
                    {{"type", "object"},
                     {"propertyNames", format.schema},
                     {"additionalProperties", std::move(item)}});
  }
  enter(key, about, [&](Keys& all) {
    std::size_t count = 0;
    for (const Entry& entry : all.entries_) {
      const std::string name = entry.key.Scalar();
      check(entry.key, what, format);
      read(entry.value.IsNull() ? entry.key : entry.value, fmt::format("{} {}", what, name),
           [&](Keys& keys) {
             keys.at_ = entry.key.Mark();
             visit(keys, count++, name);
           });
    }
    all.skip_unknown();
    for (const std::string& name : names) {
      all.begin();
      *out_ << YAML::Key << YAML::DoubleQuoted << name << YAML::Value << YAML::BeginMap;
      Keys inner(*out_);
      visit(inner, count++, name);
      *out_ << YAML::EndMap;
    }
  });
}

void Keys::check(const YAML::Node& at, std::string_view key, const Format& format) {
  if (!reading() || !format.problem || !at.IsScalar()) return;
  if (const std::string problem = format.problem(key, at.Scalar()); !problem.empty())
    problems_->add(at, problem);
}

void Keys::refuse(std::string_view key, const std::string& message) {
  if (given(key)) problems_->add(yaml(key), message);
}

void Keys::refuse(const std::string& message) {
  if (reading()) problems_->add(at_, message);
}

void Keys::refuse_empty(std::string_view key, const std::string& message) {
  if (describing()) {
    const bool is_list = schema_["properties"][std::string(key)]["type"] == "array";
    schema(key, {{is_list ? "minItems" : "minProperties", 1}});
  }
  if (given(key) && !yaml(key).IsScalar() && yaml(key).size() == 0) refuse(key, message);
}

void Keys::place(std::string& place) const {
  if (reading()) place = problems_->place(at_);
}

void Keys::place(std::string& place, std::string_view key) {
  if (given(key)) place = problems_->place(yaml(key));
}

void Keys::schema(std::string_view key, const OrderedJson& more) {
  if (describing()) schema_["properties"][std::string(key)].update(more);
}

void Keys::describe(std::string_view key, const About& about, const std::string& value,
                    OrderedJson schema) {
  std::string otherwise = about.otherwise;
  if (otherwise.empty()) otherwise = value.empty() ? "none" : "`" + value + "`";
  rows_ += fmt::format("| `{}` | {} | {} |\n", key, about.is_required ? "required" : otherwise,
                       about.help);
  std::string help = about.help;
  if (about.is_required)
    schema_["required"].push_back(std::string(key));
  else if (otherwise != "none" && otherwise != "see below")
    help += (help.empty() ? "default: " : "; default: ") + otherwise;
  std::erase(help, '`');
  schema["description"] = help;
  schema_["properties"][std::string(key)] = std::move(schema);
}

OrderedJson Keys::object(const std::string& heading, const Visit& visit) {
  const std::size_t at = tables_->size();
  tables_->push_back({heading, {}});  // before those of the mappings in it
  Keys inner(*tables_);
  visit(inner);
  const std::string text = "| key | default | meaning |\n|---|---|---|\n" + inner.rows_;
  const auto own = tables_->begin() + static_cast<std::ptrdiff_t>(at);
  // Mappings of the same keys, as two lists of steps, have one table.
  if (heading.empty() ||
      std::any_of(tables_->begin(), own, [&](const KeyTable& one) { return one.text == text; }))
    tables_->erase(own);
  else
    own->text = text;
  return inner.schema_;
}

Result<std::string> read_config(const std::filesystem::path& path) {
  auto text = read_file(path, 1U << 20U);
  if (text) return text;
  // home.yml for home.yaml.
  std::vector<std::string> there;
  std::error_code ec;
  const std::filesystem::path folder = path.has_parent_path() ? path.parent_path() : ".";
  for (const auto& entry : std::filesystem::directory_iterator(folder, ec))
    if (const auto ending = entry.path().extension(); ending == ".yaml" || ending == ".yml")
      there.push_back(entry.path().filename().string());
  std::sort(there.begin(), there.end());
  const auto near = std::filesystem::exists(path, ec)
                        ? std::nullopt
                        : nearest_name(path.filename().string(), there);
  return fail_at(
      Errc::usage, path.string(), "{}{}", text.error().what,
      near ? fmt::format("; did you mean {}?", (path.parent_path() / *near).string()) : "");
}

namespace {

// Whether it has what only a topology has, inside the keys that it shares with a cluster file.
bool describes_machines(const YAML::Node& document) {
  const auto has = [](const YAML::Node& mapping, const char* key) {
    return mapping.IsDefined() && mapping.IsMap() && mapping[key].IsDefined();
  };
  if (has(document["drbd"], "primary") || has(document["service"], "name")) return true;
  const YAML::Node nodes = document["nodes"];
  return nodes.IsDefined() && nodes.IsMap() &&
         std::any_of(nodes.begin(), nodes.end(),
                     [&](const auto& node) { return has(node.second, "memory"); });
}

}  // namespace

std::string kind_of(const YAML::Node& document) {
  for (const auto& [key, kind] :
       std::initializer_list<std::pair<const char*, const char*>>{{"cluster", "cluster"},
                                                                  {"title", "scenario"},
                                                                  {"faults", "scenario"},
                                                                  {"probes", "scenario"},
                                                                  {"scenario", "scenario"},
                                                                  {"lab", "topology"},
                                                                  {"network", "topology"},
                                                                  {"machines", "topology"},
                                                                  {"overlay", "topology"},
                                                                  {"packages", "topology"},
                                                                  {"k3s", "topology"},
                                                                  {"k3d", "topology"},
                                                                  {"sites", "topology"},
                                                                  {"timings", "topology"},
                                                                  {"what", "remedy"},
                                                                  {"proven_by", "remedy"},
                                                                  {"parts", "remedy"}})
    if (document[key].IsDefined()) return kind;
  if (describes_machines(document)) return "topology";
  return document["nodes"].IsDefined() ? "cluster" : "";
}

namespace {

// One message, where every key of the file would be unknown.
Status check_kind(const YAML::Node& document, std::string_view what,
                  const std::filesystem::path& path) {
  const std::string kind = kind_of(document);
  if (kind.empty() || what.find(kind) != what.npos) return {};
  // Cluster files and topologies both have nodes.
  if (kind == "cluster" && !document["cluster"].IsDefined() && what.ends_with("topology"))
    return {};
  // One key of another kind beside its own is a slip of the pen.
  for (const auto& [expected, own] : {std::pair("cluster", "cluster"),
                                      {"scenario", "title"},
                                      {"topology", "lab"},
                                      {"remedy", "what"}})
    if (what.find(expected) != what.npos && document[own].IsDefined()) return {};
  const std::string name = kind == "cluster" ? "cluster file" : kind;
  return fail_at(Errc::usage, path.string(),
                 "this is a {}, and a {} is expected; as in: ernstfall run SCENARIO --cluster "
                 "CLUSTER-FILE, and: ernstfall lab up --topology TOPOLOGY",
                 name, what.substr(std::string_view("the ").size()));
}

// The kinds of one setting have many keys in common, which their tables would otherwise repeat.
std::string without_repeats(const KeyTable& table, std::span<const KeyTable> earlier) {
  std::string best = table.text;
  std::size_t most = 1;
  for (const KeyTable& other : earlier) {
    std::string own;
    std::vector<std::string> shared;
    for (const std::string& row : split(trim(table.text), '\n')) {
      if (row.starts_with("| `") && other.text.find(row + "\n") != std::string::npos)
        shared.push_back(row.substr(2, row.find(" |") - 2));
      else
        own += row + "\n";
    }
    if (shared.size() <= most) continue;
    most = shared.size();
    best = fmt::format("{}| {} | | as under \"{}\" |\n", own, join(shared, ", "), other.heading);
  }
  return best;
}

}  // namespace

Status read_keys(std::string_view text, const std::filesystem::path& path, const char* what,
                 const Keys::Visit& visit) {
  ERNSTFALL_TRY(const YAML::Node document, parse_document(text, path.string()));
  ERNSTFALL_CHECK(check_kind(document, what, path));
  Problems problems(path.string());
  Keys keys(document, what, problems);
  visit(keys);
  keys.finish();
  if (problems.any()) return tl::unexpected(problems.error());
  return {};
}

std::string write_keys(const Keys::Visit& visit) {
  YAML::Emitter out;
  out << YAML::BeginMap;
  Keys keys(out);
  visit(keys);
  out << YAML::EndMap;
  return std::string(out.c_str()) + "\n";
}

FileFormat describe_file(const std::string& kind, const std::string& help,
                         const Keys::Visit& visit) {
  std::vector<KeyTable> tables;
  OrderedJson schema{{"$schema", "https://json-schema.org/draft/2020-12/schema"},
                     {"title", "Ernstfall " + kind},
                     {"description", help}};
  std::string heading = kind;
  heading.front() = static_cast<char>(std::toupper(heading.front()));
  schema.update(Keys(tables).object(heading, visit));
  FileFormat format{schema.dump(2) + "\n", {}};
  for (std::size_t i = 0; i < tables.size(); ++i)
    format.key_tables += fmt::format("{}## {}\n\n{}", i == 0 ? "" : "\n", tables[i].heading,
                                     without_repeats(tables[i], std::span(tables).first(i)));
  return format;
}

}  // namespace ernstfall::yaml
