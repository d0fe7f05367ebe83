// lines: the devices of a line, and the process between them.
#include "lab/lines/lines.h"

#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <thread>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/process/process.h"
#include "lab/lab.h"
#include "lab/lines/line_queue.h"

namespace ernstfall {
namespace {

// A busy line moves its frames in batches: waking for each one would cost the nodes their processor.
constexpr Nanos kLineTick = std::chrono::microseconds(500);
constexpr int kFramesPerTick = 1000;

// By number, because a device's name has at most 15 characters.
std::string site_device(const char* kind, const Topology& topology, const LabSite& site) {
  return fmt::format("{}{}", kind, &site - topology.sites.data());
}

Result<Fd> open_tap(const std::string& name) {
  Fd tap(::open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC));
  ifreq request{};
  request.ifr_flags = IFF_TAP | IFF_NO_PI;
  name.copy(request.ifr_name, IFNAMSIZ - 1);
  if (!tap.valid() || ::ioctl(tap.get(), TUNSETIFF, &request) != 0)
    return tl::unexpected(errno_error(name, "cannot open this end of the link"));
  return tap;
}

Status move_frames(const Fd& from, LineQueue& lane, const Fd& to, Nanos now) {
  std::array<char, 2048> frame{};  // these taps have no offloads, so no frame exceeds the MTU
  for (int i = 0; i < kFramesPerTick; ++i) {
    const ssize_t size = ::read(from.get(), frame.data(), frame.size());
    if (size < 0 && errno == EAGAIN) break;
    if (size < 0) return tl::unexpected(errno_error("the link", "cannot read"));
    lane.send({frame.data(), static_cast<std::size_t>(size)}, now);
  }
  // A tap that is down loses the frame, as a pulled cable does.
  while (const auto arrived = lane.receive(now))
    if (::write(to.get(), arrived->data(), arrived->size()) < 0) break;
  return {};
}

Status start_line(const LabStore& store, const LabSite& site, const std::stop_token& stop) {
  const std::string process = site.name + ".line";
  if (store.process(process)) return {};
  const std::filesystem::path log = store.file(process + ".log");
  ProcessSpec spec;
  spec.argv = {own_program().string(), "lab", "line", site.name, "--lab", store.name()};
  spec.extra_env = {{kLabMark, store.folder().string()}};
  ERNSTFALL_CHECK(write_file_atomic(log, ""));
  ERNSTFALL_TRY(const int pid, spawn_detached(spec, log.string()));
  const ProcessId started{pid, process_start_ticks(pid).value_or(0)};
  const Deadline deadline = Deadline::after(std::chrono::seconds(30));
  // It records itself once it is ready.
  poll_until(deadline, Millis(10), stop,
             [&] { return store.process(process) || !started.alive(); });
  if (store.process(process)) return {};
  if (stop.stop_requested()) return fail(Errc::cancelled, "stopped");
  return fail(Errc::unsupported, "the link to site {} does not start: {}", site.name,
              trim(read_file(log).value_or("")));
}

}  // namespace

std::string bridge_name(const Topology& topology, std::string_view node) {
  const LabSite* site = topology.site_of(node);
  return site == nullptr ? "lab0" : site_device("site", topology, *site);
}

std::string line_commands(const Topology& topology) {
  std::string commands;
  for (const LabSite& site : topology.sites)
    commands += fmt::format(
        "link add {0} type bridge forward_delay 0\n"
        // Else this bridge would answer for the host's address, in front of the line.
        "link set {0} arp off up\n"
        "tuntap add dev {1} mode tap\nlink set {1} master lab0 up\n"
        "tuntap add dev {2} mode tap\nlink set {2} master {0} up\n",
        site_device("site", topology, site), site_device("near", topology, site),
        site_device("far", topology, site));
  return commands;
}

Status ensure_lines(const LabStore& store, const Topology& topology, const std::stop_token& stop) {
  for (const LabSite& site : topology.sites) ERNSTFALL_CHECK(start_line(store, site, stop));
  return {};
}

Status carry_line(const std::string& lab, const std::string& site_name) {
  ERNSTFALL_TRY(const LabStore store, LabStore::open(lab));
  ERNSTFALL_TRY(const Topology topology, store.topology());
  const LabSite* site = find_by(topology.sites, &LabSite::name, site_name);
  if (site == nullptr) return fail(Errc::usage, "lab {} has no site \"{}\"", lab, site_name);
  // A real line does not slow down when the nodes are busy. Only root may ask for this.
  ::setpriority(PRIO_PROCESS, 0, -15);
  ERNSTFALL_CHECK(enter_lab_namespace(lab));
  ERNSTFALL_TRY(const Fd near, open_tap(site_device("near", topology, *site)));
  ERNSTFALL_TRY(const Fd far, open_tap(site_device("far", topology, *site)));
  ERNSTFALL_CHECK(store.remember_process(site->name + ".line", ::getpid()));
  std::random_device seed;
  LineQueue in({site->round_trip / 2, site->in_bits_per_s, site->loss_percent}, seed());
  LineQueue out({site->round_trip / 2, site->out_bits_per_s, site->loss_percent}, seed());
  const RunClock clock;
  while (true) {
    std::array<pollfd, 2> ends{{{near.get(), POLLIN, 0}, {far.get(), POLLIN, 0}}};
    if (in.empty() && out.empty())
      ::poll(ends.data(), ends.size(), -1);
    else
      std::this_thread::sleep_for(kLineTick);
    ERNSTFALL_CHECK(move_frames(near, in, far, Nanos(clock.now())));
    ERNSTFALL_CHECK(move_frames(far, out, near, Nanos(clock.now())));
  }
}

}  // namespace ernstfall
