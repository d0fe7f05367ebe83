// ssh_settings: libssh2 gets what it does as ssh does it; all else is left to the ssh client.
#include "harness/foundation/remote/ssh_settings.h"

#include <libssh2.h>
#include <pwd.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/remote/ssh_config.h"
#include "harness/foundation/remote/ssh_key_file.h"

namespace ernstfall {
namespace {

constexpr int kSshPort = 22;
constexpr int kRsaSha2Version = 0x010b00;

std::string home() {
  const char* home = std::getenv("HOME");
  return home != nullptr ? home : "/root";
}

// ssh itself takes the home folder of the account, whatever HOME says.
std::string expand_home(const std::string& path) {
  if (!path.starts_with("~/")) return path;
  const passwd* account = ::getpwuid(::getuid());
  return (account != nullptr ? account->pw_dir : home()) + path.substr(1);
}

std::string usual_known_hosts() {
  return home() + "/.ssh/known_hosts";
}

void append(Argv& argv, const Argv& more) {
  argv.insert(argv.end(), more.begin(), more.end());
}

// What a key needs that libssh2 cannot do; empty: nothing.
std::string beyond_libssh2(const std::string& path, const SshKeyInfo& key) {
  if (::access((path + "-cert.pub").c_str(), F_OK) == 0) return "a certificate of the key";
  if (key.type.starts_with("sk-")) return "a key on a security token";
  if (key.type == "ssh-rsa" && !libssh2_signs_rsa()) return "an RSA key";
  return {};
}

SshKeyInfo key_info(const std::string& path) {
  return classify_private_key(read_file(path, 64U << 10U).value_or(std::string()));
}

std::string needs_agent(const std::string& path) {
  return fmt::format("the private key {} has a passphrase, which nobody is asked for: ssh-add {}",
                     path, shell_quote_word(path));
}

bool says_all(const SshAccess& access) {
  return !access.identity_file.empty() && access.ssh_config_file.empty() &&
         access.transport != Transport::openssh;
}

SshSettings as_it_says(const SshAccess& access) {
  SshSettings settings{.access = access, .by = access.transport};
  SshAccess& full = settings.access;
  if (full.port == 0) full.port = kSshPort;
  if (full.user.empty()) full.user = "root";
  if (full.known_hosts_file.empty()) full.known_hosts_file = usual_known_hosts();
  settings.identities = {full.identity_file};
  settings.known_hosts = {full.known_hosts_file, "/etc/ssh/ssh_known_hosts",
                          "/etc/ssh/ssh_known_hosts2"};
  const SshKeyInfo key = key_info(full.identity_file);
  settings.only_openssh =
      key.encrypted ? "a key with a passphrase" : beyond_libssh2(full.identity_file, key);
  if (key.encrypted) settings.unusable_key = needs_agent(full.identity_file);
  settings.client = {"-F", "none"};
  append(settings.client, ssh_options(full));
  append(settings.client, {"--", full.host});
  return settings;
}

// What else the user's ssh_config wants for this host.
std::string beyond_libssh2(const SshConfig& config) {
  for (const char* key :
       {"proxyjump", "proxycommand", "hostkeyalias", "knownhostscommand", "revokedhostkeys",
        "bindaddress", "bindinterface", "certificatefile", "identityagent", "pkcs11provider"})
    if (!config.value(key).empty()) return key;
  const std::string methods = config.value("preferredauthentications");
  if (!methods.empty() && methods.find("publickey") == std::string::npos)
    return "preferredauthentications";
  const std::string keys = config.value("pubkeyauthentication");
  if (keys == "no" || keys == "false") return "pubkeyauthentication";
  for (const auto& [key, usual] :
       {std::pair("addressfamily", "any"), std::pair("checkhostip", "no"),
        std::pair("requiredrsasize", "1024")})
    if (const std::string value = config.value(key); !value.empty() && value != usual) return key;
  return {};
}

// Keys that need no question, as far as they come before one that only OpenSSH can use. What the
// agent holds comes before all files. Returns what libssh2 cannot do.
std::string choose_keys(const SshConfig& config, SshSettings& settings) {
  const std::string& given = settings.access.identity_file;
  std::vector<std::string>& chosen = settings.identities;
  std::vector<std::string> in_agent = keys_of_agent();
  std::vector<std::string> named;
  for (const std::string& file :
       given.empty() ? config.values("identityfile") : std::vector<std::string>{given}) {
    const std::string path = expand_home(file);
    if (path.find_first_of("%$") != std::string::npos) return "identityfile " + file;
    const auto words = split(read_file(path + ".pub", 64U << 10U).value_or(std::string()), ' ');
    if (words.size() > 1) named.push_back(words[1]);
    const SshKeyInfo key = key_info(path);
    const Status readable = check_private_key_file(path);
    if (!readable || key.encrypted) {
      if (settings.unusable_key.empty() && !key.type.empty())
        settings.unusable_key = readable ? needs_agent(path) : to_string(readable.error());
      continue;
    }
    if (std::string why = beyond_libssh2(path, key); !why.empty()) {
      if (chosen.empty()) return why;
      break;
    }
    chosen.push_back(path);
    if (words.size() > 1) std::erase(in_agent, words[1]);
  }
  if (!given.empty() || config.value("identitiesonly") == "yes")
    std::erase_if(in_agent, [&named](const std::string& key) { return !contains(named, key); });
  if (!in_agent.empty()) return "the ssh-agent";
  return chosen.empty() ? "no key without a passphrase" : std::string();
}

Result<SshSettings> as_ssh_says(const SshAccess& access) {
  SshSettings settings{.access = access, .by = access.transport};
  settings.client = ssh_options(access);
  append(settings.client, {"--", access.host});
  ERNSTFALL_TRY(const SshConfig config, SshConfig::ask(settings.client));
  SshAccess& full = settings.access;
  full.host = config.value("hostname");
  full.port = parse_number<int>(config.value("port")).value_or(0);
  full.user = config.value("user");
  if (full.host.empty() || full.port == 0 || full.user.empty())
    return fail(Errc::protocol, "`ssh -G {}` names no host, port and user", access.host);
  settings.jump = config.value("proxyjump") + config.value("proxycommand");
  settings.only_openssh = beyond_libssh2(config);
  if (settings.only_openssh.empty()) settings.only_openssh = choose_keys(config, settings);
  const std::string& given = access.known_hosts_file;
  if (!given.empty()) settings.known_hosts.push_back(given);
  for (const char* key : {"userknownhostsfile", "globalknownhostsfile"})
    for (const std::string& file : split(config.value(key), ' ')) {
      if (file.empty() || (!given.empty() && key[0] == 'u')) continue;
      // A blank in a file's name looks like the end of it here.
      if (file.front() != '/' && settings.only_openssh.empty()) settings.only_openssh = key;
      settings.known_hosts.push_back(file);
    }
  const auto names = [&config](const char* key) {
    std::vector<std::string> all = split(config.value(key), ',');
    std::erase(all, "");
    return all;
  };
  settings.allowed = {names("kexalgorithms"), names("hostkeyalgorithms"), names("ciphers"),
                      names("macs")};
  const std::string strictness = config.value("stricthostkeychecking");
  settings.strict = access.transport == Transport::openssh || !access.known_hosts_file.empty() ||
                    (strictness != "false" && strictness != "accept-new");
  std::error_code ignored;
  if (const std::string master = config.value("controlpath");
      !master.empty() && std::filesystem::is_socket(master, ignored))
    settings.master = master;
  return settings;
}

}  // namespace

bool libssh2_signs_rsa() {
  return libssh2_version(kRsaSha2Version) != nullptr;
}

Result<SshSettings> ssh_settings(const SshAccess& access) {
  if (says_all(access)) {
    SshSettings settings = as_it_says(access);
    if (access.transport == Transport::automatic && !settings.only_openssh.empty())
      settings.by = Transport::openssh;
    return settings;
  }
  ERNSTFALL_TRY(SshSettings settings, as_ssh_says(access));
  if (settings.only_openssh.empty()) return settings;
  if (access.transport == Transport::libssh2)
    return fail(Errc::usage,
                "libssh2 cannot do what ssh would use here ({}); leave out `transport`",
                settings.only_openssh);
  settings.by = Transport::openssh;
  return settings;
}

std::optional<SshAccess> said_in_full(const SshAccess& access) {
  if (says_all(access)) return access;
  const auto settings = as_ssh_says(access);
  if (!settings || !settings->only_openssh.empty() || !settings->strict) return std::nullopt;
  SshAccess full = settings->access;
  full.transport = Transport::automatic;
  full.identity_file = settings->identities.front();
  full.ssh_config_file.clear();
  if (full.known_hosts_file.empty() && settings->known_hosts.front() != usual_known_hosts())
    full.known_hosts_file = settings->known_hosts.front();
  return full;
}

// The user's own words win, and ssh takes the first of several.
Argv ssh_options(const SshAccess& access) {
  Argv argv;
  if (!access.ssh_config_file.empty()) append(argv, {"-F", access.ssh_config_file});
  if (access.port != 0) append(argv, {"-p", std::to_string(access.port)});
  if (!access.user.empty()) append(argv, {"-l", access.user});
  if (!access.identity_file.empty())
    append(argv, {"-i", access.identity_file, "-o", "IdentitiesOnly=yes"});
  // In ssh_config, "%" and blanks would mean something else.
  const std::string quoted = "\"" + replace_all(access.known_hosts_file, "%", "%%") + "\"";
  if (!access.known_hosts_file.empty()) append(argv, {"-o", "UserKnownHostsFile=" + quoted});
  return argv;
}

int ssh_port(const SshAccess& access) {
  const auto settings = ssh_settings(access);
  return settings ? settings->access.port : access.port == 0 ? kSshPort : access.port;
}

std::string ssh_place(const SshAccess& access) {
  if (access.transport == Transport::docker) return "container " + access.host;
  const auto settings = ssh_settings(access);
  const SshAccess& full = settings ? settings->access : access;
  return fmt::format("{}:{}{}{}", full.host, ssh_port(access),
                     settings && !settings->jump.empty() ? " by way of " : "",
                     settings ? settings->jump : "");
}

}  // namespace ernstfall
