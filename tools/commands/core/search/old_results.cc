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

// Returns the format of the result that the option writes. Empty: it writes none.
std::string FormatOfResult(const std::string& command, const std::string& option,
                           const std::string& format) {
  if (option == "--json" || option == "--junit") return option.substr(2);
  if (option == "--trace" && command == "cluster") return "trace";
  if (option == "--output" && command == "report") return format.empty() ? "html" : format;
  return option == "--output" && command == "check" ? format : "";
}

// How cmapsim's own files begin, without blanks and digits. Other programs write these formats too.
struct ResultMark {
  std::string_view format;
  std::string_view beginning;
  std::string_view later = {};  // also in the head of the file
};
constexpr ResultMark kResultMarks[] = {
    {"json", R"([{"format":,"identity":{"files":[)"},
    {"json", R"([{"format":,"target":{"name":"cluster","library":)"},
    {"json", R"([{"identity":{"files":[)"},
    {"junit", "<?xml", R"(?><testsuitesname="cmapsim">)"},
    {"html", "<!doctypehtml>", "<title>cmapsimreport</title>"},
    {"html", "<!doctypehtml>", "<title>cmapsim:clusters</title>"},
    {"html", "<!doctypehtml>", "<title>cmapsim:failovertest"},
    {"markdown", "#cmapsim:oftarget", "tolookat"},
    {"trace", "cmapsim:traceofacluster,format"}};

// The option may have taken an input for its value, and a cluster's plan names further inputs. So
// only its content shows that a file is a result, and not one of the user's.
bool IsOwnResult(const std::string& path, std::string_view format) {
  std::string head = FirstBytesOf(path, 1024);
  std::erase_if(head, [](unsigned char c) { return std::isspace(c) != 0 || std::isdigit(c) != 0; });
  return std::ranges::any_of(kResultMarks, [&](const ResultMark& mark) {
    return mark.format == format && head.starts_with(mark.beginning) &&
           head.find(mark.later) != head.npos;
  });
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
    const std::string written = FormatOfResult(line.name(), one.name, format);
    if (written.empty()) {
      others.insert(others.end(), {path, path.substr(path.find('=') + 1)});
    } else if (IsFile(path) && StandardStreamAt(path) < 0 && IsOwnResult(path, written)) {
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
