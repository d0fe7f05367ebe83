// param_keys: names of a catalogue in a scenario file, and the parameters that follow from them.
#include "harness/foundation/core/lists.h"
#include "harness/input/config/json_value.h"
#include "harness/input/scenario/scenario_keys.h"

namespace ernstfall {
namespace {

using yaml::Keys;

void read_param(Keys& with, const ParamSpec& spec, Params& params) {
  const std::string name(spec.name);
  const YAML::Node yaml = with.yaml(name);
  const bool is_object = spec.kind == ParamValue::Kind::object && yaml.IsMap();
  const auto text = is_object ? json_of_yaml(yaml, name, with.problems())
                              : yaml::scalar(yaml, name, with.problems());
  if (!text) return;
  if (const auto value = parse_param(spec.kind, *text))
    params[name] = *value;
  else
    with.refuse(name, fmt::format("{}: {}", name, value.error().what));
}

void read_params(Keys& keys, const CatalogueEntry& entry, Params& params,
                 const std::string& varied) {
  const bool given = keys.given("with");
  const YAML::Node written = given ? keys.yaml("with") : YAML::Node(YAML::NodeType::Map);
  Keys with(written, fmt::format("the parameters of {}", entry.name), keys.problems());
  for (const ParamSpec& spec : entry.params)
    if (spec.name == varied)
      with.refuse(spec.name,
                  fmt::format("{}: the threshold varies it; leave it out here", spec.name));
    else if (with.given(spec.name))
      read_param(with, spec, params);
    else if (spec.required)
      (given ? with : keys)
          .refuse(fmt::format("{} needs the parameter \"{}\"", entry.name, spec.name));
  for (const RemovedParam& removed : kRemovedParams)
    if (!contains(entry.params, &ParamSpec::name, removed.name) && written.IsMap() &&
        written[std::string(removed.name)].IsDefined())
      with.refuse(removed.name, fmt::format("{} is removed; {}", removed.name, removed.instead));
  with.finish();
}

}  // namespace

yaml::Format entry_format(const std::vector<CatalogueEntry>& entries, const std::string& kind) {
  std::vector<std::string> names;
  for (const CatalogueEntry& entry : entries) names.emplace_back(entry.name);
  return {{{"enum", names}}, [names, kind, &entries](std::string_view, const std::string& name) {
            if (find_entry(entries, name) != nullptr) return std::string();
            return fmt::format("there is no {} \"{}\"{}", kind, name,
                               yaml::suggestion(name, names));
          }};
}

const CatalogueEntry* find_entry(const std::vector<CatalogueEntry>& entries,
                                 const std::string& name) {
  for (const CatalogueEntry& entry : entries)
    if (entry.name == name) return &entry;
  return nullptr;
}

void param_keys(Keys& keys, const CatalogueEntry* entry, Params& params,
                const std::string& varied) {
  const yaml::About about{"parameters, as shown by `ernstfall list`", "their defaults"};
  if (keys.describing()) keys.describe("with", about, {}, {{"type", "object"}});
  if (keys.writing())
    keys.enter("with", about, [&](Keys& with) {
      for (const auto& [name, value] : params)
        if (name != varied) with.write(name, value.text);
    });
  (void)keys.given("with");  // known, even when nothing can be said about what is in it
  if (keys.reading() && entry != nullptr) read_params(keys, *entry, params, varied);
}

void entry_schema(Keys& keys, const std::string& key, const std::vector<CatalogueEntry>& entries,
                  bool always_on) {
  if (!keys.describing()) return;
  OrderedJson rules = OrderedJson::array();
  for (const CatalogueEntry& entry : entries) {
    const OrderedJson with = keys.object({}, [&entry](Keys& params) {
      for (const ParamSpec& spec : entry.params) {
        yaml::About about(std::string(spec.help).c_str());
        about.is_required = spec.required;
        params.describe(spec.name, about, std::string(spec.default_text), param_schema(spec.kind));
      }
    });
    OrderedJson then{{"properties", {{"with", with}}}};
    if (!always_on && !entry.needs_node) then["properties"]["on"] = false;
    if (with.contains("required")) then["required"].push_back("with");
    if (!always_on && entry.needs_node) then["required"].push_back("on");
    const OrderedJson name{{"const", std::string(entry.name)}};
    rules.push_back({{"if", {{"properties", {{key, name}}}}}, {"then", std::move(then)}});
  }
  keys.schema({{"allOf", std::move(rules)}});
}

}  // namespace ernstfall
