// main: the program, with all subcommands.
#include "harness/cli/base/command.h"

int main(int argc, char** argv) {
  using namespace ernstfall::cli;
  return run_program(argc, argv,
                     {add_init,     add_check,           add_limits,  add_rehearse,      add_run,
                      add_heal,     add_inject,          add_report,  add_compare,       add_assess,
                      add_plan,     add_night,           add_accept,  add_try_upgrade,   add_gate,
                      add_trend,    add_notify,          add_history, add_validate,      add_list,
                      add_scenario, add_lab_with_copies, add_keeper,  add_exit_code_help});
}
