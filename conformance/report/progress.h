// Shows the user the progress of long work. A terminal gets one line that is updated, with cases,
// rate, time left and findings. Other outputs get a line after the first second, and one every half
// minute.
//
//   Progress progress(stderr);
//   progress.BeginPhase("libcmap, simulated, shm");
//   progress.Update(1200, 10'000);        // may be called often: renders 10 times a second
//   progress.Say("finding: ...");
//   progress.End();
//
// Only one thread may call this at a time.
#pragma once

#include <chrono>
#include <cstdint>
#include <cstdio>
#include <string>

namespace cmapsim {
inline namespace report {

// The numbers that a line of progress shows.
struct ProgressState {
  int64_t done = 0;
  int64_t total = 0;
  int64_t findings = 0;
  std::chrono::milliseconds passed{0};
};
// "1200 of 10000 cases, 900 a second, 9 s left, 2 findings"
[[nodiscard]] std::string ProgressLine(const ProgressState& state);

class Progress {
 public:
  explicit Progress(std::FILE* out);
  ~Progress() { End(); }
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;

  void BeginPhase(std::string what);
  void Update(int64_t done, int64_t total);
  // Prints a line that stays.
  void Say(const std::string& line);
  // Counts a finding, and prints a line that stays, unless it is empty.
  void SayFinding(const std::string& line);
  void End();

 private:
  std::FILE* out_;
  bool terminal_;
  bool rendered_ = false;
  std::string what_;
  int64_t findings_ = 0;
  std::chrono::steady_clock::time_point begin_;
  std::chrono::steady_clock::time_point next_update_;
};

}  // namespace report
}  // namespace cmapsim
