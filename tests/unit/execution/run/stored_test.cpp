// stored_test: a sentence of a run is read by its id, whatever English stands next to it.
#include "harness/foundation/lang/stored.h"

#include <gtest/gtest.h>

#include "harness/foundation/core/json.h"

namespace ernstfall {
namespace {

Text why_in(const std::string& event) {
  return message_at(nlohmann::json::parse(event), "why");
}

TEST(StoredMessage, IsKnownByItsId) {
  EXPECT_EQ(
      why_in(R"({"why": "reworded", "why_message": {"id": "rec_reset", "values": ["prod"]}})"),
      "reset prod from inside");
}

TEST(StoredMessage, OnlyAnOldRunIsReadByItsEnglish) {
  EXPECT_EQ(why_in(R"({"why": "stopped by the user"})").id, Msg::rec_stopped_by_user);
  EXPECT_EQ(message_at(put_message("why", "stopped by the user", {}), "why").id, Msg::name_only);
}

TEST(StoredMessage, KeepsItsValuesThroughAnErrorAndTheFile) {
  const Text rate(Msg::rec_guard_errors, {FigureValue{"12.5 %"}, DurationValue{20'500}});
  const Text why(Msg::rec_guard, {inner(rate)});
  const Error error = fail_with(Errc::cancelled, why).value();
  EXPECT_EQ(error.what, why.english());
  EXPECT_EQ(say(Language::german, why_in(put_message("why", message_of(error), {}).dump())),
            say(Language::german, why));
  EXPECT_TRUE(message_at(put_message("why", {}, {}), "why").empty());
}

TEST(StoredMessage, AnUnknownOrDamagedOneIsQuoted) {
  for (const std::string message : {R"({"id": "rec_future"})", R"({"id": "rec_reset"})",
                                    R"({"id": "rec_guard", "values": [[7]]})", "null"})
    EXPECT_EQ(why_in(R"({"why": "as written", "why_message": )" + message + "}"), "as written");
}

}  // namespace

}  // namespace ernstfall
