#include "tools/commands/core/options/nearest.h"

#include <filesystem>
#include <optional>
#include <set>
#include <system_error>
#include <vector>

#include "conformance/spec/clause.h"
#include "conformance/spec/clause_pattern.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace tools {
namespace {

// This does not use Quoted(), which would cut a long path.
std::string DidYouMean(const std::string& word) { return "; did you mean \"" + word + "\"?"; }

// The names are sorted, so the order of a directory does not decide between two that are as near.
std::optional<std::string> NearestOf(std::string_view word, const std::set<std::string>& names) {
  const auto near = NearestWord(word, std::vector<std::string_view>(names.begin(), names.end()));
  return near ? std::optional<std::string>(*near) : std::nullopt;
}

std::set<std::string> NamesInDirectory(const std::filesystem::path& directory) {
  std::set<std::string> names;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(directory, error), end; entry != end;
       entry.increment(error)) {
    if (std::error_code ignored; entry->exists(ignored)) names.insert(entry->path().filename());
  }
  return names;
}

// The manual's examples are found from any directory.
std::filesystem::path DirectoryToResolveFrom(const std::string& path) {
  std::error_code error;
  if (!path.starts_with("fixtures/") || std::filesystem::exists("fixtures", error)) return ".";
  constexpr std::string_view kExample = "fixtures/clusters/partition.yaml";
  const auto shipped = FindShippedFile(kExample);
  return shipped ? shipped->substr(0, shipped->size() - kExample.size()) : ".";
}

}  // namespace

std::string NearestPathHint(const std::string& path) {
  const std::filesystem::path root = DirectoryToResolveFrom(path);
  std::filesystem::path found;
  std::filesystem::path unchanged;  // the longest prefix of `path` that exists
  for (const std::filesystem::path& name : std::filesystem::path(path)) {
    if (std::error_code error; std::filesystem::exists(root / found / name, error)) {
      if (found == unchanged) unchanged /= name;
      found /= name;
    } else if (const auto near = NearestOf(name.string(), NamesInDirectory(root / found))) {
      found /= *near;
    } else {
      return unchanged.empty() ? ""
                               : "; the longest existing part of the path is " + unchanged.string();
    }
  }
  return found == unchanged ? "" : DidYouMean(found);
}

std::string NearestIdHint(std::string_view glob, std::span<const std::string_view> ids) {
  std::set<std::string> forms(ids.begin(), ids.end());
  // For a glob, add each prefix of an id as a candidate: as "a.*" if the glob ends in ".*" or "/*",
  // and otherwise as "a*".
  constexpr std::string_view kSeparators = "./";
  const size_t kept = glob.ends_with(".*") || glob.ends_with("/*") ? 1 : 0;
  for (const std::string_view id : glob.ends_with('*') ? ids : ids.first(0)) {
    for (size_t at = id.find_first_of(kSeparators); at != id.npos;
         at = id.find_first_of(kSeparators, at + 1))
      forms.insert(std::string(id.substr(0, at + kept)) + "*");
    forms.insert(std::string(id) + "*");
  }
  const auto near = NearestOf(glob, forms);
  return near ? DidYouMean(*near) : "";
}

std::string NearestClauseHint(std::string_view glob) {
  std::vector<std::string_view> ids;
  for (const Clause& clause : ClauseRegister::Get().clauses()) ids.push_back(clause.id);
  return NearestIdHint(glob, ids);
}

ErrorOr<void> CheckLibraryClauses(const std::string& text) {
  const std::string option = "--clause=" + text + ": ";
  const auto pattern = ClausePattern::Parse(text);
  if (!pattern) return Error(option + pattern.error());
  const std::string help = " (`cmapsim explain PAGE` lists the clauses of a manual page)";
  std::vector<Glob> globs = pattern->included;
  globs.insert(globs.end(), pattern->excluded.begin(), pattern->excluded.end());
  const auto idle = std::ranges::find_if(
      globs, [](const Glob& glob) { return ClauseRegister::Get().Match(glob.text()).empty(); });
  if (idle != globs.end()) {
    return Error(option + "no clause matches" + (idle->text() == text ? "" : " " + idle->text()) +
                 NearestClauseHint(idle->text()) + help);
  }
  if (ClauseRegister::Get().Select(text).empty()) return Error(option + "no clause matches" + help);
  return {};
}

}  // namespace tools
}  // namespace cmapsim
