#include "conformance/judge/parts.h"

#include <algorithm>
#include <functional>
#include <map>
#include <unordered_map>
#include <utility>

#include "conformance/judge/model/map_model.h"
#include "conformance/spec/clause_ids.h"
#include "conformance/spec/keys/statistics.h"
#include "conformance/spec/part_words.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/core/value.h"

namespace cmapsim {
inline namespace judge {
namespace {

using Names = std::vector<std::string>;
using Sink = std::function<void(std::string_view part)>;

constexpr std::string_view kOk = "CS_OK";

// --- parts that the judge names in its observations

void ShowPartNamedByJudge(const Observation& seen, const Step*, const Sink& show) {
  show(seen.part);
}
void ShowPartNamedBySituation(const Observation& seen, const Step*, const Sink& show) {
  show(seen.situation.parameter());
}

Names TypeNames(ValueType first, ValueType last) {
  Names names;
  for (auto i = static_cast<int>(first); i <= static_cast<int>(last); ++i) {
    names.emplace_back(ValueTypeName(static_cast<ValueType>(i)));
  }
  return names;
}
Names AllTypes() { return TypeNames(ValueType::kInt8, ValueType::kBinary); }
Names Integers() { return TypeNames(ValueType::kInt8, ValueType::kUInt64); }
Names NonIntegerTypes() { return TypeNames(ValueType::kFloat, ValueType::kBinary); }

Names ValueLimits() {
  Names names;
  for (const std::string& type : AllTypes()) {
    if (type == "float" || type == "double") continue;
    names.push_back(type + " least");
    names.push_back(type + " most");
  }
  return names;
}

// There is no typed getter for binaries.
Names PairsOfTypes() {
  Names names;
  for (const std::string& held : AllTypes()) {
    for (const std::string& asked : TypeNames(ValueType::kInt8, ValueType::kString)) {
      if (held != asked) names.emplace_back(held).append(" as ").append(asked);
    }
  }
  return names;
}

// --- names of keys

Names RefusedLengths() {
  return {"0 characters", "1 character", "2 characters", "256 characters", "more"};
}
void RefusedLength(const Observation&, const Step* step, const Sink& show) {
  if (step == nullptr || !step->key) return;
  const size_t length = step->key->size();
  if (length > kLongestKey + 1) return show("more");
  show(Count(length, "character"));
}

Names NameLengthLimits() { return {"3 characters", "255 characters"}; }
void ShowNameLengthLimit(const Observation& seen, const Step* step, const Sink& show) {
  if (step == nullptr || !step->key) return;
  if (!IsAtLimitOfLength(*step->key)) return;
  if (seen.conformity == Conformity::kConforms) show(Count(step->key->size(), "character"));
}
void ShowAcceptedNameLengthLimit(const Observation& seen, const Step* step, const Sink& show) {
  if (seen.outcome == kOk) ShowNameLengthLimit(seen, step, show);
}

constexpr std::string_view kPlaces[] = {"first", "middle", "last"};
std::string_view PlaceOf(size_t at, size_t length) {
  return at == 0 ? kPlaces[0] : at + 1 == length ? kPlaces[2] : kPlaces[1];
}

bool IsIn(unsigned char c, char first, char last) {
  return c >= static_cast<unsigned char>(first) && c <= static_cast<unsigned char>(last);
}

constexpr std::string_view kMarks = "._-/:";
// Returns the kind of a character that names may have. Empty: names may not have it.
std::string_view KindOfAllowed(const char& character) {
  const auto c = static_cast<unsigned char>(character);
  if (IsIn(c, 'a', 'z')) return "lower-case letter";
  if (IsIn(c, 'A', 'Z')) return "upper-case letter";
  if (IsIn(c, '0', '9')) return "digit";
  const size_t mark = kMarks.find(character);
  return mark == std::string_view::npos ? std::string_view() : kMarks.substr(mark, 1);
}

std::string_view KindOfRefused(char character) {
  const auto c = static_cast<unsigned char>(character);
  if (c >= 0x80) return "character beyond ASCII";
  if (c == ' ') return "space";
  return c < ' ' || c == 0x7f ? "control character" : "other mark";
}

Names KindsAtEachPlace(std::initializer_list<std::string_view> kinds) {
  Names names;
  for (const std::string_view place : kPlaces) {
    for (const std::string_view kind : kinds) {
      names.push_back(std::string(place) + ": " + std::string(kind));
    }
  }
  return names;
}
Names AllowedCharacterParts() {
  return KindsAtEachPlace(
      {"lower-case letter", "upper-case letter", "digit", ".", "_", "-", "/", ":"});
}
Names RefusedCharacterParts() {
  return KindsAtEachPlace({"space", "control character", "other mark", "character beyond ASCII"});
}

void ShowCharacterAndPlace(const std::string& name, size_t at, std::string_view kind,
                           const Sink& show) {
  show(std::string(PlaceOf(at, name.size())) + ": " + std::string(kind));
}

// If the service accepted a name, it allows each of its characters.
void ShowAllowedCharacters(const Observation& seen, const Step* step, const Sink& show) {
  if (step == nullptr || !step->key || seen.outcome != kOk) return;
  // Long names are skipped, because short ones give enough evidence.
  if (step->key->size() > 16) return;
  for (size_t i = 0; i < step->key->size(); ++i) {
    const std::string_view kind = KindOfAllowed((*step->key)[i]);
    if (!kind.empty()) ShowCharacterAndPlace(*step->key, i, kind, show);
  }
}

// If the service refused a name with one forbidden character, this character was the reason.
void ShowRefusedCharacter(const Observation&, const Step* step, const Sink& show) {
  if (step == nullptr || !step->key) return;
  const std::string& name = *step->key;
  const auto other = [](char c) { return KindOfAllowed(c).empty(); };
  const auto wrong = std::find_if(name.begin(), name.end(), other);
  if (wrong == name.end() || std::find_if(wrong + 1, name.end(), other) != name.end()) return;
  ShowCharacterAndPlace(name, static_cast<size_t>(wrong - name.begin()), KindOfRefused(*wrong),
                        show);
}

// --- values and modes

Names LengthLimits() { return {"string least", "string most", "binary least", "binary most"}; }
void LimitOfValue(const Observation& seen, const Step* step, const Sink& show) {
  if (step == nullptr || !step->value || seen.outcome != kOk) return;
  const ValueType type = step->value->type;
  if (type != ValueType::kString && type != ValueType::kBinary) return;
  std::string held = step->value->bytes;
  if (type == ValueType::kString) held += '\0';
  show(ValuePart(type, held));
}

Names Modes() { return {DispatchModeNames().begin(), DispatchModeNames().end()}; }
void ModeOf(const Observation&, const Step* step, const Sink& show) {
  if (step != nullptr && step->op == Op::kDispatch) show(DispatchModeName(step->mode));
}

Names ShortBufferParts() { return {"no bytes", "one byte too few", "fewer"}; }
Names KindsOfTracker() { return {"a key", "a prefix"}; }
Names Maps() { return {"the configuration", "the statistics"}; }
Names UsesOfMap() { return {"a key", "an iteration"}; }
Names ChangesOfMap() { return {"cmap_set", "cmap_delete", "cmap_inc", "cmap_dec"}; }

// Returns the names on the page's list, without those that have their own clause.
template <StatisticGroup kGroup>
Names StatisticsOf() {
  constexpr std::string_view kOwnClauses[] = {"tx_total_retries", "queue_size", "service_id"};
  Names names;
  for (const Statistic& statistic : Statistics()) {
    const bool own = IsListed(statistic.name, kOwnClauses);
    if (statistic.group == kGroup && !own) names.emplace_back(statistic.name);
  }
  return names;
}
Names ClearableSubsystems() { return {ClearableStatistics().begin(), ClearableStatistics().end()}; }
Names AddAndDeleteEvents() { return {"ADD", "DELETE"}; }

// A set of parts that a clause has. `names` returns all of them, and `shown` those that an
// observation shows.
struct Dimension {
  std::string_view clause;
  Names (*names)();
  void (*shown)(const Observation& seen, const Step* step,
                const Sink& show) = &ShowPartNamedByJudge;
};

constexpr Dimension kDimensions[] = {
    {id::cmap_set_returns, &AllowedCharacterParts, &ShowAllowedCharacters},
    {id::cmap_set_returns, &LengthLimits, &LimitOfValue},
    {id::cmap_set_key_characters, &RefusedCharacterParts, &ShowRefusedCharacter},
    {id::cmap_set_key_length, &RefusedLengths, &RefusedLength},
    {id::cmap_set_key_limits, &NameLengthLimits, &ShowNameLengthLimit},
    {id::cmap_get_returns, &NameLengthLimits, &ShowAcceptedNameLengthLimit},
    {id::cmap_get_value, &ValueLimits},
    {id::cmap_get_short_buffer, &ShortBufferParts},
    {id::cmap_get_shortcuts_other_type, &PairsOfTypes},
    {id::cmap_delete_returns, &NameLengthLimits, &ShowAcceptedNameLengthLimit},
    {id::cmap_inc_returns, &NameLengthLimits, &ShowAcceptedNameLengthLimit},
    {id::cmap_inc_increases, &Integers},
    {id::cmap_inc_overflow, &Integers},
    {id::cmap_inc_types, &NonIntegerTypes},
    {id::cmap_dec_returns, &NameLengthLimits, &ShowAcceptedNameLengthLimit},
    {id::cmap_dec_decreases, &Integers},
    {id::cmap_dec_overflow, &Integers},
    {id::cmap_dec_types, &NonIntegerTypes},
    {id::cmap_iter_init_returns, &NameLengthLimits, &ShowAcceptedNameLengthLimit},
    {id::cmap_iter_init_prefix, &Maps},
    {id::cmap_iter_next_type, &AllTypes},
    {id::cmap_iter_next_value_len, &AllTypes},
    {id::cmap_track_add_returns, &NameLengthLimits, &ShowAcceptedNameLengthLimit},
    {id::cmap_track_add_track_type_add, &KindsOfTracker},
    {id::cmap_track_add_track_type_delete, &KindsOfTracker},
    {id::cmap_track_add_track_type_modify, &KindsOfTracker},
    {id::cmap_track_add_callback_new_value, &AllTypes},
    {id::cmap_track_add_callback_old_value, &AllTypes},
    {id::cmap_dispatch_dispatches, &Modes, &ModeOf},
    {id::cmap_initialize_map_stats, &UsesOfMap},
    {id::undocumented_stats_map, &ChangesOfMap, &ShowPartNamedBySituation},
    {id::cmap_keys_stats_read_only, &ChangesOfMap},
    {id::cmap_keys_stats_srp, &StatisticsOf<StatisticGroup::kTotem>},
    {id::cmap_keys_stats_knet, &StatisticsOf<StatisticGroup::kLink>},
    {id::cmap_keys_stats_ipcs, &StatisticsOf<StatisticGroup::kConnections>},
    {id::cmap_keys_stats_connection, &StatisticsOf<StatisticGroup::kConnection>},
    {id::cmap_keys_stats_clear, &ClearableSubsystems},
    {id::cmap_keys_stats_tracked_prefix, &AddAndDeleteEvents},
};

struct Entry {
  Names names;
  std::map<std::string, size_t, std::less<>> places;
  std::vector<const Dimension*> dimensions;
};

using Entries = std::unordered_map<std::string_view, Entry>;
const Entries& EntriesByClause() {
  static const Entries table = [] {
    Entries made;
    for (const Dimension& dimension : kDimensions) {
      Entry& entry = made[dimension.clause];
      entry.dimensions.push_back(&dimension);
      for (std::string& name : dimension.names()) {
        entry.places.emplace(name, entry.names.size());
        entry.names.push_back(std::move(name));
      }
    }
    return made;
  }();
  return table;
}

}  // namespace

const std::vector<std::string>& PartsOf(std::string_view clause) {
  static const Names kNone;
  const auto at = EntriesByClause().find(clause);
  return at == EntriesByClause().end() ? kNone : at->second.names;
}

void AddShownParts(const Observation& seen, const Step* step, std::vector<size_t>& shown) {
  const auto at = EntriesByClause().find(seen.clause);
  if (at == EntriesByClause().end()) return;
  const Entry& entry = at->second;
  const Sink show = [&](std::string_view part) {
    const auto place = entry.places.find(part);
    if (place != entry.places.end()) AddIfNew(place->second, shown);
  };
  for (const Dimension* dimension : entry.dimensions) dimension->shown(seen, step, show);
}

}  // namespace judge
}  // namespace cmapsim
