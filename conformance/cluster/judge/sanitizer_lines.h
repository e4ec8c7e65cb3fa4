// Finds the reports of the sanitizers of gcc and clang among the lines that a process prints.
//
//   if (const auto report = lines.TakeLine(at, line)) verdicts.Find(report->begin, ...);
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/cluster/trace/events.h"

namespace cmapsim {
inline namespace cluster {

struct SanitizerFinding {
  TimeAndNode begin;
  std::string kind;     // for an id: "heap-use-after-free-in-deliver"
  std::string summary;  // one line
  std::vector<std::string> lines;
};

class SanitizerLines {
 public:
  // Returns the report that ends with this line.
  [[nodiscard]] std::optional<SanitizerFinding> TakeLine(TimeAndNode where,
                                                         const std::string& text);
  // Call this after the last line. Returns an unfinished report, if there is one.
  [[nodiscard]] std::optional<SanitizerFinding> Finish();

 private:
  std::optional<SanitizerFinding> open_;
};

}  // namespace cluster
}  // namespace cmapsim
