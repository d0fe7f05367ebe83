// situation: the top of `check` in an outage or after a move, and commands for a person to type.
#pragma once

#include "harness/analysis/outage/situation.h"
#include "reports/render.h"

namespace ernstfall {

// `masked`: whatever looks like a password or a token becomes "***".
enum class Secrets : std::uint8_t { shown, masked };

std::string printable_command(const OperatorStep& step, Secrets secrets);
Section procedure_section(const Procedure& procedure, Secrets secrets);
void add_situation(const Situation& situation, const View& view, Document& page);

}  // namespace ernstfall
