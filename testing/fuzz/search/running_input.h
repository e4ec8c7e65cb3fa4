// The input that runs: its plan, and what has happened to it so far. The code that stands between
// the client and its libraries needs no more of the fuzzer than this.
//
//   if (RunningInput* const input = RunningInput::Current()) input->Fail("double-free: ...");
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/host/machine/virtual_host.h"
#include "testing/fuzz/inputs/input.h"
#include "testing/fuzz/search/run_ending.h"
#include "testing/fuzz/search/triage.h"

namespace cmapsim {
inline namespace fuzz {

enum class RunPurpose : uint8_t {
  kInput,
  // The summary counts none of the following.
  kLeaks,  // the input's steps are repeated
  kTrial,  // it is in a child process, before the first input
  kAgain,  // the empty input runs again after others
};

// Whether a report shows where the client's threads are. The sanitizer or the fuzzer shows the
// stack of a thread that fails by itself.
enum class Stacks : uint8_t { kNone, kOfAllThreads };

// One object serves all inputs of a process, because most of their plans have the same first keys.
class RunningInput {
 public:
  RunningInput(VirtualHost& host, TraceWriter& trace, const SharedState& shared)
      : host_(host), trace_(trace), shared_(shared) {}
  // Null unless an input runs.
  [[nodiscard]] static RunningInput* Current() {
    return latest_ != nullptr && latest_->is_running_ ? latest_ : nullptr;
  }
  // The input that runs, or else the last one. Null before the first.
  [[nodiscard]] static RunningInput* Latest() { return latest_; }
  [[nodiscard]] static uint64_t CountRuns() { return latest_ == nullptr ? 0 : latest_->number_; }
  static void ClearLatest() { latest_ = nullptr; }
  // Report calls this function first. It may end the process.
  using FindingHook = void (*)(RunningInput&);
  static void OnFinding(FindingHook note) { on_finding_ = note; }
  // The purpose holds for the next inputs too.
  static void SetPurpose(RunPurpose purpose) { purpose_ = purpose; }
  [[nodiscard]] static RunPurpose purpose() { return purpose_; }

  // The caller keeps the decoder.
  void SetDecoder(const InputDecoder& decoder);
  // Returns false, and begins nothing, if the input is to be skipped.
  [[nodiscard]] bool BeginRun(std::span<const uint8_t> bytes);
  // Calls the target's `run`, and returns as the client.
  void CallRun();
  void End();

  [[nodiscard]] VirtualHost& host() { return host_; }
  [[nodiscard]] TraceWriter& trace() { return trace_; }
  [[nodiscard]] const FuzzTarget& target() const { return decoder_->target(); }
  [[nodiscard]] const std::string& bytes() const { return bytes_; }
  [[nodiscard]] const Plan& plan() const { return plan_; }
  [[nodiscard]] const cmap::KeyTable& first_keys() const { return *first_keys_; }
  [[nodiscard]] const InputExtras& extras() const { return extras_; }
  [[nodiscard]] TestedByInput& tested() { return tested_; }
  // How the program's process has ended. While the input still runs, the result is a finding,
  // because only the report of a finding asks at that time.
  [[nodiscard]] RunEnding Ending() const;
  // The steps that cmapsim has added to those of the input.
  [[nodiscard]] std::vector<Step>& later_steps() { return later_steps_; }
  // The result changes whenever the client makes a call.
  [[nodiscard]] std::pair<uint64_t, uint64_t> progress() const { return {number_, shared_.calls}; }
  // When the input began, by the real clock.
  [[nodiscard]] std::chrono::steady_clock::time_point begin() const { return begin_; }

  // The client asks for the value of this key.
  void RecordKeyRead(std::string_view key) const;
  // The client calls a function of corosync's libraries.
  void RecordCall(bool only_cleans_up) {
    if (!only_cleans_up) ++tested_.call_count;
    tested_.earlier_helpers = CountIdleHelpers();
  }
  void RecordCallback() {
    ++tested_.callback_count;
    tested_.earlier_helpers = CountIdleHelpers();
  }
  void RecordConnection();
  // Whether the client has started a command or a child since its last call or callback. Such a
  // helper runs no code in a fuzzer.
  [[nodiscard]] bool HasStartedHelper() const {
    return CountIdleHelpers() > tested_.earlier_helpers;
  }
  // Something has happened that a plan cannot say. A report names it once.
  void RecordFactOutsidePlan(std::string_view fact);
  // A report ends with this sentence.
  void SetAdvice(std::string advice) { advice_ = std::move(advice); }
  // Whether `run` of a fuzz target has returned.
  [[nodiscard]] bool has_returned() const { return has_returned_; }

  // No fault is injected while the sum of these changes is above 0.
  void SuspendFaults(int change);
  [[nodiscard]] bool MayInject() const { return suspended_ == 0; }
  // The leak probe repeats the faults among the cluster actions, as it repeats the steps.
  [[nodiscard]] bool MayInjectClusterFault() const {
    return MayInject() || purpose_ == RunPurpose::kLeaks;
  }
  void NoteInjection();
  // An effect of a step or fault lasts at least until then.
  void ExtendPlan(Nanos until_ns) { last_effect_ns_ = std::max(last_effect_ns_, until_ns); }
  // When the last step or fault is over. A fault that the client has yet to reach will move that.
  [[nodiscard]] Nanos EndOfPlan() const;
  // Adds a step that is due now. The caller completes it, and carries it out.
  Step& AddLaterStep(Op op);
  // Adds a fault that has just been injected, for the plan of a report.
  void AddLaterFault(const Fault& fault) { later_faults_.emplace_back(host_.Now(), fault); }
  // Leaves the later steps and faults from this time on out of a report.
  void DropLaterEventsFrom(Nanos from_ns);

  // Prints what was found, the end of the trace and the plan, at most once for an input.
  void Report(std::string_view finding, Stacks stacks = Stacks::kNone, FindingOrigin origin = {});
  // Reports, and aborts.
  [[noreturn]] void Fail(std::string_view finding, Stacks stacks = Stacks::kNone,
                         FindingOrigin origin = {});

 private:
  [[nodiscard]] Plan PlanSoFar() const;
  [[nodiscard]] uint32_t CountIdleHelpers() const {
    return host_.pretended().count(Pretence::kFailedCommand) +
           host_.pretended().count(Pretence::kContinuedAsParent);
  }

  static inline constinit RunningInput* latest_ = nullptr;
  static inline constinit FindingHook on_finding_ = nullptr;
  static inline constinit RunPurpose purpose_ = RunPurpose::kInput;

  VirtualHost& host_;
  TraceWriter& trace_;
  const SharedState& shared_;
  const InputDecoder* decoder_ = nullptr;
  uint64_t number_ = 0;
  std::chrono::steady_clock::time_point begin_;

  std::string bytes_;
  InputFormat format_ = kNewestFormat;
  Plan plan_;
  InputExtras extras_;
  std::optional<cmap::KeyTable> first_keys_;
  std::vector<Fault> faults_;  // as the input has them, also while they are suspended
  int suspended_ = 0;
  Nanos last_effect_ns_ = 0;
  std::vector<Step> later_steps_;
  std::vector<std::pair<Nanos, Fault>> later_faults_;
  std::vector<std::string> beyond_plan_;
  std::string advice_;
  TestedByInput tested_;
  const void* caller_of_run_ = nullptr;  // its frame
  bool is_running_ = false;
  bool has_returned_ = false;
  bool has_reported_ = false;
  bool has_failed_ = false;
};

}  // namespace fuzz
}  // namespace cmapsim
