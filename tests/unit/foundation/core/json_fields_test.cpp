// json_fields_test: one description writes and reads a struct, whatever the JSON holds.
#include "harness/foundation/core/json_fields.h"

#include <gtest/gtest.h>

#include <limits>
#include <map>
#include <set>

#include "harness/foundation/lang/stored.h"

namespace ernstfall::json_fields_test {
namespace {

enum class Colour { red, dark_blue };
constexpr auto enum_names(Colour) {
  return std::array{"red", "dark-blue"};
}

struct Part {
  int count = 3;
};
void json_fields(JsonFields& fields, Part& part) {
  fields("count", part.count);
}

struct Whole {
  std::string name;
  Colour colour = Colour::red;
  std::optional<double> share;
  double upper = 0;
  std::uint64_t seed = 0;
  std::optional<TimeNs> at;
  Nanos timeout{};
  Text why;
  std::vector<Part> parts;
  std::map<std::string, std::set<std::string>> told;
  std::string unit;
  std::optional<Part> spare;
  bool is_set = false;
};
void json_fields(JsonFields& fields, Whole& whole) {
  fields("name", whole.name);
  fields("colour", whole.colour);
  fields("share", whole.share);
  fields("upper", whole.upper);
  fields("seed", whole.seed);
  fields.ms("at_ms", whole.at);
  fields("timeout_ns", whole.timeout);
  fields("why", whole.why);
  fields("parts", whole.parts);
  fields("part_count", whole.parts.size());
  fields("told", whole.told);
  fields.or_null("unit", whole.unit);
  fields.if_set("spare", whole.spare);
  fields.object("inner", [&](JsonFields& inside) { inside("is_set", whole.is_set); });
}

Whole example() {
  return {.name = "a",
          .colour = Colour::dark_blue,
          .share = 0.1,
          .upper = std::numeric_limits<double>::infinity(),
          .seed = std::numeric_limits<std::uint64_t>::max(),
          .at = 1'500'001,
          .timeout = Nanos(7),
          .why = clauses("one", "two"),
          .parts = {{1}, {2}},
          .told = {{"mail", {"x"}}},
          .unit = {},
          .spare = {},
          .is_set = true};
}

TEST(JsonFields, WritesKeysInTheOrderDescribed) {
  EXPECT_EQ(dump_json(json_of(example())),
            R"({"name":"a","colour":"dark-blue","share":0.1,"upper":null,)"
            R"("seed":18446744073709551615,"at_ms":1.500001,"timeout_ns":7,"why":"one; two",)"
            R"("parts":[{"count":1},{"count":2}],"part_count":2,"told":{"mail":["x"]},)"
            R"("unit":null,"inner":{"is_set":true}})");
}

TEST(JsonFields, ReadsBackWhatWasWrittenExactly) {
  Whole whole = example();
  whole.unit = "b";
  whole.spare = Part{9};
  const std::string text = dump_json(exact_json_of(whole));
  Whole again;
  EXPECT_TRUE(read_into(Json::parse(text), again));
  EXPECT_EQ(dump_json(exact_json_of(again)), text);
  EXPECT_EQ(again.upper, whole.upper);
  EXPECT_EQ(again.at, whole.at);
  EXPECT_EQ(again.why.id, Msg::two_clauses);
}

TEST(JsonFields, AnExactTextKeepsEveryKindOfValue) {
  for (const TextValue& value :
       std::vector<TextValue>{"name", DurationValue{1500}, OutageValue{1, 2, true, 1},
                              CountValue{1204}, NumberValue{2.5, 2}, FigureValue{"1.0 MiB"},
                              UtcValue{"2026-11-23T03:12:05.123Z"}, Phrase{"yes", "ja"}}) {
    const Text text(Msg::name_only, {value});
    const auto again = json_as<Text>(Json::parse(dump_json(exact_json_of(text))));
    EXPECT_EQ(again.values.at(0).index(), value.index());
    EXPECT_EQ(say(Language::german, again), say(Language::german, text));
  }
  EXPECT_EQ(json_as<Text>(Json{{"id", "gone"}, {"english", "as it was"}}), "as it was");
}

TEST(JsonFields, WhatIsMissingOrOfAnotherTypeKeepsItsDefault) {
  Whole whole;
  EXPECT_FALSE(read_into(Json::parse(R"({"name":1,"colour":"green","share":"x","seed":-1,
      "at_ms":[],"timeout_ns":1e300,"why":2,"parts":[4,{"count":1e12}],"told":[],"spare":1,
      "inner":"x"})"),
                         whole));
  Whole expected;
  expected.parts = {Part()};
  EXPECT_EQ(dump_json(json_of(whole)), dump_json(json_of(expected)));
  EXPECT_FALSE(read_into(Json("no object"), whole));
}

TEST(JsonFields, OneMissingMemberInAListIsNoticed) {
  std::vector<Part> parts;
  EXPECT_TRUE(read_into(Json::parse(R"([{"count":1}])"), parts));
  EXPECT_FALSE(read_into(Json::parse(R"([{"count":1},{}])"), parts));
}

}  // namespace
}  // namespace ernstfall::json_fields_test
