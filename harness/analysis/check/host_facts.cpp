// host_facts: what host.sh says.
#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>

#include "harness/analysis/check/mount_facts.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

// "md0 : active raid1 sdb1[1] sda1[0]", and below it "[2/1] [U_]".
std::vector<std::string> parse_raids(const std::string& text) {
  std::vector<std::string> degraded;
  std::string name;
  for (const std::string& line : split(text, '\n')) {
    if (const std::size_t colon = line.find(" : "); colon != std::string::npos && line[0] != ' ')
      name = line.substr(0, colon);
    const std::size_t state = line.rfind("] [");
    if (state != std::string::npos && line.find('_', state) != std::string::npos)
      degraded.push_back(name + " " + line.substr(state + 2));
  }
  return degraded;
}

// "230/1024": how much of what there is, in percent.
double share_used(const std::string& text) {
  const double all = std::strtod(text.c_str() + std::min(text.find('/') + 1, text.size()), nullptr);
  return all > 0 ? 100 * std::strtod(text.c_str(), nullptr) / all : 100;
}

// "vg0-pool-tpool: 0 98304 thin-pool 1 115/1024 720/768 - rw ...": metadata, then data. One that has failed says so instead.
Result<std::vector<ThinPoolFacts>> parse_pools(const std::vector<std::string>& lines) {
  std::vector<ThinPoolFacts> pools;
  for (const std::string& line : lines) {
    const auto words = words_of(line);
    if (line == "No devices found") continue;
    if (words.size() < 5) return fail(Errc::protocol, "dmsetup says {}", elide(line, 80));
    std::string name = words[0].substr(0, words[0].find(':'));
    if (name.ends_with("-tpool")) name.resize(name.size() - 6);
    pools.push_back(
        {name, words.size() < 7 ? 100 : std::max(share_used(words[5]), share_used(words[6]))});
  }
  return pools;
}

// 'Unattended-Upgrade::Automatic-Reboot "true";'
std::string parse_automatic_reboot(const std::string& text) {
  bool reboots = false;
  std::string time = "now";
  for (const std::string& line : split(text, '\n')) {
    const std::vector<std::string> parts = split(line, '"');
    if (parts.size() < 2) continue;
    if (parts[0] == "Unattended-Upgrade::Automatic-Reboot ")
      reboots = parts[1] == "true" || parts[1] == "1" || parts[1] == "yes";
    if (parts[0] == "Unattended-Upgrade::Automatic-Reboot-Time ") time = parts[1];
  }
  return reboots ? time : "";
}

// "Mar 12 15:13:47 2035 GMT", as openssl has it; "2035-03-12 15:13:47.000000000 +0100", as ls.
std::optional<double> parse_date(const std::vector<std::string>& words) {
  if (words.size() == 5) {
    constexpr std::string_view kMonths = "JanFebMarAprMayJunJulAugSepOctNovDec";
    const std::size_t month = kMonths.find(words[0]);
    if (words[0].size() != 3 || month == std::string_view::npos || month % 3 != 0 ||
        words[4] != "GMT")
      return std::nullopt;
    return parse_utc(fmt::format("{}-{:02}-{}T{}Z", words[3], month / 3 + 1, words[1], words[2]));
  }
  if (words.size() != 3 || words[2].size() != 5) return std::nullopt;
  const auto local = parse_utc(words[0] + "T" + words[1] + "Z");
  if (!local) return std::nullopt;
  const long zone = std::strtol(words[2].c_str(), nullptr, 10);  // +0530
  const auto zone_s = zone / 100 * 3600 + zone % 100 * 60;
  return *local - static_cast<double>(zone_s);
}

// "1766741820.123456789"; a `date` that does not know %N prints the seconds all the same.
Result<double> parse_clock(const std::string& text) {
  constexpr double kYear10000 = 253'402'300'800;
  char* end = nullptr;
  const double seconds = std::strtod(text.c_str(), &end);
  if (end != text.c_str() && seconds >= 0 && seconds < kYear10000) return seconds;
  return fail(Errc::protocol, "no time of day: {}", elide(trim(text), 80));
}

