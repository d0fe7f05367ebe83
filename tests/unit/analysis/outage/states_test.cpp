// states_test: the advice keeps its promises in every state of two and three members.
#include <gmock/gmock.h>

#include <set>

#include "harness/analysis/outage/unattended.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "tests/unit/analysis/outage/promises.h"

namespace ernstfall::outage {
namespace states_test {
namespace {

using testing::IsEmpty;

std::vector<Member> each_copy(const std::string& node, bool uses_quorum) {
  std::vector<Member> all;
  for (const Presence presence : {Presence::off, Presence::silent, Presence::drbd_down})
    all.push_back({node, true, presence});
  for (const Disk disk : {Disk::diskless, Disk::inconsistent, Disk::outdated, Disk::up_to_date})
    for (const bool has_quorum : {true, false})
      for (const auto& [is_primary, volume] : {std::pair(false, Volume::unmounted),
                                               {true, Volume::unmounted},
                                               {true, Volume::writable}}) {
        if (!has_quorum && !uses_quorum) continue;
        Member& one =
            all.emplace_back(Member{node, true, Presence::drbd_up, is_primary, disk, has_quorum});
        one.uses_quorum = uses_quorum;
        one.volume = volume;
        one.service = volume == Volume::writable ? Service::running : Service::stopped;
      }
  return all;
}

// A silent node that is still connected is seen in its role, which is Primary for prod.
void set_link(Member& one, Member& other, Connection connection) {
  for (auto [from, to] : {std::pair(&one, &other), {&other, &one}}) {
    Link end{to->node, connection};
    end.unshared_bytes = 0;
    if (connection == Connection::connected) {
      end.peer_is_primary = to->is_up() ? to->is_primary : to->node == "prod";
      end.peer_disk = to->is_up() ? to->disk : Disk::up_to_date;
    }
    if (from->is_up()) from->links.push_back(end);
  }
}

bool can_be_connected(const Member& one, const Member& other) {
  const auto runs_drbd = [](const Member& end) {
    return end.is_up() || end.presence == Presence::silent;
  };
  const auto is_primary = [](const Member& end) {
    return end.is_up() ? end.is_primary : end.node == "prod";
  };
  return runs_drbd(one) && runs_drbd(other) && !(is_primary(one) && is_primary(other));
}

enum class Past : std::uint8_t { together, went_on_alone, was_primary_without_writing };

void give_past(Member& member, Past past) {
  if (!member.is_up() || member.disk == Disk::diskless) return;
  member.generations = {past == Past::together ? DrbdGeneration{"common"}
                                               : DrbdGeneration{member.node, {"common"}}};
  if (past == Past::went_on_alone) member.links.front().unshared_bytes = 4096;
}

std::vector<State> each_pair(bool uses_quorum) {
  constexpr std::array kPasts{Past::together, Past::went_on_alone,
                              Past::was_primary_without_writing};
  std::vector<State> all;
  for (const Member& prod : each_copy("prod", uses_quorum))
    for (const Member& mirror : each_copy("mirror", uses_quorum))
      for (const Connection connection :
           {Connection::connected, Connection::connecting, Connection::stand_alone})
        for (const Past of_prod : kPasts)
          for (const Past of_mirror : kPasts) {
            const bool has_past = of_prod != Past::together || of_mirror != Past::together;
            if (connection == Connection::connected &&
                (has_past || !can_be_connected(prod, mirror)))
              continue;
            if (has_past && !(prod.is_up() && mirror.is_up())) continue;
            State& state = all.emplace_back(State{{prod, mirror}, "prod"});
            state.users_sent_to = "prod";
            set_link(state.members[0], state.members[1], connection);
            give_past(state.members[0], of_prod);
            give_past(state.members[1], of_mirror);
          }
  return all;
}

std::vector<State> with_each_tiebreaker(const State& pair) {
  std::vector<State> all;
  for (const int seen : {-1, 0, 1, 2, 3}) {
    State state = pair;
    Member third{"load", false, seen < 0 ? Presence::off : Presence::drbd_up, false,
                 Disk::diskless};
    third.uses_quorum = seen >= 0;
    bool is_possible = true;
    for (const int copy : {0, 1}) {
      Member& other = state.members[static_cast<std::size_t>(copy)];
      const bool is_connected = seen > 0 && (seen == 3 || seen == copy + 1);
      is_possible = is_possible && (!is_connected || can_be_connected(third, other));
      set_link(other, third, is_connected ? Connection::connected : Connection::connecting);
    }
    state.members.push_back(third);
    if (is_possible) all.push_back(state);
  }
  return all;
}

class EveryState : public testing::Test {
 protected:
  // Users' reads may work or fail in any state.
  bool holds_for(State state) {
    for (const bool answers : {true, false}) {
      state.service_answers = answers;
      const Advice advice = advise(state);
      cases_.emplace(name_of(advice.which));
      const Argv broken = broken_promises(state, advice);
      EXPECT_THAT(broken, IsEmpty()) << describe(state, advice);
      const bool is_careful = is_careful_unattended(state, advice);
      EXPECT_TRUE(is_careful) << describe(state, advice);
      if (!broken.empty() || !is_careful) ++failures_;
    }
    return failures_ < 5;
  }

