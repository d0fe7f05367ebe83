// json_fields: numbers, strings and members, which are the same for every struct.
#include "harness/foundation/core/json_fields.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace ernstfall {
namespace {

// Below the limit of a 64-bit integer, beyond which a conversion is undefined.
constexpr double kLargestWhole = 9e18;

}  // namespace

void JsonFields::object(std::string_view key, const std::function<void(JsonFields&)>& describe) {
  OrderedJson all = OrderedJson::object();
  JsonFields fields = input_ == nullptr ? JsonFields(all, style_) : JsonFields(member(key));
  describe(fields);
  is_complete_ = is_complete_ && fields.is_complete_;
  if (input_ == nullptr) put(key, std::move(all));
}

void JsonFields::put(std::string_view key, OrderedJson value) {
  (*output_)[std::string(key)] = std::move(value);
}

const Json& JsonFields::member(std::string_view key) const {
  return json_at(*input_, {std::string(key).c_str()});
}

std::int64_t JsonFields::whole_ns(double ms) {
  return std::llround(std::clamp(ms * 1e6, -kLargestWhole, kLargestWhole));
}

// JSON has no infinity: the library prints it as null.
OrderedJson JsonFields::number(double value, JsonStyle style) {
  if (style == JsonStyle::exact && std::isinf(value)) return value > 0 ? "inf" : "-inf";
  return value;
}

bool JsonFields::read_plain(const Json& json, bool& value) {
  if (json.is_boolean()) value = json.get<bool>();
  return json.is_boolean();
}

bool JsonFields::read_plain(const Json& json, double& value) {
  constexpr double kInfinity = std::numeric_limits<double>::infinity();
  if (json.is_number()) {
    value = json.get<double>();
    return true;
  }
  const std::string word = json_text_at(json, {});
  if (word != "inf" && word != "-inf") return false;
  value = word == "inf" ? kInfinity : -kInfinity;
  return true;
}

bool JsonFields::read_plain(const Json& json, std::int64_t& value) {
  if (json.is_number_float() && !(std::abs(json.get<double>()) < kLargestWhole)) return false;
  if (json.is_number()) value = json.get<std::int64_t>();
  return json.is_number();
}

bool JsonFields::read_plain(const Json& json, std::uint64_t& value) {
  std::int64_t whole = 0;
  if (!read_plain(json, whole) || (whole < 0 && !json.is_number_unsigned())) return false;
  value = static_cast<std::uint64_t>(whole);
  return true;
}

bool JsonFields::read_plain(const Json& json, std::string& value) {
  if (json.is_string()) value = json.get<std::string>();
  return json.is_string();
}

bool JsonFields::read_plain(const Json& json, Json& value) {
  value = json;
  return true;
}

}  // namespace ernstfall
