// fake_webdav: a map of files behind the methods that ernstfall uses.
#include "tests/mocks/fake_webdav.h"

#include <fmt/core.h>
#include <openssl/evp.h>
#include <openssl/sha.h>

#include <algorithm>

#include "harness/foundation/core/text.h"

namespace ernstfall::mocks {
namespace {

constexpr std::string_view kFilesRoot = "/remote.php/dav/files/admin";
// As recorded, to the last space.
constexpr std::string_view kStatus = R"({
    "installed": true,
    "maintenance": false,
    "needsDbUpgrade": false,
    "version": "0.1.0.0",
    "versionstring": "0.1.0",
    "edition": "Community",
    "productname": "OpenCloud",
    "product": "OpenCloud",
    "productversion": "0.1.0+dev"
})";

std::string percent_decode(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '%' && i + 2 < text.size()) {
      out += static_cast<char>(std::stoi(std::string(text.substr(i + 1, 2)), nullptr, 16));
      i += 2;
    } else {
      out += text[i];
    }
  }
  return out;
}

// "/remote.php/dav/files/admin/a/b/" -> "a/b"
std::optional<std::string> user_path(std::string_view target) {
  if (const auto at = target.find(kFilesRoot); at != std::string_view::npos)
    target.remove_prefix(at + kFilesRoot.size());
  else
    return std::nullopt;
  while (!target.empty() && target.front() == '/') target.remove_prefix(1);
  while (!target.empty() && target.back() == '/') target.remove_suffix(1);
  return percent_decode(target);
}

// Of one kind of trash: its place, and the property that has an item's old name.
struct TrashWords {
  std::string_view root;
  std::string_view property;
};
TrashWords words_of(FakeWebdav::Trash trash) {
  if (trash == FakeWebdav::Trash::nextcloud)
    return {"/remote.php/dav/trashbin/admin/trash", "nc:trashbin-filename"};
  return {"/remote.php/dav/trash-bin/admin", "oc:trashbin-original-filename"};
}

std::string sha1_hex(std::string_view bytes) {
  unsigned char digest[SHA_DIGEST_LENGTH];
  SHA1(reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(), digest);
  std::string hex;
  for (const unsigned char byte : digest) hex += fmt::format("{:02x}", byte);
  return hex;
}

HttpServer::Answer plain(int status, std::string body = "", std::vector<std::string> headers = {}) {
  HttpServer::Answer answer;
  answer.status = status;
  answer.body = std::move(body);
  answer.headers = std::move(headers);
  answer.keep_alive = true;
  return answer;
}

bool is_every(std::uint64_t n, std::uint64_t count) {
  return n > 0 && count % n == 0;
}

}  // namespace

std::string basic_authorization(const std::string& user, const std::string& password) {
  const std::string plain = user + ":" + password;
  std::string encoded(4 * ((plain.size() + 2) / 3) + 1, '\0');
  const int size = EVP_EncodeBlock(reinterpret_cast<unsigned char*>(encoded.data()),
                                   reinterpret_cast<const unsigned char*>(plain.data()),
                                   static_cast<int>(plain.size()));
  encoded.resize(static_cast<std::size_t>(size));
  return "Basic " + encoded;
}

std::string tus_file_name(const HttpServer::Received& request) {
  const auto words = split(request.header("upload-metadata"), ' ');
  if (words.size() != 2 || words[0] != "filename") return {};
  std::string name(words[1].size(), '\0');
  EVP_DecodeBlock(reinterpret_cast<unsigned char*>(name.data()),
                  reinterpret_cast<const unsigned char*>(words[1].data()),
                  static_cast<int>(words[1].size()));
  return name.substr(0, name.find('\0'));
}

FakeWebdav::FakeWebdav() {
  if (Simulator::current == nullptr)
    server_.emplace([this](const Received& request) { return answer(request); });
}

