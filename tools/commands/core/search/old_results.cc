#include "tools/commands/core/search/old_results.h"

#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/files/atomic_file.h"
#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace tools {
namespace {

namespace fs = std::filesystem;

// Returns how the file begins that the option writes, without blanks. Empty: it writes no result.
std::string_view BeginningOfResult(const std::string& command, const std::string& option,
                                   std::string_view format) {
  if (option == "--trace" && command == "cluster") return "cmapsim:trace";
  if (option == "--json" || option == "--junit") {
    format = std::string_view(option).substr(2);
  } else if (option != "--output" || (command != "check" && command != "report")) {
    return {};
  }
  if (format == "json") return R"([{")";
  if (format == "junit") return "<testsuite";
  if (format == "markdown") return "#cmapsim:";
  return command == "report" ? "<!doctypehtml" : "";
}

// The option may have taken an input for its value, and a cluster's plan names further inputs. So
// only its content shows that a file is a result, and not one of the user's.
bool FileBeginsWith(const std::string& path, std::string_view beginning) {
  std::string head = FirstBytesOf(path, 256);
  if (head.starts_with("<?xml")) head.erase(0, head.find('>') + 1);
  std::erase_if(head, [](unsigned char c) { return std::isspace(c) != 0; });
  return head.starts_with(beginning);
}

void RemoveOrEmptyFile(const std::string& path) {
  // If the directory is read-only, the file cannot be removed, but it can perhaps be emptied.
  std::error_code error;
  if (unlink(path.c_str()) != 0 && !fs::is_symlink(path, error)) fs::resize_file(path, 0, error);
}

}  // namespace

void RemoveOldResults(const CommandLine& line) {
  const std::vector<GivenOption> typed = line.Typed();
  std::string format;
  for (const GivenOption& one : typed) {
    if (one.name == "--format") format = one.value;
  }
  std::vector<std::string> results;
  std::vector<std::string> others;
  for (const GivenOption& one : typed) {
    const std::string& path = one.value;
    const std::string_view beginning = BeginningOfResult(line.name(), one.name, format);
    if (beginning.empty()) {
      others.insert(others.end(), {path, path.substr(path.find('=') + 1)});
    } else if (IsFile(path) && StandardStreamAt(path) < 0 && FileBeginsWith(path, beginning)) {
      results.push_back(path);
    }
  }
  for (const std::string& path : results) {
    const auto is_it = [&path](const std::string& other) {
      std::error_code error;
      return fs::equivalent(path, other, error);
    };
    if (std::ranges::none_of(others, is_it)) RemoveOrEmptyFile(path);
  }
}

}  // namespace tools
}  // namespace cmapsim
