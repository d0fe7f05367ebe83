// night_tell: sends a night's notifications to the cluster file's `notify` entries.
#pragma once

#include <stop_token>

#include "harness/analysis/night/night.h"
#include "harness/execution/run/recovery/emergency.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// Announces the start of a night.
void tell_begin(const Cluster& cluster, const NightReport& night, Language language,
                const std::stop_token& stop);
// Announces a run, with its expected duration.
void tell_run(const Cluster& cluster, const NightReport& night, const std::string& scenario,
              Nanos likely, Language language, const std::stop_token& stop);
// Records in `night` which recipients were reached. `before`: the previous night;
// nullptr: there is none.
void tell_end(const Cluster& cluster, NightReport& night, const NightReport* before,
              Language language, const std::stop_token& stop);
// Retries the failed notifications of an earlier night, and records the result.
void tell_again(const Cluster& cluster, NightReport& before, Language language,
                const std::stop_token& stop);

// Users are not served, or with an empty `why`, served again. For any run, at once; it goes to those
// who want `dirty`. False: nobody was reached.
bool tell_emergency(const Cluster& cluster, const std::filesystem::path& run_folder,
                    const Text& why, Language language);
// The same for whoever has only the run folder, which names the cluster file but holds no `notify`.
TellOwner owner_of_run(const std::filesystem::path& run_folder);
// A nightly run has ended for a reason of its own machine or files, without a result.
void tell_failure(const Cluster& cluster, const Error& why, Language language);

}  // namespace ernstfall
