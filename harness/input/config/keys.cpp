// keys: what each kind of value is in a file, in the JSON Schema and on the reference page.
#include "harness/input/config/keys.h"

#include <regex.h>

#include <algorithm>
#include <array>
#include <cstdlib>

#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::yaml {
namespace {

// "10min", where duration_literal() has "600s".
std::string short_duration(Nanos value) {
  const auto minutes = std::chrono::duration_cast<std::chrono::minutes>(value);
  return minutes == value && minutes.count() > 1 ? fmt::format("{}min", minutes.count())
                                                 : duration_literal(value);
}

std::string short_bytes(std::uint64_t value) {
  static constexpr std::array<const char*, 4> kUnits{"B", "KiB", "MiB", "GiB"};
  std::size_t unit = 0;
  for (; value % 1024 == 0 && value > 0 && unit + 1 < kUnits.size(); ++unit) value /= 1024;
  return fmt::format("{}{}", value, kUnits.at(unit));
}

std::string resolve_path(const std::string& path, const std::filesystem::path& file) {
  namespace fs = std::filesystem;
  if (path.empty() || fs::path(path).is_absolute()) return path;
  if (path.starts_with("~/"))
    if (const char* home = std::getenv("HOME"); home != nullptr)
      return (fs::path(home) / path.substr(2)).string();
  return (fs::absolute(file).parent_path() / path).lexically_normal().string();
}

// std::regex takes seconds to compile, and its stack grows with the text.
bool fits(const std::string& text, const std::string& pattern) {
  regex_t regex;
  if (::regcomp(&regex, pattern.c_str(), REG_EXTENDED | REG_NOSUB) != 0) return false;
  const bool found = ::regexec(&regex, text.c_str(), 0, nullptr, 0) == 0;
  ::regfree(&regex);
  return found && text.find('\0') == std::string::npos;
}

About bounded(About about, const std::string& min, const std::string& max) {
  about.help += fmt::format("{}{} to {}", about.help.empty() ? "" : "; ", min, max);
  return about;
}
// Bounds that nobody meets are not worth a word.
template <typename T>
About bounded(const About& about, T min, T max) {
  return max < 1e9 ? bounded(about, fmt::format("{}", min), fmt::format("{}", max)) : about;
}

template <typename T>
Status set_within(T& value, const Result<T>& parsed, T min, T max, const std::string& text,
                  const std::string& bounds) {
  ERNSTFALL_CHECK(parsed);
  if (*parsed < min || *parsed > max)
    return fail(Errc::usage, "\"{}\" is out of range; expected {}", text, bounds);
  value = *parsed;
  return {};
}

}  // namespace

OrderedJson text_like(const std::string& pattern) {
  return {{"type", "string"}, {"pattern", pattern}};
}
OrderedJson quantity(const std::string& units) {
  return text_like("^[0-9]+(\\.[0-9]+)? *(" + units + ")$");
}
Format free_text() {
  return {{{"type", "string"}}};
}
Format any_text() {
  return {{{"type", "string"}, {"minLength", 1}}};
}
Format like(const std::string& pattern, const std::string& complaint) {
  return {text_like(pattern), [=](std::string_view key, const std::string& text) {
            return fits(text, pattern)
                       ? std::string()
                       : fmt::format("{}: \"{}\"{}", key, elide(text, 80), complaint);
          }};
}
Format plain_name() {
  return like(
      "^[A-Za-z0-9_][A-Za-z0-9._-]{0,62}$",
      " is not a name; expected letters, digits, \".\", \"_\" and \"-\", at most 63 of them");
}

void Keys::value(std::string_view key, const std::string& written, const OrderedJson& schema,
                 const Parse& parse, const About& about, bool quoted) {
  if (writing() && !written.empty()) write(key, written, quoted);
  if (describing()) describe(key, about, written, schema);
  if (!reading()) return;
  const YAML::Node node = yaml(key, about.is_required);
  if (!node.IsDefined()) return;
  const auto text = scalar(node, std::string(key), *problems_);
  if (!text) return;
  if (text->empty() && about.is_required) return refuse(key, fmt::format("\"{}\" is empty", key));
  if (const Status status = parse(*text); !status)
    refuse(key, fmt::format("{}: {}", key, status.error().what));
}

