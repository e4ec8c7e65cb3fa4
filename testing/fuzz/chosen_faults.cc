#include "testing/fuzz/chosen_faults.h"

#include <array>
#include <cstdlib>

#include "sim/core/text.h"
#include "sim/core/words.h"
#include "testing/fuzz/refusal.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr std::array<std::string_view, 4> kKindNames = {"delays", "signals", "errors",
                                                        "allocations"};
constexpr std::array<unsigned, kKindNames.size()> kKindBits = {CMAPSIM_DELAYS, CMAPSIM_SIGNALS,
                                                               CMAPSIM_ERRORS, CMAPSIM_ALLOCATIONS};

// Formats the kinds as a value of CMAPSIM_FUZZ_FAULTS, such as "delays,errors".
std::string KindsText(unsigned kinds) {
  std::string text;
  for (size_t i = 0; i < kKindBits.size(); ++i) {
    if ((kinds & kKindBits[i]) != 0) text.append(text.empty() ? "" : ",").append(kKindNames[i]);
  }
  return text.empty() ? "none" : text;
}

unsigned ReadKinds(std::string_view text) {
  unsigned kinds = 0;
  if (text == "none") return kinds;
  for (const std::string_view word : SplitAt(text, ',')) {
    const auto index = FindWord(Trimmed(word, " "), kKindNames);
    if (!index) {
      Refuse("CMAPSIM_FUZZ_FAULTS: " + Quoted(word) + " is no kind of faults; expected some of " +
             KindsText(~0U) + ", or only none");
    }
    kinds |= kKindBits[*index];
  }
  return kinds;
}

}  // namespace

void KeepChosenFaults(FuzzTarget& target) {
  const char* const text = std::getenv("CMAPSIM_FUZZ_FAULTS");
  if (text == nullptr || *text == '\0') return;
  const unsigned chosen = ReadKinds(text);
  if (const unsigned lacking = chosen & ~target.faults; lacking != 0) {
    Say("note: CMAPSIM_FUZZ_FAULTS cannot add " + KindsText(lacking) +
        " to the faults of the fuzz target, which are " + KindsText(target.faults));
  }
  target.faults &= chosen;
}

std::string AdviceOnAllocations(const FuzzTarget& target) {
  return "CMAPSIM_FUZZ_FAULTS=" + KindsText(target.faults & ~unsigned{CMAPSIM_ALLOCATIONS}) +
         " searches without failed allocations";
}

}  // namespace fuzz
}  // namespace cmapsim
