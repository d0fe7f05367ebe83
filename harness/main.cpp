// main: the program, with all subcommands.
#include "harness/commands/cli/command.h"

int main(int argc, char** argv) {
  return ernstfall::cli::run_program(argc, argv);
}
