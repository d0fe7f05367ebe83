// identity: creates keys, certificates and passwords with ssh-keygen and openssl.
#include "lab/identity.h"

#include <random>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/process/process.h"
#include "lab/bmc.h"

namespace ernstfall {

namespace {

namespace fs = std::filesystem;

// Uses a temporary name so that an interruption leaves no partial key.
Status ssh_key(const LabStore& store, const std::string& name, const std::stop_token& stop) {
  if (file_exists(store.file(name))) return {};
  const std::string temporary = store.file(name + ".new");
  std::error_code ec;
  fs::remove(temporary, ec);
  ERNSTFALL_CHECK(run_briefly(
      {{"ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "ernstfall-lab", "-f", temporary}},
      stop));
  ERNSTFALL_CHECK(keep_file(temporary + ".pub", store.file(name + ".pub")));
  return keep_file(temporary, store.file(name));
}

Status certificates(const LabStore& store, const Topology& topology, const std::stop_token& stop) {
  if (file_exists(store.file("server.pem"))) return {};
  const Argv common{
      "openssl", "req",   "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
      "-nodes",  "-days", "3650"};
  const Argv ca =
      with_more(common, {"-subj", "/CN=ernstfall lab " + topology.name, "-keyout", "ca.key", "-out",
                         "ca.pem", "-addext", "keyUsage=critical,keyCertSign"});
  ERNSTFALL_CHECK(run_briefly({.argv = ca, .working_folder = store.folder()}, stop));
  std::string names = "subjectAltName=DNS:" + topology.service_name;
  for (const LabNode& node : topology.nodes) names += ",DNS:" + node.name + ",IP:" + node.address;
  if (!topology.service_address.empty()) names += ",IP:" + topology.service_address;
  const Argv server = with_more(
      common, {"-CA", "ca.pem", "-CAkey", "ca.key", "-subj", "/CN=" + topology.service_name,
               "-addext", names, "-addext", "basicConstraints=critical,CA:FALSE", "-keyout",
               "server.key", "-out", "server.pem.new"});
  ERNSTFALL_CHECK(run_briefly({.argv = server, .working_folder = store.folder()}, stop));
  return keep_file(store.file("server.pem.new"), store.file("server.pem"));
}

std::string new_secret(std::size_t length) {
  std::random_device random;
  std::string bytes;
  for (int i = 0; i < 8; ++i) bytes += std::to_string(random());
  return sha256_hex(bytes).substr(0, length);
}

Status password(const LabStore& store, const Topology& topology, const std::stop_token& stop) {
  if (file_exists(store.file("htpasswd"))) return {};
  const std::string secret = new_secret(32);
  ERNSTFALL_CHECK(write_file_atomic(store.file("password"), secret + "\n", 0600));
  ERNSTFALL_TRY(const std::string hash,
                run_process_ok({{"openssl", "passwd", "-apr1", "-stdin"}, secret + "\n"},
                               Deadline::after(std::chrono::seconds(20)), stop));
  return write_file_atomic(store.file("htpasswd"),
                           topology.service_user + ":" + std::string(trim(hash)) + "\n", 0600);
}

// OpenCloud keeps the cost of a hash that it is given. Its own accounts log in for each request too.
Status opencloud_passwords(const LabStore& store, const Topology& topology,
                           const std::stop_token& stop) {
  if (file_exists(store.file(kOpenCloudPasswordsFile))) return {};
  ERNSTFALL_TRY(const std::string line, read_file(store.file("password")));
  const std::string secret(trim(line));
  std::string settings = "IDM_ADMIN_PASSWORD=" + secret + "\n";
  if (topology.cheap_hash) {
    ERNSTFALL_TRY(
        const std::string hash,
        run_process_ok({{"argon2", new_secret(16), "-id", "-t", "1", "-m", "3", "-e"}, secret},
                       Deadline::after(std::chrono::seconds(20)), stop));
    settings = "OC_LDAP_BIND_PASSWORD=" + secret + "\n";
    for (const char* account : {"ADMIN", "SVC", "REVASVC", "IDPSVC"})
      settings += fmt::format("IDM_{}_PASSWORD='{}'\n", account, trim(hash));
  }
  return write_file_atomic(store.file(kOpenCloudPasswordsFile), settings, 0600);
}

Status known_hosts(const LabStore& store, const Topology& topology) {
  std::string lines;
  for (const LabNode& node : topology.nodes) {
    ERNSTFALL_TRY(const std::string key, read_file(store.node_file(node.name, "hostkey.pub")));
    const std::vector<std::string> words = split(trim(key), ' ');
    lines += fmt::format("{},{} {} {}\n", node.name, node.address, words.at(0), words.at(1));
  }
  return write_file_atomic(store.file("known_hosts"), lines);
}

}  // namespace

Status make_secret(const LabStore& store, const std::string& name, std::size_t length) {
  if (file_exists(store.file(name))) return {};
  return write_file_atomic(store.file(name), new_secret(length) + "\n", 0600);
}

Status make_secrets(const LabStore& store, const Topology& topology, const std::stop_token& stop) {
  ERNSTFALL_CHECK(ssh_key(store, "id", stop));
  for (const LabNode& node : topology.nodes)
    ERNSTFALL_CHECK(ssh_key(store, node.name + ".hostkey", stop));
  ERNSTFALL_CHECK(known_hosts(store, topology));
  constexpr std::size_t kIpmiTakes = 16;
  if (topology.has_bmc()) ERNSTFALL_CHECK(make_secret(store, kBmcPasswordFile, kIpmiTakes));
  if (topology.k3s) ERNSTFALL_CHECK(make_secret(store, kK3sTokenFile, 32));
  if (topology.service_name.empty()) return {};
  ERNSTFALL_CHECK(certificates(store, topology, stop));
  ERNSTFALL_CHECK(password(store, topology, stop));
  return topology.runs_opencloud ? opencloud_passwords(store, topology, stop) : Status();
}

}  // namespace ernstfall
