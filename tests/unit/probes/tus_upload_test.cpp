// tus_upload_test: large files in pieces, against an OpenCloud in memory.
#include <gmock/gmock.h>

#include "tests/mocks/fake_webdav.h"
#include "tests/unit/probes/probe_testing.h"

namespace ernstfall {
namespace {

using mocks::FakeWebdav;
using probe_testing::ProbeBench;
using std::chrono::seconds;
using ::testing::HasSubstr;

ParamValue bytes(double size) {
  return {ParamValue::Kind::bytes, "x", size};
}

class TusUpload : public ProbeBench {
 protected:
  TusUpload() {
    cluster_.service->url = service_.url();
    cluster_.service->user = FakeWebdav::kUser;
    ::setenv("ERNSTFALL_TEST_SECRET", FakeWebdav::kPassword, 1);
  }
  // The first sample of which `wanted` is true.
  template <typename Wanted>
  Sample sample_with(Wanted wanted) {
    Sample found;
    EXPECT_TRUE(history_.wait_for([&](const std::vector<Sample>& samples) {
      for (const Sample& sample : samples)
        if (wanted(sample)) return found = sample, true;
      return false;
    }));
    return found;
  }
  static ProbeSpec upload(double size, double piece) {
    return spec("tus.upload", 20, seconds(20), {{"size", bytes(size)}, {"piece", bytes(piece)}});
  }

  FakeWebdav service_;
};

TEST_F(TusUpload, EveryPieceArrivesInOrder) {
  const auto runner = start({upload(10'000, 4'096)});
  ASSERT_TRUE(runner.has_value()) << to_string(runner.error());
  const Sample sample = sample_with([](const Sample& s) { return was_asked(s.outcome); });
  EXPECT_EQ(sample.outcome, Outcome::ok) << sample.detail;
  EXPECT_EQ(sample.code, 204);
  (*runner)->stop();
  const auto stored = service_.content("ernstfall-run-1/t0-0");
  ASSERT_TRUE(stored.has_value());
  EXPECT_EQ(stored->size(), 10'000U);
  EXPECT_EQ(stored->rfind("ernstfall run-1\n", 0), 0U);
}

TEST_F(TusUpload, APieceThatWasNotKeptIsSeen) {
  const auto runner = start({upload(10'000, 4'096)});
  ASSERT_TRUE(runner.has_value());
  service_.drop_every(2);
  const Sample sample =
      sample_with([](const Sample& s) { return s.outcome != Outcome::ok && s.code == 204; });
  EXPECT_EQ(sample.outcome, Outcome::failed);
  EXPECT_THAT(sample.detail, HasSubstr("bytes"));
  (*runner)->stop();
}

TEST_F(TusUpload, AFullServiceAndOneThatIsAway) {
  const auto runner = start({upload(10'000, 4'096)});
  ASSERT_TRUE(runner.has_value());
  service_.set_full(true);
  EXPECT_EQ(sample_with([](const Sample& s) { return s.code == 507; }).detail, "no space left");
  service_.go_away();
  const Sample away = sample_with([](const Sample& s) { return s.code < 0; });
  EXPECT_EQ(away.outcome, Outcome::failed);
  (*runner)->stop();
}

TEST_F(TusUpload, SizesThatMakeNoSenseAreRefused) {
  EXPECT_FALSE(start({upload(0, 4'096)}).has_value());
  EXPECT_FALSE(start({upload(1e9, 4'096)}).has_value());
  EXPECT_FALSE(start({upload(10'000, 10)}).has_value());
}

}  // namespace
}  // namespace ernstfall
