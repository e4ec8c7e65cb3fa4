// Divides a fuzzer's arguments between libFuzzer and the program.
#pragma once

#include <span>
#include <vector>

namespace cmapsim {
inline namespace fuzz {

// Each list begins with the program's name, and ends with a null.
struct FuzzerCommand {
  std::vector<char*> of_engine;
  std::vector<char*> of_program;
};

// Refuses what libFuzzer would ignore. Without a main, all arguments are the engine's.
[[nodiscard]] FuzzerCommand ReadFuzzerCommand(std::span<char*> words, bool has_main);

}  // namespace fuzz
}  // namespace cmapsim
