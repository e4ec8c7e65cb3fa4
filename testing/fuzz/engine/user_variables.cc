#include "testing/fuzz/engine/user_variables.h"

#include <unistd.h>

#include <array>
#include <cstdlib>
#include <filesystem>
#include <optional>

#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "testing/fuzz/engine/refusal.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr std::array<std::string_view, 5> kKindNames = {"delays", "signals", "errors",
                                                        "allocations", "messages"};
constexpr std::array<unsigned, kKindNames.size()> kKindBits = {
    CMAPSIM_DELAYS, CMAPSIM_SIGNALS, CMAPSIM_ERRORS, CMAPSIM_ALLOCATIONS, CMAPSIM_MESSAGES};

// Formats the kinds as a value of CMAPSIM_FUZZ_FAULTS, such as "delays,errors".
std::string FormatFaultKinds(unsigned kinds) {
  std::string text;
  for (size_t i = 0; i < kKindBits.size(); ++i) {
    if ((kinds & kKindBits[i]) != 0) text.append(text.empty() ? "" : ",").append(kKindNames[i]);
  }
  return text.empty() ? "none" : text;
}

unsigned ParseFaultKinds(std::string_view text) {
  unsigned kinds = 0;
  if (text == "none") return kinds;
  for (const std::string_view word : SplitAt(text, ',')) {
    const auto index = FindWord(Trimmed(word, " "), kKindNames);
    if (!index) {
      Refuse("CMAPSIM_FUZZ_FAULTS: unknown fault kind " + Quoted(word) +
             "; expected \"none\" or a subset of " + FormatFaultKinds(~0U));
    }
    kinds |= kKindBits[*index];
  }
  return kinds;
}

// The variable is read once, because a client may change the environment.
std::optional<unsigned> GivenFaultKinds() {
  static const auto& text = *new std::string(OwnVariable("CMAPSIM_FUZZ_FAULTS"));
  return text.empty() ? std::nullopt : std::optional(ParseFaultKinds(text));
}

std::string ReadOverlayDirectory() {
  const char* const path = std::getenv("CMAPSIM_FUZZ_FILES");
  if (path == nullptr || *path == '\0') return {};
  std::error_code error;
  if (!std::filesystem::is_directory(path, error) || access(path, R_OK | X_OK) != 0) {
    Refuse("CMAPSIM_FUZZ_FILES: " + std::string(path) +
           " is not a readable directory; expected a directory to overlay on the file system, so "
           "that DIRECTORY/proc/misc is read as /proc/misc");
  }
  return std::filesystem::canonical(path, error).string();
}

}  // namespace

unsigned ChosenFaultKinds() { return GivenFaultKinds().value_or(kAllFaultKinds); }

void NoteFaultsThatTargetOmits(const FuzzTarget& target) {
  if (const unsigned lacking = GivenFaultKinds().value_or(0) & ~target.faults; lacking != 0) {
    Say("note: CMAPSIM_FUZZ_FAULTS cannot enable " + FormatFaultKinds(lacking) +
        ", because the fuzz target's `faults` field limits the faults to " +
        FormatFaultKinds(target.faults));
  }
}

std::string SettingWithoutFaultKind(const FuzzTarget& target, unsigned kind) {
  const unsigned unused = target.services.cpg ? 0 : CMAPSIM_MESSAGES;
  return "CMAPSIM_FUZZ_FAULTS=" +
         FormatFaultKinds(target.faults & ChosenFaultKinds() & ~(kind | unused));
}

bool AcceptsPartialSearch() {
  static const auto& text = *new std::string(OwnVariable("CMAPSIM_FUZZ_PARTIAL"));
  if (!text.empty() && text != "0" && text != "1")
    Refuse("CMAPSIM_FUZZ_PARTIAL is " + Quoted(text) + "; expected 1 or 0");
  return text == "1";
}

const std::string& OverlayDirectory() {
  static const auto& path = *new std::string(ReadOverlayDirectory());
  return path;
}

}  // namespace fuzz
}  // namespace cmapsim
