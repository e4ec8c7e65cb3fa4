#include "tools/commands/program/plan_notes.h"

#include <cstddef>
#include <map>

#include "sim/core/text.h"
#include "sim/plan/fault.h"
#include "sim/trace/line.h"
#include "sim/trace/trace.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr size_t kMostOfAKind = 10;

void Shorten(std::vector<std::string>& notes, std::string_view what) {
  if (notes.size() <= kMostOfAKind) return;
  const size_t more = notes.size() - kMostOfAKind;
  notes.resize(kMostOfAKind);
  notes.push_back(std::to_string(more) + " more " + std::string(what));
}

std::string Describe(const Step& step) {
  std::string text = "step " + std::to_string(step.id) + ", " + std::string(OpName(step.op));
  if (step.by == Actor::kPeer) text += " by a peer";
  if (step.by == Actor::kService) text += " by the service";
  return text;
}

// The results of others' steps, by step.
std::map<int64_t, std::string_view> ResultsOfOthers(std::string_view trace) {
  std::map<int64_t, std::string_view> results;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark != '@') continue;
    std::string_view rest = line.rest;
    const auto step = ParseNumber<int64_t>(TakeWord(rest));
    TakeWord(rest);  // the operation
    if (step) results[*step] = TakeWord(rest);
  }
  return results;
}

// Advice for a step of others that was refused; empty if there is none.
std::string Advice(const Step& step, std::string_view result) {
  if (result != "CS_ERR_ACCESS" || step.by != Actor::kPeer) return {};
  if (!step.key || !ServiceMay(step.op)) return {};
  return "; clients cannot change " + *step.key + ", `by: service` can";
}

}  // namespace

std::vector<std::string> PlanNotes(const Plan& plan, std::string_view trace) {
  std::vector<std::string> notes;
  for (const size_t i : NeverInjected(trace, plan.faults.size())) {
    notes.push_back("fault " + std::to_string(i) + ", " + FaultName(plan.faults[i]) +
                    ", never injected: the run did not reach it, or it would change nothing");
  }
  Shorten(notes, "faults never injected");
  const std::map<int64_t, std::string_view> results = ResultsOfOthers(trace);
  std::vector<std::string> failed;
  std::vector<std::string> unreached;
  for (const Step& step : plan.steps) {
    if (!IsOtherStep(step)) continue;
    const auto result = results.find(step.id);
    if (result == results.end()) {
      unreached.push_back(Describe(step) + ", was never reached: the run ended before");
    } else if (result->second != "CS_OK") {
      failed.push_back(Describe(step) + ", failed: " + std::string(result->second) +
                       Advice(step, result->second));
    }
  }
  Shorten(failed, "steps of others failed");
  Shorten(unreached, "steps of others were never reached");
  notes.insert(notes.end(), failed.begin(), failed.end());
  notes.insert(notes.end(), unreached.begin(), unreached.end());
  return notes;
}

}  // namespace tools
}  // namespace cmapsim
