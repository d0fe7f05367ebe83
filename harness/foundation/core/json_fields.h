// json_fields: the JSON of a struct, described once. The same description writes and reads it.
//
//   void json_fields(JsonFields& fields, Step& step) {
//     fields("name", step.name);
//     fields.ms("took_ms", step.took_ns);
//     fields("is_late", step.is_late());  // no member, so it is only written
//   }
//   const OrderedJson json = json_of(steps);
//   const auto again = json_as<std::vector<Step>>(json);
//
// A value may be a bool, number, string, Text (lang/stored.h), duration (as its count), enum
// (enum_names.h), JSON or described struct, or an optional, vector, set or map by strings of these.
// Keys are written in the order described. Reading never throws: a member that is missing or has
// another type keeps its default, and an item of a list that has another type is skipped.
//
// A description that takes its struct as const only writes. One that is called json_fields, in the
// namespace ernstfall itself, is found by the struct's type; any other is passed as `describe`.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <utility>

#include "harness/foundation/core/enum_names.h"
#include "harness/foundation/core/json.h"

namespace ernstfall {

struct Text;

// `published`: a Text is its English, and infinity is null. `exact`: both are read back as they were.
enum class JsonStyle { published, exact };

struct DescribedByType {
  template <typename T>
  void operator()(JsonFields& fields, T& value) const {
    json_fields(fields, value);
  }
};

class JsonFields {
 public:
  JsonFields(OrderedJson& output, JsonStyle style) : output_(&output), style_(style) {}
  explicit JsonFields(const Json& input) : input_(&input) {}

  template <typename T, typename Describe = DescribedByType>
  void operator()(std::string_view key, T&& value, Describe describe = {}) {
    if (input_ == nullptr)
      put(key, written(value, style_, describe));
    else if constexpr (kIsMember<T>)
      is_complete_ = read(member(key), value, describe) && is_complete_;
  }
  // Null unless it is `known`.
  template <typename T, typename Describe = DescribedByType>
  void only_if(bool known, std::string_view key, T&& value, Describe describe = {}) {
    if (input_ == nullptr ? known : !member(key).is_null())
      (*this)(key, std::forward<T>(value), describe);
    else if (input_ == nullptr)
      put(key, {});
  }
  // Null if it is empty, zero or the first of its enum.
  template <typename T>
  void or_null(std::string_view key, T&& value) {
    const bool known = is_set(value);
    only_if(known, key, std::forward<T>(value));
  }
  // Left out in that case.
  template <typename T, typename Describe = DescribedByType>
  void if_set(std::string_view key, T&& value, Describe describe = {}) {
    if (input_ == nullptr ? is_set(value) : !member(key).is_null())
      (*this)(key, std::forward<T>(value), describe);
  }
  // Nanoseconds (TimeNs, Nanos, or an optional one) that JSON has as milliseconds.
  template <typename T>
  void ms(std::string_view key, T&& ns) {
    std::optional<double> value = in_ms(ns);
    (*this)(key, value);
    if constexpr (kIsMember<T>)
      if (input_ != nullptr && value) set_ns(ns, whole_ns(*value));
  }
  // Members of this struct that JSON has in an object of their own.
  void object(std::string_view key, const std::function<void(JsonFields&)>& describe);
  // The fields of another struct, among these.
  template <typename T>
  void include(T&& value) {
    if (input_ == nullptr || kIsMember<T>)
      DescribedByType()(*this, const_cast<std::remove_cvref_t<T>&>(value));
  }

  const Json* input() const { return input_; }  // nullptr while writing
  JsonStyle style() const { return style_; }
  // Everything that was read so far was there, with its type.
  bool is_complete() const { return is_complete_; }

  // Use json_of() and read_into() below.
  template <typename T, typename Describe>
  static OrderedJson written(const T& value, JsonStyle style, Describe describe);
  template <typename T, typename Describe>
  bool read(const Json& json, T& value, Describe describe);  // false: it has another type

 private:
  template <typename T>
  static constexpr bool kIsMember =
      std::is_lvalue_reference_v<T> && !std::is_const_v<std::remove_reference_t<T>>;

  template <typename T>
  static bool is_set(const T& value) {
    if constexpr (requires { value.empty(); })
      return !value.empty();
    else
      return static_cast<bool>(value);
  }
  template <typename T>
  static std::optional<double> in_ms(const T& ns) {
    if constexpr (requires { *ns; })
      return ns ? in_ms(*ns) : std::nullopt;
    else
      return static_cast<double>(std::chrono::nanoseconds(ns).count()) / 1e6;
  }
  template <typename T>
  static void set_ns(T& member, std::int64_t ns) {
    if constexpr (requires { *member; })
      member.emplace(ns);
    else
      member = T(ns);
  }
  static std::int64_t whole_ns(double ms);
  static OrderedJson number(double value, JsonStyle style);
  static bool read_plain(const Json& json, bool& value);
  static bool read_plain(const Json& json, double& value);
  static bool read_plain(const Json& json, std::int64_t& value);
  static bool read_plain(const Json& json, std::uint64_t& value);
  static bool read_plain(const Json& json, std::string& value);
  static bool read_plain(const Json& json, Json& value);
  void put(std::string_view key, OrderedJson value);
  const Json& member(std::string_view key) const;  // null if it is missing

