#include "testing/fuzz/search/verdict.h"

#include <unistd.h>

#include <optional>
#include <string>

#include "sim/core/lists.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/engine/output.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/engine/user_variables.h"
#include "testing/fuzz/search/callbacks.h"
#include "testing/fuzz/search/input_use.h"
#include "testing/fuzz/search/missed_code.h"
#include "testing/fuzz/search/search_summary.h"
#include "testing/fuzz/search/stored_inputs.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// A run of libFuzzer with fewer inputs is not judged as a search. Unless cmapsim-cc has built the
// fuzz target, such a run only has to show that the target starts.
constexpr uint64_t kInputsOfSearch = 100;
// A search without a limit gets this many inputs before it ends as partial.
constexpr uint64_t kInputsOfEndlessSearch = 10'000;

// When the evidence is checked. A later moment requires more of it.
enum class Moment : uint8_t { kAfterInput, kEnd, kEndOfNamedFiles, kEndOfLongSearch };

constinit bool g_has_empty_connected = false;
constinit std::optional<RunEnding> g_other_ending;  // of the empty input

std::string WhyNotConnected() {
  return std::string("nothing was tested, because no input connected to corosync; ") +
         (SearchSummary::Get().is_main()
              ? "after --, pass the arguments that make the program connect to corosync. If it "
                "needs replies from another process, fuzz ordinary builds of both programs with " +
                    SuggestedFuzzCommand() + ", where PROGRAM is a script that starts them"
              : "`run` must call the real libcmap's cmap_initialize, not a mock");
}

// Says which evidence is lacking. Empty if none is.
std::string MissingEvidence(Moment moment) {
  const SearchSummary& summary = SearchSummary::Get();
  const Evidence& all = TheEvidence();
  const InputCounts& counts = summary.counts();
  if (!all.refusal().empty()) return std::string(all.refusal());
  if (g_has_empty_connected && !summary.has_learning_connected()) {
    return "cannot detect which keys the program uses, because it connected to corosync in the "
           "fuzzer's own process but not in the learning runs, which use child processes; the "
           "program must start up in the same way in both";
  }
  if (g_other_ending) {
    const std::string first = summary.empty_input().Text();
    const std::string again = g_other_ending->Text();
    return "the program's behaviour depends on earlier inputs. The first run without faults " +
           first + ". A later one " +
           (again == first ? "made different calls of corosync" : again) +
           ". The program must not depend on state that persists between inputs, such as resource "
           "limits, the locale, or a module that it loads on demand";
  }
  // A program with a main is judged from its first input on, because its learning runs have already
  // shown what the inputs will do.
  const bool is_due = moment >= Moment::kEndOfNamedFiles ||
                      (SharesEvidence() && (moment == Moment::kEnd || summary.is_main()));
  if (!is_due) return {};
  if (all.counts.inputs == 0 && all.findings == 0) {
    return summary.is_main() ? "nothing was tested, because no input was run"
                             : "nothing was tested, because the target never called cmapsim_fuzz";
  }
  if (!all.has_connected) return WhyNotConnected();
  if (SharesEvidence() && !all.has_counters) {
    return "the code that calls corosync has no coverage instrumentation, so the fuzzer gets no "
           "feedback; compile that code with cmapsim-cc, because linking with it is not enough";
  }
  if (moment != Moment::kEndOfLongSearch) return {};
  if (summary.is_main() && counts.connected < counts.inputs / 100) {
    return "almost nothing was tested, because the program connected to corosync in fewer than 1 % "
           "of the inputs; the program's startup must not depend on state that persists between "
           "inputs, such as resource limits";
  }
  if (!summary.has_settled() || counts.settled > 0) return {};
  if (summary.is_main()) {
    return "cmapsim_settled was never called, because the program always exited too early; pass "
           "the arguments that keep it running, or remove that function";
  }
  return "`settled` was never called, because `run` always returned too early; make `run` wait "
         "until `settled` wakes it, or remove `settled`";
}

