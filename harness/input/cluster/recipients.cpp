// recipients: cuts two keys out of a cluster file, and reads them leniently.
#include "harness/input/cluster/recipients.h"

#include "harness/input/cluster/cluster_keys.h"

namespace ernstfall {
namespace {

// Where the file is no YAML, each key still begins its own line.
std::string recipients_lines(std::string_view text) {
  std::string part;
  bool is_wanted = false;
  for (const std::string& line : split(text, '\n')) {
    if (!line.empty() && !starts_with_any(line, {" ", "\t", "\r", "-", "#", "]"}))
      is_wanted = starts_with_any(line, {"cluster:", "notify:"});
    if (is_wanted) part += line + "\n";
  }
  return part;
}

}  // namespace

std::string recipients_part(std::string_view text) {
  const auto document = yaml::parse_document(text, {});
  if (!document) return recipients_lines(yaml::with_line_feeds(text));
  YAML::Node part;
  for (const char* key : {"cluster", "notify"})
    if ((*document)[key].IsDefined()) part[key] = (*document)[key];
  return YAML::Dump(part);
}

Recipients parse_recipients(const std::string& part, const std::filesystem::path& path) {
  Recipients found;
  Cluster& cluster = found.cluster;
  cluster.source = path;
  if (const auto document = yaml::parse_document(part, path.string())) {
    yaml::Problems passed_over(path.string());
    yaml::Keys keys(*document, "the cluster file", passed_over);
    keys.text("cluster", cluster.name, yaml::plain_name(), "");
    notify_key(keys, cluster.notify);
    found.is_whole = !cluster.notify.empty() && !passed_over.any();
  }
  if (cluster.name.empty()) cluster.name = path.stem().string();
  return found;
}

}  // namespace ernstfall
