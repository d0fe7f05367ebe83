// keys: the keys of a configuration file, described once. By the description a file is read and
// written, and its JSON Schema and the tables of its reference page are made.
//
//   void step_keys(Keys& keys, OperatorStep& step) {
//     keys.text("name", step.name, required("what the operator would call it"));
//     keys.duration("timeout", step.timeout, kTick, "per attempt");
//     keys.integer("attempts", step.attempts, 1, 1000, "one second apart");
//   }
//
// Such a function is called with a Keys that reads (the members get what the file says), that writes
// (the file gets what the members are), or that describes (the members of a new struct are the
// defaults). Rules between keys stand in it too: refuse() does nothing unless a file is read.
#pragma once

#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "harness/foundation/core/json_fwd.h"
#include "harness/input/config/file_format.h"
#include "harness/input/config/yaml_decoder.h"

namespace ernstfall::yaml {

// What people are told about a key, in editors and on the reference page.
struct About {
  About(const char* text, std::string without = {}) : help(text), otherwise(std::move(without)) {}
  std::string help;       // one line, with `code` in backticks
  std::string otherwise;  // what holds without the key; empty: the value that the member has
  bool is_required = false;
};
inline About required(const char* help) {
  About about(help);
  about.is_required = true;
  return about;
}

// What a text must look like.
struct Format {
  OrderedJson schema;  // for editors
  // What is wrong with a text in a file; empty: nothing.
  std::function<std::string(std::string_view key, const std::string& text)> problem = {};
};
Format free_text();  // may be empty
Format any_text();
// A regular expression in the syntax that POSIX (extended) and JavaScript have in common.
Format like(const std::string& pattern, const std::string& complaint);
Format plain_name();  // may become part of a path

// Of a text in JSON Schema: by a regular expression, or a number with its unit.
OrderedJson text_like(const std::string& pattern);
OrderedJson quantity(const std::string& units);
inline constexpr const char* kDurationUnits =
    "ns|us|ms|s|min|h|sec|seconds?|mins|minutes?|hours?|milliseconds?";
inline constexpr const char* kByteUnits = "B|KiB|MiB|GiB|kB|MB|GB";
inline constexpr const char* kFrequencyUnits = "Hz|kHz|/s|/min";

// A table of the reference page: the keys of one mapping.
struct KeyTable {
  std::string heading;
  std::string text;  // Markdown
};

class Keys {
 public:
  using Visit = std::function<void(Keys&)>;  // names the keys of a mapping
  using Parse = std::function<Status(const std::string&)>;
  // To read a file: `what` names the mapping in messages. With `alone`, one value in place of the
  // mapping is that of this key.
  Keys(const YAML::Node& yaml, std::string what, Problems& problems, std::string_view alone = {});
  void finish();                                 // reports the keys that nobody named
  explicit Keys(YAML::Emitter& out);             // to write one
  explicit Keys(std::vector<KeyTable>& tables);  // to describe one

  // Values. One that is out of its bounds means that there is none: it is not written.
  void text(std::string_view key, std::string& value, const Format& format, const About& about);
  void text(std::string_view key, std::string& value, const About& about) {
    text(key, value, any_text(), about);
  }
  // Relative to the folder of the file; "~/" is the home folder.
  void path(std::string_view key, std::string& value, const About& about);
  void words(std::string_view key, std::vector<std::string>& values, const Format& format,
             const About& about);
  void distinct_words(std::string_view key, std::vector<std::string>& values, const Format& format,
                      const About& about);  // none of them twice
  // A command and its arguments, without a shell. A relative path (`./power`) is looked for beside
  // the file, and only when it is not there where the program was started.
  void command(std::string_view key, Argv& argv, const About& about);
  void texts(std::string_view key, std::map<std::string, std::string>& values, const Format& names,
             const Format& format, const About& about);
  void boolean(std::string_view key, bool& value, const About& about);
  // A boolean that is written only if it is true.
  void flag(std::string_view key, bool& value, const About& about) {
    if (value || !writing()) boolean(key, value, about);
  }
  void integer(std::string_view key, int& value, int min, int max, const About& about);
  void number(std::string_view key, double& value, double min, double max, const About& about);
  void duration(std::string_view key, Nanos& value, Nanos min, const About& about);
  void duration(std::string_view key, std::optional<Nanos>& value, Nanos min, const About& about);
  void bytes(std::string_view key, std::uint64_t& value, std::uint64_t min, std::uint64_t max,
             const About& about);
  void frequency(std::string_view key, double& hz, const About& about);
  void bitrate(std::string_view key, double& bits_per_s, const About& about);
  void percent(std::string_view key, double& value, const About& about);
  // An enum (or bool) whose values have these names, in this order. False: the file has no such.
  template <typename Choice>
  bool choice(std::string_view key, Choice& value, const std::vector<std::string>& names,
              const About& about) {
    auto index = static_cast<std::size_t>(value);
    const bool known = choose(key, index, names, about);
    value = static_cast<Choice>(index);
    return known;
  }
  // A value with a syntax of its own; `written` is how the present one is written.
  void value(std::string_view key, const std::string& written, const OrderedJson& schema,
             const Parse& parse, const About& about, bool quoted = true);

