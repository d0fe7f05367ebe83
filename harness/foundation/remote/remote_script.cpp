// remote_script: wrapping of commands, and finding their answers in what comes back.
#include "harness/foundation/remote/remote_script.h"

#include <algorithm>
#include <cstring>
#include <random>

#include "embedded/remote.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/remote/sudo.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMaxStatusDigits = 3;
constexpr int kSignalBase = 128;
constexpr int kMaxSignal = 64;

// Builtins of sh only: this runs on every node several times a second.
constexpr std::string_view kExecScript =
    R"(m=$1; shift; echo "$m"; echo "$m" >&2; "$@"; s=$?; echo "$m $s"; echo "$m $s" >&2)";
// setsid would not wait for the command if it led a group itself, as the last program of a shell may.
constexpr std::string_view kStreamScript = R"(setsid "$@"; exit)";

// Also between quotes, csh reads "!" and newlines, and fish some backslashes. Such arguments travel
// in octal digits.
std::string line_for_any_shell(std::string_view script, const Argv& args) {
  const bool is_plain = std::ranges::none_of(args, [](const std::string& word) {
    return word.find_first_of("!\\\n") != std::string::npos;
  });
  if (is_plain) {
    return shell_quote(with_more({"sh", "-c", std::string(script), "sh"}, args));
  }
  std::string digits;
  for (const char c : shell_quote(args))
    digits += std::strchr("!\\\n'", c) != nullptr
                  ? fmt::format("\\0{:03o}", static_cast<unsigned char>(c))
                  : std::string(1, c);
  return fmt::format("sh -c 'eval \"set -- $(printf %b \"$1\")\"; {}' sh '{}'", script, digits);
}

// The marks come from inside sudo, so its refusal is never taken for the command's own answer.
std::string sudo_words(bool by_sudo) {
  return by_sudo ? shell_quote(through_sudo({})) + " " : "";
}

Argv stream_args(const RemoteCommand& command, const std::string& mark) {
  const std::string input = command.keep_stdin ? "kept" : std::to_string(command.stdin_text.size());
  return with_more({"sh", "-c", std::string(embedded::stream_sh), "sh", mark, input}, command.argv);
}

}  // namespace

std::string random_mark() {
  std::random_device random;
  return fmt::format("ernstfall-{:08x}{:08x}{:08x}", random(), random(), random());
}

std::string exec_line(const Argv& argv, const std::string& mark, bool by_sudo) {
  return sudo_words(by_sudo) + line_for_any_shell(kExecScript, with_more({mark}, argv));
}

std::string stream_line(const RemoteCommand& command, const std::string& mark) {
  return sudo_words(command.by_sudo) +
         line_for_any_shell(kStreamScript, stream_args(command, mark));
}

Argv stream_argv(const RemoteCommand& command, const std::string& mark) {
  const Argv argv =
      with_more({"sh", "-c", std::string(kStreamScript), "sh"}, stream_args(command, mark));
  return command.by_sudo ? through_sudo(argv) : argv;
}

// Moves the first bytes of what is pending into the text.
void MarkedOutput::keep(std::size_t bytes) {
  const std::size_t room = max_bytes_ - std::min(max_bytes_, text_.size());
  if (bytes > room) truncated_ = true;
  text_.append(pending_, 0, std::min(bytes, room));
  pending_.erase(0, bytes);
}

void MarkedOutput::feed(std::string_view bytes) {
  if (complete()) return;  // a grandchild goes on writing
  pending_.append(bytes);
  if (!begun_ && !find_begin()) return;
  while (find_end()) {
  }
}

bool MarkedOutput::find_begin() {
  const std::size_t at = pending_.find(mark_ + "\n");
  if (at == std::string::npos) {
    keep(pending_.size() - std::min(pending_.size(), mark_.size()));
    return false;
  }
  pending_.erase(0, at + mark_.size() + 1);
  text_.clear();
  truncated_ = false;
  begun_ = true;
  return true;
}

// True when something was found that looked like the end and is not, as in what `ps` says of us:
// there may be more behind it.
bool MarkedOutput::find_end() {
  const std::string mark = mark_ + " ";
  const std::size_t at = pending_.find(mark);
  if (at == std::string::npos) {
    std::size_t held = std::min(pending_.size(), mark.size() - 1);
    while (!pending_.ends_with(std::string_view(mark).substr(0, held))) --held;
    keep(pending_.size() - held);
    return false;
  }
  keep(at);
  const std::size_t end = pending_.find_first_not_of("0123456789", mark.size());
  const std::size_t digits = std::min(end, pending_.size()) - mark.size();
  if (end == std::string::npos && digits <= kMaxStatusDigits) return false;
  if (digits == 0 || digits > kMaxStatusDigits || pending_[end] != '\n') {
    keep(mark.size());
    return true;
  }
  status_ = parse_number<int>(pending_.substr(mark.size(), digits));
  pending_.clear();
  return false;
}

void MarkedOutput::end() {
  keep(pending_.size());
}

std::string signal_name(int number) {
  const char* name = ::sigabbrev_np(number);
  return name != nullptr ? std::string(name) : fmt::format("{}", number);
}

ExecResult make_exec_result(MarkedOutput& out, MarkedOutput& err) {
  ExecResult result;
  result.exit_code = out.status().value_or(err.status().value_or(-1));
  if (result.exit_code > kSignalBase && result.exit_code <= kSignalBase + kMaxSignal)
    result.signal = signal_name(result.exit_code - kSignalBase);
  result.truncated = out.truncated() || err.truncated();
  result.out = out.take();
  result.err = err.take();
  return result;
}

Result<ExecResult> result_without_marks(MarkedOutput& out, MarkedOutput& err, int status,
                                        const std::optional<std::string>& signal) {
  out.end();
  err.end();
  ExecResult result = make_exec_result(out, err);
  result.exit_code = status;
  if (signal) result.signal = *signal;
  if (!out.begun()) return fail(Errc::auth, "{}", not_begun(result));
  if (status != 0 || !signal.value_or("").empty()) return result;
  return fail(Errc::protocol, "the command ended without a status: {}",
              elide(trim(result.err + result.out), 300));
}

std::string not_begun(const ExecResult& instead) {
  return "the login shell did not run the command: " +
         with_last_line(instead.summary(), instead.err.empty() ? instead.out : "");
}

}  // namespace ernstfall
