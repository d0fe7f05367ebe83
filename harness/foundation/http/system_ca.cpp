// system_ca: looks at run time, because libcurl knows only the system that built it.
#include "harness/foundation/http/system_ca.h"

#include <filesystem>

#include "harness/foundation/core/environment.h"

namespace ernstfall {

std::string system_ca_file() {
  if (std::string named = environment_value("SSL_CERT_FILE"); !named.empty()) return named;
  std::error_code ec;
  for (const char* bundle : {
           "/etc/ssl/certs/ca-certificates.crt",                 // Debian, Ubuntu, Arch
           "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",  // Fedora, RHEL
           "/etc/ssl/ca-bundle.pem",                             // openSUSE
           "/etc/ssl/cert.pem",
       })
    if (std::filesystem::is_regular_file(bundle, ec)) return bundle;
  return {};
}

}  // namespace ernstfall
