// The command.

#include "tools/commands/commands.h"
#include "tools/commands/core/start/command_main.h"

int main(int argc, char** argv) {
  return cmapsim::RunCommandLine(argc, argv, &cmapsim::AddCommands);
}
