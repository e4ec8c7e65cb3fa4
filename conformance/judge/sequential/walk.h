// Walks through the history of one task, and has the rules (rules.h) judge each line. It knows the
// open call, the running callback, and all changes with their times.
//
//   SequentialJudge walk(state, history);
//   for (const Moment& m : history.moments) if (!walk.Next(m)) ...   // it does not fit the plan
#pragma once

#include <map>
#include <optional>
#include <span>

#include "conformance/judge/history.h"
#include "conformance/judge/sequential/run_state.h"

namespace cmapsim {
inline namespace judge {

// Tells whether the judge's model covers the step. It covers all but input, and a cmap_get that
// misstates the size of its buffer.
[[nodiscard]] bool IsModelled(const Step& step);

// Tells whether the plan has one task, or joins each other task as soon as it has started it.
[[nodiscard]] bool HasOneCallerAtATime(const Plan& plan);

// Tells whether the plan has one caller at a time, and only steps that the model follows.
[[nodiscard]] bool WalkFollows(const Plan& plan);

// The sequential judge: one pass over a history, line by line.
class SequentialJudge {
 public:
  // It adds to the hits of the history what only its model knows, such as a dead service.
  SequentialJudge(RunState& state, History& history);

  // Returns false if the line cannot follow the lines before it, or fits no step.
  [[nodiscard]] bool Next(const Moment& moment);

 private:
  bool OnCall(Operation& operation, Nanos now_ns);
  bool OnStartOrJoin(const Operation& call);
  void OnReturn();
  void OnFault(const Moment& moment);
  bool OnCallback(const Moment& moment);
  void OnExternalStep(const Operation& operation);
  bool OnEnding();
  void DoubtLateEvents(Nanos now_ns);
  void HoldUpThreads(const Fault& fault, Nanos now_ns);

  // Returns the steps behind this one of the client. Nothing: the plan does not allow it next.
  [[nodiscard]] std::optional<std::span<const Step>> StepsAfter(const Operation& call);
  // Notes the state of the call's connection, and of the service, when the call is made.
  void RecordStateAtCallBegin(Call& call);
  void JudgeReturn(Call& call);
  // Notes whether the service was slow for the call, which has returned or never will.
  void RecordDelaysOfCall(const Call& call, Nanos now_ns) const;
  void ApplyOtherStep(const Operation& other);
  [[nodiscard]] bool DaemonHasCaughtUp(Nanos now_ns) const;
  // In a live run, puts the asynchronous steps before the client's next one in flight.
  void BeginAsynchronousSteps(std::span<const Step> steps);

  RunState& state_;
  History& history_;
  std::span<const Step> steps_left_;       // of the top level
  std::span<const Step> task_steps_left_;  // of the task that was started last
  std::map<int32_t, int64_t> callbacks_;   // count by tracker slot, since its last track_add
  const Operation* last_call_ = nullptr;
  Nanos slow_until_ns_ = -1;  // a delayed reply holds up those behind it
  bool has_delayed_events_ = false;
  Nanos last_ns_ = 0;
  Nanos killed_ns_ = 0;  // when the service last died
};

}  // namespace judge
}  // namespace cmapsim
