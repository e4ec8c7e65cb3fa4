#include "testing/fuzz/learning/compared_words.h"

#include <dlfcn.h>

#include <algorithm>
#include <array>

#include "sim/injection/caller.h"
#include "testing/fuzz/inputs/key_actions.h"
#include "testing/fuzz/learning/learning.h"
#include "testing/fuzz/process/fresh_process.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constinit std::array<std::string_view, 256> g_words;
constinit size_t g_word_count = 0;

std::vector<Memory>& ConstantSegmentsOfProgram() {
  static auto& parts = *new std::vector<Memory>;
  return parts;
}

void RecordComparedWord(const char* text) {
  const auto has_it = [text](Memory part) { return LiesIn(text, part); };
  if (std::ranges::none_of(ConstantSegmentsOfProgram(), has_it)) return;
  const std::string_view word = text;
  LearnWord(word);
  const auto known = ComparedWords();
  if (g_word_count < g_words.size() && word.size() <= kLongestOperand &&
      std::ranges::find(known, word) == known.end())
    g_words[g_word_count++] = word;
}

}  // namespace

// The sanitizer's function checks the operands, and gives them to libFuzzer.
// NOLINTBEGIN(bugprone-reserved-identifier): see allocations.h
#define CMAPSIM_WRAP_COMPARISON(name)                                           \
  extern "C" int __wrap_##name(const char* one, const char* other) {            \
    static const auto real =                                                    \
        reinterpret_cast<decltype(&__wrap_##name)>(dlsym(RTLD_DEFAULT, #name)); \
    if (InClient()) {                                                           \
      RecordComparedWord(one);                                                  \
      RecordComparedWord(other);                                                \
    }                                                                           \
    return real(one, other);                                                    \
  }
CMAPSIM_WRAP_COMPARISON(strcmp)
CMAPSIM_WRAP_COMPARISON(strcasecmp)
// NOLINTEND(bugprone-reserved-identifier)

void WatchComparisons(const LoadedFile& file) {
  if (IsOwnCode(file))
    std::ranges::copy(file.Constants(), std::back_inserter(ConstantSegmentsOfProgram()));
  if (IsOwnCode(file) || file.IsNamed("libglib-2.0.so"))
    file.Rebind({{"strcmp", Address(&__wrap_strcmp)}, {"strcasecmp", Address(&__wrap_strcasecmp)}});
}

std::span<const std::string_view> ComparedWords() { return std::span(g_words).first(g_word_count); }

}  // namespace fuzz
}  // namespace cmapsim
