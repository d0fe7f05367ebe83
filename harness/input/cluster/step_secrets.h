// step_secrets: any argument of a step may be a password, unless it is known to be harmless. Pure.
#pragma once

#include "harness/input/cluster/cluster.h"

namespace ernstfall {

inline constexpr std::string_view kShownMask = "***";
// Stands in files, where it must not be mistaken for an argument that somebody wrote.
inline constexpr std::string_view kStoredMask = "{masked}";

struct MaskedCommand {
  Argv words;
  Argv secrets;  // what the masks stand for

  // For what the command has printed, which may quote its arguments.
  std::string mask_output(std::string text) const;
};

// `public_words` are harmless too, unless the option before them asks for a secret. A command
// that equals them is Ernstfall's own, and is left whole.
MaskedCommand mask_command(const Argv& words, const Argv& public_words,
                           std::string_view mask = kShownMask);
// The cluster's names and addresses, which every report shows.
Argv public_words_of(const Cluster& cluster);

void mask_for_storing(std::vector<OperatorStep>& steps, const Argv& public_words);
// Such a command comes from a run folder, and must not be run.
bool has_stored_mask(const Argv& words);

}  // namespace ernstfall
