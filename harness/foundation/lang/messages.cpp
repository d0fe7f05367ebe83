// messages: looks a sentence up and puts its values in.
#include "harness/foundation/lang/messages.h"

#include <fmt/args.h>
#include <fmt/format.h>

#include <cctype>

#include "harness/foundation/core/lists.h"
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
  if (const auto* name = std::get_if<std::string>(&value))
    return language == Language::german ? quoted_in_german(*name) : *name;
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

// The name or number in each pair of braces, with where it begins.
std::vector<std::pair<std::size_t, std::string_view>> places_in(std::string_view sentence) {
  std::vector<std::pair<std::size_t, std::string_view>> places;
  for (std::size_t at = sentence.find('{'); at != std::string_view::npos;
       at = sentence.find('{', at + 1))
    places.emplace_back(at + 1, sentence.substr(at + 1, sentence.find_first_of("|}", at) - at - 1));
  return places;
}

// Replaces each {name} by its number, which is its rank among the names of the English sentence.
std::string with_numbered_places(std::string_view sentence, std::string_view english) {
  std::vector<std::string_view> names;
  for (const auto& [at, name] : places_in(english))
    if (std::isdigit(static_cast<unsigned char>(name.front())) == 0) add_once(names, name);
  std::string numbered(sentence);
  if (names.empty()) return numbered;
  const auto places = places_in(sentence);
  for (auto place = places.rbegin(); place != places.rend(); ++place)
    numbered.replace(place->first, place->second.size(),
                     std::to_string(std::ranges::find(names, place->second) - names.begin()));
  return numbered;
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
  const std::string pattern =
      with_plurals(with_numbered_places(language == Language::german ? entry.german : entry.english,
                                        entry.english),
                   values);
  return fmt::vformat(language == Language::marked ? marked(pattern) : pattern, arguments);
}

}  // namespace ernstfall
