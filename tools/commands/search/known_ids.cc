#include "tools/commands/search/known_ids.h"

#include <algorithm>
#include <string_view>

#include "conformance/programs/judges/judge_program.h"
#include "sim/core/words.h"
#include "tools/commands/core/options/nearest.h"

namespace cmapsim {
inline namespace tools {

std::string WhyFindingIdIsInvalid(const std::string& id) {
  std::vector<std::string> kinds;
  for (const FindingKind kind : AllFindingKinds()) {
    kinds.push_back(FileNameOf(FindingKindName(kind)));
    if (id.starts_with(kinds.back() + "-")) return {};
  }
  // A kind may have several words, so each beginning of the id up to a dash is tried.
  const std::vector<std::string_view> known(kinds.begin(), kinds.end());
  std::string hint;
  for (size_t end = id.find('-'); end != id.npos && hint.empty(); end = id.find('-', end + 1))
    hint = NearestIdHint(std::string_view(id).substr(0, end), known);
  return Quoted(id) + " does not start with a valid kind of finding" +
         (hint.empty() ? "; expected the name of a finding's directory" : hint);
}

std::vector<std::string> UnmatchedIdNotes(const std::vector<std::string>& ids,
                                          const std::vector<ProgramCause>& causes) {
  std::vector<std::string_view> of_new;
  for (const ProgramCause& cause : causes) {
    if (cause.known.empty()) of_new.push_back(cause.id);
  }
  std::vector<std::string> notes;
  for (const std::string& id : ids) {
    const auto has_it = [&](const ProgramCause& cause) {
      return cause.id == id || cause.id == id + cause.function_in_id;
    };
    if (std::ranges::any_of(causes, has_it)) continue;
    const std::string hint = NearestIdHint(id, of_new);
    const bool names_function = id.starts_with("crash-") && id.find("-in-") != id.npos;
    if (names_function || !hint.empty())
      notes.push_back("the known id " + id + " matches no finding of this search" + hint);
  }
  return notes;
}

}  // namespace tools
}  // namespace cmapsim
