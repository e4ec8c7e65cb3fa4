#include "conformance/report/terminal/wrap.h"
#include "tools/commands/commands.h"
#include "tools/commands/exit_status.h"

namespace cmapsim::inline tools {

int Trouble(const std::string& message) {
  Inform(g_speaker + (": " + message));
  return kTrouble;
}

}  // namespace cmapsim::tools
