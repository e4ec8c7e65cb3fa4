#include "testing/fuzz/search/input_use.h"

#include <unistd.h>

#include <fstream>
#include <string>
#include <utility>

#include "sim/core/lists.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/engine/user_variables.h"
#include "testing/fuzz/search/evidence.h"
#include "testing/fuzz/search/stored_inputs.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr char kSeedVariable[] = "CMAPSIM_FUZZ_WRITE_SEED";
constinit uint8_t g_given = 0;

bool IsReplay() {
  const Engine& engine = TheEngine();
  if (!engine.is_libfuzzer) return !engine.is_under_afl;
  // If the corpus is empty, libFuzzer generates an input even with -runs=0.
  const bool would_search = engine.searches || (engine.starts_searches && !engine.forks);
  return engine.has_files || (would_search && engine.runs == 0 && TheStoredInputs().longest() > 0);
}

bool IsReplayByUser() {
  return TheInputUse().is_replay && !TheEngine().minimizes && !IsStartedByEngine();
}

void RefuseUnlessGiven(uint8_t needed, const std::string& input) {
  constexpr std::pair<uint8_t, std::string_view> kNames[] = {
      {kGivenPlan, "a plan in CMAPSIM_FUZZ_PLAN"},
      {kGivenFiles, "files in CMAPSIM_FUZZ_FILES"},
      {kGivenArguments, "program arguments after --"}};
  std::string missing;
  for (const auto& [bit, name] : kNames) {
    if ((needed & ~g_given & bit) != 0) AddListed(missing, name, ", and ");
  }
  if (missing.empty()) return;
  Refuse(input + " was found with " + missing +
         ", but this replay uses different settings; use the same settings as in the search" +
         (SharesEvidence() ? "" : ", and build with cmapsim-cc"));
}

void NoteHeaderOfReplay(const ParsedInput& input) {
  static bool has_noted_damage = false;
  static bool has_noted_faults = false;
  if (input.state == HeaderState::kOfLaterVersion) {
    Refuse("an input has an unknown format (this version supports formats 1 to " +
           std::to_string(static_cast<int>(kNewestFormat)) + "); upgrade cmapsim");
  }
  // Only a program of cmapsim-cc has checked its stored inputs already.
  RefuseUnlessGiven(input.header.given, "an input");
  if (input.state == HeaderState::kDamaged && !std::exchange(has_noted_damage, true))
    Say("note: an input has a damaged header, so its original settings (fault kinds, plan and "
        "arguments) are unknown");
  const unsigned chosen = TheInputUse().header.faults;
  if (chosen != kAllFaultKinds && input.header.faults != chosen &&
      !std::exchange(has_noted_faults, true))
    Say("note: a replay ignores CMAPSIM_FUZZ_FAULTS, and injects the kinds of faults that are "
        "recorded in the input's header");
}

}  // namespace

void SetGivenAndCheckStoredInputs(uint8_t given) {
  g_given = given;
  if (!IsReplayByUser()) return;
  for (const std::string& path : TheStoredInputs().files()) {
    const std::string start = FirstBytesOf(path, kHeaderSize);
    RefuseUnlessGiven(ParseInput(InputBytes(start), kNewestFormat).header.given, path);
  }
}

const InputUse& TheInputUse() {
  static const InputUse use = {IsReplay(), {kNewestFormat, ChosenFaultKinds(), g_given}};
  return use;
}

bool IsSeedRequested() { return !OwnVariable(kSeedVariable).empty(); }

void WriteSeedIfRequested() {
  const std::string path = OwnVariable(kSeedVariable);
  if (path.empty()) return;
  const Engine& engine = TheEngine();
  if (engine.is_under_afl || engine.has_end || engine.starts_searches || !engine.paths.empty())
    Refuse("CMAPSIM_FUZZ_WRITE_SEED only writes a seed file; unset it to run a search or a replay");
  // The action chooses the default settings, and gives AFL++ bytes to mutate.
  std::ofstream file(path, std::ios::binary);
  if (!(file << FormatHeader(TheInputUse().header) << '\x1f' << '\0' << std::flush))
    Refuse("CMAPSIM_FUZZ_WRITE_SEED: cannot write to " + path);
  Say("wrote a seed input to " + path);
  _exit(0);
}

bool AcceptsInput(std::span<const uint8_t> bytes, bool has_impossible_changes) {
  const Engine& engine = TheEngine();
  const ParsedInput input = ParseInput(bytes, kNewestFormat, TheInputUse());
  if (IsReplayByUser()) NoteHeaderOfReplay(input);
  // Minimising must not cut the header, even if the finding needs no action.
  if (engine.minimizes) return input.state != HeaderState::kDamaged || bytes.size() >= kHeaderSize;
  if (!engine.is_under_afl) return true;
  // Count an intact header as coverage, or AFL++ would trim it off. It leaves this counter unused.
  if (input.state == HeaderState::kIntact) (*engine.afl_counters)[1] = 1;
  // A replay of an input without a header would make those changes, and so could end differently.
  return input.state != HeaderState::kMissing || !has_impossible_changes;
}

}  // namespace fuzz
}  // namespace cmapsim
