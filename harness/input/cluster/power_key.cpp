// power_key: `power` of a node in a cluster file: how its power is switched.
#include <array>

#include "harness/input/cluster/cluster_keys.h"

namespace ernstfall {
namespace {

using yaml::About;
using yaml::Keys;
using yaml::required;
using PowerKind = PowerConfig::Kind;

// In the order of the enum.
constexpr std::array<std::pair<const char*, const char*>, 9> kPowerKinds{{
    {"none", "never switched; faults that need power are refused"},
    {"lab", "the lab machine of the same name"},
    {"command",
     "commands run on this machine; a path like `./power` is looked up next to this file, then in "
     "the current folder"},
    {"libvirt", "a libvirt virtual machine, through `virsh` (package `libvirt-clients`)"},
    {"netcup", "a server at netcup, through the REST API of its Server Control Panel"},
    {"amt", "Intel AMT, through WS-Management with digest authentication"},
    {"redfish", "a management controller (BMC), through Redfish"},
    {"ipmi", "a management controller, with `ipmitool -I lanplus` (package `ipmitool`)"},
    {"docker", "the container of a node with `transport: docker`; off is `docker kill`"},
}};

// `1` means the same as `"1"`.
yaml::Format id(const std::string& pattern, const std::string& complaint) {
  yaml::Format format = yaml::like(pattern, complaint);
  format.schema["type"] = {"string", "integer"};
  return format;
}

// For the HTTP-based kinds.
void certificate_keys(Keys& keys, PowerConfig& power) {
  keys.path("ca", power.ca_file, {"CA certificate file", "the system's"});
  keys.path("pinned_certificate", power.pinned_certificate_file,
            "the only certificate to trust (PEM)");
  if (!power.ca_file.empty())
    keys.refuse("pinned_certificate",
                "pinned_certificate: only without \"ca\": one of them is trusted");
  if (power.url.starts_with("http://"))
    for (const char* key : {"ca", "pinned_certificate"})
      keys.refuse(key, fmt::format("{}: nothing is verified with a url of http://", key));
}

// The kind determines the keys.
void keys_of_kind(Keys& keys, PowerConfig& power) {
  const About user = required("account on the controller");
  const About password = required("the user's password");
  switch (power.kind) {
    case PowerKind::none:
    case PowerKind::docker:
      return;
    case PowerKind::lab:
      return keys.text("lab", power.lab, required("name of the lab"));
    case PowerKind::command:
      keys.command("on", power.on, required("command and its arguments"));
      keys.command("off", power.off, required("the same; off is a power cut"));
      return keys.command(
          "status", power.status,
          required("the same; prints `on` or `off` as its first word, and is polled"));
    case PowerKind::libvirt:
      keys.text("uri", power.uri, libvirt_uri_format(), required("`qemu+ssh://root@HOST/system`"));
      keys.text("domain", power.domain, {yaml::text_like("^[^-]")},
                required("name of the virtual machine"));
      if (power.domain.starts_with('-'))
        keys.refuse("domain", "domain: a name must not begin with \"-\"");
      return;
    case PowerKind::netcup:
      if (!keys.writing()) power.url = "https://www.servercontrolpanel.de";
      keys.text("url", power.url, https_format(), "base URL, without the API path");
      keys.text("server", power.server, id("^[0-9]+$", " is not the number of a server"),
                required("server id"));
      secret_key(keys, "refresh_token", power.secret, required("API refresh token"));
      return certificate_keys(keys, power);
    case PowerKind::amt:
      keys.text("url", power.url, url_format(),
                required("`http://HOST:16992` or `https://HOST:16993`"));
      if (!keys.writing()) power.user = "admin";
      keys.text("user", power.user, "");
      secret_key(keys, "password", power.secret, password);
      return certificate_keys(keys, power);
    case PowerKind::redfish:
      keys.text("url", power.url, https_format(), required("`https://CONTROLLER`"));
      keys.text("system", power.system, id("^[A-Za-z0-9._:-]+$", " is not the id of a system"),
                required("last part of a path below `/redfish/v1/Systems`"));
      keys.text("user", power.user, user);
      secret_key(keys, "password", power.secret, password);
      return certificate_keys(keys, power);
    case PowerKind::ipmi:
      keys.text("host", power.host, address_format(), required("address of the controller"));
      keys.integer("port", power.port, 1, 65535, "");
      keys.integer("cipher_suite", power.cipher_suite, 0, 255, {"", "the controller is asked"});
      keys.text("user", power.user, user);
      return secret_key(keys, "password", power.secret, password);
  }
}

}  // namespace

void power_key(Keys& keys, Node& node) {
  const About about{"how its power is switched", "`kind: none`"};
  if (keys.describing()) {
    OrderedJson kinds = OrderedJson::array();
    for (const auto& [name, help] : kPowerKinds) {
      PowerConfig power;
      power.kind = static_cast<PowerKind>(kinds.size());
      const auto visit = [&, kind = name, meaning = help](Keys& inner) {
        inner.describe("kind", required(meaning), {}, {{"const", kind}});
        keys_of_kind(inner, power);
      };
      kinds.push_back(keys.object(fmt::format("power: {}", name), visit));
    }
    return keys.describe("power", about, {}, {{"oneOf", kinds}});
  }
  if (keys.writing() && node.power.kind == PowerKind::none) return;
  const auto visit = [&power = node.power](Keys& inner) {
    inner.place(power.place);
    const bool is_known = inner.choice("kind", power.kind, power_kind_names(), required(""));
    if (!is_known) return inner.skip_unknown();
    keys_of_kind(inner, power);
  };
  keys.enter("power", about, visit, node.name.empty() ? "" : "power of node " + node.name);
}

std::vector<std::string> power_kind_names() {
  std::vector<std::string> names;
  for (const auto& [name, help] : kPowerKinds) names.emplace_back(name);
  return names;
}

std::string_view power_kind_name(PowerKind kind) {
  return kPowerKinds.at(static_cast<std::size_t>(kind)).first;
}

}  // namespace ernstfall
