// Runs a client on the virtual host, once for each input of a fuzzer (cmapsim/fuzz.h).
//
//   Fuzzer::Get().SetTarget(target);
//   Fuzzer::Get().Run(bytes);     // returns only without a finding
//
// Unless cmapsim-cc has built the client, its memory is not restored, so `run` must return for each
// input. Otherwise each input is a fresh process (program/), which may be cut off.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/api/fuzz/inputs/fuzz_target.h"
#include "sim/api/fuzz/inputs/input.h"
#include "sim/api/fuzz/program/leak_probe.h"
#include "sim/api/fuzz/search_summary.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/plan/fairness/leaks.h"

namespace cmapsim {
inline namespace fuzz {

enum class RunPurpose : uint8_t {
  kInput,
  kLeaks,     // the input's steps are repeated, and the summary does not count the run
  kLearning,  // a finding ends this process silently
};

class Fuzzer {
 public:
  [[nodiscard]] static Fuzzer& Get();
  // Null before the first input.
  [[nodiscard]] static Fuzzer* Current() { return current_; }
  // Null unless an input runs.
  [[nodiscard]] static Fuzzer* Running() {
    return current_ != nullptr && current_->running_ ? current_ : nullptr;
  }

  // Does nothing if that is the target already.
  void SetTarget(const cmapsim_fuzz_target& given, InputFormat format);
  void SetTarget(FuzzTarget target);
  // Null without a target.
  [[nodiscard]] const InputDecoder* decoder() const { return decoder_ ? &*decoder_ : nullptr; }
  static void SetPurpose(RunPurpose purpose) { purpose_ = purpose; }
  void Run(std::span<const uint8_t> input);

  // Prints what was found, the end of the trace and the plan, at most once for an input.
  void Report(std::string_view finding);
  // Reports, and aborts.
  [[noreturn]] void Fail(std::string_view finding);

  // It changes whenever the client makes a call.
  [[nodiscard]] std::pair<uint64_t, uint64_t> progress() const { return {inputs_, shared_.calls}; }
  // When the input began, by the real clock.
  [[nodiscard]] std::chrono::steady_clock::time_point begin() const { return begin_; }
  [[nodiscard]] TraceWriter& trace() { return trace_; }
  // The text of a key's value, which is valid until the next input. Null: there is no such key.
  [[nodiscard]] const char* ValueOf(std::string_view key);
  // The client asks for the value of this key.
  void NoteRead(std::string_view key) const;
  void NoteConnection() { tested_.has_connected = true; }
  // No fault is injected while the sum of these changes is above 0.
  void SuspendFaults(int change);
  [[nodiscard]] bool MayInject() const { return suspended_ == 0; }
  void NoteInjection() { last_injection_ns_ = host_.Now(); }

 private:
  enum class Phase : uint8_t { kPlan, kOver, kSettled, kReturned };

  Fuzzer();
  void RunClient();
  void EmptyTrace();
  void EndPlanWhenQuiet();
  void ProbeLeaks();
  void EndPlan();
  Step& AddLaterStep(Op op);
  void KillService();
  void TerminateLater();
  void Terminate();
  void CheckDeadlock();
  [[nodiscard]] bool IsUsualEnding(EndingKind ending) const;
  void Settle();
  [[nodiscard]] bool HadFault();
  void CheckWhatIsLeft();
  [[nodiscard]] std::string Explain(EndingKind ending) const;
  [[nodiscard]] Plan PlanSoFar();
  [[nodiscard]] std::vector<std::string> BeyondPlan() const;

  static inline constinit Fuzzer* current_ = nullptr;

  static inline constinit RunPurpose purpose_ = RunPurpose::kInput;
  SharedState shared_ = {};
  TraceWriter trace_;
  VirtualHost host_;
  std::optional<TaskThread> settling_;  // kept, because a new thread costs as much as an input

  std::vector<std::string> given_keys_;
  cmapsim_fuzz_target given_;
  FuzzTarget target_;
  std::optional<InputDecoder> decoder_;

  Plan plan_;
  InputExtras extras_;
  std::optional<cmap::KeyTable> first_keys_;
  std::vector<Fault> faults_;  // as the input has them, also while they are suspended
  int suspended_ = 0;
  Nanos last_injection_ns_ = 0;
  Phase phase_ = Phase::kPlan;
  std::vector<Step> later_steps_;  // that cmapsim has added to those of the input
  std::optional<LeakProbe> leaks_;
  std::set<std::string> answers_;
  DescriptorReader earlier_trace_;  // has read what EmptyTrace has removed
  TestedByInput tested_;
  uint64_t inputs_ = 0;
  std::chrono::steady_clock::time_point begin_;
  bool running_ = false;
  bool reported_ = false;
  bool has_connected_ = false;  // in any input, or the user knows that it has not
};

}  // namespace fuzz
}  // namespace cmapsim
