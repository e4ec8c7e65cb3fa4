#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/trials/steps.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Tells whether a call got a reply that it never gets in the baseline run. An error that the fault
// has caused does not count, nor does a value that a later change has given the key.
bool HasFalseReply(const Call& call, const Baseline& baseline, const Trial& trial,
                   const ProgramOutcome& run) {
  if (call.result.empty()) return run.ending.kind == EndingKind::kCrash;
  const auto only_delays = [](const Fault& fault) { return fault.delay_ns > 0; };
  if (call.Failed() && !std::ranges::all_of(trial.faults, only_delays)) return false;
  // Skip a key that the trial changes, because the baseline run does not show its correct reply.
  const auto is_changed = [&call](const Step& step) {
    return IsChange(step) &&
           (!step.key || *step.key == call.key || EffectOf(call.op) == OpEffect::kIterates);
  };
  if (std::ranges::any_of(trial.steps, is_changed)) return false;
  const auto is_like = [&call](const Call& usual) {
    return usual.op == call.op && usual.name == call.name;
  };
  const auto agrees = [&](const Call& usual) {
    return is_like(usual) && usual.result == call.result && usual.value == call.value;
  };
  const std::vector<Call>& usual = baseline.run.history().calls;
  const bool is_current = call.value && ValueIn(run.keys, call.name) == FormatValue(*call.value);
  return std::ranges::any_of(usual, is_like) && std::ranges::none_of(usual, agrees) && !is_current;
}

// Tells whether `call` got the value of the key of `other`. Works even if the baseline run did too.
bool GotValueOfOtherCall(const Call& other, const Call& call, const ProgramOutcome& run) {
  if (!call.Reads() || !other.Reads() || !call.value) return false;
  const std::string value = FormatValue(*call.value);
  return value == ValueIn(run.keys, other.name) && value != ValueIn(run.keys, call.name);
}

}  // namespace

std::optional<std::string> SharedHandleIn(const Baseline& baseline, const Trial& trial,
                                          const ProgramOutcome& run) {
  std::map<std::string_view, const Call*> longest;  // by handle: the request that ends last
  for (const Call& call : run.history().calls) {
    if (!SendsRequest(call.op) || call.handle.empty()) continue;
    const Call*& before = longest[call.handle];
    if (before != nullptr && before->end_line > call.line && before->thread != call.thread &&
        (GotValueOfOtherCall(call, *before, run) || GotValueOfOtherCall(*before, call, run) ||
         HasFalseReply(*before, baseline, trial, run) ||
         HasFalseReply(call, baseline, trial, run))) {
      return TextOfCall(call) + " starts while " + TextOfCall(*before) + " is in progress";
    }
    if (before == nullptr || before->end_line < call.end_line) before = &call;
  }
  return {};
}

void BlameSharedHandle(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
                       ProgramFinding& finding) {
  const auto overlap = SharedHandleIn(baseline, trial, run);
  if (!overlap) return;
  // If the finding has a `place`, its detail names another cause, and is therefore replaced.
  const bool is_plain = finding.place.empty() || finding.place == kStatusZero;
  finding.detail =
      (is_plain ? finding.detail + ". Two" : "two") +
      " threads use the same handle concurrently, and can get each other's replies: " + *overlap +
      "; give each thread its own handle, or protect the handle with a mutex";
  finding.place = "shared handle";
  finding.library.clear();
}

}  // namespace programs
}  // namespace cmapsim
