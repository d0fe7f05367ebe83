// made_up_node: runs a node's real scripts in a folder that stands for its root, with the programs of
// tests/mocks/node. Nothing of this machine is reached, and any one call can be made to go wrong.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/foundation/process/process.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::node_scripts {

constexpr const char* kToken = "0123abcd";

struct Step {
  std::string script;  // "fill"
  std::string name;    // "confirm"
  std::string text;
  Argv args;
};

struct Call {
  std::string line;           // the program and its arguments
  int nth = 1;                // among the step's calls with this line
  bool has_answered = false;  // a program of the system that has printed something
};

enum class Spoil { fails, silent };

class MadeUpNode {
 public:
  explicit MadeUpNode(const Argv& states);  // see tests/mocks/node/programs.sh

  struct Taken {
    ProcessResult result;
    std::vector<Call> calls;
  };
  // Takes the step with nothing spoiled, after the step before it.
  Taken take(const Step& step);
  // Takes it once more, from the same start. Nothing: it did not come to that call.
  std::optional<ProcessResult> retake(const Call& call, Spoil how);

  std::string outside(const std::string& text) const;  // with the paths that the node would show

 private:
  std::string inside(const std::string& text) const;
  void install_programs() const;
  void change_files(const Argv& words) const;
  ProcessResult run(const std::vector<std::pair<std::string, std::string>>& more_env) const;
  std::filesystem::path place(const std::string& name) const { return folder_.path() / name; }
  void copy(const std::string& from, const std::string& to) const;

  testing_support::TempFolder folder_{"/dev/shm"};
  testing_support::TempFolder programs_;  // /dev/shm may forbid to run them
  bool is_in_docker_;
  Step step_;
};

}  // namespace ernstfall::node_scripts
