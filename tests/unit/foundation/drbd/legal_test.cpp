// legal_test: whatever DRBD may legally print is read rightly, and what is cut off is refused. Each text is made from a seed; a
// failure names it.
#include <gmock/gmock.h>

#include <random>

#include "harness/foundation/core/text.h"
#include "harness/foundation/drbd/events2.h"
#include "harness/foundation/drbd/options.h"

namespace ernstfall {
namespace {

constexpr unsigned kTexts = 400;

class Chance {
 public:
  explicit Chance(unsigned seed) : random_(seed) {}

  std::size_t below(std::size_t end) { return random_() % end; }
  bool one_in(std::size_t n) { return below(n) == 0; }
  template <typename List>
  auto of(const List& list) {
    return list.begin()[below(list.size())];
  }
  std::string text(std::string_view letters, std::size_t shortest, std::size_t longest) {
    std::string made(shortest + below(longest - shortest + 1), ' ');
    for (char& letter : made) letter = letters[below(letters.size())];
    return made;
  }

 private:
  std::mt19937_64 random_;
};

// --- options: drbdsetup show, drbdadm dump ---

constexpr std::string_view kPlain = "abcdefghijklmnopqrstuvwxyzABCXYZ0123456789/._-";
constexpr std::string_view kAnything = "abc XYZ019/._-{};#\\\"'<>&=:\t";

class LegalOptions {
 public:
  explicit LegalOptions(unsigned seed) : chance_(seed) {
    open("resource " + word());
    while (text_.size() < 200 || !blocks_.empty()) {
      if ((blocks_.size() > 1 && chance_.one_in(3)) || text_.size() > 2000)
        close();
      else if (blocks_.size() < 5 && chance_.one_in(4))
        open(chance_.text("abcdefgh-", 2, 9) + (chance_.one_in(2) ? " " + word() : ""));
      else if (!blocks_.empty())
        statement();
      else
        break;
    }
  }
  const std::string& text() const { return text_; }
  const std::vector<DrbdOption>& meant() const { return meant_; }
  std::size_t end() const { return end_; }  // of its last block

 private:
  // As the tools write them: in quotes where a letter is not plain.
  std::string quoted(const std::string& value) {
    if (!value.empty() && value.find_first_not_of(kPlain) == std::string::npos &&
        !chance_.one_in(4))
      return value;
    std::string text = "\"";
    for (const char letter : value)
      text += (letter == '"' || letter == '\\' ? "\\" : "") + std::string(1, letter);
    return text + "\"";
  }
  std::string word() { return quoted(chance_.text(kPlain, 1, 12)); }
  void blanks() {
    text_ += chance_.text(" \t", 1, 5);
    if (chance_.one_in(8)) text_ += "# " + chance_.text("abc;{}\" ", 0, 9) + "\n";
    if (chance_.one_in(8)) text_ += "\n";
  }
  void open(const std::string& name) {
    text_ += name;
    blanks();
    text_ += "{";
    blanks();
    blocks_.push_back(name);
  }
  void close() {
    text_ += "}";
    end_ = text_.size();
    blanks();
    blocks_.pop_back();
  }
  void statement() {
    DrbdOption option{blocks_, chance_.text("abcdefgh-_", 1, 9), "", ""};
    text_ += option.key;
    for (std::size_t words = chance_.below(4); words > 0; --words) {
      const std::string value = chance_.text(kAnything, 0, 12);
      const std::string printed = quoted(value);
      blanks();
      text_ += printed;
      option.value += (option.printed.empty() ? "" : " ") + value;
      option.printed += (option.printed.empty() ? "" : " ") + printed;
    }
    if (chance_.one_in(3)) blanks();
    text_ += ";";
    blanks();
    meant_.push_back(std::move(option));
  }

