// remedy: one change that brings a cluster closer to `ha`, read from its folder in remedies/.
// docs/reference/remedy-file.md describes the files.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/foundation/core/result.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/cluster/runbook.h"
#include "harness/input/config/file_format.h"

namespace ernstfall {

// A script, and the nodes on which it runs, one after the other.
struct RemedyPart {
  std::vector<std::string> on;  // "primary", "witness" ...
  std::string script;           // its file, in the remedy's folder
  std::string text = {};        // with the files that it reads filled in
  std::vector<std::string> packages = {};
  // A file that the owner has to bring: the variable with its path -> the node that has it in a twin.
  std::map<std::string, std::string> twin_copies = {};
  // A key that its script needs: its name -> the node whose script has made it before.
  std::map<std::string, std::string> keys = {};
  std::map<std::string, std::string> when =
      {};  // variable -> value; it is left out unless all hold
  // These five add to the remedy's own while the part applies.
  Phrase cost = {};
  Phrase before = {};
  Phrase unproven = {};
  bool stops_service = false;
  bool restarts_pod = false;
  std::vector<std::string> also_on = {};  // after `on`, those of them that the cluster has
  std::vector<std::string> opens = {};    // TCP ports of its nodes that may answer from outside

  std::string version() const;  // a hash of its script, and of the files that this reads
};

// What has to change in the cluster file afterwards.
struct ClusterFileChange {
  std::map<std::string, std::string> roles;  // "second_ingress" -> "ingress"
  bool moves_address = false;
  bool usual_runbook = false;
  std::optional<Runbook> runbook;
};

struct Remedy {
  std::string name;  // of its folder
  std::filesystem::path folder;
  bool is_shipped = false;
  int order = 50;
  Phrase title;
  Phrase change;  // what to do; reports, `assess` and `check` advise it in these words
  Phrase cost;
  Phrase before;    // what the owner has to see to first
  Phrase to_fit;    // what it takes, for a cluster that it does not fit
  Phrase unproven;  // what a twin cannot show
  std::vector<std::string> needs;
  std::vector<std::string> unless;        // variables: it is not for a cluster that has one of them
  std::vector<std::string> proven_by;     // scenarios
  std::vector<std::string> also_changes;  // further scenarios, for a whole plan
  bool stops_service = false;
  bool restarts_pod = false;  // its scripts replace a pod that users need
  std::vector<RemedyPart> parts;
  ClusterFileChange cluster_file;
};

struct Remedies {
  std::vector<Remedy> all;    // in the order in which they are taken
  std::string common;         // shell functions for every script
  std::string pause_service;  // the script around a remedy that stops the service
};

// The shipped ones and, unless `own` is empty, those in that folder, which replace their namesakes.
// Errc::usage, with file, line and column.
Result<Remedies> load_remedies(const std::filesystem::path& own = {});
// One remedy.yaml with its scripts, and with the same errors.
Status validate_remedy(const std::filesystem::path& file);
FileFormat remedy_format();

}  // namespace ernstfall
