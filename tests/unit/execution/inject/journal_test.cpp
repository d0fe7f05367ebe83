// journal_test: what a crash may do to the journal, and what must still be readable after it.
#include "harness/execution/inject/journal.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/resource.h>

#include <csignal>
#include <fstream>
#include <nlohmann/json.hpp>

#include "harness/foundation/lang/stored.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;

UndoEntry power_on_prod() {
  UndoEntry entry;
  entry.what = "node.power-off on prod";
  entry.node = "prod";
  entry.undo = {SwitchPower{"prod", SwitchPower::Operation::on, {}}};
  entry.undone = {NodeIsBack{"prod", "boot-1", false}};
  return entry;
}

class JournalTest : public ::testing::Test {
 protected:
  void write_life_of_one_undo() {
    Journal journal = *Journal::open(folder_.path());
    ASSERT_TRUE(journal.record(Record::run_begin, {{"run_id", "r"}, {"cluster", "c"}}));
    ASSERT_TRUE(journal.record(Record::undo_planned, undo_to_json(power_on_prod())));
    ASSERT_TRUE(journal.record(Record::applying, {{"id", 0}}));
    ASSERT_TRUE(journal.record(Record::confirmed, {{"id", 0}}));
    ASSERT_TRUE(journal.record(Record::clean, {{"id", 0}}));
  }
  std::string text() const { return *read_file(path()); }
  std::filesystem::path path() const { return folder_.path() / "journal.jsonl"; }
  std::filesystem::path copy() const { return folder_.path() / "journal.copy"; }
  void overwrite(const std::string& content) const {
    for (const auto& file : {path(), copy()})
      std::ofstream(file, std::ios::trunc | std::ios::binary) << content;
  }

  testing_support::TempFolder folder_;
};

TEST_F(JournalTest, AnUndoIsOpenUntilClean) {
  Journal journal = *Journal::open(folder_.path());
  ASSERT_TRUE(journal.record(Record::undo_planned, undo_to_json(power_on_prod())));
  EXPECT_TRUE(read_journal(folder_.path())->has_open_undo());
  ASSERT_TRUE(journal.record(Record::dirty, {{"id", 0}, {"why", "no power"}}));
  auto state = read_journal(folder_.path());
  EXPECT_TRUE(state->has_open_undo());
  EXPECT_EQ(state->undos.front().problem, "no power");
  ASSERT_TRUE(journal.record(Record::clean, {{"id", 0}}));
  EXPECT_FALSE(read_journal(folder_.path())->has_open_undo());
}

// A crash may cut the file anywhere in its last line. Whatever is left must be readable, and an
// undo must never look clean before its `clean` record is whole.
TEST_F(JournalTest, CutAtEveryByteItIsReadableAndNeverCleanTooEarly) {
  write_life_of_one_undo();
  const std::string whole = text();
  const std::size_t planned_end = whole.find('\n', whole.find("undo-planned")) + 1;
  for (std::size_t size = 0; size <= whole.size(); ++size) {
    overwrite(whole.substr(0, size));
    const auto state = read_journal(folder_.path());
    ASSERT_TRUE(state) << "cut at " << size << ": " << to_string(state.error());
    EXPECT_EQ(state->has_open_undo(), size >= planned_end && size < whole.size())
        << "cut at " << size;
  }
}

TEST_F(JournalTest, ARecordAfterACutLineDoesNotRunIntoIt) {
  write_life_of_one_undo();
  const std::string whole = text();
  overwrite(whole.substr(0, whole.size() - 5));
  Journal journal = *Journal::open(folder_.path());
  ASSERT_TRUE(journal.record(Record::clean, {{"id", 0}}));
  const auto state = read_journal(folder_.path());
  ASSERT_TRUE(state) << to_string(state.error());
  EXPECT_FALSE(state->has_open_undo());
}

TEST_F(JournalTest, ABadLineIsNamedAndTheOthersAreRead) {
  write_life_of_one_undo();
  std::string whole = text();
  whole.insert(whole.find('\n') + 1, "{garbage\n");
  overwrite(whole);
  const auto state = read_journal(folder_.path());
  ASSERT_TRUE(state);
  EXPECT_THAT(state->damaged_lines, ::testing::ElementsAre(2));
  ASSERT_EQ(state->undos.size(), 1U);
  EXPECT_TRUE(state->undos.front().clean);
}

