#include "tools/commands/search/old_results.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string_view>

#include "conformance/search/findings/atomic_file.h"
#include "conformance/search/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace tools {
namespace {

namespace fs = std::filesystem;

struct ResultOption {
  std::string_view name;
  std::string_view commands;
  // A cluster's plan names further inputs, so only its content shows that a file is none of them.
  std::string_view mark = {};
};
constexpr std::string_view kSearchCommands = "check sweep fuzz cluster";
constexpr ResultOption kResultOptions[] = {{"--json", kSearchCommands, "["},
                                           {"--junit", kSearchCommands, "<testsuite"},
                                           {"--trace", "cluster", "cmapsim: trace"},
                                           {"--output", "check report"}};

const ResultOption* FindOption(std::string_view command, std::string_view name) {
  const auto* const found = std::ranges::find(kResultOptions, name, &ResultOption::name);
  return found != std::end(kResultOptions) && IsListed(command, SplitAt(found->commands, ' '))
             ? found
             : nullptr;
}

// The mark stands at the beginning, or behind the declaration of XML.
bool HasMark(const std::string& path, std::string_view mark) {
  std::string head(256, '\0');
  std::ifstream(path).read(head.data(), std::ssize(head));
  const size_t begin = head.starts_with("<?xml") ? head.find('>') + 1 : 0;
  return head.find(mark) == head.find_first_not_of(" \t\r\n", begin) || mark.empty();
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
    const ResultOption* const option =
        has_options ? FindOption(words[1], words[i].substr(0, equals)) : nullptr;
    if (option == nullptr || (!has_value && i + 1 == words.size())) {
      others.insert(others.end(), {words[i], value});
      continue;
    }
    const std::string& path = has_value ? value : words[++i];
    if (std::error_code error; fs::is_regular_file(path, error) && StandardStreamAt(path) < 0 &&
                               HasMark(path, option->mark))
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
