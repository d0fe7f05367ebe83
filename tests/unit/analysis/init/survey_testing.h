// survey_testing: a node from what survey.sh has printed there.
#pragma once

#include "harness/analysis/init/survey.h"

namespace ernstfall {

inline SurveyedNode surveyed_by(const SshAccess& ssh, const std::string& printed) {
  ClusterFacts facts;
  add_surveyed_node(facts, ssh, {ssh.host, printed});
  return surveyed_nodes(facts).front();
}

}  // namespace ernstfall