FakeWebdav::Answer FakeWebdav::answer(const Received& request) {
  {
    std::unique_lock lock(mutex_);
    if (away_ && !server_) return lost_file(Loss::no_answer);
    if (is_every(fail_every_, ++asked_)) return plain(500);
    if (per_request_ > Nanos::zero()) wait_for_worker(lock);
    if (gateway_ != 0) return plain(gateway_, "no backend");
  }
  // The place is a secret of its own, and asks for no password.
  if (request.method == "PATCH") return take_piece(request);
  if (request.target == "/status.php")
    return plain(200, std::string(kStatus), {"Content-Type: application/json"});
  if (const auto page = about_logins(request.target)) return *page;
  if (request.method == "OPTIONS" && offers_tus_)
    return plain(204, "",
                 {"Tus-Resumable: 1.0.0",
                  "Tus-Extension: creation,creation-with-upload,checksum,expiration"});
  {
    const std::lock_guard lock(mutex_);
    if (booting_ || request.header("authorization") != basic_authorization(kUser, kPassword))
      return plain(
          401, "<d:error/>",
          {"Www-Authenticate: Bearer realm=\"fake\"", "Www-Authenticate: Basic realm=\"fake\""});
  }
  if (request.target == "/graph/v1.0/me/drives") return plain(200, R"({"value":[]})");
  {
    const std::lock_guard lock(mutex_);
    const std::string_view root = words_of(trash_kind_).root;
    if (trash_kind_ != Trash::none && request.target.starts_with(root))
      return answer_about_trash(request, percent_decode(request.target.substr(root.size())));
  }
  const auto path = user_path(request.target);
  return path ? webdav(request, *path) : plain(404);
}

std::optional<FakeWebdav::Answer> FakeWebdav::about_logins(const std::string& target) const {
  const std::lock_guard lock(mutex_);
  if (target == "/.well-known/openid-configuration") return plain(200, "{}");
  if (target != "/config.json" && !target.starts_with("/.well-known/webfinger?resource="))
    return std::nullopt;
  if (issuer_.empty()) return plain(404);
  if (target == "/config.json")
    return plain(200, R"({"openIdConnect":{"authority":")" + issuer_ + "\"}}");
  return plain(200, R"({"links":[{"rel":"http://openid.net/specs/connect/1.0/issuer","href":")" +
                        issuer_ + "\"}]}");
}

// In turn: a mutex alone may let one request wait until it times out, while others pass it.
void FakeWebdav::wait_for_worker(std::unique_lock<Mutex>& lock) {
  const std::uint64_t turn = turns_++;
  changed_.wait(lock, [&] { return turn == turns_done_; });
  const Nanos per_request = per_request_;
  lock.unlock();
  sim::pass(per_request);
  lock.lock();
  ++turns_done_;
  changed_.notify_all();
}

FakeWebdav::Answer FakeWebdav::webdav(const Received& request, const std::string& path) {
  std::unique_lock lock(mutex_);
  if (request.method == "PUT") return put(request, path, lock);
  if (request.method == "GET") return get(path);
  if (request.method == "DELETE") return remove(path);
  if (request.method == "MKCOL") return make_folder(path);
  if (request.method == "POST" && offers_tus_) return begin_upload(request, path, lock);
  if (request.method == "MOVE") return move(request, path);
  if (request.method == "PROPFIND") return list(path);
  return plain(405);
}

FakeWebdav::Answer FakeWebdav::put(const Received& request, const std::string& path,
                                   std::unique_lock<Mutex>& lock) {
  if (request.header("content-length").empty()) return plain(400);
  changed_.wait(lock, [this] { return !frozen_ || away_; });
  if (frozen_) return plain(500);  // nobody sees it: the connection is cut
  if (full_) return plain(507);
  if (read_only_) return plain(500);
  if (!parent_exists(path) || folders_.count(path) != 0) return plain(409);
  const auto known = files_.find(path);
  const std::string if_match = request.header("if-match");
  if (!if_match.empty() && (known == files_.end() || known->second.etag != if_match))
    return plain(409);
  const std::string checksum = request.header("oc-checksum");
  if (!checksum.empty() && checksum != "SHA1:" + sha1_hex(request.body)) return plain(400);
  return store(path, request.body);
}

