// stored: a Text as JSON, and back.
#include "harness/foundation/lang/stored.h"

#include "harness/foundation/core/json.h"

namespace ernstfall {
namespace {

using nlohmann::json;

constexpr int kMaxMessageDepth = 16;

json encode_message(const Text& text) {
  json values = json::array();
  for (const TextValue& value : text.values) {
    if (const auto* name = std::get_if<std::string>(&value)) {
      values.push_back(*name);
    } else if (const auto* time = std::get_if<DurationValue>(&value)) {
      values.push_back({{"ms", time->ms}});
    } else if (const auto* texts = std::get_if<std::vector<Text>>(&value)) {
      values.push_back(json::array());
      for (const Text& one : *texts) values.back().push_back(encode_message(one));
    } else {
      values.push_back({{"figure", Text(Msg::name_only, {value}).english()}});
    }
  }
  return {{"id", all_messages()[static_cast<std::size_t>(text.id)].name}, {"values", values}};
}

std::optional<Text> decode_message(const json& stored, int depth) {
  const std::string id = json_text_at(stored, {"id"});
  const auto entry = std::find_if(all_messages().begin(), all_messages().end(),
                                  [&id](const MessageEntry& one) { return one.name == id; });
  if (entry == all_messages().end() || depth > kMaxMessageDepth) return std::nullopt;
  Text text(entry->id);
  for (const json& value : json_at(stored, {"values"})) {
    if (value.is_string()) {
      text.values.emplace_back(value.get<std::string>());
    } else if (json_at(value, {"ms"}).is_number()) {
      text.values.emplace_back(DurationValue{value["ms"].get<double>()});
    } else if (value.is_array()) {
      std::vector<Text> texts;
      for (const json& one : value) {
        const auto decoded = decode_message(one, depth + 1);
        if (!decoded) return std::nullopt;
        texts.push_back(*decoded);
      }
      text.values.emplace_back(std::move(texts));
    } else {
      text.values.emplace_back(FigureValue{json_text_at(value, {"figure"})});
    }
  }
  const bool lacks_value =
      entry->english.find(fmt::format("{{{}}}", text.values.size())) != std::string_view::npos;
  return lacks_value && !text.empty() ? std::nullopt : std::optional(text);
}

}  // namespace

json put_message(const std::string& key, const Text& text, json fields) {
  fields[key] = text.english();
  fields[key + "_message"] = encode_message(text);
  return fields;
}

Text message_at(const json& fields, const std::string& key) {
  const std::string english = json_text_at(fields, {key.c_str()});
  const auto stored = fields.find(key + "_message");
  return stored == fields.end() ? recorded(english) : decode_message(*stored, 0).value_or(english);
}

tl::unexpected<Error> fail_with(Errc code, Text text) {
  return tl::unexpected(Error{code, text.english(), {}, std::make_shared<Text>(std::move(text))});
}

Text message_of(const Error& error) {
  return error.message ? *error.message : Text(to_string(error));
}

}  // namespace ernstfall
