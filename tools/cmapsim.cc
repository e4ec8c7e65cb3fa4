// The command.

#include "tools/command_main.h"
#include "tools/commands/commands.h"

int main(int argc, char** argv) {
  return cmapsim::RunCommandLine(argc, argv, &cmapsim::AddCommands);
}