FakeWebdav::Answer FakeWebdav::store(const std::string& path, const std::string& content) {
  ++puts_;
  const SteadyTime now = steady_now();
  File file{content, fmt::format("\"{:032x}\"", ++changes_), now, {}};
  Acknowledged entry{path, now, is_every(drop_every_, puts_), is_every(corrupt_every_, puts_)};
  if (entry.corrupted && !file.content.empty()) file.content[file.content.size() / 2] ^= 0x10;
  Answer answer = described(files_.contains(path) ? 204 : 201, file);
  if (!processes_) unprocessed_.insert(path);
  if (!entry.dropped) files_[path] = std::move(file);
  acknowledged_.push_back(std::move(entry));
  return answer;
}

FakeWebdav::Answer FakeWebdav::get(const std::string& path) {
  const auto known = files_.find(path);
  if (known == files_.end()) return plain(404);
  if (unprocessed_.contains(path)) return plain(425);
  for (auto& [part, left] : processing_) {
    if (left == 0 || path.find(part) == std::string::npos) continue;
    if (left > 0) --left;
    return plain(425);
  }
  if (known->second.lost) return lost_file(*known->second.lost);
  Answer answer = described(200, known->second);
  answer.headers.push_back("Oc-Checksum: SHA1:" + sha1_hex(known->second.content));
  answer.body = known->second.content;
  return answer;
}

FakeWebdav::Answer FakeWebdav::lost_file(Loss loss) {
  if (loss == Loss::unreadable) return plain(500);
  if (loss == Loss::bad_gateway) return plain(502, "Bad Gateway");
  Answer answer;
  answer.fault = Answer::Fault::close;
  return answer;
}

FakeWebdav::Answer FakeWebdav::begin_upload(const Received& request, const std::string& path,
                                            std::unique_lock<Mutex>& lock) {
  const std::string name = tus_file_name(request);
  if (request.header("tus-resumable") != "1.0.0" || name.empty()) return plain(412);
  changed_.wait(lock, [this] { return !frozen_ || away_; });
  if (frozen_) return plain(500);
  if (full_) return plain(507);
  if (read_only_) return plain(500);
  if (folders_.count(path) == 0) return plain(412);
  const std::string place = fmt::format("/data/{}", ++places_);
  Upload upload{path + "/" + name, std::stoul(request.header("upload-length")), request.body};
  // By the name that it knows itself by, whatever name it was reached by.
  Answer answer = plain(201, "", {"Location: https://cloud.example.org" + place});
  if (!request.body.empty())
    answer.headers.push_back(fmt::format("Upload-Offset: {}", request.body.size()));
  if (upload.content.size() == upload.size)
    store(upload.path, upload.content);
  else
    uploads_[place] = std::move(upload);
  return answer;
}

FakeWebdav::Answer FakeWebdav::take_piece(const Received& request) {
  const std::lock_guard lock(mutex_);
  const auto upload = uploads_.find(request.target);
  if (upload == uploads_.end()) return plain(404);
  auto& [path, size, content] = upload->second;
  if (request.header("upload-offset") != std::to_string(content.size())) return plain(409);
  const bool dropped = is_every(drop_every_, ++puts_);
  if (!dropped) content += request.body;
  Answer answer = plain(204, "", {fmt::format("Upload-Offset: {}", content.size())});
  if (content.size() == size) {
    files_[path] = {content, "", steady_now(), {}};
    if (!processes_) unprocessed_.insert(path);
    uploads_.erase(upload);
  }
  return answer;
}

FakeWebdav::Answer FakeWebdav::remove(const std::string& path) {
  if (files_.count(path) + folders_.count(path) == 0) return plain(404);
  if (trash_kind_ != Trash::none) throw_away(path.substr(path.rfind('/') + 1));
  if (files_.erase(path) > 0) return plain(204);
  folders_.erase(path);
  const std::string below = path + "/";
  for (auto it = files_.lower_bound(below); it != files_.end() && it->first.rfind(below, 0) == 0;)
    it = files_.erase(it);
  for (auto it = folders_.lower_bound(below); it != folders_.end() && it->rfind(below, 0) == 0;)
    it = folders_.erase(it);
  return plain(204);
}