void PrintSummary() {
  const SearchSummary& summary = SearchSummary::Get();
  const Evidence& all = TheEvidence();
  summary.Print();
  PrintUnreachedCallbacks(IsStartedByEngine() ? CallbackNames::kOffsets : CallbackNames::kSource);
  if (all.aborts_after_helper > 0) {
    Say("warning: " + std::to_string(all.aborts_after_helper) +
        " of the inputs aborted after trying to start a command or a child process; the fuzzer "
        "does not run child processes");
  }
  if (all.awaiting_child == 0 && all.counts.connected > 0 && all.counts.called_back == 0 &&
      summary.empty_input().tested.was_stopped &&
      all.pretended.count(Pretence::kContinuedAsParent) > 0) {
    Say("note: no input reached a callback; the program may be waiting for a child process, which "
        "the fuzzer does not run");
  }
  if (TheEngine().starts_searches) all.distinct_findings.Print();
}

// Returns the refusal of a search that has missed code. It is empty if the search may pass.
std::string WhySearchIsPartial() {
  if (TheEvidence().findings > 0 || TheInputUse().is_replay || AcceptsPartialSearch()) return {};
  std::string signs;
  for (const std::string& sign : SignsOfMissedCode()) AddListed(signs, sign, "\n  ");
  if (signs.empty()) return {};
  return "the search covered only part of the program: " + signs +
         "\nSet CMAPSIM_FUZZ_PARTIAL=1 to accept a partial search. To test code that needs another "
         "process, fuzz an ordinary build with " +
         SuggestedFuzzCommand();
}

void RefusePartialSearch() {
  const std::string why = WhySearchIsPartial();
  if (why.empty()) return;
  PrintSummary();
  Refuse(why);
}

void PrintSummaryWithMissedCode() {
  PrintSummary();
  if (TheEvidence().findings > 0) return;
  for (const std::string& sign : SignsOfMissedCode()) Say("note: " + sign);
}

void RequireEvidence(Moment moment) {
  const std::string lacking = MissingEvidence(moment);
  if (lacking.empty()) return;
  PrintSummary();
  Refuse(lacking);
}

Moment MomentOfExit() {
  if (RunsNamedFiles()) return Moment::kEndOfNamedFiles;
  const Engine& engine = TheEngine();
  const uint64_t inputs = SearchSummary::Get().counts().inputs;
  // Use the engine's limits too, because the target may have passed few or no inputs to
  // cmapsim_fuzz.
  const bool is_long = inputs >= kInputsOfSearch || engine.runs >= int64_t{kInputsOfSearch} ||
                       (engine.runs < 0 && engine.has_end && inputs == 0);
  return engine.searches && is_long ? Moment::kEndOfLongSearch : Moment::kEnd;
}

}  // namespace

bool RunsNamedFiles() {
  const Engine& engine = TheEngine();
  // With any other main, an argument that names a file need not be an input.
  const bool is_known = engine.is_libfuzzer || engine.afl_counters != nullptr;
  return is_known && engine.has_files && !engine.is_under_afl && !engine.minimizes &&
         !engine.starts_searches && !IsStartedByEngine();
}

void JudgeAfterInput(const TestedByInput& input) {
  const Engine& engine = TheEngine();
  SearchSummary::Get().Add(input);
  RecordReachOfInput(input);
  if (!engine.searches && !engine.is_under_afl) return;
  // A search without a limit is judged at intervals, or it could test nothing for ever.
  const bool is_due =
      !engine.has_end && SearchSummary::Get().counts().inputs % kInputsOfSearch == 0;
  RequireEvidence(!is_due           ? Moment::kAfterInput
                  : engine.searches ? Moment::kEndOfLongSearch
                                    : Moment::kEnd);
  if (TheEvidence().is_endless && TheEvidence().counts.inputs >= kInputsOfEndlessSearch &&
      SearchSummary::Get().counts().inputs % kInputsOfSearch == 0)
    RefusePartialSearch();
}

