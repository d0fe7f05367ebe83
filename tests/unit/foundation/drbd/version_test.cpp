// version_test: the first and last versions of DRBD and drbd-utils that can lose data.
#include "harness/foundation/drbd/version.h"

#include <gtest/gtest.h>

namespace ernstfall::drbd_version_test {
namespace {

TEST(DefectiveDrbdVersions, EndWithTheFixOfEachSeries) {
  for (const char* drbd : {"9.0.0", "9.2.20", "9.3.0", "9.3.4"})
    EXPECT_EQ(defective_drbd_versions(drbd, "9.36.0"), std::string("DRBD ") + drbd);
  for (const char* drbd : {"8.4.11", "9.2.21", "9.3.5", "9.4.0"})
    EXPECT_EQ(defective_drbd_versions(drbd, "9.32.0"), "") << drbd;
  EXPECT_EQ(defective_drbd_versions("9.3.5", "9.33.0"), "drbd-utils 9.33.0");
  EXPECT_EQ(defective_drbd_versions("9.3.3", "9.35.1"), "DRBD 9.3.3 and drbd-utils 9.35.1");
  EXPECT_EQ(defective_drbd_versions("", ""), "");
}

}  // namespace
}  // namespace ernstfall::drbd_version_test
