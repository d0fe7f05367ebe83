// messages: looks a sentence up and puts its values in.
#include "harness/foundation/lang/messages.h"

#include <fmt/args.h>
#include <fmt/format.h>

#include <cctype>

#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

const MessageEntry& entry_of(Msg id) {
  return all_messages()[static_cast<std::size_t>(id)];
}

// Replaces every letter by one that no name and no node uses.
std::string marked(std::string_view english) {
  std::string text;
  bool place = false;
  for (const char c : english) {
    place = (place || c == '{') && c != '}';
    if (!place && std::isalpha(static_cast<unsigned char>(c)) != 0)
      text += "ж";
    else
      text += c;
  }
  return text;
}

std::string phrase_in(Language language, const Phrase& phrase) {
  if (language == Language::marked) return marked(phrase.english);
  return language == Language::german && !phrase.german.empty() ? phrase.german : phrase.english;
}

std::string value_in(Language language, const TextValue& value) {
  if (const auto* name = std::get_if<std::string>(&value)) return *name;
  if (const auto* time = std::get_if<DurationValue>(&value)) return duration_in(language, time->ms);
  if (const auto* outage = std::get_if<OutageValue>(&value)) return outage_in(language, *outage);
  if (const auto* count = std::get_if<CountValue>(&value)) return count_in(language, count->count);
  if (const auto* number = std::get_if<NumberValue>(&value))
    return number_in(language, number->value, number->decimals);
  if (const auto* figure = std::get_if<FigureValue>(&value))
    return figure_in(language, figure->english);
  if (const auto* moment = std::get_if<UtcValue>(&value)) return time_in(language, moment->utc);
  if (const auto* phrase = std::get_if<Phrase>(&value)) return phrase_in(language, *phrase);
  std::vector<std::string> items;
  bool commas = false;
  for (const Text& text : std::get<std::vector<Text>>(value)) {
    items.push_back(say(language, text));
    commas = commas || items.back().find(", ") != std::string::npos;
  }
  return join(items, commas ? "; " : ", ");
}

// Replaces each {0|run|runs} by the form that fits its value.
std::string with_plurals(std::string text, const std::vector<std::string>& values) {
  for (std::size_t at = text.find('{'); at != std::string::npos; at = text.find('{', at + 1)) {
    const std::size_t length = text.find('}', at) - at;
    const std::vector<std::string> parts = split(text.substr(at + 1, length - 1), '|');
    if (parts.size() == 3)
      text.replace(at, length + 1, values.at(std::stoul(parts[0])) == "1" ? parts[1] : parts[2]);
  }
  return text;
}

}  // namespace

std::string say(Language language, const Text& text) {
  if (text.empty()) return {};
  std::vector<std::string> values;
  fmt::dynamic_format_arg_store<fmt::format_context> arguments;
  for (const TextValue& value : text.values)
    arguments.push_back(values.emplace_back(value_in(language, value)));
  const MessageEntry& entry = entry_of(text.id);
  const std::string pattern = with_plurals(
      std::string(language == Language::german ? entry.german : entry.english), values);
  return fmt::vformat(language == Language::marked ? marked(pattern) : pattern, arguments);
}

}  // namespace ernstfall
