// night_watch: a second process, which speaks for a nightly run that dies.
//
// systemd may kill both at once, so the unit calls tell_of_dead_night() once more at its end.
#pragma once

#include "harness/commands/night/test_notifiers.h"

namespace ernstfall {

// systemd's id of this start of the unit, and a part of its own: all jobs of cron share that id.
std::string new_invocation();

class NightWatch {
 public:
  NightWatch(const std::filesystem::path& cluster_file, std::string invocation, Language language);
  // The nightly run has decided about its message, and the watcher ends. Not the destructor's job,
  // because an exception is a crash too.
  void dismiss();

 private:
  std::filesystem::path cluster_file_;
  std::string invocation_;
  Result<int> watcher_ = fail(Errc::internal, "not started");
};

// Waits for the end of the process, if one is named. Silent if that invocation has decided itself.
Result<ExitCode> tell_of_dead_night(const NotifyRequest& request);

}  // namespace ernstfall
