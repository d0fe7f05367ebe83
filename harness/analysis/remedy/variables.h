// variables: a cluster's names and addresses, as the scripts of remedies know them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// Lacks what the cluster has not. An empty value is one that only the owner knows.
using Variables = std::map<std::string, std::string>;

// What only the nodes can tell. Without it the variables follow from the cluster file alone.
struct ToldByNodes {
  bool has_traefik_pod = false;  // as the ingress controller
  std::vector<std::string> kubernetes_nodes = {};
  std::map<std::string, std::string> addresses = {};  // node -> its address for the other nodes
  Variables defaults = {};                            // of a lab: those of its hoster
};

// `set`: what the owner gave with --set. Errc::usage for an unknown name or node, and for a value
// that would be more than a word in a configuration file.
Result<Variables> variables_of(const Cluster& cluster, const Variables& set,
                               const ToldByNodes& told = {});
// Errc::usage, with the nearest value, if the variable has a few values and this is none of them.
Status check_choice(const std::string& name, const std::string& value);

std::vector<std::string> variable_names();
std::vector<std::string> node_variables();  // those that name a node; each has a NAME_address
// Those that say how a remedy works and not where, so a twin gets the same values.
std::vector<std::string> setting_variables();
std::string variables_table();  // for the reference page
// The key of the cluster file that it comes from, as `drbd.line_rate`; else its name.
std::string source_of_variable(const std::string& name);

// Errc::usage, with the nearest of `known`; `what` is "remedy".
Error unknown_name(const std::string& name, const std::vector<std::string>& known,
                   const char* what);

// How a shell script reads a variable: as `$name`, or only as `${name:-}`.
enum class VariableUse { none, if_there, needed };
VariableUse use_of_variable(const std::string& script, const std::string& name);

}  // namespace ernstfall