// As ocdav/trashbin.go of OpenCloud and apps/files_trashbin of Nextcloud answer. DELETE without a key
// takes everything.
FakeWebdav::Answer FakeWebdav::answer_about_trash(const Received& request, const std::string& key) {
  const std::string item(trim(split(key, '/').back()));
  if (request.method == "DELETE") {
    if (item.empty()) trash_.clear();
    return plain(item.empty() || trash_.erase(item) > 0 ? 204 : 409);
  }
  if (request.method != "PROPFIND" || !item.empty()) return plain(501);
  if (request.header("depth") != "1") return plain(400);
  const auto [root, property] = words_of(trash_kind_);
  std::string body = fmt::format(
      "<?xml version=\"1.0\"?><d:multistatus xmlns:d=\"DAV:\" xmlns:oc=\"http://owncloud.org/ns\" "
      "xmlns:nc=\"http://nextcloud.org/ns\"><d:response><d:href>{0}/</d:href><d:propstat><d:prop>"
      "<{1}></{1}></d:prop><d:status>HTTP/1.1 404 Not Found</d:status></d:propstat></d:response>",
      root, property);
  for (const auto& [name, was] : trash_)
    body += fmt::format(
        "<d:response><d:href>{0}/{2}/</d:href><d:propstat><d:prop><{1}>{3}</{1}></d:prop><d:status>"
        "HTTP/1.1 200 OK</d:status></d:propstat></d:response>",
        root, property, name, was);
  return plain(207, body + "</d:multistatus>", {"Content-Type: application/xml; charset=utf-8"});
}

FakeWebdav::Answer FakeWebdav::make_folder(const std::string& path) {
  if (folders_.count(path) != 0 || files_.count(path) != 0) return plain(405);
  if (!parent_exists(path)) return plain(409);
  folders_.insert(path);
  return plain(201);
}

FakeWebdav::Answer FakeWebdav::move(const Received& request, const std::string& path) {
  const auto to = user_path(request.header("destination"));
  if (files_.count(path) + folders_.count(path) == 0) return plain(404);
  if (!to || !parent_exists(*to)) return plain(409);
  const bool is_new = files_.count(*to) == 0;
  if (folders_.erase(path) > 0) folders_.insert(*to);
  std::map<std::string, File> moved;
  for (auto& [name, file] : files_)
    moved[(name + "/").starts_with(path + "/") ? *to + name.substr(path.size()) : name] =
        std::move(file);
  files_ = std::move(moved);
  for (const std::string& name : std::set(unprocessed_))
    if (name.starts_with(path + "/")) unprocessed_.insert(*to + name.substr(path.size()));
  const int status = is_new ? 201 : 204;
  return files_.contains(*to) ? described(status, files_.at(*to)) : plain(status);
}

FakeWebdav::Answer FakeWebdav::list(const std::string& path) const {
  if (!path.empty() && folders_.count(path) == 0 && files_.count(path) == 0) return plain(404);
  std::string body = "<d:multistatus xmlns:d=\"DAV:\">";
  const auto add = [&](const std::string& name) {
    if (name.rfind(path, 0) == 0)
      body += fmt::format(
          "<d:response><d:href>{}/{}</d:href><d:propstat><d:status>HTTP/1.1 {}</d:status>"
          "</d:propstat></d:response>",
          kFilesRoot, name, unprocessed_.contains(name) ? "425 TOO EARLY" : "200 OK");
  };
  for (const std::string& name : folders_) add(name);
  for (const auto& [name, file] : files_) add(name);
  return plain(207, body + "</d:multistatus>", {"Content-Type: application/xml; charset=utf-8"});
}

FakeWebdav::Answer FakeWebdav::described(int status, const File& file) const {
  return plain(
      status, "",
      {"Etag: " + file.etag, "Oc-Etag: " + file.etag, "Oc-Fileid: fake$" + sha1_hex(file.etag)});
}

