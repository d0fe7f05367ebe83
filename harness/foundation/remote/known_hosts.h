// known_hosts: what OpenSSH's known_hosts files say of a host, by the rules of sshd(8).
//
// Sometimes stricter than ssh, never laxer: the ssh client may accept a key that is refused here.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/foundation/core/result.h"

namespace ernstfall {

class KnownHosts {
 public:
  // Reads what concerns the host. A file that cannot be read says nothing.
  KnownHosts(const std::vector<std::string>& files, const std::string& host, int port);

  // Key types that are on file for the host. A server has keys of several types; asking for another
  // one than is on file would look like a stranger.
  std::vector<std::string> types() const;

  // A key that the host showed, as SSH sends it. Errc::host_key when it is revoked, differs from the
  // one on file, or is not there.
  Status check(std::string_view key) const;

 private:
  enum class Marker { none, revoked, cert_authority };
  struct Entry {
    Marker marker;
    std::string type;
    std::string key;
    std::string place;   // "/root/.ssh/known_hosts:3"
    bool for_this_port;  // by [host]:port; else by the name alone
  };
  void read(const std::string& file, const std::string& text);
  bool decides(const Entry& entry) const;

  const std::string host_;
  const int port_;
  const std::string hint_;
  std::vector<Entry> entries_;
};

// Whether the first field of a line in known_hosts means `host`, which is in small letters.
bool names_host(std::string_view names, std::string_view host);

// Tells the user how to add an unknown host key.
std::string keyscan_hint(const std::string& host, int port, const std::string& known_hosts_file);

}  // namespace ernstfall
