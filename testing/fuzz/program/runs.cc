#include "testing/fuzz/program/runs.h"

#include <sys/mman.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include "sim/core/fnv.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/findings/exits.h"
#include "testing/fuzz/memory/snapshot.h"
#include "testing/fuzz/process/fresh_process.h"
#include "testing/fuzz/process/users.h"
#include "testing/fuzz/runner/client.h"
#include "testing/fuzz/runner/fuzzer.h"
#include "testing/fuzz/search/forks.h"
#include "testing/fuzz/search/search_summary.h"
#include "testing/fuzz/search/stored_inputs.h"
#include "testing/fuzz/search/trial.h"
#include "testing/fuzz/search/verdict.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

TestFunction g_hand_written = nullptr;

// Runs the empty input again, to detect state that lasts from one input to the next. The run adds
// nothing to an input's coverage: the next Restore resets libFuzzer's counters, and AFL++ counts
// into a spare array meanwhile.
void RunEmptyInputAgain() {
  constexpr size_t kMostCounters = size_t{1} << 29;
  if (SearchSummary::Get().empty_input().kind == RunEnding::Kind::kFinding) return;
  char** const counters = TheEngine().afl_counters;
  static char* spare = counters == nullptr ? nullptr : ReserveZeroPages(kMostCounters, MAP_PRIVATE);
  if (counters != nullptr) std::swap(*counters, spare);
  RunFresh(RunPurpose::kAgain, "");
  if (counters != nullptr) std::swap(*counters, spare);
}

// If the empty input has a finding only after other inputs, no saved input could reproduce it. So
// the search ends with a refusal that names the lasting state, and not with a finding.
void RefuseFindingOfLastingState(RunningInput& input) {
  if (RunningInput::purpose() == RunPurpose::kAgain &&
      SearchSummary::Get().empty_input().kind != RunEnding::Kind::kUnknown) {
    CompareRunOfEmptyInput(input.Ending());
    ConcludeSearch();
  }
}

void FinishInputsAtExit(int status, void* /*unused*/) {
  if (status == 0 && !TheEngine().is_under_afl) RunEmptyInputAgain();
  // Restore the process, so that later atexit(3) handlers do not see the last input's state.
  FreshProcess::Current()->Restore();
}

bool WantsLeakProbe(std::string_view input) {
  constexpr uint64_t kInputsOfSample = 64;
  const Engine& engine = TheEngine();
  if (TheEvidence().skips_leaks) return false;
  return (Fnv(input) >> 32) % kInputsOfSample == 0 || engine.has_files ||
         (engine.is_libfuzzer && !engine.searches) || TheStoredInputs().Contains(input);
}

// A fuzz target can run only once its engine has called LLVMFuzzerInitialize.
void ChooseForkSidesOfTarget() {
  const auto forks = [](const LoadedFile& file) {
    const auto imports = file.Imports();
    return IsOwnCode(file) && (imports.contains("fork") || imports.contains("daemon"));
  };
  if (std::ranges::none_of(LoadedFile::All(), forks)) return;
  ChooseForkSides([] { return RunTrial([] { RunFresh(RunPurpose::kTrial, ""); }).ending; });
}

}  // namespace

void SkipDestructors() {
  static const pid_t searching = getpid();
  on_exit(
      [](int status, void* /*unused*/) {
        if (getpid() == searching) JudgeAtExit(status);
        std::fflush(nullptr);
        _exit(status);
      },
      nullptr);
}

void SetHandWrittenTarget(TestFunction target) { g_hand_written = target; }

FuzzTarget& MainTarget() {
  static auto* const target = new FuzzTarget;
  return *target;
}

int RunFresh(RunPurpose purpose, std::string_view input) {
  const std::span bytes(reinterpret_cast<const uint8_t*>(input.data()), input.size());
  const auto runs_before = RunningInput::CountRuns();
  RunningInput::SetPurpose(purpose);
  FreshProcess::Current()->Restore();
  ResetExitHandlers(/*has_main=*/g_hand_written == nullptr);
  ResetUser();
  int result = 0;
  if (g_hand_written != nullptr) {
    result = Fuzzer::Get(&MakeProgramWithTarget).CallTarget(g_hand_written, bytes);
  } else {
    Fuzzer& fuzzer = Fuzzer::Get(&MakeProgramClient);
    if (fuzzer.decoder() == nullptr) fuzzer.SetTarget(MainTarget());
    fuzzer.Run(bytes);
  }
  if (purpose == RunPurpose::kTrial) return result;
  FreshProcess::Current()->CheckNewlyLoadedFiles();
  // A hand-written target may return without calling cmapsim_fuzz, and then there is no ending.
  if (input.empty() && purpose != RunPurpose::kLeaks && RunningInput::CountRuns() > runs_before)
    CompareRunOfEmptyInput(RunningInput::Latest()->Ending());
  return result;
}

int RunInput(const uint8_t* data, size_t size) {
  constexpr uint64_t kFirstCheck = 50;
  constexpr uint64_t kInputsBetweenChecks = 2000;
  static uint64_t count = 0;
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  if (++count == 1) {
    if (g_hand_written != nullptr) ChooseForkSidesOfTarget();
    RunningInput::OnFinding(&RefuseFindingOfLastingState);
    on_exit(&FinishInputsAtExit, nullptr);
  }
  if (count % kInputsBetweenChecks == kFirstCheck) RunEmptyInputAgain();
  if (WantsLeakProbe(input)) RunFresh(RunPurpose::kLeaks, input);
  return RunFresh(RunPurpose::kInput, input);
}

}  // namespace fuzz
}  // namespace cmapsim
