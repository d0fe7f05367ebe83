// read_rows_test: a row is computed once, and again whenever that could change it.
#include "harness/analysis/table/read_rows.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/status/status.h"
#include "harness/analysis/table/memory_file.h"
#include "reports/render.h"
#include "tests/mocks/synthetic_nights.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

class KeptRowsOfNights : public testing::Test {
 protected:
  void SetUp() override { mocks::write_nights(runs()); }

  std::filesystem::path runs() const { return temp_.path() / "runs"; }
  std::string page(Language language = Language::german) const {
    const Overview overview = read_overview({runs()}, mocks::nights_catalogue()).value();
    return render(report_of_runs(overview), {Format::markdown, language}) + render_json(overview);
  }
  Row row(const char* name) const {
    return read_rows({runs() / name}, mocks::nights_catalogue()).value().at(0);
  }
  std::vector<SqlRow> sql(const char* statement) const {
    return SqliteFile::open(runs() / kMemoryFile).value().run(statement).value();
  }
  // Only a kept row can have this title.
  void mark_kept_rows() const { sql("UPDATE judged SET json = json_set(json, '$.title', 'kept')"); }

 private:
  testing_support::TempFolder temp_;
};

TEST_F(KeptRowsOfNights, SayWhatNewOnesSay) {
  const std::string first = page();
  EXPECT_EQ(page(), first);
  mark_kept_rows();
  EXPECT_NE(page(), first);
  const Row kept = row("kill-prod-0");
  EXPECT_EQ(kept->title, "kept");
  EXPECT_EQ(kept->made_with->cluster.name, "homelab");
  EXPECT_EQ(kept->made_with->scenario.faults.size(), 1U);
}

TEST_F(KeptRowsOfNights, AreComputedAgainAfterAChangeOrByAnotherProgram) {
  page();
  mark_kept_rows();
  ASSERT_TRUE(write_file_atomic(runs() / "kill-prod-0/journal.jsonl",
                                R"({"kind":"undo-planned","id":3,"what":"node.power-off"})"
                                "\n"));
  EXPECT_NE(row("kill-prod-0")->title, "kept");
  EXPECT_FALSE(row("kill-prod-0")->counts);
  EXPECT_EQ(row("kill-prod-1")->title, "kept");
  EXPECT_THAT(sql("SELECT stamp FROM judged").at(0).at(0),
              testing::StartsWith(file_stamp("/proc/self/exe")));
  sql("UPDATE judged SET stamp = '1' || stamp");
  EXPECT_NE(row("kill-prod-1")->title, "kept");
}

TEST_F(KeptRowsOfNights, GoWithTheirFolders) {
  page();
  const char* const query = "SELECT name FROM judged WHERE name = 'delay-0'";
  EXPECT_EQ(sql(query).size(), 1U);
  std::filesystem::rename(runs() / "delay-0", runs() / "renamed");
  page();
  EXPECT_EQ(sql(query).size(), 0U);
}

TEST_F(KeptRowsOfNights, AreNotNeeded) {
  row("kill-prod-0");
  EXPECT_FALSE(std::filesystem::exists(runs() / kMemoryFile)) << "one run leaves no file beside it";
  const std::string first = page();
  const std::string damaged(200, 'x');
  ASSERT_TRUE(write_file_atomic(runs() / kMemoryFile, damaged));
  EXPECT_EQ(page(), first);
  EXPECT_EQ(read_file(runs() / kMemoryFile).value(), damaged) << "left for `trend` to put aside";
}

}  // namespace
}  // namespace ernstfall