void Keys::text(std::string_view key, std::string& value, const Format& format,
                const About& about) {
  const auto parse = [&](const std::string& text) -> Status {
    value = text;
    if (!text.empty()) check(yaml(key), key, format);
    return {};
  };
  this->value(key, value, format.schema, parse, about);
}

void Keys::path(std::string_view key, std::string& value, const About& about) {
  text(key, value, about);
  if (reading()) value = resolve_path(value, problems_->path());
}

void Keys::words(std::string_view key, std::vector<std::string>& values, const Format& format,
                 const About& about) {
  if (reading()) {
    const YAML::Node list = yaml(key, about.is_required);
    if (!list.IsDefined()) return;
    if (!list.IsSequence())
      return refuse(key, fmt::format("{}: expected a list, like [a, b]", key));
    if (about.is_required) refuse_empty(key, fmt::format("{}: the list is empty", key));
    values.clear();
    for (const YAML::Node& word : list) {
      check(word, key, format);
      if (auto text = scalar(word, std::string(key), *problems_)) values.push_back(*text);
    }
  }
  if (writing() && !values.empty()) {
    begin();
    *out_ << YAML::Key << std::string(key) << YAML::Value << YAML::Flow << YAML::BeginSeq;
    for (const std::string& value : values) *out_ << YAML::DoubleQuoted << value;
    *out_ << YAML::EndSeq;
  }
  if (describing()) {
    OrderedJson list{{"type", "array"}, {"items", format.schema}};
    if (about.is_required) list["minItems"] = 1;
    describe(key, about, {}, std::move(list));
  }
}

void Keys::command(std::string_view key, Argv& argv, const About& about) {
  namespace fs = std::filesystem;
  words(key, argv, free_text(), about);
  if (reading()) argv = with_env_for_assignments(argv);
  if (!reading() || argv.empty() || argv.front().find('/') == std::string::npos) return;
  std::error_code ec;
  const std::string beside = resolve_path(argv.front(), problems_->path());
  const fs::path here = fs::absolute(argv.front(), ec).lexically_normal();
  const bool only_here = !fs::exists(beside, ec) && fs::exists(here, ec);
  argv.front() = only_here ? here.string() : beside;
}

void Keys::distinct_words(std::string_view key, std::vector<std::string>& values,
                          const Format& format, const About& about) {
  words(key, values, format, about);
  schema(key, {{"uniqueItems", true}});
  if (!given(key) || !yaml(key).IsSequence()) return;
  std::set<std::string> seen;
  for (const YAML::Node& word : yaml(key))
    if (word.IsScalar() && !seen.insert(word.Scalar()).second)
      problems_->add(word, fmt::format("{}: \"{}\" is given twice", key, word.Scalar()));
}

void Keys::texts(std::string_view key, std::map<std::string, std::string>& values,
                 const Format& names, const Format& format, const About& about) {
  if (describing())
    return describe(key, about, {}, {{"type", "object"}, {"additionalProperties", format.schema}});
  enter(key, about, [&](Keys& keys) {
    for (const Entry& entry : keys.entries_) {
      check(entry.key, key, names);
      values.try_emplace(entry.key.Scalar());
    }
    for (auto& [name, text] : values) keys.text(name, text, format, "");
  });
}

void Keys::boolean(std::string_view key, bool& value, const About& about) {
  const auto parse = [&](const std::string& text) -> Status {
    const bool is_true = text == "true" || text == "True" || text == "TRUE";
    if (!is_true && text != "false" && text != "False" && text != "FALSE")
      return fail(Errc::usage, "\"{}\" is not a boolean; expected true or false", text);
    value = is_true;
    return {};
  };
  this->value(key, value ? "true" : "false", {{"type", "boolean"}}, parse, about, false);
}

