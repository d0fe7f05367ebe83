// main: the program, with all subcommands.
#include "harness/commands/cli/command.h"

int main(int argc, char** argv) {
  using namespace ernstfall::cli;
  return run_program(
      argc, argv,
      {add_init,     add_check,  add_list,        add_scenario, add_validate, add_notify,
       add_rehearse, add_limits, add_try_upgrade, add_plan,     add_run,      add_assess,
       add_night,    add_gate,   add_inject,      add_heal,     add_report,   add_compare,
       add_trend,    add_accept, add_history,     add_lab,      add_keeper,   add_command_help});
}