int whole_days(double seconds) {
  return static_cast<int>(std::floor(seconds / 86'400));
}

// "client-kubelet.crt Mar 12 15:13:47 2035 GMT"
std::vector<ExpiryFacts> parse_expiries(const std::vector<std::string>& lines, double now) {
  std::vector<ExpiryFacts> expiries;
  for (const std::string& line : lines) {
    std::vector<std::string> words = words_of(line);
    ExpiryFacts one{words.front(), std::nullopt};
    words.erase(words.begin());
    if (const auto end = parse_date(words)) one.days = whole_days(*end - now);
    expiries.push_back(std::move(one));
  }
  return expiries;
}

Result<std::string> parse_snapshot(const std::string& text, double now) {
  const std::string made(trim(text));
  if (made == "no etcd") return fail(Errc::unsupported, "there is no etcd here");
  if (made == "never") return made;
  const auto date = parse_date(words_of(made));
  if (!date) return fail(Errc::protocol, "no date of a snapshot: {}", elide(made, 80));
  return std::to_string(std::max(0, whole_days(now - *date)));
}

std::map<std::string, std::string> parse_units(const std::vector<std::string>& lines) {
  std::map<std::string, std::string> states;
  for (const std::string& line : lines)
    if (const auto words = words_of(line); words.size() == 2) states[words[0]] = words[1];
  return states;
}

// "0 1 Qdevice" among the members. One that does not vote is "0 0 Qdevice (votes 1)", or missing.
bool parse_third_vote(const std::vector<std::string>& lines) {
  // With the algorithm lms a lost witness's vote is still listed, until the moment it is needed.
  for (const std::string& line : lines)
    if (line.starts_with("State:") && !line.ends_with("Connected")) return false;
  return std::ranges::any_of(lines, [](const std::string& line) {
    const std::vector<std::string> words = words_of(line);
    return words.size() > 2 && words[2] == "Qdevice" && parse_number<int>(words[1]) > 0;
  });
}

}  // namespace

bool HostFacts::has_flush_proxy() const {
  return ha_units && ha_units->contains("flush-proxy.service");
}

bool HostFacts::shares_its_kernel() const {
  constexpr std::array<std::string_view, 10> kShared{
      "uml",    "lxc",    "lxc-libvirt", "systemd-nspawn", "docker",
      "podman", "openvz", "wsl",         "proot",          "container-other"};
  return virtualization && contains(kShared, *virtualization);
}

HostFacts host_facts(const std::string& node, Answers answers, AskedAt asked) {
  answers.must_have({"clock", "kernel", "virtualization", "mounts", "space", "inodes", "fstab",
                     "failed-units", "ext4-errors", "ours", "panic", "memory-errors", "watchdogs",
                     "journal", "reboot-required", "time-sync", "boot-flaws"});
  const auto word = [&answers](const std::string& section) {
    return read_answer(answers, section,
                       [](const std::string& text) { return std::string(trim(text)); });
  };
  HostFacts host;
  host.node = node;
  host.answered = answers.whole();
  const Result<double> clock = answers.text("clock").and_then(parse_clock);
  host.clock = clock.map([asked](double there) {
    return NodeClockFacts{there - asked.to_s, there - asked.from_s};
  });
  host.drbd_resources = answers.text("drbd-resources").and_then(parse_events2_resources);
  host.kernel = word("kernel");
  host.virtualization = word("virtualization");
  host.time_synchronized = read_answer(answers, "time-sync",
                                       [](const std::string& text) { return trim(text) == "yes"; });
  host.mounts = answers.lines("mounts").map([](const auto& lines) {
    std::vector<MountFacts> mounts;
    for (const std::string& line : lines)
      if (auto mount = parse_mount(line)) mounts.push_back(std::move(*mount));
    return mounts;
  });
  host.space = parse_space(answers.lines("space"), host.mounts);
  host.inodes = parse_space(answers.lines("inodes"), host.mounts);
  host.fstab = answers.lines("fstab");
  host.on_drbd = answers.lines("on-drbd").map(parse_on_drbd);
  host.perhaps_astray = answers.lines("perhaps-astray");
  const auto unit_names = [](const auto& lines) {
    std::vector<std::string> units;
    for (const std::string& line : lines) units.push_back(line.substr(0, line.find(' ')));
    return units;
  };
  host.failed_units = answers.lines("failed-units").map(unit_names);
  host.running_units = answers.lines("running-units").map(unit_names);
  host.ext4_errors = answers.lines("ext4-errors");
  host.ours = answers.lines("ours");
  host.panic = word("panic");
  host.memory_errors = answers.lines("memory-errors");
  host.watchdogs = answers.lines("watchdogs");
  host.journal_kept =
      read_answer(answers, "journal", [](const std::string& text) { return trim(text) == "kept"; });
  host.reboot_required = read_answer(answers, "reboot-required",
                                     [](const std::string& text) { return trim(text) == "yes"; });
  host.degraded_raids = read_answer(answers, "raid", parse_raids);
  host.dying_disks = answers.lines("dying-disks");
  host.thin_pools = answers.lines("thin-pools").and_then(parse_pools);
  host.automatic_reboot = read_answer(answers, "automatic-reboot", parse_automatic_reboot);
  host.kubernetes = word("kubernetes");
  // By the node's own clock, as Kubernetes judges them.
  const auto expiries = [&](const std::string& section) {
    return answers.lines(section).and_then([&](const auto& lines) {
      return clock.map([&](double now) { return parse_expiries(lines, now); });
    });
  };
  host.certificates = expiries("certificates");
  host.ingress_certificate = expiries("ingress-certificate");
  host.ha_units = answers.lines("ha-units").map(parse_units);
  host.corosync = answers.lines("corosync");
  host.has_third_vote = answers.lines("votes").map(parse_third_vote);
  host.ha_holds = answers.lines("ha-holds");
  host.second_ingress = word("second-ingress");
  host.route_keeper = word("route-keeper");
  host.node_dns = word("node-dns");
  host.containers = read_containers(answers);
  host.boot_flaws = answers.lines("boot-flaws");
  host.locked_disks = answers.lines("locked-disks");
  host.disabled_units = answers.lines("disabled-units");
  host.disabled_service = answers.lines("disabled-service");
  host.stopped_service = answers.lines("stopped-service");
  host.old_steps = answers.lines("old-steps");
  host.steps = step_findings(answers);
  host.off_volume = answers.lines("off-volume");
  const auto age = [&clock](const std::string& text) {
    return clock.and_then([&](double now) { return parse_snapshot(text, now); });
  };
  host.etcd_snapshot = answers.text("etcd-snapshot").and_then(age);
  host.datastore_backup = answers.text("datastore-backup").and_then(age);
  return host;
}

}  // namespace ernstfall
