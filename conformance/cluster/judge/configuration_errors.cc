#include "conformance/cluster/judge/configuration_errors.h"

#include <algorithm>
#include <cctype>
#include <set>
#include <vector>

#include "sim/core/text.h"
#include "sim/trace/cluster/corosync_log.h"

namespace cmapsim {
inline namespace cluster {
namespace {

std::set<std::string> LowerWordsIn(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) {
    const auto byte = static_cast<unsigned char>(c);
    c = std::isalnum(byte) != 0 ? static_cast<char>(std::tolower(byte)) : ' ';
  }
  std::set<std::string> words;
  for (std::string_view rest = lower; !rest.empty();) words.emplace(TakeTo(rest, " "));
  words.erase("");
  return words;
}

// How well "The token timeout parameter (10 ms) may not be ..." fits `token: 10`. 0: not at all.
size_t Likeness(const Setting& setting, const std::set<std::string>& said) {
  const auto is_said = [&](const std::string& word) { return said.contains(word); };
  const auto name = LowerWordsIn(NameOfSetting(setting.key));
  const auto count = static_cast<size_t>(std::ranges::count_if(name, is_said));
  if (count == 0) return 0;
  return count + (count == name.size() ? 1 : 0) +
         (std::ranges::all_of(LowerWordsIn(setting.value), is_said) ? 2 : 0);
}

}  // namespace

std::string PlaceOfComplaint(const ClusterCase& judged, std::string_view file,
                             std::string_view complaint) {
  const int line = LineInParserError(complaint);
  const std::vector<Setting> read = ConfigurationFile(file).settings();
  const std::set<std::string> said = LowerWordsIn(complaint);
  std::string place;
  size_t best = 1;
  for (const Setting& planned : judged.source.settings) {
    const auto is_read = [&](const Setting& one) {
      return one.key == planned.key && one.value == planned.value &&
             (line == 0 || one.line == line);
    };
    const size_t likeness = line != 0 ? 1 : Likeness(planned, said);
    if (likeness < best || std::ranges::none_of(read, is_read)) continue;
    best = likeness;
    place = judged.source.Place(planned.line);
  }
  // The user's own file comes first in the daemon's.
  if (place.empty() && line != 0 && line <= judged.own_lines) {
    return judged.plan.configuration + ":" + std::to_string(line) + ": ";
  }
  return place;
}

}  // namespace cluster
}  // namespace cmapsim
