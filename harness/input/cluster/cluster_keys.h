// cluster_keys: keys shared by several file formats (addresses, URLs, secrets, expiry dates), and
// the keys for power controls, accepted outcomes, notifications and runbooks.
#pragma once

#include "harness/input/cluster/cluster.h"
#include "harness/input/config/keys.h"

namespace ernstfall {

yaml::Format address_format();  // IP address or host name
yaml::Format url_format();
yaml::Format https_format();
yaml::Format libvirt_uri_format();
// {env: VARIABLE} or {file: PATH}, never the secret itself.
void secret_key(yaml::Keys& keys, std::string_view key, SecretRef& secret,
                const yaml::About& about);
// `reason` and `until` of a temporary exception; `help`: what happens on that day.
void for_now_keys(yaml::Keys& keys, std::string& reason, std::string& until,
                  const std::string& help);
// `lost_max`, for expectations and accepted outcomes; `without`: what applies if omitted.
void lost_max_key(yaml::Keys& keys, std::optional<std::uint64_t>& lost_max,
                  const std::string& without);
yaml::Format node_format(const Cluster& cluster);  // the name of one of its nodes
void workloads_key(yaml::Keys& keys, std::vector<Workload>& workloads);
void service_keys(yaml::Keys& keys, ServiceConfig& service, const Cluster& cluster);
// `resolve`, `ca`, `user` and `password`.
void access_keys(yaml::Keys& keys, WebAccess& access, const char* user_help,
                 const char* password_help);
void monitoring_keys(yaml::Keys& keys, Cluster& cluster);
void power_key(yaml::Keys& keys, Node& node);
void household_keys(yaml::Keys& keys, Household& household);
void year_key(yaml::Keys& keys, std::optional<YearConfig>& year);
void twin_key(yaml::Keys& keys, std::optional<TwinOf>& twin);
void accept_key(yaml::Keys& keys, std::vector<AcceptedOutcome>& accepted);
void accept_risks_key(yaml::Keys& keys, Cluster& cluster);
void notify_key(yaml::Keys& keys, std::vector<NotifyConfig>& notify);
// `on`, for something that targets one node or a role, never all nodes; `what` is "a fault".
void target_key(yaml::Keys& keys, std::string& on, std::string& place, const char* what,
                yaml::About about);
// A runbook's keys, in a cluster file and as a scenario's `operator`.
void runbook_step_keys(yaml::Keys& keys, OperatorStep& step);
void restore_after_takeover_key(yaml::Keys& keys, Runbook& runbook);
void runbook_keys(yaml::Keys& keys, Runbook& runbook, const yaml::About& steps);

}  // namespace ernstfall
