// user_files: WebDAV requests that keep no file in memory, and flush.sh.
#include "harness/execution/load/user_files.h"

#include "embedded/load.h"
#include "probes/http_judgement.h"
#include "probes/service_folder.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

constexpr Nanos kAskVolumeMax = std::chrono::seconds(20);  // scaled
constexpr Nanos kAskAgainAfter = std::chrono::milliseconds(250);
constexpr int kFolderExists = 405;
constexpr int kNoSecondCopyYet = 75;

Result<ExecResult> ask_volume(const Cluster& cluster, Remote& remote, const char* what,
                              Deadline deadline, const std::stop_token& stop) {
  const DrbdConfig& drbd = cluster.drbd.value();
  return exec_script(remote, embedded::flush_sh, {what, drbd.mount, drbd.resource}, deadline, stop);
}

Status has_size(const HttpResponse& answer, std::uint64_t found, std::uint64_t wanted) {
  if (found == wanted) return {};
  return fail(Errc::protocol, "HTTP {} with {} bytes instead of {}", answer.status, found, wanted);
}

bool was_closed_unanswered(const HttpResponse& answer) {
  return answer.maybe_sent && answer.status == 0 && !answer.timed_out && !answer.our_fault;
}

class WebdavFiles final : public UserFiles {
 public:
  WebdavFiles(HttpEngine& http, const Cluster& cluster, Remote& server, const std::string& run_id,
              HttpRequest login, std::stop_token stop)
      : http_(http),
        cluster_(cluster),
        server_(server),
        run_id_(run_id),
        login_(std::move(login)),
        stop_(std::move(stop)) {}

  // The run's own folder may have been lost in a power cut.
  Status make_folder(Deadline deadline) override {
    for (const std::string& id : {run_id_, folder_id_}) {
      HttpRequest make = request("MKCOL", "");
      make.url = webdav_url(service_, run_folder(id) + "/");
      ERNSTFALL_CHECK(send(std::move(make), deadline, kFolderExists));
    }
    return {};
  }

  Status remove_folder(Deadline deadline) override {
    return remove_service_folder(http_, service_, folder_id_, deadline, stop_);
  }

  Status upload(const std::string& name, std::uint64_t bytes, HttpConnection connection,
                Deadline deadline) override {
    HttpRequest put = request("PUT", name);
    put.fresh_connection = connection == HttpConnection::fresh;
    put.body = piece_.substr(0, bytes);
    put.repeat_body_to_bytes = bytes;
    ERNSTFALL_CHECK(send(std::move(put), deadline));
    return {};
  }

  Status check_size(const std::string& name, std::uint64_t bytes, Deadline deadline) override {
    while (true) {
      ERNSTFALL_TRY(const HttpResponse answer,
                    send(request("HEAD", name), deadline, kStillProcessing));
      // A proxy that compresses states no length.
      if (answer.status != kStillProcessing)
        return has_size(
            answer, parse_number<std::uint64_t>(answer.header("Content-Length")).value_or(bytes),
            bytes);
      ERNSTFALL_CHECK(pause(deadline));
    }
  }

  Status download(const std::string& name, std::uint64_t bytes, Deadline deadline) override {
    HttpRequest get = request("GET", name);
    get.fresh_connection =
        false;  // like a browser; a handshake for each file would be much of the work
    ERNSTFALL_TRY(const HttpResponse answer, send(std::move(get), deadline));
    return has_size(answer, answer.discarded_bytes, bytes);
  }

  Status flush(Copies copies, Deadline deadline) override {
    while (true) {
      const auto said =
          ask_volume(cluster_, server_, copies == Copies::two ? "copy" : "flush", deadline, stop_);
      if (!said)
        return fail(deadline.expired() ? Errc::timeout : Errc::unreachable, "{}",
                    to_string(said.error()));
      if (said->ok()) return {};
      if (said->exit_code != kNoSecondCopyYet) return fail(Errc::io, "{}", said->summary());
      ERNSTFALL_CHECK(pause(deadline));
    }
  }

 private:
  HttpRequest request(const char* method, const std::string& name) const {
    HttpRequest made = login_;
    made.method = method;
    made.url = webdav_url(service_, run_folder(folder_id_) + "/" + name);
    made.discards_answer = true;
    return made;
  }

  Result<HttpResponse> perform(HttpRequest question, Deadline deadline) {
    question.timeout = std::max(deadline.remaining(), Nanos(kNsPerMs));
    return http_.perform(std::move(question), stop_);
  }

  Result<HttpResponse> send(HttpRequest question, Deadline deadline, int also_good = 0) {
    ERNSTFALL_TRY(HttpResponse answer, perform(question, deadline));
    // A healthy server may close a kept connection at any moment, and a browser then asks again.
    if (!question.fresh_connection && was_closed_unanswered(answer)) {
      question.fresh_connection = true;
      ERNSTFALL_TRY(answer, perform(std::move(question), deadline));
    }
    if (answer.completed() && (answer.status / 100 == 2 || answer.status == also_good))
      return answer;
    const bool is_ours = answer.our_fault || is_turned_away(answer);
    return fail(is_ours            ? Errc::busy
                : answer.timed_out ? Errc::timeout
                                   : Errc::protocol,
                "{}", answer.completed() ? fmt::format("HTTP {}", answer.status) : answer.error);
  }

  Status pause(Deadline deadline) const {
    if (!sleep_until(deadline.at_most(kAskAgainAfter), stop_))
      return fail(Errc::cancelled, "stopped");
    return deadline.expired() ? fail(Errc::timeout, "not in time") : Status();
  }

  HttpEngine& http_;
  const Cluster& cluster_;
  const ServiceConfig& service_ = cluster_.service.value();
  Remote& server_;
  const std::string run_id_;
  // The trash is searched by the last part of a path, so that has to be ours alone.
  const std::string folder_id_ = run_id_ + "/" + run_folder(run_id_) + "-files";
  const HttpRequest login_;
  const std::stop_token stop_;
  const std::string piece_ = random_piece();
};

}  // namespace

Result<MountedVolume> volume_on(const Cluster& cluster, const std::string& node, Remote& remote,
                                const std::stop_token& stop) {
  ERNSTFALL_TRY(
      const ExecResult said,
      ask_volume(cluster, remote, "free", Deadline::after(cluster.scaled(kAskVolumeMax)), stop));
  const auto free_bytes = parse_number<std::uint64_t>(trim(said.out));
  if (!said.ok() || !free_bytes) return fail_at(Errc::io, node, "{}", said.summary());
  return MountedVolume{node, &remote, *free_bytes};
}

Result<std::unique_ptr<UserFiles>> UserFiles::of_run(HttpEngine& http, const Cluster& cluster,
                                                     const MountedVolume& volume,
                                                     const std::string& run_id,
                                                     const std::stop_token& stop) {
  ERNSTFALL_TRY(HttpRequest login, webdav_request(cluster.service.value(), "GET", ""));
  return std::make_unique<WebdavFiles>(http, cluster, *volume.remote, run_id, std::move(login),
                                       stop);
}

}  // namespace ernstfall
