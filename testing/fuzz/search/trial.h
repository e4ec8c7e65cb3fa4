// A run in a child process, before the first input. Nothing of it lasts, and a finding waits for an
// input that can be saved.
//
//   const Trial trial = RunTrial([] { ... });     // runs an input with RunPurpose::kTrial
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "testing/fuzz/search/run_ending.h"

namespace cmapsim {
inline namespace fuzz {

struct Trial {
  RunEnding ending;
  std::string refusal;  // empty: there was none
  std::string said;     // what cmapsim has printed, such as the stack of a refused call
  std::vector<std::string> modules;  // the absolute paths of what it has loaded with dlopen
};

[[nodiscard]] Trial RunTrial(const std::function<void()>& run);

}  // namespace fuzz
}  // namespace cmapsim
