#include "tools/dev/baseline_compare.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <set>
#include <vector>

#include "conformance/search/lists.h"

namespace cmapsim {
inline namespace tools {
namespace {

namespace fs = std::filesystem;

using Lines = std::vector<std::string>;

// How many gone and how many new lines are shown for each file.
constexpr size_t kLinesShown = 6;

// The files of a folder by relative path, each with its sorted lines.
using Files = std::map<std::string, Lines>;

ErrorOr<Files> ReadFolder(const std::string& folder) {
  std::error_code error;
  Files files;
  for (fs::recursive_directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    if (!entry->is_regular_file()) continue;
    std::ifstream file(entry->path());
    Lines lines;
    for (std::string line; std::getline(file, line);) lines.push_back(std::move(line));
    std::sort(lines.begin(), lines.end());
    files[fs::relative(entry->path(), folder)] = std::move(lines);
  }
  if (error) return Error(folder + ": " + error.message());
  if (files.empty()) return Error(folder + ": there is no baseline in it");
  return files;
}

Lines Without(const Lines& lines, const Lines& others) {
  Lines left;
  std::set_difference(lines.begin(), lines.end(), others.begin(), others.end(),
                      std::back_inserter(left));
  return left;
}

void Show(const Lines& lines, const char* mark, std::string& text) {
  for (size_t i = 0; i < std::min(lines.size(), kLinesShown); ++i) text += mark + lines[i] + "\n";
  if (lines.size() > kLinesShown) {
    text += mark + ("... and " + std::to_string(lines.size() - kLinesShown)) + " more\n";
  }
}

}  // namespace

ErrorOr<BaselineComparison> CompareBaselines(const std::string& before, const std::string& after) {
  const auto old_files = ReadFolder(before);
  if (!old_files) return Error(old_files.error());
  const auto new_files = ReadFolder(after);
  if (!new_files) return Error(new_files.error());
  std::set<std::string> names;
  for (const Files* files : {&*old_files, &*new_files}) {
    for (const auto& [name, lines] : *files) names.insert(name);
  }
  BaselineComparison comparison;
  size_t differing = 0;
  size_t lines_same = 0;
  for (const std::string& name : names) {
    const auto was = old_files->find(name);
    const auto is = new_files->find(name);
    if (was == old_files->end() || is == new_files->end()) {
      comparison.text += name + ": only in " + (was == old_files->end() ? after : before) + "\n";
      ++differing;
      continue;
    }
    const Lines gone = Without(was->second, is->second);
    const Lines added = Without(is->second, was->second);
    lines_same += was->second.size() - gone.size();
    if (gone.empty() && added.empty()) continue;
    ++differing;
    comparison.text += name + ": " + Count(gone.size(), "line") + " gone, " +
                       Count(added.size(), "line") + " new\n";
    Show(gone, "  - ", comparison.text);
    Show(added, "  + ", comparison.text);
  }
  comparison.equal = differing == 0;
  const std::string same =
      Count(names.size(), "file") + ", " + Count(lines_same, "line") + " equal";
  comparison.text += comparison.equal
                         ? "equal: " + same + "\n"
                         : "differ: " + std::to_string(differing) + " of " + same + "\n";
  return comparison;
}

}  // namespace tools
}  // namespace cmapsim
