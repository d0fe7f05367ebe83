// cluster_keys: keys shared by several file formats (addresses, URLs, secrets, expiry dates), and
// the keys for power controls, accepted outcomes, notifications and runbooks.
#pragma once

#include "harness/cluster/cluster.h"
#include "harness/config/keys.h"

namespace ernstfall {

yaml::Format address_format();  // IP address or host name
yaml::Format url_format();
yaml::Format https_format();
yaml::Format libvirt_uri_format();
// {env: VARIABLE} or {file: PATH}, never the secret itself.
void secret_key(yaml::Keys& keys, std::string_view key, SecretRef& secret,
                const yaml::About& about);
// `reason` and `until` of what the owner has decided to live with; `help`: what happens on that day.
void for_now_keys(yaml::Keys& keys, std::string& reason, std::string& until,
                  const std::string& help);
// `lost_max`, of what a scenario expects and of what the owner accepts; `without`: what holds without it.
void lost_max_key(yaml::Keys& keys, std::optional<std::uint64_t>& lost_max,
                  const std::string& without);
void power_key(yaml::Keys& keys, Node& node);
void twin_key(yaml::Keys& keys, std::optional<TwinOf>& twin);
void accept_key(yaml::Keys& keys, std::vector<AcceptedOutcome>& accepted);
void notify_key(yaml::Keys& keys, std::vector<NotifyConfig>& notify);
// `on`, for what is aimed at one node or a role; `what` is "a fault". Nothing is done to every node.
void target_key(yaml::Keys& keys, std::string& on, std::string& place, const char* what,
                yaml::About about);
// What a runbook has, in a cluster file and as a scenario's `operator`.
void runbook_step_keys(yaml::Keys& keys, OperatorStep& step);
void runbook_keys(yaml::Keys& keys, Runbook& runbook, const yaml::About& steps);

}  // namespace ernstfall
