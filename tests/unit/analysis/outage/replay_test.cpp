// replay_test: states that the lab test met on real DRBD get the advice that worked there.
#include <gmock/gmock.h>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "tests/unit/analysis/outage/promises.h"

namespace ernstfall::outage {
namespace replay_test {
namespace {

template <typename Enum>
Enum named(const Json& name) {
  std::uint8_t value = 0;
  while (name_of(static_cast<Enum>(value)) != name.get<std::string>()) ++value;
  return static_cast<Enum>(value);
}

template <typename Value>
std::optional<Value> or_none(const Json& value) {
  return value.is_null() ? std::nullopt : std::optional(value.get<Value>());
}

Member member_of(const Json& one) {
  Member member{one["node"],        one["has_copy"],          named<Presence>(one["presence"]),
                one["is_primary"],  named<Disk>(one["disk"]), one["has_quorum"],
                one["is_suspended"]};
  for (const Json& link : one["links"])
    member.links.push_back({link["peer"], named<Connection>(link["connection"]),
                            link["peer_is_primary"], named<Disk>(link["peer_disk"]),
                            link["is_resyncing"], or_none<std::uint64_t>(link["unshared_bytes"]),
                            or_none<std::int64_t>(link["lost_s"])});
  for (const Json& generation : one["generations"])
    member.generations.push_back({generation["current"], texts_of(generation, "earlier")});
  member.uses_quorum = one["uses_quorum"];
  member.quorum_is_overridden = one["quorum_is_overridden"];
  member.quorum_lacks_voters = one.value("quorum_lacks_voters", false);
  member.is_synchronous = one["is_synchronous"];
  member.waits_at_boot = one["waits_at_boot"];
  member.can_be_demoted = one["can_be_demoted"];
  member.manager = text_of(one, "manager");
  member.volume = named<Volume>(one["volume"]);
  member.service = named<Service>(one["service"]);
  member.stopped_parts = texts_of(one, "stopped_parts");
  member.kubelet = named<Kubelet>(one["kubelet"]);
  member.is_reached_by_entry = or_none<bool>(one["is_reached_by_entry"]);
  return member;
}

State state_of(const Json& saved) {
  State state{{},
              saved["preferred"],
              or_none<bool>(saved["service_answers"]),
              saved["service_is_off_volume"],
              saved["entry"],
              named<Presence>(saved["entry_presence"]),
              saved["users_sent_to"],
              texts_of(saved, "others_away")};
  for (const Json& one : saved["members"]) state.members.push_back(member_of(one));
  for (const Json& one : saved["stranded"]) state.stranded.push_back({one["name"], one["node"]});
  return state;
}

Json options_of(const Advice& advice) {
  Json options = Json::array();
  for (const Option& option : advice.options) {
    Json& actions = options.emplace_back(Json::array());
    for (const Action& action : option.actions)
      actions.push_back({{"action", name_of(action.act)},
                         {"node", action.node},
                         {"other", action.other.empty() ? Json() : Json(action.other)}});
  }
  return options;
}

TEST(SavedStates, GetTheSameAdviceAndKeepThePromises) {
  const Argv lines = split(trim(read_file("tests/golden/outage/states.jsonl").value()), '\n');
  EXPECT_GT(lines.size(), 50U);
  for (const std::string& line : lines) {
    const Json saved = Json::parse(line);
    const State state = state_of(saved["state"]);
    const Advice advice = advise(state);
    SCOPED_TRACE(describe(state, advice));
    EXPECT_THAT(broken_promises(state, advice), testing::IsEmpty());
    EXPECT_EQ(name_of(advice.which), text_of(saved, "case"));
    EXPECT_EQ(name_of(advice.promotion), text_of(saved, "promotion"));
    // A healthy cluster's only procedure is the failback, which is no advice.
    if (advice.which == Case::healthy) continue;
    EXPECT_EQ(options_of(advice), saved["options"]);
  }
}

}  // namespace
}  // namespace replay_test
}  // namespace ernstfall::outage