  // A mapping, a list of mappings, and names with a mapping each. `visit(Keys&, T&)` names the keys
  // in one; `what` is what messages call one: "a fault".
  template <typename T, typename F>
  void mapping(std::string_view key, T& value, F visit, const About& about) {
    enter(key, about, [&](Keys& keys) { visit(keys, value); });
  }
  template <typename T, typename F>
  void mapping(std::string_view key, std::optional<T>& value, F visit, const About& about) {
    if (has(key, value)) mapping(key, *value, visit, about);
  }
  template <typename T, typename F>
  void list(std::string_view key, std::vector<T>& items, const char* what, F visit,
            const About& about, std::string_view alone = {}) {
    each(key, items.size(), what, about, alone, [&](Keys& keys, std::size_t i) {
      visit(keys, i < items.size() ? items[i] : items.emplace_back());
    });
  }
  template <typename T, typename F>
  void named(std::string_view key, std::vector<T>& items, const char* what, F visit,
             const About& about, const Format& format = plain_name()) {
    std::vector<std::string> names;
    for (const T& item : items) names.push_back(item.name);
    each_named(key, names, what, about, format,
               [&](Keys& keys, std::size_t i, const std::string& name) {
                 if (i == items.size()) items.emplace_back().name = name;
                 visit(keys, items[i]);
               });
  }

  // Rules: reported at the value of the key, if it is given, or at the whole mapping.
  void refuse(std::string_view key, const std::string& message);
  void refuse(const std::string& message);
  void refuse_empty(std::string_view key, const std::string& message);  // a list or mapping
  // "file:line:col" of the mapping, or of the value of a key, if it is given.
  void place(std::string& place) const;
  void place(std::string& place, std::string_view key);

  // For what is special.
  bool reading() const { return problems_ != nullptr; }
  bool writing() const { return out_ != nullptr; }
  bool describing() const { return tables_ != nullptr; }
  bool given(std::string_view key) { return reading() && yaml(key).IsDefined(); }
  // For a member that is optional: whether there is one, after it was made if need be.
  template <typename T>
  bool has(std::string_view key, std::optional<T>& value) {
    if (describing() || given(key)) value.emplace();
    return value.has_value();
  }
  YAML::Node yaml(std::string_view key, bool is_required = false);  // undefined: not given
  Problems& problems() { return *problems_; }
  void skip_unknown() { is_open_ = true; }  // which keys there may be is not known
  void write(std::string_view key, const std::string& value, bool quoted = true);
  void enter(std::string_view key, const About& about, const Visit& visit,
             const std::string& what = {});  // a mapping; `what` names it in messages
  void describe(std::string_view key, const About& about, const std::string& value,
                OrderedJson schema);
  OrderedJson object(const std::string& heading, const Visit& visit);  // its schema; and its table
  // More for the schema of this mapping, or of a key, than follows from its kind.
  void schema(const OrderedJson& more) { schema_.update(more); }
  void schema(std::string_view key, const OrderedJson& more);

 private:
  struct Entry {
    YAML::Node key;
    YAML::Node value;
    bool is_reported = false;  // that it has no value
  };
  void each(std::string_view key, std::size_t size, const char* what, const About& about,
            std::string_view alone, const std::function<void(Keys&, std::size_t)>& visit);
  void each_named(std::string_view key, const std::vector<std::string>& names, const char* what,
                  const About& about, const Format& format,
                  const std::function<void(Keys&, std::size_t, const std::string&)>& visit);
  bool choose(std::string_view key, std::size_t& value, const std::vector<std::string>& names,
              const About& about);
  void read(const YAML::Node& yaml, const std::string& what, const Visit& visit,
            std::string_view alone = {});
  void check(const YAML::Node& at, std::string_view key, const Format& format);
  void begin();

  Problems* problems_ = nullptr;
  YAML::Node node_;
  YAML::Mark at_;  // what place() names
  std::string what_;
  std::vector<Entry> entries_;  // in the order of the file, each key once
  std::set<std::string> known_;
  bool is_open_ = false;  // any key is known

  YAML::Emitter* out_ = nullptr;
  std::function<void()> begin_;  // writes the begin of this mapping, before its first key

  std::vector<KeyTable>* tables_ = nullptr;
  OrderedJson schema_;
  std::string rows_;
};

// A whole file: its text, at most 1 MiB; read (`what` is it in messages), written, and described.
Result<std::string> read_config(const std::filesystem::path& path);
Status read_keys(std::string_view text, const std::filesystem::path& path, const char* what,
                 const Keys::Visit& visit);
std::string write_keys(const Keys::Visit& visit);
FileFormat describe_file(const std::string& kind, const std::string& help,
                         const Keys::Visit& visit);

}  // namespace ernstfall::yaml
