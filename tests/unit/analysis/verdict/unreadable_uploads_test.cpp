// unreadable_uploads_test: what the ledger alone shows of them, as in runs of earlier releases.
#include "harness/analysis/verdict/unreadable_uploads.h"

#include <gmock/gmock.h>

namespace ernstfall {
namespace unreadable_uploads_test {
namespace {

constexpr TimeNs kSecond = kNsPerSecond;

// One write a second, each found ('f') or stuck ('s'), and a probe's upload after each.
History with_writes(std::string_view fates) {
  History history;
  history.sources = {{0, "webdav.write", "webdav.write", "", kSecond, kSecond},
                     {1, "ledger.webdav", "ledger.webdav", "", kSecond, kSecond}};
  for (std::uint64_t seq = 0; seq < fates.size(); ++seq) {
    const TimeNs at = static_cast<TimeNs>(seq + 1) * kSecond;
    history.samples.push_back({0, at + 1, at + 1, at + 2, Outcome::ok, 201, ""});
    history.ledger.push_back({1, seq, LedgerStep::acknowledged, at, 201, ""});
    history.ledger.push_back(
        {1, seq, fates[seq] == 's' ? LedgerStep::stuck : LedgerStep::found, 200 * kSecond, 0, ""});
  }
  return history;
}

// Each upload of the probe: good, unreadable, or no evidence.
std::string judged(History history) {
  discount_unreadable_uploads(history);
  std::string all;
  for (const Sample& sample : history.samples)
    all += is_unreadable_upload(sample) ? 'u' : sample.outcome == Outcome::held_back ? '?' : '.';
  return all;
}

TEST(UnreadableUploadsByLedger, LastFromTheFirstOfItsLastStuckWrites) {
  EXPECT_EQ(judged(with_writes("sssss")), "uuuuu");
  EXPECT_EQ(judged(with_writes("fffssss")), "..?uuuu");
}

TEST(UnreadableUploadsByLedger, AreNotAFewStuckWritesNorThoseBeforeAGoodOne) {
  EXPECT_EQ(judged(with_writes("fffss")), ".....");
  EXPECT_EQ(judged(with_writes("fssssf")), "......");
}

TEST(UnreadableUploadsByLedger, AreNotThoseThatACrashHasLeftStuck) {
  History history = with_writes("ffssss");
  history.samples[4].outcome = Outcome::failed;
  EXPECT_EQ(judged(history), "......");
}

}  // namespace
}  // namespace unreadable_uploads_test
}  // namespace ernstfall
