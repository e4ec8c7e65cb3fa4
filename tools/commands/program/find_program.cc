#include "tools/commands/program/find_program.h"

#include "conformance/programs/runner/program_file.h"
#include "tools/commands/core/options/nearest.h"

namespace cmapsim {
inline namespace tools {

ErrorOr<std::string> FindProgram(const std::string& name) {
  auto file = FindExecutable(name);
  if (file || name.find('/') == name.npos) return file;
  return Error(file.error() + NearestPathHint(name));
}

}  // namespace tools
}  // namespace cmapsim