bool FakeWebdav::parent_exists(const std::string& path) const {
  const std::size_t slash = path.rfind('/');
  return slash == std::string::npos || folders_.count(path.substr(0, slash)) != 0;
}

void FakeWebdav::set(bool& flag, bool on) {
  {
    const std::lock_guard lock(mutex_);
    flag = on;
  }
  changed_.notify_all();
}
void FakeWebdav::set_trash(Trash trash) {
  const std::lock_guard lock(mutex_);
  trash_kind_ = trash;
  trash_.clear();
}
std::string FakeWebdav::throw_away(const std::string& name) {
  const std::string key = trash_kind_ == Trash::nextcloud
                              ? fmt::format("{}.d{}", name, 1'700'000'000 + trash_.size())
                              : fmt::format("4c51{:04}-0000", ++changes_);
  trash_[key] = name;
  return key;
}
std::vector<std::string> FakeWebdav::trash() const {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> names;
  for (const auto& [key, name] : trash_) names.push_back(name);
  return names;
}
void FakeWebdav::set_processes_uploads(bool on) {
  const std::lock_guard lock(mutex_);
  processes_ = on;
  if (on) unprocessed_.clear();
}
void FakeWebdav::set_issuer(const std::string& url) {
  const std::lock_guard lock(mutex_);
  issuer_ = url;
}
void FakeWebdav::set_booting(bool on) {
  set(booting_, on);
}
void FakeWebdav::set_full(bool on) {
  set(full_, on);
}
void FakeWebdav::set_read_only(bool on) {
  set(read_only_, on);
}
void FakeWebdav::set_one_worker(Nanos per_request) {
  const std::lock_guard lock(mutex_);
  per_request_ = per_request;
}
void FakeWebdav::fail_every(std::uint64_t n) {
  const std::lock_guard lock(mutex_);
  fail_every_ = n;
}
void FakeWebdav::set_frozen(bool on) {
  set(frozen_, on);
}
void FakeWebdav::set_gateway(int status) {
  const std::lock_guard lock(mutex_);
  gateway_ = status;
}
void FakeWebdav::set_processing(const std::string& part, int count) {
  const std::lock_guard lock(mutex_);
  processing_[part] = count;
}
void FakeWebdav::drop_every(std::uint64_t n) {
  const std::lock_guard lock(mutex_);
  drop_every_ = n;
}
void FakeWebdav::corrupt_every(std::uint64_t n) {
  const std::lock_guard lock(mutex_);
  corrupt_every_ = n;
}

void FakeWebdav::go_away() {
  set(away_, true);
  if (server_) server_->go_away();
}

void FakeWebdav::come_back() {
  set(away_, false);
  server_->come_back();
}

void FakeWebdav::power_cut(Nanos younger_than, Loss loss) {
  const SteadyTime youngest_kept = steady_now() - younger_than;
  go_away();
  const std::lock_guard lock(mutex_);
  for (auto it = files_.begin(); it != files_.end();) {
    const bool is_lost = it->second.at > youngest_kept;
    if (is_lost) it->second.lost = loss;
    it = is_lost && loss == Loss::gone ? files_.erase(it) : std::next(it);
  }
}

void FakeWebdav::lose(const std::string& path, Loss loss) {
  const std::lock_guard lock(mutex_);
  if (loss == Loss::gone)
    files_.erase(path);
  else
    files_.at(path).lost = loss;
}

std::vector<FakeWebdav::Acknowledged> FakeWebdav::acknowledged() const {
  const std::lock_guard lock(mutex_);
  return acknowledged_;
}
std::optional<std::string> FakeWebdav::content(const std::string& path) const {
  const std::lock_guard lock(mutex_);
  const auto known = files_.find(path);
  if (known == files_.end()) return std::nullopt;
  return known->second.content;
}
bool FakeWebdav::has_folder(const std::string& path) const {
  const std::lock_guard lock(mutex_);
  return folders_.count(path) != 0;
}
std::size_t FakeWebdav::files() const {
  const std::lock_guard lock(mutex_);
  return files_.size();
}

}  // namespace ernstfall::mocks