void CompareRunOfEmptyInput(const RunEnding& ending) {
  SearchSummary& summary = SearchSummary::Get();
  if (ending.tested.has_connected) TheEvidence().has_connected = g_has_empty_connected = true;
  if (summary.empty_input().kind == RunEnding::Kind::kUnknown) {
    if (ending.kind == RunEnding::Kind::kExit && ending.tested.has_error)
      TheEvidence().failed_start.Set(ending.Text());
    return summary.SetEmptyInput(ending);
  }
  if (!g_other_ending && !ending.HasSameCauseAndCalls(summary.empty_input()))
    g_other_ending = ending;
}

void JudgeAtExit(int status) {
  const Engine& engine = TheEngine();
  Evidence& all = TheEvidence();
  if (engine.only_helps || engine.is_under_afl) return;
  RestoreStandardError();
  if (status != 0) {
    const bool ends_by_refusal = engine.ignores_crashes && !all.refusal().empty();
    if (all.findings > 0 && !ends_by_refusal)
      return engine.starts_searches ? PrintSummary() : void();
    if (!SharesEvidence() && all.refusal().empty()) return;
    // Check for unreadable inputs, because libFuzzer exits with the same status as for a finding.
    if (!TheStoredInputs().problem().empty()) Refuse(TheStoredInputs().problem());
    if (all.counts.inputs == 0 && all.refusal().empty()) return;
  }
  // If libFuzzer has started this process for other work than a search, only record the refusal for
  // the parent. libFuzzer would treat status 2 as a crash, and start the same work again.
  if (IsStartedByEngine() && !engine.searches) {
    const bool has_run = SearchSummary::Get().counts().inputs > 0;
    if (const std::string lacking = MissingEvidence(Moment::kEnd); has_run && !lacking.empty())
      all.RecordFirstRefusal(lacking);
    return;
  }
  // With -fork, libFuzzer exits with the status of its last process, whatever the others found.
  if (status == 0 && engine.forks && all.findings > all.timeouts) {
    constexpr int kFinding = 77;
    PrintSummary();
    _exit(kFinding);
  }
  // libFuzzer silently skips a path that it cannot read, so refuse that here. The paths are read
  // again first, because libFuzzer may have created a directory that was missing.
  if (SharesEvidence() && engine.is_libfuzzer && !IsStartedByEngine() &&
      !TheStoredInputs().problem().empty()) {
    if (const StoredInputs now(engine.paths); !now.problem().empty()) Refuse(now.problem());
  }
  RequireEvidence(MomentOfExit());
  if (all.has_blind_call) {
    Say("note: the code at " + std::string(all.blind_call.view()) +
        " calls corosync but has no coverage instrumentation, so the fuzzer gets no feedback from "
        "it; build its object file or static library with cmapsim-cc");
  }
  if (status == 0 && (engine.searches || engine.starts_searches)) {
    if (!IsStartedByEngine() && all.counts.inputs >= kInputsOfSearch) RefusePartialSearch();
    PrintSummaryWithMissedCode();
  }
  // Refuse these aborts only now, because the rest of the search could still have made a finding.
  if (status == 0 && all.aborts_after_helper > 0 && !IsStartedByEngine()) {
    Refuse(
        "the program aborted after `system`, `popen` or `fork`, which the fuzzer only simulates, "
        "so the abort may not be a real defect; build the program without that call, or fuzz an "
        "ordinary build with " +
        SuggestedFuzzCommand());
  }
}

void ConcludeSearch() {
  RequireEvidence(Moment::kEndOfLongSearch);
  PrintSummary();
}

void ConcludeNamedFiles() { RequireEvidence(Moment::kEndOfNamedFiles); }

}  // namespace fuzz
}  // namespace cmapsim
