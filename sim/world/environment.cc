#include "sim/world/environment.h"

#include <cstdlib>
#include <map>

#include "sim/core/words.h"

namespace cmapsim {
inline namespace world {

ErrorOr<std::string> ReadVariable(const std::string& text) {
  const size_t end = text.find('=');
  const std::string name = text.substr(0, end);
  if (name.empty()) {
    return Error("--env=" + text + ": missing variable name; expected NAME=VALUE or NAME");
  }
  if (end != text.npos) return text;
  const char* const value = std::getenv(name.c_str());
  if (value != nullptr) return name + "=" + value;
  return Error("--env=" + text + ": " + Quoted(name) +
               " is not set in the environment; set it, or use NAME=VALUE");
}

std::vector<std::string> ProgramEnvironment(const std::vector<std::string>& added) {
  std::map<std::string, std::string> variables = {
      {"LC_ALL", "C"}, {"TZ", "UTC"}, {"LD_BIND_NOW", "1"}};
  // Disable .pyc files: they would get virtual times, and make a second run differ from the first.
  variables["PYTHONDONTWRITEBYTECODE"] = "1";
  // A program needs these to find other programs and the user's files. The sanitizers' variables
  // change only their reports, not the program's behaviour.
  for (const char* name :
       {"PATH", "HOME", "LD_LIBRARY_PATH", "ASAN_OPTIONS", "LSAN_OPTIONS", "MSAN_OPTIONS",
        "TSAN_OPTIONS", "UBSAN_OPTIONS", "ASAN_SYMBOLIZER_PATH", "LSAN_SYMBOLIZER_PATH",
        "MSAN_SYMBOLIZER_PATH", "TSAN_SYMBOLIZER_PATH", "UBSAN_SYMBOLIZER_PATH"}) {
    if (const char* value = std::getenv(name)) variables[name] = value;
  }
  for (const std::string& variable : added) {
    const size_t end = variable.find('=');
    variables[variable.substr(0, end)] = variable.substr(end + 1);
  }
  std::vector<std::string> own;
  for (const auto& [name, value] : variables) {
    own.push_back(std::string(name).append("=").append(value));
  }
  return own;
}

}  // namespace world
}  // namespace cmapsim