TEST_F(JournalTest, TheCopyStandsInForADamagedUndo) {
  Journal journal = *Journal::open(folder_.path());
  ASSERT_TRUE(journal.record(Record::undo_planned, undo_to_json(power_on_prod())));
  std::fstream(path(), std::ios::in | std::ios::out) << std::string(20, '\0');
  EXPECT_EQ(read_journal(folder_.path())->undos.at(0).undo.size(), 1U);
  journal.retire();
  EXPECT_FALSE(std::filesystem::exists(copy()));
  EXPECT_THAT(text(), HasSubstr("undo-planned"));
  EXPECT_EQ(text().find('\0'), std::string::npos);
}

TEST_F(JournalTest, AnUndoWithADamagedStepIsOwedAndHasNoStepToTake) {
  nlohmann::json line = undo_to_json(power_on_prod());
  line["undo"][0].erase("operation");
  ASSERT_TRUE(Journal::open(folder_.path())->record(Record::undo_planned, line));
  const JournalState state = read_journal(folder_.path()).value();
  EXPECT_TRUE(state.has_open_undo());
  EXPECT_TRUE(state.undos.at(0).steps_are_lost);
  EXPECT_TRUE(state.undos.at(0).undo.empty());
  EXPECT_THAT(state.damaged_lines, ::testing::ElementsAre(1));
}

TEST_F(JournalTest, ARecordForAnUndoThatWasNeverPlannedSaysThatItIsOwed) {
  Journal journal = *Journal::open(folder_.path());
  ASSERT_TRUE(journal.record(Record::applied, {{"id", 7}}));
  const JournalState state = read_journal(folder_.path()).value();
  EXPECT_TRUE(state.has_open_undo());
  EXPECT_TRUE(state.undos.at(0).steps_are_lost);
}

TEST_F(JournalTest, ANoteThatCannotBeWrittenCountsAndIsWrittenBeforeAnyOther) {
  Journal journal = *Journal::open(folder_.path());
  ASSERT_TRUE(journal.record(Record::undo_planned, undo_to_json(power_on_prod())));
  rlimit before{};
  ::getrlimit(RLIMIT_FSIZE, &before);
  const rlimit full{text().size(), before.rlim_max};
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  ::setrlimit(RLIMIT_FSIZE, &full);
  journal.note(Record::clean, clean_record(0, "seen"));
  const bool has_caught_up = journal.catch_up().has_value();
  const bool may_go_on = journal.record(Record::run_end, nlohmann::json::object()).has_value();
  ::setrlimit(RLIMIT_FSIZE, &before);
  std::ignore = std::signal(SIGXFSZ, handler);
  EXPECT_FALSE(has_caught_up);
  EXPECT_FALSE(may_go_on);
  EXPECT_FALSE(journal.state().has_open_undo());
  EXPECT_TRUE(read_journal(folder_.path())->has_open_undo());

  ASSERT_TRUE(journal.record(Record::run_end, nlohmann::json::object()));
  EXPECT_LT(text().find(R"("clean")"), text().find(R"("run-end")"));
  EXPECT_THAT(read_journal(folder_.path())->damaged_lines, ::testing::IsEmpty());
}

TEST_F(JournalTest, OneOfRelease200SaysHowAnUndoStandsOnlyInItsSentence) {
  const auto state_after = [](const nlohmann::json& dirty) {
    JournalState state;
    nlohmann::json line = dirty;
    line.update({{"kind", "dirty"}, {"id", kRunbookUndoId}});
    EXPECT_TRUE(state.take_line(line.dump()));
    return state.undos.at(0).state;
  };
  EXPECT_EQ(state_after(put_message("why", {Msg::end_no_way_back, {"x"}}, {})),
            Open::waits_for_redundancy);
  EXPECT_EQ(state_after({{"why", "resyncing"}, {"pending", true}}), Open::waits_for_resync);
  EXPECT_EQ(state_after({{"why", "mount failed"}}), Open::failed);
}

}  // namespace
}  // namespace ernstfall
