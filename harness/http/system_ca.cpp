// system_ca: looks at run time, because libcurl knows only the system that built it.
#include "harness/http/system_ca.h"

#include <cstdlib>
#include <filesystem>

namespace ernstfall {

std::string system_ca_file() {
  if (const char* named = std::getenv("SSL_CERT_FILE"); named != nullptr && *named != '\0')
    return named;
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
