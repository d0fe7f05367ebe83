// step_secrets: goes through a command word by word, and through a shell's line part by part.
#include "harness/input/cluster/step_secrets.h"

#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/command_line.h"
#include "harness/input/cluster/harmless_words.h"

namespace ernstfall {
namespace step_secrets {
namespace {

constexpr char kFromFile = '\x01';            // fills the place of "$(cat FILE)" in a shell's line
constexpr std::size_t kShortestInOutput = 4;  // masking "1" or "on" would garble a message

// The line keeps its length, so that its words keep their places.
std::string without_substitutions(std::string line) {
  constexpr std::string_view kCat = "$(cat ";
  for (std::size_t at = 0; (at = line.find(kCat, at)) != std::string::npos; ++at) {
    const std::size_t end = line.find(')', at);
    if (end != std::string::npos &&
        is_alphanumeric(line.substr(at + kCat.size(), end - at - kCat.size()), "_-./"))
      line.replace(at, end + 1 - at, end + 1 - at, kFromFile);
  }
  return replace_all(line, "=$(", "=; ");
}

// The file's content alone, or in a header such as "Authorization: Bearer $(cat FILE)".
bool comes_from_file(const std::string& word) {
  const std::size_t at = word.find(kFromFile);
  if (at == std::string::npos || word.find_first_not_of(kFromFile, at) != std::string::npos)
    return false;
  const std::string before = replace_all(word.substr(0, at), "Bearer ", "");
  return before.empty() ||
         (before.ends_with(": ") && is_alphanumeric(before.substr(0, before.size() - 2), "-"));
}

bool is_duration(const std::string& word) {
  return !word.empty() && std::isdigit(static_cast<unsigned char>(word.front())) != 0 &&
         word.find_first_not_of("0123456789.smh") == std::string::npos;
}

struct Marks {
  const Argv& public_words;
  std::string mask;
  Argv secrets = {};

  std::string hide(const std::string& secret) {
    secrets.push_back(secret);
    return mask;
  }
};

std::string mask_script(const std::string& script, const Argv& arguments, Marks& marks);

class CommandMasking {
 public:
  CommandMasking(const Argv& words, Marks& marks) : words_(words), marks_(marks) {}

  Argv masked() {
    Argv all;
    for (; at_ < words_.size(); ++at_) {
      const std::string option = std::exchange(option_, {});
      all.push_back(next(words_[at_], option));
    }
    return all;
  }

 private:
  std::span<const std::string> rest() const { return std::span(words_).subspan(at_); }

  // `option` is the one before the word, if the word may be its value.
  std::string next(const std::string& word, const std::string& option) {
    if (known_ != nullptr) return of_known_program(word, option);
    // Without a verb, an argument that merely looks like a program's name proves nothing.
    if (const auto* program = harmless::program_of(rest());
        program != nullptr && (!program_ || *program->verbs != '\0')) {
      known_ = program;
      known_words_ = rest();
      program_ = word;
      return word;
    }
    if (!program_) return before_program(word, option);
    if ((program_ == "sh" || program_ == "bash") && !has_script_ &&
        matches_glob("-*c", words_[at_ - 1]) && !words_[at_ - 1].starts_with("--"))
      return of_shell(word);
    return contains(script_arguments_, at_) ? word : of_any_program(word, option);
  }

  std::string before_program(const std::string& word, const std::string& option) {
    if (harmless::is_wrapper(word) || is_duration(word) || word.starts_with("--chdir=") ||
        option == "-u")
      return word;
    if (word.starts_with('-')) return of_option(word);
    const std::string name = word.substr(0, word.find('='));
    if (name != word && is_alphanumeric(name, "_"))
      return name + "=" + value_of(name, word.substr(name.size() + 1));
    program_ = split(word, '/').back();
    return is_alphanumeric(word, "_-./{}") ? word : value_of({}, word);
  }

  // The shell's own arguments are as harmless as the line into which they go.
  std::string of_shell(const std::string& script) {
    has_script_ = true;
    const Argv arguments(rest().begin() + 1, rest().end());
    const std::size_t secrets_before = marks_.secrets.size();
    const std::string masked = mask_script(script, arguments, marks_);
    for (std::size_t i = 0; i < arguments.size(); ++i)
      if (marks_.secrets.size() == secrets_before &&
          script.find(fmt::format("${}", i)) != std::string::npos)
        script_arguments_.push_back(at_ + 1 + i);
    return masked;
  }

  std::string of_known_program(const std::string& word, const std::string& option) {
    if (known_->takes_value(option))
      return harmless::is_value(*known_, option, word) ? word : value_of(option, word);
    if (!option.empty()) return of_any_program(word, option);
    if (!word.starts_with('-'))
      return harmless::is_argument(known_words_, word) ? word : value_of({}, word);
    if (known_->has_option(word)) {
      if (known_->takes_value(word)) option_ = word;
      return word;
    }
    const std::string name = word.substr(0, word.starts_with("--") ? word.find('=') : 2);
    const std::string value = word.substr(name.size() + (word.find('=') == name.size() ? 1 : 0));
    const bool takes_it =
        word.starts_with("--") ? known_->has_option(name) : known_->takes_value(name);
    return takes_it && harmless::is_value(*known_, name, value) ? word : of_option(word);
  }

