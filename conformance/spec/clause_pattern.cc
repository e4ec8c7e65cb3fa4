#include "conformance/spec/clause_pattern.h"

#include <algorithm>

namespace cmapsim {
inline namespace spec {

ErrorOr<ClausePattern> ClausePattern::Parse(std::string_view text) {
  if (const auto whole = Glob::Parse(text); !whole) return Error(whole.error());
  ClausePattern pattern;
  std::vector<Glob>* globs = &pattern.included;
  for (size_t begin = 0, end = 0; end <= text.size(); ++end) {
    const char next = end < text.size() ? text[end] : ':';
    if (next != ':' && next != '-') continue;
    // Do not split inside an unclosed [...] or after a backslash, where the text fails to parse.
    const auto glob = Glob::Parse(text.substr(begin, end - begin));
    if (!glob) continue;
    if (end > begin) globs->push_back(*glob);
    if (next == '-') globs = &pattern.excluded;
    begin = end + 1;
  }
  if (pattern.included.empty() && !pattern.excluded.empty())
    pattern.included.push_back(Glob::Checked("*"));
  return pattern;
}

bool ClausePattern::Matches(std::string_view clause) const {
  const auto matches = [clause](const Glob& glob) { return glob.Matches(clause); };
  return std::ranges::any_of(included, matches) && std::ranges::none_of(excluded, matches);
}

}  // namespace spec
}  // namespace cmapsim
