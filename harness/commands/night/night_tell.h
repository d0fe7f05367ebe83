// night_tell: sends a night's notifications to the cluster file's `notify` entries.
#pragma once

#include <stop_token>

#include "harness/analysis/night/night.h"
#include "harness/execution/notify/notify.h"
#include "harness/execution/run/recovery/emergency.h"
#include "harness/foundation/lang/language.h"

namespace ernstfall {

class Messenger {
 public:
  Messenger(const Cluster& cluster, Language language, const World& world = real_world(),
            std::stop_token stop = {})
      : cluster_(cluster), language_(language), world_(world), stop_(std::move(stop)) {}

  void tell_begin(const NightReport& night) const;
  // Announces a run, with its expected duration.
  void tell_run(const NightReport& night, const std::string& scenario, Nanos likely) const;
  // Records in `night` which recipients were reached. Bad news for the others joins their next
  // message. `before`: the previous night; nullptr: there is none.
  void tell_end(NightReport& night, const NightReport* before) const;
  // For a night that died without a word, and is too long ago for a message of its own.
  void tell_later(NightReport night) const;
  // A nightly run has ended for a reason of its own machine or files. `night` is what it has so far.
  void tell_failure(const Error& why, NightReport night = {}) const;
  // For any run, at once; it goes to those who want `dirty`. False: nobody was reached.
  bool tell_emergency(const std::filesystem::path& run_folder, const OwnerNews& news) const;

 private:
  using Letters = std::vector<std::pair<std::size_t, Notice>>;  // by the recipient's number

  Letters to_all_who_want(NotifyConfig::Event event, const Notice& notice) const;
  Letters letters_at_end(const NightReport& night, const NightReport* before) const;
  // Returns the names of those who were not reached.
  Argv send(const Letters& letters, bool only_once) const;

  const Cluster& cluster_;
  Language language_;
  const World& world_;
  std::stop_token stop_;
  Argv names_ = notifier_names(cluster_.notify);
};

// tell_emergency() for whoever has only the run folder, which names the cluster file but holds no
// `notify`.
TellOwner owner_of_run(const std::filesystem::path& run_folder);

}  // namespace ernstfall
