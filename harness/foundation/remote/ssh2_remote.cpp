// ssh2_remote: Remote over libssh2; hands jobs to the owner thread of the node and waits for them.
#include "harness/foundation/remote/remote_script.h"
#include "harness/foundation/remote/ssh2_owner.h"
#include "harness/foundation/remote/transports.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMaxUnsentBytes = 64U << 10U;
// A connection has eight channels, and streams must leave room for commands, an undo among them.
constexpr long kStreamsPerConnection = 6;
constexpr std::size_t kResumeBelow = LineStream::kMaxBufferedLines / 2;

tl::unexpected<Error> with_place(Error error, const std::string& where) {
  if (error.where.empty()) error.where = where;
  return tl::unexpected(std::move(error));
}

// Waits until a command has ended, or a stream has started.
Status hand_over(Ssh2Owner& owner, const std::shared_ptr<Ssh2Job>& job) {
  ERNSTFALL_CHECK(owner.submit(job));
  std::unique_lock lock(job->mutex);
  if (job->changed.wait_until(lock, job->stop, job->deadline.time(),
                              [&job] { return job->started || job->ended; })) {
    if (!job->started && job->error) return with_place(*job->error, owner.where());
    return {};
  }
  job->abandoned = true;
  owner.nudge();
  if (job->stop.stop_requested()) return fail_at(Errc::cancelled, owner.where(), "cancelled");
  return fail_at(Errc::timeout, owner.where(), "not finished at its deadline");
}

class Ssh2LineStream final : public LineStream {
 public:
  Ssh2LineStream(std::shared_ptr<Ssh2Owner> owner, std::shared_ptr<Ssh2Job> job)
      : owner_(std::move(owner)), job_(std::move(job)) {}

  ~Ssh2LineStream() override {
    job_->abandoned = true;
    owner_->nudge();
  }

  Result<std::optional<std::string>> next_line(Deadline deadline,
                                               const std::stop_token& stop) override {
    std::unique_lock lock(job_->mutex);
    const bool ready = job_->changed.wait_until(
        lock, stop, deadline.time(), [this] { return !job_->lines.empty() || job_->ended; });
    if (!ready && stop.stop_requested())
      return fail_at(Errc::cancelled, owner_->where(), "cancelled");
    if (!ready) return fail_at(Errc::timeout, owner_->where(), "no line until the deadline");
    if (!job_->lines.empty()) {
      std::string line = std::move(job_->lines.front());
      job_->lines.pop_front();
      if (job_->paused && job_->lines.size() == kResumeBelow) owner_->nudge();
      return line;
    }
    if (job_->error) return with_place(*job_->error, owner_->where());
    return std::nullopt;
  }

  Status write(std::string_view text) override {
    if (!job_->command.keep_stdin) return LineStream::write(text);
    {
      const std::lock_guard lock(job_->mutex);
      if (job_->ended) return fail_at(Errc::io, owner_->where(), "its input is closed");
      if (job_->input.size() + text.size() > kMaxUnsentBytes)
        return fail_at(Errc::io, owner_->where(), "does not read its input");
      job_->input.append(text);
    }
    owner_->nudge();
    return {};
  }

  std::string summary() const override {
    const std::lock_guard lock(job_->mutex);
    if (job_->error) return job_->error->what;
    return job_->ended ? job_->result.summary() : std::string();
  }

 private:
  std::shared_ptr<Ssh2Owner> owner_;
  std::shared_ptr<Ssh2Job> job_;
};

class Ssh2Remote final : public Remote {
 public:
  Ssh2Remote(const std::string& node_name, const SshSettings& settings)
      : settings_(settings),
        description_(fmt::format("{}@{}:{} (libssh2)", settings.access.user, settings.access.host,
                                 settings.access.port)),
        owner_(std::make_shared<Ssh2Owner>(settings, node_name)) {}

  Result<ExecResult> exec(const RemoteCommand& command, Deadline deadline,
                          const std::stop_token& stop) override {
    const auto job = std::make_shared<Ssh2Job>(command, false, deadline, stop);
    ERNSTFALL_CHECK(hand_over(*owner_, job));
    return std::move(job->result);
  }

  Result<std::unique_ptr<LineStream>> stream(const RemoteCommand& command, Deadline deadline,
                                             const std::stop_token& stop) override {
    const auto job = std::make_shared<Ssh2Job>(command, true, deadline, stop);
    const std::shared_ptr<Ssh2Owner> owner = owner_for_stream();
    ERNSTFALL_CHECK(hand_over(*owner, job));
    return std::make_unique<Ssh2LineStream>(owner, job);
  }

  std::string describe() const override { return description_; }

  SignOfLife knock(Deadline deadline, const std::stop_token& stop) override {
    return knock_at(settings_.access.host, settings_.access.port, deadline, stop);
  }

 private:
  // Each stream holds one reference to its owner, and this object holds one more.
  std::shared_ptr<Ssh2Owner> owner_for_stream() {
    const std::scoped_lock lock(mutex_);
    if (owner_.use_count() <= kStreamsPerConnection) return owner_;
    for (const auto& owner : further_owners_)
      if (owner.use_count() <= kStreamsPerConnection) return owner;
    return further_owners_.emplace_back(std::make_shared<Ssh2Owner>(settings_, owner_->where()));
  }

  const SshSettings settings_;
  const std::string description_;
  std::shared_ptr<Ssh2Owner> owner_;  // shared with the streams, which may live longer
  std::mutex mutex_;
  std::vector<std::shared_ptr<Ssh2Owner>> further_owners_;
};

}  // namespace

std::unique_ptr<Remote> make_ssh2_remote(const std::string& node_name,
                                         const SshSettings& settings) {
  return std::make_unique<Ssh2Remote>(node_name, settings);
}

}  // namespace ernstfall
