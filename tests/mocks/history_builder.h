// history_builder: builds a history record by record, in the form in which a run records it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <ctime>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "harness/foundation/history/history.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall::mocks {

constexpr TimeNs seconds_ns(double s) {
  return static_cast<TimeNs>(s * 1e9);
}

// Appends records to a History in memory.
class HistoryBuilder {
 public:
  explicit HistoryBuilder(std::string run_id = "20261123T031205Z-kill-prod") {
    history.header.run_id = std::move(run_id);
    history.header.wall_base_unix_ns = 1'795'403'525'123'000'000;  // 2026-11-23T03:12:05.123Z
  }

  SourceId source(const std::string& kind, const std::string& node = "", double rate_hz = 0,
                  double timeout_s = 0) {
    const std::string name = node.empty() ? kind : kind + "@" + node;
    for (const Source& known : history.sources)
      if (known.name == name) return known.id;
    Source added;
    added.id = static_cast<SourceId>(history.sources.size());
    added.name = name;
    added.kind = kind;
    added.node = node;
    added.period_ns = rate_hz > 0 ? seconds_ns(1.0 / rate_hz) : 0;
    added.timeout_ns = seconds_ns(timeout_s);
    history.sources.push_back(added);
    return added.id;
  }

  void sample(SourceId id, TimeNs scheduled, TimeNs duration, Outcome outcome,
              std::int32_t code = 0, std::string detail = "") {
    history.samples.push_back(
        {id, scheduled, scheduled, scheduled + duration, outcome, code, std::move(detail)});
  }
  void event(SourceId id, double at_s, std::string_view kind, std::string text = "{}") {
    history.events.push_back({id, seconds_ns(at_s), std::string(kind), std::move(text)});
  }
  void run_event(double at_s, std::string_view kind, std::string text = "{}") {
    event(source("run"), at_s, kind, std::move(text));
  }
  void ledger(std::uint64_t seq, LedgerStep step, double at_s, std::int32_t code = 0) {
    history.ledger.push_back({source("ledger.webdav"), seq, step, seconds_ns(at_s), code, ""});
  }

  // What a node's clock says: by default the right time. On the axis, in ns; node's minus ours.
  std::map<std::string, std::function<std::int64_t(TimeNs)>> clocks;
  double lag_s = 0.003;        // from a node's stamp to its arrival
  double question_s = 0.04;    // from a question to its answer; the stamp is made in the middle
  bool stamped_polls = false;  // polls carry the node's time, and have samples

