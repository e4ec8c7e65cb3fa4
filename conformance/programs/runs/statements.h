// Tells which lines of a program are about the map, and which are about the program itself, such as
// "connecting" or "corosync_up 1".
//
//   MapDependentLines statements(CountLines(usual, ignored));
//   statements.Compare(CountLines(with_other_values, ignored));
//   statements.Compare(CountLines(without_keys, ignored));
//   statements.DependsOnMap("limit 0")         // true: another map gives another number
//   statements.DependsOnMap("corosync_up 0")   // false: no map changes this line
//
// A wrong line about the map is a wrong answer. Any other new line reports the disturbance.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "conformance/programs/runs/lines.h"
#include "conformance/programs/runs/outcome.h"
#include "sim/core/value.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace programs {

// Learns which lines of a program depend on the map, by comparing its outputs for different maps.
class MapDependentLines {
 public:
  MapDependentLines() = default;
  explicit MapDependentLines(LineCounts usual);

  // `other`: what the program prints with another map.
  void Compare(const LineCounts& other);
  [[nodiscard]] bool DependsOnMap(const std::string& line) const;
  // Returns the numbers that no map changes, such as the number of the program's connection.
  // Without them, different lines must still differ.
  [[nodiscard]] VaryingNumbers Counters() const;

 private:
  LineCounts usual_;
  std::set<std::string, std::less<>> of_map_;        // lines that only some maps cause
  std::map<std::string, std::set<size_t>> numbers_;  // by shape: the numbers that the map changes
  std::map<std::string, std::vector<std::string>> shapes_;   // lines of each shape
  std::vector<std::pair<std::string, std::string>> frames_;  // the text around a changed text
};

// Makes plans in which a program finds another map: other values in the keys that it reads, or none
// of these keys. What the program prints then shows which of its lines are about the map.
// `run`: the program's run with `plan`.
[[nodiscard]] std::vector<Plan> OtherMaps(const Plan& plan, const ProgramOutcome& run);

// Returns another value of the same type. No letter or digit of a text stays the same.
[[nodiscard]] Value OtherValue(const Value& value);
// Returns another value than `last`. One that the key had before is best, because the program
// understands it.
[[nodiscard]] Value SecondValue(const Plan& plan, const std::string& key, const Value& last);

}  // namespace programs
}  // namespace cmapsim
