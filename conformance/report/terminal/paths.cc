#include "conformance/report/terminal/paths.h"

#include <filesystem>

namespace cmapsim {
inline namespace report {

std::string WithPathsFrom(const std::string& directory, std::string_view text) {
  if (directory.empty()) return std::string(text);
  const std::string prefix = directory + "/";
  std::string out;
  bool is_quoted = false;
  for (bool begins_word = true; !text.empty(); text.remove_prefix(1)) {
    if (begins_word && text.starts_with(prefix) && text.size() > prefix.size()) {
      text.remove_prefix(prefix.size());
      // Put "./" before a bare name, which a shell would look up in PATH, and before a "-".
      if (text.find('/') >= text.find_first_of(" :'\n") || text[0] == '-') out += "./";
    }
    const char next = text[0];
    const bool opens = next == '\'' && begins_word && !is_quoted;
    is_quoted = opens || (is_quoted && next != '\'' && next != '\n');
    begins_word = opens || (!is_quoted && std::string_view(" =:\n").find(next) != text.npos);
    out += next;
  }
  return out;
}

std::string WorkingDirectory() {
  std::error_code error;
  return std::filesystem::current_path(error);
}

}  // namespace report
}  // namespace cmapsim
