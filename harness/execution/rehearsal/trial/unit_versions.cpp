// unit_versions: the new version is one of the service's units with another command.
#include "embedded/rehearsal.h"
#include "harness/execution/rehearsal/trial/versions.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall::trial {
namespace {

class UnitVersions final : public Versions {
 public:
  explicit UnitVersions(const Site& site) : site_(site), units_(site.cluster.service->units) {}

  // The owner's commands may yet install the program, and only a shell can tell what a quoted word means.
  Status look_ahead() override {
    const std::string program = words_of(std::string(trim(site_.request.command))).at(0);
    if (site_.request.before_start.empty() && program.starts_with('/') &&
        is_alphanumeric(program, "/._-+") && !is_at_or_below(program, site_.cluster.drbd->mount))
      ERNSTFALL_CHECK(site_.copy(embedded::trial_versions_sh, {"has_program", program}));
    return {};
  }

  Result<Text> fetch() override { return Text(Msg::try_other_command, {target()}); }

  Status choose(Version version) override {
    Argv variables(kVariables.begin(), kVariables.end());
    variables.emplace_back(kWithoutIngress);
    ERNSTFALL_CHECK(site_.copy(embedded::trial_versions_sh,
                               with_more({"prepare_version", target(),
                                          version == Version::next ? site_.request.command : "",
                                          site_.cluster.drbd->mount, join(variables, " ")},
                                         units_)));
    return {};
  }

  Result<Nanos> run_before_start(const std::string& command) override {
    return run_command(site_, command);
  }
  Result<Nanos> start() override { return as_duration(site_.start()); }

 private:
  std::string target() const {
    return site_.request.target.empty() ? units_.front() : site_.request.target;
  }

  const Site& site_;
  const Argv& units_;
};

}  // namespace

std::unique_ptr<Versions> unit_versions(const Site& site) {
  return std::make_unique<UnitVersions>(site);
}

}  // namespace ernstfall::trial