  OrderedJson* output_ = nullptr;
  const Json* input_ = nullptr;
  JsonStyle style_ = JsonStyle::published;
  bool is_complete_ = true;
};

template <typename T, typename Describe>
OrderedJson JsonFields::written(const T& value, JsonStyle style, Describe describe) {
  if constexpr (std::is_same_v<T, Text>) {
    return text_to_json(value, style);
  } else if constexpr (std::is_floating_point_v<T>) {
    return number(value, style);
  } else if constexpr (std::is_enum_v<T>) {
    return name_of(value);
  } else if constexpr (std::is_integral_v<T> || requires { value.is_null(); }) {
    return OrderedJson(value);
  } else if constexpr (std::is_convertible_v<T, std::string_view>) {
    return std::string_view(value);
  } else if constexpr (requires { typename T::period; }) {
    return value.count();
  } else if constexpr (requires { *value; }) {
    return value ? written(*value, style, describe) : OrderedJson();
  } else if constexpr (requires { typename T::mapped_type; }) {
    OrderedJson all = OrderedJson::object();
    for (const auto& [key, item] : value) all[key] = written(item, style, describe);
    return all;
  } else if constexpr (requires { typename T::iterator; }) {
    OrderedJson all = OrderedJson::array();
    for (const auto& item : value) all.push_back(written(item, style, describe));
    return all;
  } else {
    OrderedJson all = OrderedJson::object();
    JsonFields fields(all, style);
    describe(fields, const_cast<T&>(value));  // fields that write change nothing
    return all;
  }
}

template <typename T, typename Describe>
bool JsonFields::read(const Json& json, T& value, Describe describe) {
  if constexpr (std::is_same_v<T, Text>) {
    return text_from_json(json, value);
  } else if constexpr (requires { read_plain(json, value); }) {
    return read_plain(json, value);
  } else if constexpr (std::is_integral_v<T>) {
    std::int64_t wide = 0;
    if (!read_plain(json, wide) || !std::in_range<T>(wide)) return false;
    value = static_cast<T>(wide);
  } else if constexpr (std::is_enum_v<T>) {
    const auto known = value_named<T>(json_text_at(json, {}));
    if (!known) return false;
    value = *known;
  } else if constexpr (requires { typename T::period; }) {
    std::int64_t count = 0;
    if (!read_plain(json, count)) return false;
    value = T(count);
  } else if constexpr (requires { *value; }) {
    typename T::value_type item{};
    if (!read(json, item, describe)) return json.is_null();
    value = std::move(item);
  } else if constexpr (requires { typename T::mapped_type; }) {
    if (!json.is_object()) return false;
    value.clear();
    for (auto at = json.begin(); at != json.end(); ++at)
      if (typename T::mapped_type item{}; read(*at, item, describe))
        value[at.key()] = std::move(item);
      else
        is_complete_ = false;
  } else if constexpr (requires { typename T::iterator; }) {
    if (!json.is_array()) return false;
    value.clear();
    for (const Json& one : json)
      if (typename T::value_type item{}; read(one, item, describe))
        value.insert(value.end(), std::move(item));
      else
        is_complete_ = false;
  } else {
    if (!json.is_object()) return false;
    JsonFields fields(json);
    describe(fields, value);
    is_complete_ = is_complete_ && fields.is_complete_;
  }
  return true;
}

template <typename T, typename Describe = DescribedByType>
OrderedJson json_of(const T& value, Describe describe = {}) {
  return JsonFields::written(value, JsonStyle::published, describe);
}

template <typename T, typename Describe = DescribedByType>
OrderedJson exact_json_of(const T& value, Describe describe = {}) {
  return JsonFields::written(value, JsonStyle::exact, describe);
}

// Reads what it can. False: something was missing or had another type.
template <typename T, typename Describe = DescribedByType>
bool read_into(const Json& json, T& value, Describe describe = {}) {
  JsonFields fields(json);
  return fields.read(json, value, describe) && fields.is_complete();
}

template <typename T, typename Describe = DescribedByType>
T json_as(const Json& json, Describe describe = {}) {
  T value{};
  read_into(json, value, describe);
  return value;
}

}  // namespace ernstfall
