// situation: the top of `check` in an outage or after a move, and commands for a person to type.
#pragma once

#include "harness/lint/situation.h"
#include "reports/document.h"

namespace ernstfall {

Section procedure_section(const Procedure& procedure);
// In an outage it also replaces the page's finding.
void add_situation(const Situation& situation, Document& page);
// With whatever looks like a password or a token as "***".
std::string printable_command(const OperatorStep& step);

}  // namespace ernstfall
