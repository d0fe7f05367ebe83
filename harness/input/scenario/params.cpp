// params: the parameters of a fault, a probe or a load: their kinds, and which there are.
#include <algorithm>
#include <array>

#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"
#include "harness/input/scenario/scenario_keys.h"

namespace ernstfall {
namespace {

Result<double> parse_whole_number(std::string_view text) {
  std::int64_t parsed = 0;
  const bool octal_looking = text.size() > 1 && text.front() == '0';
  if (!parse_number(text, parsed) || octal_looking)
    return fail(Errc::usage, "\"{}\" is not a whole number", text);
  return static_cast<double>(parsed);
}

Result<double> parse_boolean(std::string_view text) {
  if (text == "true" || text == "false") return text == "true" ? 1 : 0;
  return fail(Errc::usage, "\"{}\" is not a boolean; expected true or false", text);
}

Result<double> parse_ns(std::string_view text) {
  ERNSTFALL_TRY(const Nanos parsed, parse_duration(text));
  if (parsed <= yaml::kMaxDuration) return static_cast<double>(parsed.count());
  return fail(Errc::usage, "\"{}\" is out of range; expected at most {}", text,
              yaml::kMaxDurationText);
}

Result<double> parse_size(std::string_view text) {
  ERNSTFALL_TRY(const std::uint64_t parsed, parse_bytes(text));
  return static_cast<double>(parsed);
}

Result<double> parse_object(std::string_view text) {
  if (OrderedJson::parse(text, nullptr, false).is_object()) return 0;
  return fail(Errc::usage, "\"{}\" is not a JSON object; expected one as in {{key: value}}", text);
}

struct ParamKind {
  const char* name;
  Result<double> (*parse)(std::string_view text);
  const char* units = nullptr;
  // For editors. Besides this type it is text: quoted in resolved files.
  const char* type = nullptr;
  const char* pattern = nullptr;
};

// In the order of ParamValue::Kind.
constexpr std::array<ParamKind, 9> kKinds{{
    {"text", [](std::string_view) -> Result<double> { return 0; }},
    {"integer", parse_whole_number, nullptr, "integer", "^(0|-?[1-9][0-9]*)$"},
    {"boolean", parse_boolean, nullptr, "boolean", "^(true|false)$"},
    {"duration", parse_ns, yaml::kDurationUnits},
    {"bytes", parse_size, yaml::kByteUnits},
    {"frequency", parse_frequency_hz, yaml::kFrequencyUnits},
    {"percent", parse_percent, "%"},
    {"bit rate", parse_bitrate, "bit|kbit|Mbit|Gbit"},
    {"JSON object", parse_object, nullptr, "object", "^ *\\{"},
}};

const ParamKind& kind_of(ParamValue::Kind kind) {
  return kKinds.at(static_cast<std::size_t>(kind));
}

}  // namespace

std::string_view param_kind_title(ParamValue::Kind kind) {
  return kind_of(kind).name;
}

OrderedJson param_schema(ParamValue::Kind kind) {
  const ParamKind& of = kind_of(kind);
  if (of.units != nullptr) return yaml::quantity(of.units);
  if (of.type == nullptr) return yaml::free_text().schema;
  return {{"type", {of.type, "string"}}, {"pattern", of.pattern}};
}

Result<ParamValue> parse_param(ParamValue::Kind kind, std::string_view text) {
  ERNSTFALL_TRY(const double number, kind_of(kind).parse(text));
  return ParamValue{kind, std::string(text), number};
}

Result<ParamValue> param_or_default(std::span<const ParamSpec> specs, const Params& params,
                                    std::string_view name) {
  if (const auto it = params.find(std::string(name)); it != params.end()) return it->second;
  for (const ParamSpec& spec : specs)
    if (spec.name == name) return parse_param(spec.kind, spec.default_text);
  return fail(Errc::internal, "there is no parameter \"{}\"", name);
}

bool pattern_fits(std::string_view pattern, std::string_view fault,
                  std::span<const ParamSpec> params, bool destructive) {
  return !destructive && matches_glob(pattern, fault) &&
         std::none_of(params.begin(), params.end(), [](const ParamSpec& p) { return p.required; });
}

}  // namespace ernstfall