  std::int64_t node_unix_ns(const std::string& node, double at_s) const {
    const TimeNs at = seconds_ns(at_s);
    const auto clock = clocks.find(node);
    return history.header.wall_base_unix_ns + at + (clock == clocks.end() ? 0 : clock->second(at));
  }
  std::string stamp(const std::string& node, double at_s) const {
    const std::int64_t micros = node_unix_ns(node, at_s) / 1000;
    const std::time_t seconds = micros / 1'000'000;
    std::tm utc{};
    ::gmtime_r(&seconds, &utc);
    char text[64];
    std::snprintf(text, sizeof text, "%04d-%02d-%02dT%02d:%02d:%02d.%06d+00:00", utc.tm_year + 1900,
                  utc.tm_mon + 1, utc.tm_mday, utc.tm_hour, utc.tm_min, utc.tm_sec,
                  static_cast<int>(micros % 1'000'000));
    return text;
  }
  // The clock watch asked, and the answer came at `at_s`.
  void clock_answer(const std::string& node, double at_s) {
    run_event(at_s, kinds::kClockAnswer,
              R"({"node":")" + node + R"(","asked_ns":)" +
                  std::to_string(seconds_ns(at_s - question_s)) + R"(,"answered_ns":)" +
                  std::to_string(seconds_ns(at_s)) + R"(,"node_ns":)" +
                  std::to_string(node_unix_ns(node, at_s - question_s / 2)) + R"(,"why":"test"})");
  }
  void journal(const std::string& node, double at_s, const std::string& id, const std::string& unit,
               const std::string& message, bool kernel = false, double boot_s = -1000,
               const std::string& boot = "boot-1") {
    event(source("node.journal", node), at_s + lag_s, kinds::kJournalLine,
          R"({"realtime_us":)" + std::to_string(node_unix_ns(node, at_s) / 1000) +
              R"(,"monotonic_us":)" +
              std::to_string((seconds_ns(at_s) - seconds_ns(boot_s)) / 1000) + R"(,"boot":")" +
              boot + R"(","id":")" + id + R"(","unit":")" + unit + R"(","kernel":)" +
              (kernel ? "true" : "false") + R"(,"message":")" + message + "\"}");
  }
  void unit_started(const std::string& node, double at_s, const std::string& unit) {
    journal(node, at_s, "39f53479d3a045ac8e11786248231fbf", unit, "Started " + unit + ".");
  }

  // DRBD 8.4 as `drbdsetup events2` prints it.
  void drbd_open(const std::string& node, double at_s, std::string_view role,
                 std::string_view connection, std::string_view peer_role, std::string_view disk,
                 std::string_view peer_disk) {
    const SourceId id = source("drbd.state", node);
    const std::string replication = connection == "Connected" ? "Established" : "Off";
    event(id, at_s, kinds::kDrbdStreamOpen, R"({"utils":"9.22.0","kernel":"8.4.11"})");
    const auto line = [&](std::string text) {
      event(id, at_s, kinds::kDrbdLine, stamp(node, at_s - lag_s) + " exists " + text);
    };
    line("resource name:r0 role:" + std::string(role) + " suspended:no");
    line("connection name:r0 peer-node-id:0 conn-name:peer connection:" + std::string(connection) +
         " role:" + std::string(peer_role));
    line("device name:r0 volume:0 minor:0 disk:" + std::string(disk));
    line("peer-device name:r0 peer-node-id:0 conn-name:peer volume:0 replication:" + replication +
         " peer-disk:" + std::string(peer_disk) + " resync-suspended:no");
    line("-");
  }
  void drbd_change(const std::string& node, double at_s, const std::string& text) {
    event(source("drbd.state", node), at_s, kinds::kDrbdLine,
          stamp(node, at_s - lag_s) + " change " + text);
  }
  void drbd_role(const std::string& node, double at_s, const std::string& role) {
    drbd_change(node, at_s, "resource name:r0 role:" + role);
  }
  void drbd_connection(const std::string& node, double at_s, const std::string& state,
                       const std::string& peer_role) {
    drbd_change(node, at_s,
                "connection name:r0 peer-node-id:0 conn-name:peer connection:" + state +
                    (peer_role.empty() ? "" : " role:" + peer_role));
  }
  void drbd_peer(const std::string& node, double at_s, const std::string& replication,
                 const std::string& peer_disk) {
    drbd_change(node, at_s,
                "peer-device name:r0 peer-node-id:0 conn-name:peer volume:0 replication:" +
                    replication + " peer-disk:" + peer_disk);
  }
  void drbd_disk(const std::string& node, double at_s, const std::string& disk) {
    drbd_change(node, at_s, "device name:r0 volume:0 minor:0 disk:" + disk);
  }
  void drbd_poll(const std::string& node, double at_s, std::string_view role,
                 std::string_view connection, std::string_view peer_role, std::string_view disk,
                 std::string_view peer_disk, std::string_view replication, int out_of_sync_kib) {
    std::string dump = "exists resource name:r0 role:" + std::string(role) +
                       " suspended:no write-ordering:flush\n";
    dump += "exists connection name:r0 peer-node-id:0 conn-name:peer connection:" +
            std::string(connection) + " role:" + std::string(peer_role) + " congested:no\n";
    dump += "exists device name:r0 volume:0 minor:0 disk:" + std::string(disk) +
            " size:262100 read:0 written:4 al-writes:8 bm-writes:0 upper-pending:0 "
            "lower-pending:0 al-suspended:no blocked:no\n";
    dump +=
        "exists peer-device name:r0 peer-node-id:0 conn-name:peer volume:0 replication:" +
        std::string(replication) + " peer-disk:" + std::string(peer_disk) +
        " resync-suspended:no received:0 sent:0 out-of-sync:" + std::to_string(out_of_sync_kib) +
        " pending:0 unacked:0\nexists -\n";
    const SourceId id = source("drbd.state", node);
    if (stamped_polls) {
      std::string stamped;
      for (std::size_t from = 0; from < dump.size();) {
        const std::size_t end = dump.find('\n', from);
        stamped += stamp(node, at_s - question_s / 2) + " " + dump.substr(from, end + 1 - from);
        from = end + 1;
      }
      dump = stamped;
      sample(id, seconds_ns(at_s - question_s), seconds_ns(question_s), Outcome::ok);
    }
    event(id, at_s, kinds::kDrbdPoll, dump);
  }

  // Records are appended while things happen, so a real history is nearly in order of time.
  History finish() {
    std::stable_sort(history.events.begin(), history.events.end(),
                     [](const Event& a, const Event& b) { return a.at < b.at; });
    std::stable_sort(history.samples.begin(), history.samples.end(),
                     [](const Sample& a, const Sample& b) { return a.ended < b.ended; });
    return std::move(history);
  }

  History history;
};

}  // namespace ernstfall::mocks
