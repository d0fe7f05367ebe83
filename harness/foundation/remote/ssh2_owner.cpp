// ssh2_owner: the event loop over all channels of one node.
#include "harness/foundation/remote/ssh2_owner.h"

#include <poll.h>

#include <algorithm>
#include <array>

namespace ernstfall {
namespace {

constexpr std::size_t kMaxSubmitted = 1024;
constexpr std::size_t kMaxChannels = 8;  // sshd's default MaxSessions is 10
constexpr Nanos kRefusalPause = std::chrono::milliseconds(50);
// Ten seconds: so long a loaded node's sshd may count sessions that have ended.
constexpr int kMaxRefusals = 200;
constexpr Nanos kIdleWait = std::chrono::hours(1);

}  // namespace

Ssh2Owner::Ssh2Owner(const SshSettings& settings, std::string where)
    : access_(settings.access),
      where_(std::move(where)),
      session_(settings),
      max_channels_(kMaxChannels),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

Ssh2Owner::~Ssh2Owner() {
  thread_.request_stop();
  wake_.wake();
  thread_.join();
}

Status Ssh2Owner::submit(std::shared_ptr<Ssh2Job> job) {
  {
    const std::lock_guard lock(mutex_);
    if (submitted_.size() >= kMaxSubmitted)
      return fail_at(Errc::refused, where_, "{} commands wait already", kMaxSubmitted);
    submitted_.push_back(std::move(job));
  }
  wake_.wake();
  return {};
}

void Ssh2Owner::run(const std::stop_token& stop) {
  while (!stop.stop_requested()) {
    take_submitted();
    drop_unwanted();
    if (session_.ready() && channels_.empty() && session_.lost()) close_session();
    if (!channels_.empty() && !session_.ready()) connect();
    const bool moved = session_.ready() && step_channels();
    if (session_.active())
      if (const Status flushed = session_.flush(); !flushed) lose(flushed.error());
    if (!moved) wait();
  }
  take_submitted();
  lose(Error{Errc::cancelled, "the connection was closed by us", {}});
}

void Ssh2Owner::take_submitted() {
  std::deque<std::shared_ptr<Ssh2Job>> jobs;
  {
    const std::lock_guard lock(mutex_);
    jobs.swap(submitted_);
  }
  for (std::shared_ptr<Ssh2Job>& job : jobs) {
    if (host_key_error_)
      job->fail_with(*host_key_error_);
    else
      channels_.emplace_back(std::move(job));
  }
}

void Ssh2Owner::drop_unwanted() {
  for (auto channel = channels_.begin(); channel != channels_.end();) {
    const auto current = channel++;
    Ssh2Job& job = current->job();
    bool started = false;
    {
      const std::lock_guard lock(job.mutex);
      started = job.started;
    }
    if (job.abandoned) {
      drop(current);
    } else if (!started && job.deadline.expired()) {
      job.fail_with(Error{Errc::timeout, "not finished at its deadline", where_});
      drop(current);
    }
  }
}

void Ssh2Owner::drop(std::list<Ssh2Channel>::iterator channel) {
  if (LIBSSH2_CHANNEL* raw = channel->release()) closed_.push_back(raw);
  channels_.erase(channel);
}

void Ssh2Owner::connect() {
  if (!session_.active()) {
    max_channels_ = kMaxChannels;
    if (const Status started = session_.start(); !started) return lose(started.error());
  }
  const Result<bool> advanced = session_.advance();
  if (!advanced) lose(advanced.error());
}

void Ssh2Owner::close_session() {
  session_.close();
  closed_.clear();  // freed with the session
}

// Every job gets `why`, and the next one makes a new connection. So does one that found the
// connection of earlier ones lost: its command was not sent.
void Ssh2Owner::lose(Error why) {
  why.where = where_;
  if (why.code == Errc::host_key) host_key_error_ = why;
  const bool was_ready = session_.ready() && why.code == Errc::unreachable;
  close_session();
  channels_.remove_if([&](Ssh2Channel& channel) {
    if (was_ready && channel.may_open_again()) return false;
    channel.job().fail_with(why);
    return true;
  });
}

bool Ssh2Owner::step_channels() {
  bool moved = free_closed();
  for (auto channel = channels_.begin(); channel != channels_.end();) {
    const Result<bool> stepped = step_one(channel);
    if (!stepped) {
      lose(stepped.error());
      return true;
    }
    moved = *stepped || moved;
  }
  return moved;
}

// Moves `channel` on and the iterator to the next. True when something was done.
Result<bool> Ssh2Owner::step_one(std::list<Ssh2Channel>::iterator& channel) {
  const auto current = channel++;
  const bool opens = current->opening();
  if (opens &&
      (std::ranges::find_if(channels_, &Ssh2Channel::opening) != current || !room_for_channel()))
    return false;
  ERNSTFALL_TRY(const Ssh2Channel::Step step, current->step(session_));
  if (step == Ssh2Channel::Step::full) back_off(current);
  if (step == Ssh2Channel::Step::moved && opens) refusals_ = 0;
  if (step == Ssh2Channel::Step::finished) drop(current);
  return step == Ssh2Channel::Step::moved || step == Ssh2Channel::Step::finished;
}

// The node refused another channel. Nothing has run yet, so retry when a channel closes, or
// shortly: sshd counts a closed session for a moment longer.
void Ssh2Owner::back_off(std::list<Ssh2Channel>::iterator channel) {
  const auto opening = std::ranges::count_if(channels_, &Ssh2Channel::opening);
  const std::size_t open = channels_.size() - static_cast<std::size_t>(opening) + closed_.size();
  max_channels_ = std::max<std::size_t>(open, 1);
  if (open > 0) return;
  next_open_ = std::chrono::steady_clock::now() + kRefusalPause;
  if (++refusals_ < kMaxRefusals) return;
  refusals_ = 0;
  channel->job().fail_with(Error{Errc::protocol, "the node refuses to open a channel", where_});
  drop(channel);
}

bool Ssh2Owner::free_closed() {
  const auto is_free = [](LIBSSH2_CHANNEL* channel) {
    return libssh2_channel_free(channel) != LIBSSH2_ERROR_EAGAIN;
  };
  return std::erase_if(closed_, is_free) > 0;
}

bool Ssh2Owner::room_for_channel() const {
  if (std::chrono::steady_clock::now() < next_open_) return false;
  // One command is begun at a time: while a channel waits for the answer to its request, libssh2 takes
  // the answer to another one's for an error.
  if (std::ranges::any_of(channels_, &Ssh2Channel::requesting)) return false;
  const auto open = std::ranges::count_if(
      channels_, [](const Ssh2Channel& channel) { return !channel.opening(); });
  return static_cast<std::size_t>(open) + closed_.size() < max_channels_;
}

// Whether the next round will read from the socket: else waiting for bytes would never sleep.
bool Ssh2Owner::reading() const {
  const bool room = room_for_channel();
  return !closed_.empty() || std::ranges::any_of(channels_, [room](const Ssh2Channel& channel) {
    return channel.opening() ? room : channel.wants_read();
  });
}

Deadline Ssh2Owner::next_deadline() const {
  Deadline next = Deadline::after(kIdleWait);
  if (session_.active() && !session_.ready())
    next = Deadline::at(std::min(next.time(), session_.connect_deadline().time()));
  if (session_.ready() && std::chrono::steady_clock::now() < next_open_)
    next = Deadline::at(std::min(next.time(), next_open_));
  if (session_.ready() && reading()) next = next.at_most(access_.keepalive / 2);
  for (const Ssh2Channel& channel : channels_) {
    Ssh2Job& job = channel.job();
    const std::lock_guard lock(job.mutex);
    if (!job.started) next = Deadline::at(std::min(next.time(), job.deadline.time()));
  }
  return next;
}

void Ssh2Owner::wait() {
  short events = 0;
  const bool read_before = reading();
  if (session_.active()) {
    // Unread data of a paused stream must not keep us awake; the end of the connection must.
    events = POLLRDHUP;
    if (!session_.ready() || read_before) events = static_cast<short>(events | POLLIN);
    if (session_.wants_write()) events = static_cast<short>(events | POLLOUT);
  }
  std::array<pollfd, 2> entries{{{wake_.get(), POLLIN, 0}, {session_.fd(), events, 0}}};
  ::poll(entries.data(), entries.size(), next_deadline().remaining_ms());
  if (entries[0].revents != 0) wake_.clear();
  if (!session_.ready()) return;
  // Nothing was asked meanwhile: the node owed us no sign of life.
  if (!read_before) session_.forget_silence();
  const bool hung_up = (entries[1].revents & (POLLRDHUP | POLLHUP | POLLERR)) != 0;
  if (hung_up && !reading()) return lose(Error{Errc::unreachable, "connection lost", {}});
  if (reading())
    if (const Status alive = session_.keep_alive(); !alive) lose(alive.error());
}

}  // namespace ernstfall
