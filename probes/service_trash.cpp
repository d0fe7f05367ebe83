// service_trash: PROPFIND of the trash, and DELETE of single items in it.
#include "probes/service_trash.h"

#include <charconv>
#include <optional>
#include <pugixml.hpp>

#include "harness/foundation/http/url.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMaxListingBytes = 64U << 20U;  // other people's trash is in it
constexpr std::string_view kTrashQuestion =
    "<?xml version=\"1.0\" encoding=\"utf-8\"?><d:propfind xmlns:d=\"DAV:\" "
    "xmlns:oc=\"http://owncloud.org/ns\" xmlns:nc=\"http://nextcloud.org/ns\"><d:prop>"
    "<oc:trashbin-original-filename/><nc:trashbin-filename/></d:prop></d:propfind>";

std::string_view local_name(const pugi::xml_node& node) {
  const std::string_view full = node.name();
  const std::size_t colon = full.find(':');
  return colon == std::string_view::npos ? full : full.substr(colon + 1);
}

// The first element below `node` with one of these names, whatever its namespace is called here.
pugi::xml_node below(const pugi::xml_node& node, std::string_view one, std::string_view other) {
  return node.find_node([one, other](const pugi::xml_node& inner) {
    return local_name(inner) == one || local_name(inner) == other;
  });
}

// "/remote.php/dav/trash-bin/admin/4c51%20b/" -> "4c51 b". Never a key for the trash itself, where
// a DELETE would remove everything.
std::string key_of(std::string_view href) {
  while (href.ends_with('/')) href.remove_suffix(1);
  const std::size_t slash = href.rfind('/');
  if (slash == std::string_view::npos) return {};
  const std::string key = percent_decode(std::string(href.substr(slash + 1)));
  return key == "." || key == ".." || key.find('/') != std::string::npos ? std::string() : key;
}

// Retry only on trouble: services without a trash there answer with various statuses.
Judgement judge_any_answer(const HttpResponse& response) {
  if (!response.completed()) return judge_no_answer(response);
  const bool later = response.status == 429 || response.status >= 500;
  return {later ? Outcome::failed : Outcome::ok, later ? status_words(response.status) : ""};
}

// "/remote.php/dav/files/USER/"
std::string files_path_of(const std::string& user, const std::string& files_path) {
  ServiceConfig service;
  service.user = user;
  service.files_path = files_path;
  return webdav_url(service, "");
}

}  // namespace

std::vector<std::string> trash_paths(const ServiceConfig& service) {
  constexpr std::string_view kFiles = "/dav/files/";
  constexpr std::string_view kSpaces = "/dav/spaces/";
  constexpr std::string_view kOldName = "/webdav/";
  std::string files = files_path_of(service.user, service.files_path);
  if (const std::size_t at = files.find(kOldName); at != std::string::npos) {
    const std::string usual = files_path_of(service.user, {});
    files = files.substr(0, at) + usual.substr(usual.find(kFiles));
  }
  const auto owner_at = [&files](std::size_t at) {
    return files.substr(at, files.find('/', at) - at);
  };
  if (const std::size_t at = files.find(kSpaces); at != std::string::npos)
    return {files.substr(0, at) + "/dav/spaces/trash-bin/" + owner_at(at + kSpaces.size())};
  if (const std::size_t at = files.find(kFiles); at != std::string::npos) {
    const std::string dav = files.substr(0, at) + "/dav";
    const std::string owner = owner_at(at + kFiles.size());
    return {dav + "/trash-bin/" + owner, dav + "/trashbin/" + owner + "/trash"};
  }
  return {};
}

std::vector<std::string> find_in_trash(std::string_view multistatus, std::string_view name) {
  pugi::xml_document document;
  if (name.empty() || !document.load_buffer(multistatus.data(), multistatus.size())) return {};
  std::vector<std::string> keys;
  for (const pugi::xml_node& item : document.document_element()) {
    if (local_name(item) != "response") continue;
    const auto was = below(item, "trashbin-original-filename", "trashbin-filename");
    const std::string key = key_of(trim(below(item, "href", "href").text().get()));
    if (was.text().get() == name && !key.empty()) keys.push_back(key);
  }
  return keys;
}

Status purge_from_trash(HttpEngine& http, const ServiceConfig& service, std::string_view name,
                        const RetryLimits& retries, const std::stop_token& stop, const Say& say) {
  for (const std::string& path : trash_paths(service)) {
    ServiceConfig trash = service;
    trash.files_path = path;
    ERNSTFALL_TRY(HttpRequest list, webdav_request(trash, "PROPFIND", ""));
    list.headers = {"Depth: 1", "Content-Type: application/xml"};
    list.body = kTrashQuestion;
    list.max_body_bytes = kMaxListingBytes;
    std::vector<std::string> keys;
    const auto judge_listing = [&](const HttpResponse& response) {
      constexpr int kMultiStatus = 207;
      if (response.status == kMultiStatus) keys = find_in_trash(response.body, name);
      return judge_any_answer(response);
    };
    ERNSTFALL_CHECK(
        ask_until_good(http, {service, std::move(list), judge_listing, "looking into the trash"},
                       retries, stop, say));
    for (const std::string& key : keys) {
      ERNSTFALL_TRY(HttpRequest purge, webdav_request(trash, "DELETE", key));
      int status = 0;
      const auto judge_purge = [&status](const HttpResponse& response) {
        status = response.status;
        return judge_any_answer(response);
      };
      ERNSTFALL_CHECK(ask_until_good(
          http, {service, std::move(purge), judge_purge, "taking the run's files out of the trash"},
          retries, stop, say));
      // 404 and 409: it is gone already.
      if (say && status >= 400 && status != 404 && status != 409)
        say(fmt::format("the run's files stay in the trash of the service: HTTP {}", status));
    }
  }
  return {};
}

}  // namespace ernstfall
