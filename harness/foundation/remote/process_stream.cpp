// process_stream: finds the marks in what the process prints, and keeps its input open until the end.
#include "harness/foundation/remote/process_stream.h"

namespace ernstfall {
namespace {

constexpr std::size_t kKeptErrorBytes = 64U << 10U;
constexpr Nanos kStreamEndTimeout = std::chrono::seconds(2);
constexpr Nanos kLastWordsTimeout = std::chrono::seconds(1);

class ProcessStream final : public LineStream {
 public:
  ProcessStream(Carrier carrier, std::unique_ptr<LocalProcess> process, bool keep_stdin)
      : carrier_(std::move(carrier)),
        process_(std::move(process)),
        keep_stdin_(keep_stdin),
        out_(carrier_.mark, 2 * kMaxLineBytes),
        err_(carrier_.mark, kKeptErrorBytes) {}

  // The end of its input is what ends the command.
  ~ProcessStream() override {
    if (result_) return;
    process_->close_input();
    static_cast<void>(process_->wait(Deadline::after(kStreamEndTimeout), {}));
  }

  Status begin(const std::string& input, Deadline deadline, const std::stop_token& stop) {
    while (!out_.begun()) {
      ERNSTFALL_TRY(const auto line, read_line(deadline, stop));
      if (!line) {
        out_.end();
        const std::string said = out_.take();
        ERNSTFALL_CHECK(finish(deadline, stop));
        result_->out = said;
        return fail_at(Errc::auth, carrier_.where, "{}", not_begun(*result_));
      }
      out_.feed(*line + "\n");
    }
    return input.empty() ? Status() : process_->write(input);
  }

  Result<std::optional<std::string>> next_line(Deadline deadline,
                                               const std::stop_token& stop) override {
    while (!result_ && !out_.complete()) {
      ERNSTFALL_TRY(const auto line, read_line(deadline, stop));
      if (!line) break;
      out_.feed(*line + "\n");
      std::string text = out_.take();
      if (text.empty()) continue;  // only the mark
      if (text.back() == '\n') text.pop_back();
      return text;
    }
    ERNSTFALL_CHECK(finish(deadline, stop));
    return std::nullopt;
  }

  Status write(std::string_view text) override {
    return keep_stdin_ ? process_->write(text) : LineStream::write(text);
  }

  std::string summary() const override { return result_ ? result_->summary() : std::string(); }

 private:
  Result<std::optional<std::string>> read_line(Deadline deadline, const std::stop_token& stop) {
    auto line = process_->next_line(deadline, stop);
    if (!line) line.error().where = carrier_.where;
    return line;
  }

  // What the command said on stderr is known when the process has ended: soon after the command,
  // unless something that got away from it holds the output open.
  Status finish(Deadline deadline, const std::stop_token& stop) {
    if (result_) return {};
    const bool complete = out_.complete();
    const auto ended =
        process_->wait(complete ? Deadline::after(kLastWordsTimeout) : deadline, stop);
    if (!ended && !(complete && ended.error().code == Errc::timeout))
      return fail_at(ended.error().code, carrier_.where, "{}", ended.error().what);
    if (ended) err_.feed(ended->err);
    err_.end();
    if (complete) {
      result_ = make_exec_result(out_, err_);
    } else {
      ERNSTFALL_TRY(result_, carrier_.how_ended(*ended));
      result_->err = err_.take();
    }
    return {};
  }

  const Carrier carrier_;
  const std::unique_ptr<LocalProcess> process_;
  const bool keep_stdin_;
  MarkedOutput out_;
  MarkedOutput err_;
  std::optional<ExecResult> result_;
};

}  // namespace

ExecResult to_exec_result(ProcessResult local) {
  ExecResult result;
  result.exit_code = local.exit_code;
  if (local.signal != 0) result.signal = signal_name(local.signal);
  result.out = std::move(local.out);
  result.err = std::move(local.err);
  result.truncated = local.truncated;
  return result;
}

Result<ProcessResult> run_until_marks(const ProcessSpec& process, MarkedOutput& out,
                                      MarkedOutput& err, Deadline deadline,
                                      const std::stop_token& stop) {
  const auto watcher = [&](bool is_stderr, std::string_view bytes) {
    (is_stderr ? err : out).feed(bytes);
    return out.complete() && err.complete();
  };
  return run_process_watched(process, watcher, deadline, stop);
}

Result<std::unique_ptr<LineStream>> open_process_stream(Carrier carrier,
                                                        const RemoteCommand& command,
                                                        Deadline deadline,
                                                        const std::stop_token& stop) {
  ERNSTFALL_TRY(auto process, LocalProcess::start(carrier.process));
  auto stream =
      std::make_unique<ProcessStream>(std::move(carrier), std::move(process), command.keep_stdin);
  ERNSTFALL_CHECK(stream->begin(command.stdin_text, deadline, stop));
  return stream;
}

}  // namespace ernstfall
