// situation: the top of `check` in an outage or after a move, and commands for a person to type.
#pragma once

#include "harness/analysis/outage/situation.h"
#include "reports/render.h"

namespace ernstfall {

// `masked`: each argument that is not known to be harmless becomes "***".
enum class Secrets : std::uint8_t { shown, masked };

bool has_secrets(const OperatorStep& step);
std::string printable_command(const OperatorStep& step, Secrets secrets);
Section procedure_section(const Procedure& procedure, Secrets secrets);
void add_situation(const Situation& situation, const View& view, Document& page);

}  // namespace ernstfall
