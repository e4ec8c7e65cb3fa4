#include "tools/commands/core/search/old_results.h"

#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <string_view>

#include "sim/core/files/atomic_file.h"
#include "sim/core/lists.h"
#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace tools {
namespace {

namespace fs = std::filesystem;

// The value of the last --format, or `format` if there is none.
std::string LastFormatOption(const std::vector<std::string>& words, std::string format) {
  constexpr std::string_view kOption = "--format=";
  for (size_t i = 2; i < words.size(); ++i) {
    if (words[i].starts_with(kOption)) format = words[i].substr(kOption.size());
    if (words[i - 1] == "--format") format = words[i];
  }
  return format;
}

// The format of the file that the option names. Empty: it names no result.
std::string FormatOfResultOption(const std::vector<std::string>& words, std::string_view option) {
  const std::string& command = words[1];
  if (option == "--output" && command == "check") return LastFormatOption(words, "text");
  if (option == "--output" && command == "report") return LastFormatOption(words, "html");
  if (option == "--trace" && command == "cluster") return "trace";
  constexpr std::string_view kCommands[] = {"check", "sweep", "fuzz", "cluster"};
  const bool is_result =
      (option == "--json" || option == "--junit") && IsListed(command, kCommands);
  return is_result ? std::string(option.substr(2)) : "";
}

// The option may have taken an input for its value, and a cluster's plan names further inputs. So
// only its content shows that a file is a result.
bool LooksLikeResult(const std::string& path, std::string_view format) {
  // How a file of each format begins, once its blanks are removed.
  constexpr std::pair<std::string_view, std::string_view> kBeginnings[] = {
      {"json", R"([{"format":)"}, {"json", R"([{"identity":)"}, {"junit", "<testsuite"},
      {"html", "<!doctypehtml"},  {"trace", "cmapsim:trace"},   {"markdown", "#cmapsim:"}};
  std::string head = FirstBytesOf(path, 256);
  if (head.starts_with("<?xml")) head.erase(0, head.find('>') + 1);
  std::erase_if(head, [](unsigned char c) { return std::isspace(c) != 0; });
  return std::ranges::any_of(kBeginnings, [&](const auto& one) {
    return one.first == format && head.starts_with(one.second);
  });
}

void RemoveOrEmptyFile(const std::string& path) {
  // If the directory is read-only, the file cannot be removed, but it can perhaps be emptied.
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
    const std::string format =
        has_options ? FormatOfResultOption(words, words[i].substr(0, equals)) : "";
    if (format.empty() || (!has_value && i + 1 == words.size())) {
      others.insert(others.end(), {words[i], value});
      continue;
    }
    const std::string& path = has_value ? value : words[++i];
    if (IsFile(path) && StandardStreamAt(path) < 0 && LooksLikeResult(path, format))
      results.push_back(path);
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
