// trial: the steps in order. The old version goes through the same ones first, so that what merely cannot
// work on a copy is not blamed on the new one.
#include "harness/execution/rehearsal/trial/trial.h"

#include "embedded/rehearsal.h"
#include "harness/execution/rehearsal/trial/cuts.h"
#include "harness/execution/rehearsal/trial/inventory.h"
#include "harness/execution/rehearsal/trial/versions.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/rehearsal_steps.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall::trial {
namespace {

std::unique_ptr<Versions> versions_of(const Site& site) {
  return site.running.empty() ? unit_versions(site) : pod_versions(site);
}

class Trial {
 public:
  explicit Trial(const Site& site) : site_(site), versions_(versions_of(site)), inventory_(site) {}

  void go() {
    const std::initializer_list<std::pair<const char*, Result<Text> (Trial::*)()>> steps{
        {"fetch", &Trial::fetch},
        {"old", &Trial::start_old},
        {"stock", &Trial::take_inventory},
        {"stop", &Trial::stop_old},
        {"prepare", &Trial::prepare},
        {"new", &Trial::start_new},
        {"migration", &Trial::migrate},
        {"contents", &Trial::compare},
        {"upload", &Trial::upload},
        {"rollback", &Trial::roll_back},
        {"cuts", &Trial::cut}};
    int number = 0;
    for (const auto& [name, step] : steps) {
      site_.announce(fmt::format("step {} of {} ({}) ...", ++number, steps.size(),
                                 rehearsal_step_title(name).english()));
      const Result<Text> result = (this->*step)();
      site_.record(name, result, std::exchange(numbers_, {}));
      if (!result && step != &Trial::roll_back) return;
    }
  }

 private:
  Result<Argv> call(const Argv& words) const {
    return site_.copy(embedded::trial_versions_sh, words);
  }
  Text took(Msg what, Nanos time) {
    numbers_["took_ns"] = time.count();
    return {what, {duration_value(time)}};
  }

  Result<Text> fetch() {
    if (!site_.request.show_names) ERNSTFALL_CHECK(call({"hide_names"}));
    ERNSTFALL_TRY(const Text version, versions_->fetch());
    numbers_["not_tried"] = versions_->not_tried();
    return version;
  }

  Result<Text> start() {
    ERNSTFALL_TRY(const Nanos time, versions_->start());
    return took(Msg::try_serves, time);
  }

  Result<Text> start_old() {
    ERNSTFALL_CHECK(versions_->choose(Version::running));
    ERNSTFALL_TRY(const Text serves, start());
    const Result<Text> supervised = versions_->judge_supervision({});
    is_old_killed_ = !supervised;
    return with_note(serves, supervised ? *supervised : message_of(supervised.error()));
  }

  // If the old version fails here too, the standby may only be slow.
  Result<Text> judge_supervision(const Argv& said) const {
    Result<Text> supervised = versions_->judge_supervision(said);
    if (supervised || !is_old_killed_) return supervised;
    return fail_with(Errc::unsupported, clauses(message_of(supervised.error()), Msg::try_old_too));
  }

  Result<Text> start_new() {
    ERNSTFALL_TRY(const Text serves, start());
    ERNSTFALL_TRY(const Text allowance, judge_supervision({}));
    return with_note(serves, allowance);
  }

  Result<Text> take_inventory() {
    if (site_.request.migrated_when.empty()) ERNSTFALL_CHECK(call({"learn_idle"}));
    ERNSTFALL_TRY(const Counts counts, inventory_.take());
    ERNSTFALL_CHECK(upload());
    numbers_ = counts.numbers();
    numbers_["all_users"] = site_.request.all_users;
    return counts.found();
  }

  Result<Text> stop_old() {
    const Result<Argv> said = call({"stop_service", "new"});
    ERNSTFALL_TRY(const Nanos time, as_duration(said));
    return took(contains(*said, "killed") ? Msg::try_killed : Msg::try_stopped, time);
  }

  Result<Text> prepare() {
    ERNSTFALL_CHECK(versions_->choose(Version::next));
    Nanos all{};
    for (const std::string& command : site_.request.before_start) {
      ERNSTFALL_TRY(const Nanos time, versions_->run_before_start(command));
      all += time;
    }
    return site_.request.before_start.empty() ? Text(Msg::try_no_commands)
                                              : took(Msg::try_commands, all);
  }

  Result<Text> migrate() {
    Nanos all{};
    for (const std::string& command : site_.request.after_start) {
      ERNSTFALL_TRY(const Nanos time, run_command(site_, command));
      all += time;
    }
    ERNSTFALL_TRY(const Argv said,
                  call({"await_migration", site_.seconds_max(), site_.request.migrated_when}));
    ERNSTFALL_TRY(const Nanos background, as_duration(said));
    ERNSTFALL_CHECK(judge_supervision(said));
    all += background;
    const Text text = took(Msg::try_background, all);
    return all > Nanos() ? text : Text(Msg::try_no_background);
  }

  Result<Text> compare() {
    ERNSTFALL_TRY(const Counts counts, inventory_.compare());
    numbers_ = counts.numbers();
    return counts.judge();
  }

  Result<Text> upload() {
    ERNSTFALL_CHECK(site_.copy(embedded::trial_inventory_sh,
                               {"try_upload", site_.served.host, site_.served.folder}));
    return Text(Msg::try_uploaded);
  }

  Result<Text> roll_back() {
    ERNSTFALL_CHECK(call({"stop_service", "back"}));
    ERNSTFALL_CHECK(start_old());
    ERNSTFALL_CHECK(compare());
    ERNSTFALL_CHECK(upload());
    return Text(Msg::try_rolled_back);
  }

  Result<Text> cut() { return cut_power(site_, *versions_, numbers_); }

  const Site& site_;
  const std::unique_ptr<Versions> versions_;
  Inventory inventory_;
  bool is_old_killed_ = false;
  nlohmann::json numbers_;  // of the present step
};

}  // namespace

Result<Nanos> run_command(const Site& site, const std::string& command) {
  return as_duration(
      site.copy(embedded::trial_versions_sh, {"run_command", site.seconds_max(), command}));
}

Status look_ahead(const Site& site) {
  return versions_of(site)->look_ahead();
}

void try_upgrade(const Site& site) {
  Trial(site).go();
}

}  // namespace ernstfall::trial
