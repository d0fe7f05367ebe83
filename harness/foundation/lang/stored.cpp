// stored: a Text as JSON, and back.
#include "harness/foundation/lang/stored.h"

#include <map>

namespace ernstfall {

void json_fields(JsonFields& fields, OutageValue& outage) {
  fields("lower", outage.lower_ms);
  fields("upper", outage.upper_ms);
  fields("observed", outage.observed);
  fields.if_set("ended_by_test", outage.ended_by_test_ms);
}

namespace {

constexpr int kMaxMessageDepth = 16;

// Each kind of value has a key that no other has.
struct TextValueFields {
  void operator()(JsonFields& fields, DurationValue& time) const { fields("ms", time.ms); }
  void operator()(JsonFields& fields, FigureValue& figure) const {
    fields("figure", figure.english);
  }
  void operator()(JsonFields& fields, OutageValue& outage) const { json_fields(fields, outage); }
  void operator()(JsonFields& fields, CountValue& count) const { fields("count", count.count); }
  void operator()(JsonFields& fields, UtcValue& moment) const { fields("utc", moment.utc); }
  void operator()(JsonFields& fields, NumberValue& number) const {
    fields("number", number.value);
    fields("decimals", number.decimals);
  }
  void operator()(JsonFields& fields, Phrase& phrase) const {
    fields("english", phrase.english);
    fields("german", phrase.german);
  }
};

OrderedJson encode_message(const Text& text, JsonStyle style);

// What is published has only names, durations, figures and other messages, as all releases read it.
OrderedJson encode_value(const TextValue& value, JsonStyle style) {
  const auto encode = [&]<typename Kind>(const Kind& one) {
    if constexpr (std::is_same_v<Kind, std::vector<Text>>) {
      OrderedJson texts = OrderedJson::array();
      for (const Text& text : one) texts.push_back(encode_message(text, style));
      return texts;
    } else {
      if (std::is_same_v<Kind, std::string> || std::is_same_v<Kind, DurationValue> ||
          style == JsonStyle::exact)
        return JsonFields::written(one, style, TextValueFields());
      return json_of(FigureValue{Text(Msg::name_only, {value}).english()}, TextValueFields());
    }
  };
  return std::visit(encode, value);
}

OrderedJson encode_message(const Text& text, JsonStyle style) {
  OrderedJson values = OrderedJson::array();
  for (const TextValue& value : text.values) values.push_back(encode_value(value, style));
  return {{"id", all_messages()[static_cast<std::size_t>(text.id)].name}, {"values", values}};
}

// The first of the `Kinds` whose keys are all there.
template <typename Kind, typename... Kinds>
TextValue decode_value(const Json& stored) {
  Kind value{};
  [[maybe_unused]] const bool fits = read_into(stored, value, TextValueFields());
  if constexpr (sizeof...(Kinds) > 0)
    if (!fits) return decode_value<Kinds...>(stored);
  return value;
}

const MessageEntry* message_named(std::string_view name) {
  static const auto kByName = [] {
    std::map<std::string_view, const MessageEntry*> all;
    for (const MessageEntry& entry : all_messages()) all[entry.name] = &entry;
    return all;
  }();
  const auto found = kByName.find(name);
  return found == kByName.end() ? nullptr : found->second;
}

std::optional<Text> decode_message(const Json& stored, int depth) {
  const MessageEntry* entry = message_named(text_of(stored, "id"));
  if (entry == nullptr || depth > kMaxMessageDepth) return std::nullopt;
  Text text(entry->id);
  for (const Json& value : json_at(stored, {"values"})) {
    if (!value.is_array()) {
      text.values.push_back(decode_value<std::string, DurationValue, CountValue, NumberValue,
                                         UtcValue, OutageValue, Phrase, FigureValue>(value));
      continue;
    }
    std::vector<Text> texts;
    for (const Json& one : value) {
      const auto decoded = decode_message(one, depth + 1);
      if (!decoded) return std::nullopt;
      texts.push_back(*decoded);
    }
    text.values.emplace_back(std::move(texts));
  }
  const bool lacks_value =
      entry->english.find(fmt::format("{{{}}}", text.values.size())) != std::string_view::npos;
  return lacks_value && !text.empty() ? std::nullopt : std::optional(text);
}

}  // namespace

Json put_message(const std::string& key, const Text& text, Json fields) {
  fields[key] = text.english();
  fields[key + "_message"] = Json(encode_message(text, JsonStyle::published));
  return fields;
}

Text message_at(const Json& fields, const std::string& key) {
  const std::string english = json_text_at(fields, {key.c_str()});
  const auto stored = fields.find(key + "_message");
  if (english.empty() && stored == fields.end()) return {};
  return stored == fields.end() ? recorded(english) : decode_message(*stored, 0).value_or(english);
}

void message_field(JsonFields& fields, const std::string& key, Text& text) {
  if (fields.input() != nullptr) {
    text = message_at(*fields.input(), key);
    return;
  }
  fields(key, text.english());
  fields(key + "_message", encode_message(text, fields.style()));
}

void optional_message_field(JsonFields& fields, const std::string& key, Text& text) {
  if (fields.input() != nullptr || !text.empty()) message_field(fields, key, text);
}

// The English is kept for a version that no longer knows the message.
OrderedJson text_to_json(const Text& text, JsonStyle style) {
  if (style == JsonStyle::published || text.empty()) return text.english();
  OrderedJson json = encode_message(text, style);
  json["english"] = text.english();
  return json;
}

bool text_from_json(const Json& json, Text& text) {
  if (json.is_string()) text = json.get<std::string>();
  if (json.is_object()) text = decode_message(json, 0).value_or(text_of(json, "english"));
  return json.is_string() || json.is_object();
}

tl::unexpected<Error> fail_with(Errc code, Text text) {
  return tl::unexpected(Error{code, text.english(), {}, std::make_shared<Text>(std::move(text))});
}

Text message_of(const Error& error) {
  return error.message ? *error.message : Text(to_string(error));
}

}  // namespace ernstfall