void Keys::integer(std::string_view key, int& value, int min, int max, const About& about) {
  const auto parse = [&](const std::string& text) -> Status {
    int parsed = 0;
    const bool octal_looking = text.size() > 1 && text.front() == '0';
    if (!parse_number(text, parsed) || octal_looking || parsed < min || parsed > max)
      return fail(Errc::usage, "\"{}\" is not a whole number from {} to {}", text, min, max);
    value = parsed;
    return {};
  };
  this->value(key, value < min ? "" : std::to_string(value),
              {{"type", "integer"}, {"minimum", min}, {"maximum", max}}, parse,
              bounded(about, min, max), false);
}

void Keys::number(std::string_view key, double& value, double min, double max, const About& about) {
  const auto parse = [&](const std::string& text) -> Status {
    double parsed = 0;
    // Written so that nan fails too.
    if (!parse_number(text, parsed) || !(parsed >= min && parsed <= max))
      return fail(Errc::usage, "\"{}\" is not a number from {} to {}", text, min, max);
    value = parsed;
    return {};
  };
  this->value(key, fmt::format("{}", value),
              {{"type", "number"}, {"minimum", min}, {"maximum", max}}, parse,
              bounded(about, min, max), false);
}

void Keys::duration(std::string_view key, Nanos& value, Nanos min, const About& about) {
  const auto parse = [&](const std::string& text) {
    const std::string bounds = fmt::format("{} to {}", duration_literal(min), kMaxDurationText);
    return set_within(value, parse_duration(text), min, kMaxDuration, text, bounds);
  };
  const std::string written = describing() ? short_duration(value) : duration_literal(value);
  this->value(key, value < min ? "" : written, quantity(kDurationUnits), parse, about);
}

void Keys::duration(std::string_view key, std::optional<Nanos>& value, Nanos min,
                    const About& about) {
  if (describing()) return describe(key, about, {}, quantity(kDurationUnits));
  if (has(key, value)) duration(key, *value, min, about);
}

void Keys::bytes(std::string_view key, std::uint64_t& value, std::uint64_t min, std::uint64_t max,
                 const About& about) {
  const auto parse = [&](const std::string& text) {
    const std::string bounds = fmt::format("{} to {}", format_bytes(min), format_bytes(max));
    return set_within(value, parse_bytes(text), min, max, text, bounds);
  };
  this->value(key, describing() ? short_bytes(value) : fmt::format("{}B", value),
              quantity(kByteUnits), parse, bounded(about, short_bytes(min), short_bytes(max)));
}

void Keys::frequency(std::string_view key, double& hz, const About& about) {
  const auto parse = [&](const std::string& text) {
    return set_within(hz, parse_frequency_hz(text), 0.001, 1000.0, text, "0.001Hz to 1kHz");
  };
  value(key, hz > 0 ? fmt::format("{}Hz", hz) : "", quantity(kFrequencyUnits), parse, about);
}

void Keys::bitrate(std::string_view key, double& bits_per_s, const About& about) {
  const auto parse = [&](const std::string& text) {
    return set_within(bits_per_s, parse_bitrate(text), 1e3, 1e12, text, "1kbit to 1000Gbit");
  };
  value(key, bits_per_s > 0 ? fmt::format("{}Mbit", bits_per_s / 1e6) : "",
        quantity("bit|kbit|Mbit|Gbit"), parse, about);
}

void Keys::percent(std::string_view key, double& value, const About& about) {
  const auto parse = [&](const std::string& text) -> Status {
    ERNSTFALL_TRY(value, parse_percent(text));
    return {};
  };
  this->value(key, fmt::format("{}%", value), quantity("%"), parse, about);
}

bool Keys::choose(std::string_view key, std::size_t& value, const std::vector<std::string>& names,
                  const About& about) {
  bool is_known = !reading();
  const auto parse = [&](const std::string& text) -> Status {
    const auto name = std::find(names.begin(), names.end(), text);
    is_known = name != names.end();
    if (!is_known)
      return fail(Errc::usage, "unknown value \"{}\"{}", text, suggestion(text, names));
    value = static_cast<std::size_t>(name - names.begin());
    return {};
  };
  this->value(key, names.at(value), {{"enum", names}}, parse, about);
  return is_known;
}

}  // namespace ernstfall::yaml