  std::string of_any_program(const std::string& word, const std::string& option) {
    const bool is_expected_secret = harmless::asks_for_secret(option);
    if (word.starts_with('-') && (!is_expected_secret || word.size() <= 2)) return of_option(word);
    if (const Argv inner = words_of(word); inner.size() > 1 && !is_expected_secret) {
      const auto* program = harmless::program_of(inner);
      if (program != nullptr && *program->verbs != '\0') return mask_script(word, {}, marks_);
    }
    return value_of(option, word);
  }

  // The name of an option is shown, and `-pWORD` is taken for an option with its value.
  std::string of_option(const std::string& word) {
    if (harmless::is_common_word(word)) return word;
    const bool is_long = word.starts_with("--");
    const std::string name = word.substr(0, is_long ? word.find('=') : 2);
    if (is_long && (name != lower_case(name) || !is_alphanumeric(name, "-_")))
      return marks_.hide(word);
    if (name == word) {
      option_ = word == "--" ? "" : word;
      return word;
    }
    if (is_long) return name + "=" + value_of(name, word.substr(name.size() + 1));
    return name + value_of(name, word.substr(name.size()));
  }

  std::string value_of(const std::string& name, const std::string& value) {
    if (value.empty() || value == marks_.mask || harmless::is_path(value) || comes_from_file(value))
      return value;
    if (harmless::asks_for_secret(name)) return marks_.hide(value);
    if (contains(marks_.public_words, value) || harmless::is_common_word(value)) return value;
    // The host says which step this is, and a token may be anywhere after it.
    if (!starts_with_any(value, {"http://", "https://"}) || contains(value, '@'))
      return marks_.hide(value);
    const std::size_t host_end = value.find_first_of("/?#", value.find("//") + 2);
    if (host_end == std::string::npos || host_end + 1 == value.size()) return value;
    return value.substr(0, host_end + 1) + value_of("secret", value.substr(host_end + 1));
  }

  const Argv& words_;
  Marks& marks_;
  std::size_t at_ = 0;
  std::string option_;
  std::optional<std::string> program_;  // none while wrappers and variables are read
  const harmless::Program* known_ = nullptr;
  std::span<const std::string> known_words_;
  bool has_script_ = false;
  std::vector<std::size_t> script_arguments_;  // the places of the harmless ones
};

std::string mask_script(const std::string& script, const Argv& arguments, Marks& marks) {
  // The lines of a here-document are data, which would be taken for programs.
  if (script.find("<<") != std::string::npos) return marks.hide(script);
  const ShellLine line = split_shell_line(without_substitutions(script));
  std::string masked;
  std::size_t copied = 0;
  auto span = line.spans.begin();
  for (Argv part : line.commands) {
    for (std::string& word : part) word = with_shell_arguments(word, arguments);
    const Argv shown = CommandMasking(part, marks).masked();
    for (std::size_t i = 0; i < part.size(); ++i, ++span) {
      if (shown[i] == part[i]) continue;
      masked += script.substr(copied, span->first - copied);
      masked += contains(shown[i], ' ') ? shell_quote_word(shown[i]) : shown[i];
      copied = span->second;
    }
  }
  return masked + script.substr(copied);
}

}  // namespace
}  // namespace step_secrets

MaskedCommand mask_command(const Argv& words, const Argv& public_words, std::string_view mask) {
  if (words == public_words) return {words, {}};
  step_secrets::Marks marks{public_words, std::string(mask)};
  Argv masked = step_secrets::CommandMasking(words, marks).masked();
  return {std::move(masked), std::move(marks.secrets)};
}

std::string MaskedCommand::mask_output(std::string text) const {
  // A program may quote only the password of "user:password", or only the token of a header.
  Argv parts = secrets;
  for (std::string secret : secrets) {
    std::ranges::replace_if(
        secret, [](char letter) { return contains(std::string_view(":=@&/?,"), letter); }, ' ');
    for (const std::string& part : words_of(secret)) add_once(parts, part);
  }
  std::ranges::stable_sort(parts, std::greater<>(), &std::string::size);
  for (const std::string& part : parts)
    if (part.size() >= step_secrets::kShortestInOutput) text = mask_secret(std::move(text), part);
  return text;
}

Argv public_words_of(const Cluster& cluster) {
  Argv words;
  for (const Node& node : cluster.nodes)
    words.insert(words.end(), {node.name, node.kubernetes_name, node.address});
  for (const Cluster& view : cluster.each_resource())
    if (view.drbd) words.insert(words.end(), {view.drbd->resource, view.drbd->mount});
  if (cluster.service)
    words.insert(words.end(), cluster.service->units.begin(), cluster.service->units.end());
  return words;
}

void mask_for_storing(std::vector<OperatorStep>& steps, const Argv& public_words) {
  for (OperatorStep& step : steps)
    step.run = mask_command(step.run, public_words, kStoredMask).words;
}

bool has_stored_mask(const Argv& words) {
  return join(words, " ").find(kStoredMask) != std::string::npos;
}

}  // namespace ernstfall
