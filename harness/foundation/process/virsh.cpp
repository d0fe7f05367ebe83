// virsh: how it is called, and what its words mean.
#include "harness/foundation/process/virsh.h"

#include <utility>

#include "harness/foundation/core/text.h"
#include "harness/foundation/process/tool.h"

namespace ernstfall {

Virsh::Virsh(const std::string& uri) : connection_(uri) {
  // Else ssh would ask for a password at our terminal, and wait.
  const bool over_ssh = uri.substr(0, uri.find("://")).find("+ssh") != std::string::npos;
  if (over_ssh && uri.find("no_tty=") == std::string::npos)
    connection_ += std::string(uri.find('?') == std::string::npos ? "?" : "&") + "no_tty=1";
}

Result<std::string> Virsh::run(const Argv& command, Deadline deadline,
                               const std::stop_token& stop) const {
  auto result = run_tool(with_more({"virsh", "--connect", connection_, "--quiet"}, command), {},
                         "libvirt-clients", deadline, stop);
  if (!result && result.error().code == Errc::timeout)
    return fail(Errc::timeout, "{} (virsh {})", result.error().what, command.front());
  ERNSTFALL_CHECK(result);
  if (result->ok()) return std::move(result->out);
  return tool_failure(
      *result,
      {{"failed to get domain", Errc::usage, "there is no such virtual machine"},
       {"Host key verification failed", Errc::host_key, "the host's key is not known"},
       {"Permission denied", Errc::auth, "the host refused our credentials"},
       {"authentication failed", Errc::auth, "the host refused our credentials"},
       {"authentication unavailable", Errc::auth, "the host refused our credentials"},
       {"access denied", Errc::auth, "the host refused our credentials"},
       {"failed to connect to the hypervisor", Errc::unreachable, "the host does not answer"},
       // The folder is made with the first network that has DHCP.
       {"/var/lib/libvirt/dnsmasq/", Errc::io,
        "this libvirt has never started a network; once does it: virsh net-start default"}});
}

Result<bool> Virsh::is_on(const std::string& domain, Deadline deadline,
                          const std::stop_token& stop) const {
  ERNSTFALL_TRY(const std::string out, run({"domstate", "--domain", domain}, deadline, stop));
  const std::string_view state = trim(out);
  if (state == "shut off") return false;
  for (const std::string_view on :
       {"running", "idle", "paused", "in shutdown", "crashed", "pmsuspended"})
    if (state == on) return true;
  return fail(Errc::protocol, "virsh says \"{}\"; expected running or shut off", elide(state, 80));
}

}  // namespace ernstfall
