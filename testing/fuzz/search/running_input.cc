#include "testing/fuzz/search/running_input.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "sim/host/calls/harmless_calls.h"
#include "sim/runtime/calls/traced_handles.h"
#include "sim/runtime/report/failure_report.h"
#include "sim/service/cmap/rules.h"
#include "testing/fuzz/engine/output.h"
#include "testing/fuzz/inputs/peer_steps.h"
#include "testing/fuzz/search/input_use.h"
#include "testing/fuzz/search/search_summary.h"
#include "testing/fuzz/stacks/thread_stacks.h"

namespace cmapsim {
inline namespace fuzz {

void RunningInput::SetDecoder(const InputDecoder& decoder) {
  decoder_ = &decoder;
  plan_ = target().first;
}

bool RunningInput::BeginRun(std::span<const uint8_t> bytes) {
  // A learning run must be the same in a search and in a replay.
  extras_ =
      decoder_->Decode(bytes, plan_, purpose_ == RunPurpose::kTrial ? InputUse() : TheInputUse());
  if (purpose_ != RunPurpose::kTrial && !AcceptsInput(bytes, extras_.has_impossible_changes))
    return false;
  bytes_.assign(bytes.begin(), bytes.end());
  format_ = ParseInput(bytes, target().format).header.format;
  first_keys_ = decoder_->FirstKeysWith(extras_.first_keys);
  faults_ = plan_.faults;
  suspended_ = 0;
  last_effect_ns_ = 0;
  later_steps_.clear();
  later_faults_.clear();
  beyond_plan_.clear();
  advice_.clear();
  tested_ = {};
  has_returned_ = has_reported_ = false;
  ++number_;
  begin_ = std::chrono::steady_clock::now();
  latest_ = this;
  is_running_ = true;
  return true;
}

void RunningInput::CallRun() {
  caller_of_run_ = __builtin_frame_address(0);
  host_.EnterClient();
  errno = 0;
  target().run();
  has_returned_ = true;
}

void RunningInput::End() {
  is_running_ = false;
  if (purpose_ == RunPurpose::kInput) TheEvidence().pretended.Include(host_.pretended());
  const auto was_fault = [this](const Step& step) {
    return (step.op == Op::kService || step.op == Op::kSignal) && *step.after_ns <= host_.Now();
  };
  tested_.had_fault = tested_.had_fault || std::ranges::any_of(plan_.steps, was_fault);
}

RunEnding RunningInput::Ending() const {
  using enum RunEnding::Kind;
  RunEnding ending = {
      .kind = kFinding, .detail = {}, .at_ns = host_.Now(), .tested = tested_, .output = {}};
  if (is_running_) return ending;
  const TraceEnding last = *EndingOf(trace_.text());
  ending.kind = last.kind == EndingKind::kExit ? kExit : kSignal;
  ending.detail.Set(last.detail);
  ending.output.Set(LastOutput());
  return ending;
}

void RunningInput::RecordKeyRead(std::string_view key) const {
  SearchSummary& summary = SearchSummary::Get();
  const auto changes_it = [key](const Step& step) { return step.key == key; };
  const bool may_be_copy = format_ != InputFormat::kFormat1 && !SubtreeOf(key).empty();
  if (!summary.MarkKeySeen(key) && !may_be_copy && cmap::IsKeyName(key) &&
      std::ranges::none_of(plan_.steps, changes_it))
    summary.RecordUnlistedKey(key);
}

void RunningInput::RecordConnection() {
  tested_.has_connected = true;
  if (purpose_ != RunPurpose::kTrial) TheEvidence().has_connected = true;
}

void RunningInput::RecordFactOutsidePlan(std::string_view fact) {
  if (std::ranges::count(beyond_plan_, fact) == 0) beyond_plan_.emplace_back(fact);
}

void RunningInput::SuspendFaults(int change) {
  suspended_ += change;
  for (size_t i = 0; i < faults_.size(); ++i)
    plan_.faults[i].nth = suspended_ > 0 ? INT64_MAX : faults_[i].nth;
}

void RunningInput::NoteInjection() {
  ExtendPlan(host_.Now());
  tested_.had_fault = true;
}

Nanos RunningInput::EndOfPlan() const {
  Nanos over_ns = std::max(last_effect_ns_, target().begin_ns);
  for (size_t i = 0; i < faults_.size(); ++i) {
    if (host_.injector().injections()[i] > 0 && RowOf(faults_[i].kind).Takes(FaultField::kDelay))
      over_ns += faults_[i].delay_ns;
  }
  for (const Step& step : plan_.steps) over_ns = std::max(over_ns, *step.after_ns);
  for (const ClusterAction& action : extras_.cluster_actions)
    over_ns = std::max(over_ns, action.at_ns);
  return over_ns;
}

Step& RunningInput::AddLaterStep(Op op) {
  Step& step = AppendStep(op, host_.Now(), later_steps_);
  step.id = static_cast<int32_t>(plan_.steps.size() + later_steps_.size() - 1);
  return step;
}

void RunningInput::DropLaterEventsFrom(Nanos from_ns) {
  std::erase_if(later_steps_, [=](const Step& step) { return *step.after_ns >= from_ns; });
  std::erase_if(later_faults_, [=](const auto& each) { return each.first >= from_ns; });
}

Plan RunningInput::PlanSoFar() const {
  Plan plan = plan_;
  decoder_->SetFirstKeys(extras_.first_keys, plan);
  plan.steps.insert(plan.steps.end(), later_steps_.begin(), later_steps_.end());
  std::erase_if(plan.steps, [this](const Step& step) { return *step.after_ns > host_.Now(); });
  if (format_ != InputFormat::kFormat1) std::ranges::stable_sort(plan.steps, {}, &Step::after_ns);
  plan.steps = WithStepsOfPeers(std::move(plan.steps));
  plan.faults.clear();
  for (size_t i = 0; i < faults_.size(); ++i) {
    if (host_.injector().injections()[i] > 0) plan.faults.push_back(faults_[i]);
  }
  for (const auto& [at_ns, fault] : later_faults_) plan.faults.push_back(fault);
  return plan;
}

void RunningInput::Report(std::string_view finding, Stacks stacks, FindingOrigin origin) {
  if ((target().is_main && !is_running_) || std::exchange(has_reported_, true)) return;
  if (on_finding_ != nullptr) on_finding_(*this);
  RestoreDirectory();  // the fuzzer saves its files in the original working directory
  RestoreStandardError();
  ShowOutput();
  std::fflush(stdout);
  std::string text(finding);
  if (origin.kind.empty()) origin.kind = text.substr(0, text.find(':'));
  if (stacks == Stacks::kOfAllThreads)
    text += ThreadStacksText(host_, caller_of_run_, origin.frames);
  if (const std::string closed = SentenceOnClosedHandle(trace_.text()); !closed.empty())
    text += "\n" + closed;
  if (origin.frames.count == 0) origin.frames = Frames::OfThisThread();
  const auto [state, header, actions] =
      ParseInput(InputBytes(bytes_), target().format, TheInputUse());
  BeginFinding(
      {.origin = std::move(origin),
       .is_own = has_failed_,
       .input = bytes_,
       .input_with_header = TheInputUse().is_replay
                                ? ""
                                : FormatHeader(header).append(actions.begin(), actions.end())});
  text += "\n" + FailureReport(trace_.text(), PlanSoFar(), beyond_plan_) + advice_;
  std::fputs(("\ncmapsim: " + text + "\n").c_str(), stderr);
  host_.pretended().Print(stderr);
}

void RunningInput::Fail(std::string_view finding, Stacks stacks, FindingOrigin origin) {
  SetClient(Caller::kHarness);
  has_failed_ = true;
  Report(finding, stacks, std::move(origin));
  std::abort();
}

}  // namespace fuzz
}  // namespace cmapsim
