// fake_webdav: an OpenCloud as its users see it, in memory and on loopback: the status codes that
// were recorded from a real one, the states in which it was seen, and defects to plant.
#pragma once

#include <atomic>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/mocks/http_server.h"
#include "tests/mocks/scheduler.h"

namespace ernstfall::mocks {

std::string basic_authorization(const std::string& user, const std::string& password);

// Of a request that begins an upload by TUS; otherwise empty.
std::string tus_file_name(const HttpServer::Received& request);

class FakeWebdav {
 public:
  struct Acknowledged {
    std::string path;  // below the user's files: "folder/name"
    SteadyTime at;
    bool dropped = false;
    bool corrupted = false;
  };
  enum class Loss {
    gone,         // GET 404
    unreadable,   // GET 500, and PROPFIND still shows it: the name survived, the content did not
    bad_gateway,  // likewise; GET 502, as through an ingress
    no_answer,    // likewise; the connection ends without an answer, as directly at the service
  };

  // Whose trash it has: where it is, and how its items are called.
  enum class Trash { opencloud, nextcloud, none };

  static constexpr const char* kUser = "admin";
  static constexpr const char* kPassword = "a secret of the tests";

  // In simulated time it has no server: simulated_http() calls answer().
  FakeWebdav();
  ~FakeWebdav() { go_away(); }

  std::string url() const { return server_ ? server_->url() : "https://cloud.example.org/"; }
  HttpServer::Answer answer(const HttpServer::Received& request);

  // States. All may be switched at any time.
  void set_booting(bool on);    // good credentials are refused: 401
  void set_full(bool on);       // PUT 507
  void set_read_only(bool on);  // PUT 500
  // One worker, which takes so long for each request; the others wait for it. 0: many, and at once.
  void set_one_worker(Nanos per_request);
  void fail_every(std::uint64_t n);  // of all requests; 500
  void set_gateway(int status);  // the ingress alone answers, with this; 0: the service is there
  // PUTs hang; a thaw commits them all, whether or not anybody still waits for the answer.
  void set_frozen(bool on);
  // GETs of names that contain `part` give 425, `count` times; -1: for ever.
  void set_processing(const std::string& part, int count);
  // Off: new files are acknowledged and stay at 425, as without the service `postprocessing`.
  void set_processes_uploads(bool on);
  void set_offers_tus(bool on) { offers_tus_ = on; }  // off: as other WebDAV servers
  void set_issuer(const std::string& url);            // the login provider that it names
  // Connections end, new ones are refused; frozen writes are gone.
  void go_away();
  void come_back();

  void set_trash(Trash trash);
  // Something that somebody deleted; gives what the service calls it.
  std::string throw_away(const std::string& name);

  // Planted defects: every n-th PUT is acknowledged and not stored, or stored with a bit flipped.
  void drop_every(std::uint64_t n);
  void corrupt_every(std::uint64_t n);
  // Goes away; what was acknowledged within the last `younger_than` is lost.
  void power_cut(Nanos younger_than, Loss loss);
  // One file, while the service goes on.
  void lose(const std::string& path, Loss loss);

  std::vector<Acknowledged> acknowledged() const;
  std::optional<std::string> content(const std::string& path) const;
  bool has_folder(const std::string& path) const;
  std::size_t files() const;
  std::vector<std::string> trash() const;  // the names that its items had
  std::size_t requests() const { return server_ ? server_->received().size() : asked_; }

 private:
  using Received = HttpServer::Received;
  using Answer = HttpServer::Answer;
  struct File {
    std::string content;
    std::string etag;
    SteadyTime at;
    std::optional<Loss> lost = {};
  };

  void wait_for_worker(std::unique_lock<Mutex>& lock);
  Answer webdav(const Received& request, const std::string& path);
  Answer put(const Received& request, const std::string& path, std::unique_lock<Mutex>& lock);
  Answer get(const std::string& path);
  static Answer lost_file(Loss loss);
  Answer begin_upload(const Received& request, const std::string& path,
                      std::unique_lock<Mutex>& lock);
  Answer store(const std::string& path, const std::string& content);
  std::optional<Answer> about_logins(const std::string& target) const;
  Answer take_piece(const Received& request);
  Answer remove(const std::string& path);
  Answer answer_about_trash(const Received& request, const std::string& key);
  Answer make_folder(const std::string& path);
  Answer move(const Received& request, const std::string& path);
  Answer list(const std::string& path) const;
  bool parent_exists(const std::string& path) const;
  Answer described(int status, const File& file) const;
  void set(bool& flag, bool on);

  mutable Mutex mutex_;
  Condition changed_;
  bool booting_ = false;
  bool full_ = false;
  bool read_only_ = false;
  bool frozen_ = false;
  bool away_ = false;
  bool processes_ = true;
  std::atomic<bool> offers_tus_ = true;
  std::string issuer_;
  std::set<std::string> unprocessed_;
  std::uint64_t places_ = 0;
  int gateway_ = 0;
  Nanos per_request_{};
  std::uint64_t turns_ = 0;  // of requests that need the one worker
  std::uint64_t turns_done_ = 0;
  std::uint64_t fail_every_ = 0;
  std::uint64_t asked_ = 0;
  std::uint64_t drop_every_ = 0;
  std::uint64_t corrupt_every_ = 0;
  std::uint64_t puts_ = 0;
  std::uint64_t changes_ = 0;
  std::map<std::string, int> processing_;
  struct Upload {
    std::string path;
    std::size_t size = 0;
    std::string content;
  };
  std::map<std::string, Upload> uploads_;  // by the place where their pieces go
  std::set<std::string> folders_;
  std::map<std::string, File> files_;
  Trash trash_kind_ = Trash::opencloud;
  std::map<std::string, std::string> trash_;  // key -> the name that it had
  std::vector<Acknowledged> acknowledged_;
  std::optional<HttpServer> server_;  // last: its threads use everything above
};

}  // namespace ernstfall::mocks
