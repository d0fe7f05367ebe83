// formats: what addresses, URLs and secrets look like in our files.
#include "harness/input/cluster/cluster_keys.h"

namespace ernstfall {
namespace {

// Text before an "@" may be a password, so such a URL is never echoed.
std::string url_problem(std::string_view, const std::string& url) {
  const std::size_t scheme = url.starts_with("https://") ? 8 : url.starts_with("http://") ? 7 : 0;
  const std::string host = url.substr(scheme, url.find_first_of("/?#", scheme) - scheme);
  if (host.find('@') != std::string::npos)
    return "a URL must not hold a user or password; use \"user\" and \"password\"";
  if (scheme > 0 && !host.empty() && host.front() != ':' &&
      url.find_first_of(" \t\r\n\"<>\\") == std::string::npos)
    return {};
  // The path may be a secret, and this error is sent to the recipients under `notify`.
  const std::size_t path = url.find_first_of("/?#", scheme);
  return fmt::format("\"{}{}\" is not a URL; expected https://... or http://...",
                     elide(url.substr(0, path), 80), path == std::string::npos ? "" : "/...");
}

std::string https_problem(std::string_view key, const std::string& url) {
  const std::string problem = url_problem(key, url);
  if (!problem.empty() || url.starts_with("https://")) return problem;
  return "url: expected https://...: without it the secret can be read on the way";
}

std::string libvirt_uri_problem(std::string_view key, const std::string& uri) {
  const std::size_t scheme = uri.find("://");
  const std::size_t host = scheme == std::string::npos ? 0 : scheme + 3;
  const std::string authority = uri.substr(host, uri.find('/', host) - host);
  const std::size_t user_end = authority.rfind('@');
  if (user_end != std::string::npos && authority.find(':') < user_end)
    return fmt::format("{}: a connection URI must not hold a password", key);
  if (scheme != std::string::npos && scheme > 0 && uri.front() != '-' &&
      uri.find_first_of(" \t\r\n") == std::string::npos)
    return {};
  return fmt::format(
      "{}: \"{}\" is no connection URI of libvirt; expected e.g. qemu+ssh://root@host/system", key,
      elide(uri, 80));
}

}  // namespace

yaml::Format address_format() {
  return yaml::like("^[A-Za-z0-9.:_%][A-Za-z0-9.:_%-]*$",
                    " is not an address; expected an IP address or a host name");
}
yaml::Format url_format() {
  return {yaml::text_like("^https?://[^/?#@:\\s][^/?#@\\s]*([/?#]\\S*)?$"), url_problem};
}
yaml::Format https_format() {
  return {yaml::text_like("^https://[^/?#@:\\s][^/?#@\\s]*([/?#]\\S*)?$"), https_problem};
}
yaml::Format libvirt_uri_format() {
  return {yaml::text_like("^[^-\\s:/][^\\s:/]*://[^\\s]*$"), libvirt_uri_problem};
}

void secret_key(yaml::Keys& keys, std::string_view key, SecretRef& secret,
                const yaml::About& about) {
  using Kind = SecretRef::Kind;
  if (keys.given(key) && !keys.yaml(key).IsMap())
    // Never the value itself.
    return keys.refuse(
        key, "a secret must not be in the file; expected {env: VARIABLE} or {file: PATH}");
  const auto visit = [&secret](yaml::Keys& where) {
    std::string variable = secret.kind == Kind::environment ? secret.name : "";
    std::string file = secret.kind == Kind::file ? secret.name : "";
    where.place(secret.place);
    where.text("env", variable, "environment variable that holds it");
    where.path("file", file, "file that holds it, readable by its owner alone (mode 0600 or 0400)");
    where.schema({{"minProperties", 1}, {"maxProperties", 1}});
    if (!where.reading()) return;
    if (variable.empty() == file.empty())
      return where.refuse("a secret needs either \"env\" or \"file\"");
    secret.kind = file.empty() ? Kind::environment : Kind::file;
    secret.name = file.empty() ? variable : file;
  };
  keys.enter(key, about, visit, "a secret");
}

}  // namespace ernstfall
