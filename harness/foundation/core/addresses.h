// addresses: takes IP addresses, networks and URLs apart.
#pragma once

#include <string>

namespace ernstfall {

bool is_ip_address(const std::string& text);  // IPv4 or IPv6, without prefix or zone
// `network` is any of its addresses with the prefix: "192.0.2.11/24". False if either is malformed.
bool is_in_network(const std::string& address, const std::string& network);
bool is_private_ipv4(const std::string& address);  // by RFC 1918
// "10.77.0.255" of "10.77.0.0/24". Empty unless this is an IPv4 network by its first address.
std::string broadcast_address(const std::string& network);

// "https://cloud.example.org:8443/" gives "cloud.example.org". Empty if it is no URL.
std::string host_of_url(const std::string& url);

}  // namespace ernstfall
