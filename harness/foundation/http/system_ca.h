// system_ca: finds the system's trusted certificates, which each distribution keeps elsewhere.
#pragma once

#include <string>

namespace ernstfall {

// $SSL_CERT_FILE, else the first known bundle; empty if there is none.
std::string system_ca_file();

}  // namespace ernstfall
