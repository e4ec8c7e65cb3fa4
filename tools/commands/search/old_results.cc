#include "tools/commands/search/old_results.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string_view>

#include "conformance/search/findings/atomic_file.h"
#include "conformance/search/lists.h"

namespace cmapsim {
inline namespace tools {
namespace {

namespace fs = std::filesystem;

bool NamesResult(std::string_view command, std::string_view option) {
  if (option == "--output") return command == "check" || command == "report";
  if (option == "--trace") return command == "cluster";
  constexpr std::string_view kCommands[] = {"check", "sweep", "fuzz", "cluster"};
  return (option == "--json" || option == "--junit") && IsListed(command, kCommands);
}

// A cluster's plan names further inputs, so only its content shows that a file is none of them.
bool LooksLikeResult(const std::string& path) {
  constexpr std::string_view kBeginnings[] = {
      "[", "{", "<testsuite", "<!doctype html", "# cmapsim: ", "cmapsim: trace"};
  std::string head(256, '\0');
  std::ifstream(path).read(head.data(), std::ssize(head));
  if (head.starts_with("<?xml")) head.erase(0, head.find('>') + 1);
  head.erase(0, head.find_first_not_of(" \t\r\n"));
  return std::ranges::any_of(kBeginnings,
                             [&](std::string_view one) { return head.starts_with(one); });
}

void Remove(const std::string& path) {
  // The file may be writable where its directory is not.
  std::error_code error;
  if (unlink(path.c_str()) != 0 && !fs::is_symlink(path, error)) fs::resize_file(path, 0, error);
}

}  // namespace

void RemoveOldResults(const std::vector<std::string>& words) {
  std::vector<std::string> results;
  std::vector<std::string> others;
  bool has_options = true;
  for (size_t i = 2; i < words.size(); ++i) {
    has_options = has_options && words[i] != "--";
    const size_t equals = words[i].find('=');
    const bool has_value = equals != std::string::npos;
    const std::string value = has_value ? words[i].substr(equals + 1) : words[i];
    if (!has_options || !NamesResult(words[1], words[i].substr(0, equals)) ||
        (!has_value && i + 1 == words.size())) {
      others.insert(others.end(), {words[i], value});
      continue;
    }
    const std::string& path = has_value ? value : words[++i];
    if (std::error_code error;
        fs::is_regular_file(path, error) && StandardStreamAt(path) < 0 && LooksLikeResult(path))
      results.push_back(path);
  }
  for (const std::string& path : results) {
    const auto is_it = [&path](const std::string& other) {
      std::error_code error;
      return fs::equivalent(path, other, error);
    };
    if (std::ranges::none_of(others, is_it)) Remove(path);
  }
}

}  // namespace tools
}  // namespace cmapsim