  Chance chance_;
  std::string text_;
  std::size_t end_ = 0;
  std::vector<std::string> blocks_;
  std::vector<DrbdOption> meant_;
};

TEST(LegalDrbdOptions, AreReadAsTheyAreMeant) {
  for (unsigned seed = 0; seed < kTexts; ++seed) {
    const LegalOptions legal(seed);
    const auto read = parse_drbd_options(legal.text());
    ASSERT_TRUE(read) << seed << ": " << to_string(read.error()) << "\n" << legal.text();
    ASSERT_EQ(read->all.size(), legal.meant().size()) << seed << "\n" << legal.text();
    for (std::size_t i = 0; i < read->all.size(); ++i) {
      ASSERT_EQ(read->all[i].blocks, legal.meant()[i].blocks) << seed;
      ASSERT_EQ(read->all[i].key, legal.meant()[i].key) << seed;
      ASSERT_EQ(read->all[i].value, legal.meant()[i].value) << seed;
      ASSERT_EQ(read->all[i].printed, legal.meant()[i].printed) << seed;
    }
  }
}

TEST(LegalDrbdOptions, AreRefusedWhenTheyAreCutOff) {
  for (unsigned seed = 0; seed < kTexts; ++seed) {
    const LegalOptions legal(seed);
    const std::size_t end = 1 + Chance(seed).below(legal.end() - 1);
    EXPECT_FALSE(parse_drbd_options(std::string_view(legal.text()).substr(0, end))) << seed;
  }
}

// --- events2 ---

// A resource as a node may have it, and the lines by which 8.4 or 9 tells it.
class LegalState {
 public:
  explicit LegalState(unsigned seed) : chance_(seed), nine_(chance_.one_in(2)) {
    const std::size_t peers = nine_ ? chance_.below(4) : 1;
    for (std::size_t i = 0; i < peers; ++i)
      state_.connections[nine_ ? "n" + std::to_string(i) : "peer"] = {};
    for (std::size_t volumes = 1 + chance_.below(3); volumes > 0; --volumes)
      volumes_.push_back(static_cast<int>(chance_.below(60'000)));
  }

  const DrbdNodeState& state() const { return state_; }

  std::string dump() {
    std::string text = tell_resource("exists");
    for (const int volume : volumes_) text += tell_device("exists", volume);
    for (auto& [name, connection] : state_.connections) {
      text += tell_connection("exists", name, connection);
      for (const int volume : volumes_)
        text += tell_peer("exists", name, connection.volumes[volume], volume);
    }
    return text + others() + "exists -\n";
  }
  // What changed, and no more than that.
  std::string change() {
    if (chance_.one_in(4)) return tell_resource("change") + others();
    if (state_.connections.empty() || chance_.one_in(3))
      return tell_device("change", chance_.of(volumes_));
    auto connection = std::next(state_.connections.begin(),
                                static_cast<long>(chance_.below(state_.connections.size())));
    if (chance_.one_in(2)) return tell_connection("change", connection->first, connection->second);
    const int volume = chance_.of(volumes_);
    return tell_peer("change", connection->first, connection->second.volumes[volume], volume);
  }

 private:
  using Words = std::initializer_list<const char*>;

  // Says a key, or leaves it out of a change.
  void say(std::string& line, std::string_view action, const char* key, std::string& value,
           Words words) {
    if (action == "change" && chance_.one_in(2)) return;
    value = chance_.of(words);
    line += fmt::format(" {}:{}", key, value);
  }
  void say(std::string& line, std::string_view action, const char* key,
           std::optional<bool>& value) {
    if (!nine_ || (action == "change" && chance_.one_in(2))) return;
    value = chance_.one_in(2);
    line += fmt::format(" {}:{}", key, *value ? "yes" : "no");
  }
  std::string begin(std::string_view action) {
    return (chance_.one_in(2) ? "2026-11-23T04:55:04.433412+00:00 " : "") + std::string(action);
  }
  std::string whom(const std::string& name) { return " peer-node-id:1 conn-name:" + name; }

  std::string tell_resource(std::string_view action) {
    std::string line = begin(action) + " resource name:r0";
    say(line, action, "role", state_.role, {"Primary", "Secondary", "Unknown"});
    say(line, action, "suspended", state_.suspended, {"no", "user", "quorum,no-data"});
    if (nine_) line += " force-io-failures:no may_promote:no promotion_score:10102";
    return line + "\n";
  }
  std::string tell_device(std::string_view action, int number) {
    DrbdVolume& volume = state_.volumes[number];
    std::string line = begin(action) + fmt::format(" device name:r0 volume:{} minor:7", number);
    if (nine_) line += chance_.one_in(2) ? " backing_dev:/dev/vg0/a:b" : " backing_dev:";
    say(line, action, "disk", volume.disk, {"UpToDate", "Diskless", "Inconsistent", "Outdated"});
    say(line, action, "client", volume.client);
    say(line, action, "quorum", volume.quorum);
    return line + " size:98264 upper-pending:0 blocked:no\n";
  }
  std::string tell_connection(std::string_view action, const std::string& name,
                              DrbdConnection& connection) {
    std::string line = begin(action) + " connection name:r0" + whom(name);
    say(line, action, "connection", connection.connection,
        {"Connected", "Connecting", "StandAlone"});
    say(line, action, "role", connection.peer_role, {"Primary", "Secondary", "Unknown"});
    return line + " congested:no ap-in-flight:0 rs-in-flight:18446744073709551608\n";
  }
  std::string tell_peer(std::string_view action, const std::string& name, DrbdPeerVolume& peer,
                        int number) {
    std::string line =
        begin(action) + " peer-device name:r0" + whom(name) + fmt::format(" volume:{}", number);
    // Without a word on progress a new state has none.
    if (action == "exists" || chance_.one_in(2)) {
      peer.replication = chance_.of(Words{"Established", "Off", "SyncSource", "VerifyT"});
      line += " replication:" + peer.replication;
      peer.done_percent.reset();
    }
    say(line, action, "peer-disk", peer.peer_disk, {"UpToDate", "DUnknown", "Diskless"});
    say(line, action, "peer-client", peer.peer_client);
    if (chance_.one_in(3)) {
      const bool known = chance_.one_in(2);
      peer.done_percent = known ? std::optional(12.5) : std::nullopt;
      line += known ? " done:12.50" : " done:nan";
    }
    if (chance_.one_in(2)) {
      const auto kib = static_cast<std::int64_t>(chance_.below(100)) - 50;  // below zero it wraps
      peer.out_of_sync_kib = kib;
      line += fmt::format(" out-of-sync:{}", static_cast<std::uint64_t>(kib));
    }
    return line + " eta:nan\n";
  }
  // Not about this resource, or not about its state.
  std::string others() {
    std::string text;
    if (chance_.one_in(2)) text += "exists resource name:r0-U role:Primary suspended:no\n";
    if (nine_ && chance_.one_in(2))
      text +=
          "exists path name:r0 peer-node-id:1 conn-name:n0 local:ipv6:[fd00::1]:7789 "
          "peer:ipv4:192.0.2.12:7789 established:yes\n";
    return text;
  }

  Chance chance_;
  bool nine_;
  std::vector<int> volumes_;
  DrbdNodeState state_;
};

void expect_same(const DrbdNodeState& read, const DrbdNodeState& meant) {
  ASSERT_EQ(read.comparison_key(), meant.comparison_key());
  for (const auto& [number, volume] : meant.volumes)
    ASSERT_EQ(read.volumes.at(number).client, volume.client);
  for (const auto& [name, connection] : meant.connections)
    for (const auto& [number, peer] : connection.volumes) {
      const DrbdPeerVolume& seen = read.connections.at(name).volumes.at(number);
      ASSERT_EQ(seen.peer_client, peer.peer_client);
      ASSERT_EQ(seen.out_of_sync_kib, peer.out_of_sync_kib);
      ASSERT_EQ(seen.done_percent, peer.done_percent);
    }
}

TEST(LegalEvents2, ADumpAndWhatChangesAfterItAreFoldedRightly) {
  for (unsigned seed = 0; seed < kTexts; ++seed) {
    SCOPED_TRACE(seed);
    LegalState legal(seed);
    const std::string dump = legal.dump();
    auto read = parse_events2_dump(dump, "r0");
    ASSERT_TRUE(read) << to_string(read.error()) << "\n" << dump;
    ASSERT_NO_FATAL_FAILURE(expect_same(*read, legal.state())) << dump;
    for (int i = 0; i < 20; ++i) {
      const std::string lines = legal.change();
      for (const std::string& line : split(trim(lines), '\n')) {
        const auto event = parse_events2_line(line);
        ASSERT_TRUE(event) << line;
        read->apply(*event, "r0");
      }
      ASSERT_NO_FATAL_FAILURE(expect_same(*read, legal.state())) << lines;
    }
  }
}

TEST(LegalEvents2, ADumpThatIsCutOffIsRefused) {
  for (unsigned seed = 0; seed < kTexts; ++seed) {
    const std::string dump = LegalState(seed).dump();
    const std::size_t end = Chance(seed).below(dump.size() - 2);
    EXPECT_FALSE(parse_events2_dump(std::string_view(dump).substr(0, end), "r0")) << seed;
  }
}

}  // namespace
}  // namespace ernstfall