  // Without a person, nobody is promoted unless every other copy is seen to be no Primary, or
  // the quorum rules that out.
  bool is_careful_unattended(const State& state, const Advice& advice) {
    const Option* const option = unattended_option(advice);
    const Action* const serve =
        option != nullptr ? find_by(option->actions, &Action::act, Act::serve) : nullptr;
    if (serve == nullptr || state.find(serve->node)->is_primary) return true;
    ++promotions_;
    const Member& chosen = *state.find(serve->node);
    const auto is_no_rival = [&chosen](const Member& other) {
      return &other == &chosen || !other.has_copy || (other.is_up() && !other.is_primary) ||
             (chosen.uses_quorum && chosen.has_quorum);
    };
    return chosen.disk == Disk::up_to_date && std::ranges::all_of(state.members, is_no_rival);
  }

  int promotions_ = 0;
  std::set<std::string> cases_;
  int failures_ = 0;
};

TEST_F(EveryState, OfAPairGetsAdviceThatKeepsThePromises) {
  for (const State& state : each_pair(false)) ASSERT_TRUE(holds_for(state));
  EXPECT_GT(promotions_, 0);
  EXPECT_THAT(cases_,
              testing::IsSupersetOf({"healthy", "degraded", "split-brain", "no-copy", "drbd-down",
                                     "no-primary", "failover", "forced-promotion", "not-mounted"}));
}

TEST_F(EveryState, WithATiebreakerGetsAdviceThatKeepsThePromises) {
  for (const State& pair : each_pair(true))
    for (const State& state : with_each_tiebreaker(pair)) ASSERT_TRUE(holds_for(state));
  EXPECT_THAT(cases_, testing::IsSupersetOf({"no-quorum", "disconnected", "forced-promotion"}));
}

// Each of these is what release 1.3.0 said, or one step away from it.
TEST(Promises, CatchBadAdvice) {
  State split{{each_copy("prod", false).back(), each_copy("mirror", false).back()}, "prod", true};
  split.users_sent_to = "mirror";
  set_link(split.members[0], split.members[1], Connection::connecting);
  give_past(split.members[0], Past::together);
  give_past(split.members[1], Past::went_on_alone);
  const auto broken_by = [&split](Served served, std::vector<Action> actions) {
    return join(
        broken_promises(
            split,
            {Case::degraded, served, Promotion::safe, "", {"why"}, {{"do", std::move(actions)}}}),
        "; ");
  };
  using testing::HasSubstr;
  EXPECT_THAT(broken_by(Served::yes, {{Act::discard, "mirror", "prod"}}),
              HasSubstr("without a warning"));
  EXPECT_THAT(broken_by(Served::yes, {{Act::switch_off, "mirror"}}), HasSubstr("stops a node"));
  EXPECT_THAT(broken_by(Served::no, {{Act::force, "prod"}}), HasSubstr("beside another Primary"));
  EXPECT_THAT(broken_by(Served::no, {{Act::release, "mirror"}, {Act::force, "prod"}}),
              HasSubstr("the older copy"));
}

// Each of these went wrong on DRBD 9 with a tiebreaker.
TEST(Promises, CatchBadAdviceUnderAQuorum) {
  const auto broken_by = [](const State& state, Case which, std::vector<Action> actions) {
    const Advice advice{which, Served::yes, Promotion::not_needed,
                        "",    {"why"},     {{"do", std::move(actions)}}};
    return join(broken_promises(state, advice), "; ");
  };
  using testing::HasSubstr;
  Member prod{"prod", true, Presence::drbd_up, true, Disk::up_to_date};
  prod.uses_quorum = true;
  prod.volume = Volume::writable;
  Member mirror{"mirror", true, Presence::drbd_up, false, Disk::up_to_date};
  mirror.uses_quorum = true;

  State split{{prod, mirror}, "prod", true};
  set_link(split.members[0], split.members[1], Connection::connecting);
  for (Member& copy : split.members) give_past(copy, Past::went_on_alone);
  EXPECT_THAT(broken_by(split, Case::split_brain, {{Act::repair_link, "prod", "mirror"}}),
              HasSubstr("overwrite a copy unasked"));
  EXPECT_THAT(
      broken_by(split, Case::split_brain,
                {{Act::disconnect, "mirror", "prod"}, {Act::repair_link, "prod", "mirror"}}),
      HasSubstr("one boot would connect"));
  EXPECT_THAT(broken_by(split, Case::split_brain, {{Act::restart_drbd, "mirror", "prod"}}),
              HasSubstr("restarts DRBD where users need it"));

  mirror.disk = Disk::outdated;
  State stuck{{prod, mirror}, "prod", true};
  set_link(stuck.members[0], stuck.members[1], Connection::connected);
  EXPECT_THAT(broken_by(stuck, Case::healthy, {}), HasSubstr("a copy that stays behind"));
  EXPECT_THAT(broken_by(stuck, Case::degraded, {{Act::disconnect, "prod", "mirror"}}),
              HasSubstr("stops a node"));

  State away{{prod, {"mirror", true, Presence::off}, {"load", false}}, "prod", true};
  set_link(away.members[0], away.members[1], Connection::connecting);
  set_link(away.members[0], away.members[2], Connection::connected);
  EXPECT_THAT(broken_by(away, Case::degraded, {{Act::start_node, "mirror"}}),
              HasSubstr("not cut off"));
  EXPECT_THAT(broken_by(away, Case::degraded, {{Act::connect, "prod", "mirror"}}),
              HasSubstr("nobody has seen"));
}

TEST(Cases, AreAllInTheManual) {
  const std::string page = read_file("docs/how-to/outage.md").value();
  for (std::size_t which = 0; which < kCases; ++which)
    EXPECT_THAT(page,
                testing::HasSubstr(fmt::format("| `{}` |", name_of(static_cast<Case>(which)))));
}

}  // namespace
}  // namespace states_test
}  // namespace ernstfall::outage
