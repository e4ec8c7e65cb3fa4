// Shows the progress of a search for what breaks a program. On a terminal this is a screen that is
// rendered again and again, with runs, rate, time left, what was reached, and findings by kind.
// Elsewhere it is one line every half minute.
//
//   StatusScreen screen(stderr, "sweep corosync-cmapctl");
//   screen.Update(status);          // call it often: it renders only a few times a second
//   screen.End();
#pragma once

#include <chrono>
#include <cstdint>
#include <cstdio>
#include <map>
#include <string>
#include <vector>

#include "conformance/programs/judges/judge_program.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace tools {

// The progress of a search so far.
struct SearchStatus {
  int64_t runs = 0;
  int64_t total = 0;    // planned runs; 0: the search ends by time
  Nanos for_ns = 0;     // planned real time; 0: the search ends by runs
  std::string reached;  // "311 faults injected"
  std::map<FindingKind, int64_t> findings = {};
  int64_t last_new = 0;  // the last run that showed something new; 0: none
};

// One line of the screen: its name ("runs", "reached", "findings" or "last new") and its text.
struct StatusRow {
  std::string name;
  std::string text;
};
// Formats the status as rows. `seconds`: the real time since the search began.
[[nodiscard]] std::vector<StatusRow> StatusRows(const SearchStatus& status, double seconds);

class StatusScreen {
 public:
  StatusScreen(std::FILE* out, std::string title);
  ~StatusScreen() { End(); }
  StatusScreen(const StatusScreen&) = delete;
  StatusScreen& operator=(const StatusScreen&) = delete;

  void Update(const SearchStatus& status);
  // Removes the screen from the terminal.
  void End();
  [[nodiscard]] double Seconds() const;

 private:
  using Clock = std::chrono::steady_clock;

  std::FILE* const out_;
  const std::string title_;
  const bool terminal_;
  const Clock::time_point begin_ = Clock::now();
  Clock::time_point next_;
  size_t rendered_ = 0;  // lines
};

}  // namespace tools
}  // namespace cmapsim
