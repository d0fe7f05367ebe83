// grafana_apis: reads what Grafana 14 has only below /apis, and gives it the form of the older API.
#pragma once

#include "harness/analysis/limits/rule_sources.h"

namespace ernstfall {

// Each asks the older API first, whose error it returns if neither answers.
Result<Json> grafana_rule_folders(const MonitoringApi& api);
Result<Json> grafana_contact_points(const MonitoringApi& api);
Result<Json> grafana_policy(const MonitoringApi& api);

}  // namespace ernstfall
