// console_progress: draws the live view by overprinting a few lines, four times a second.
#include "harness/commands/launch/console_progress.h"

#include <fmt/color.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>

#include "harness/commands/launch/signals.h"
#include "harness/commands/launch/terminal.h"
#include "harness/execution/run/traffic/live_board.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

std::size_t terminal_columns() {
  winsize size{};
  if (::ioctl(STDERR_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_col == 0) return 80;
  return size.ws_col;
}

// "webdav.write      DOWN 41.2 s   HTTP 503" for one source.
std::string source_line(const SourceView& view, TimeNs now, bool colour) {
  const bool good = view.good_since.has_value();
  const bool known = good || view.bad_since.has_value();
  const TimeNs since = good ? *view.good_since : view.bad_since.value_or(now);
  std::string state = !known ? "?" : good ? "up  " : "DOWN";
  if (colour && known)
    state = fmt::format(
        fmt::fg(good ? fmt::terminal_color::green : fmt::terminal_color::red) | fmt::emphasis::bold,
        "{}", state);
  std::string line = fmt::format("  {:<22} {} {:<14}", view.source.name, state,
                                 known ? format_duration(Nanos(now - since)) : "");
  if (good)
    line +=
        fmt::format(" {:>9}", format_duration(Nanos(std::max<TimeNs>(0, view.last_latency_ns))));
  else
    line += " " + elide(view.last_detail, 34);
  return line;
}

class ConsoleProgress final : public Progress {
 public:
  ConsoleProgress() : smart_(smart_terminal(STDERR_FILENO)), colour_(smart_ && colour_wanted()) {
    if (smart_)
      drawer_ = Thread([this](const std::stop_token& stop) {
        while (sleep_until(Deadline::after(std::chrono::milliseconds(250)), stop)) {
          const std::lock_guard lock(mutex_);
          redraw();
        }
      });
  }
  ~ConsoleProgress() override {
    drawer_.stop();
    const std::lock_guard lock(mutex_);
    erase();
  }

  void folder(std::string_view path) override {
    set_heal_hint("ernstfall heal " + shell_quote_word(path));
  }
  void phase(std::string_view name, std::string_view text) override {
    const std::lock_guard lock(mutex_);
    print_line(fmt::format("{:<10}{}", name, text));
  }
  void note(std::string_view text) override {
    const std::lock_guard lock(mutex_);
    print_line(fmt::format("{:<10}{}", "", text));
  }
  void warn(std::string_view text) override {
    const std::lock_guard lock(mutex_);
    print_line(fmt::format("{:<10}{}", "!", text));
  }
  void advance(double share, std::string_view text) override {
    constexpr int kBarColumns = 24;
    const std::lock_guard lock(mutex_);
    const std::string done(static_cast<std::size_t>(share * kBarColumns), '#');
    bar_ = text.empty() ? "" : fmt::format("[{:-<{}}] {}", done, kBarColumns, text);
    if (smart_ || bar_.empty() || !next_bar_line_.expired()) return;
    print_line(fmt::format("{:<10}{}", "", bar_));
    next_bar_line_ = Deadline::after(std::chrono::seconds(30));
  }
  void watch(const LiveBoard* board) override {
    const std::lock_guard lock(mutex_);
    erase();
    board_ = board;
  }

 private:
  void print_line(const std::string& text) {
    erase();
    const double length_s = std::chrono::duration<double>(steady_now() - begin_).count();
    fmt::print(stderr, "{:7.1f} s  {}\n", length_s, text);
  }
  void erase() {
    for (; drawn_ > 0; --drawn_) fmt::print(stderr, "\x1b[1A\x1b[2K");
    std::fflush(stderr);
  }
  void redraw() {
    if (board_ == nullptr) return;
    erase();
    const TimeNs now = board_->clock().now();
    const std::size_t columns = terminal_columns();
    std::vector<std::string> lines;
    for (const SourceView& view : board_->views())
      if (view.source.period_ns > 0)
        lines.push_back(source_line(view, now, colour_ && columns >= 80));
    if (board_->tally().acknowledged_writes > 0)
      lines.push_back("  writes acknowledged    " +
                      format_count(board_->tally().acknowledged_writes));
    constexpr std::size_t kMaxViewLines = 20;
    if (lines.size() > kMaxViewLines) lines.resize(kMaxViewLines);
    if (!bar_.empty()) lines.push_back("  " + elide(bar_, columns - 3));
    for (const std::string& line : lines) fmt::print(stderr, "{}\n", line);
    drawn_ = lines.size();
    std::fflush(stderr);
  }

  bool smart_;
  bool colour_;
  Mutex mutex_;
  const LiveBoard* board_ = nullptr;
  std::string bar_;
  Deadline next_bar_line_ = Deadline::after({});  // where nothing can be overprinted
  std::size_t drawn_ = 0;
  SteadyTime begin_ = steady_now();
  Thread drawer_;
};

}  // namespace

std::unique_ptr<Progress> make_console_progress() {
  return std::make_unique<ConsoleProgress>();
}

}  // namespace ernstfall
