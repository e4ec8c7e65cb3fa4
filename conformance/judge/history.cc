#include "conformance/judge/history.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace judge {
namespace {

// Returns the task of a line. It is the first task, unless the line ends with another number.
int32_t TaskOf(const TraceEvent& event) {
  if (event.fields.empty() || event.fields.back().name != "task") return 0;
  // The calls `start` and `join` have an argument named `task`. If it is the only field, the line
  // itself belongs to the first task.
  const bool argument = event.mark == '>' && (event.word == "start" || event.word == "join");
  if (argument && event.fields.size() == 1) return 0;
  return ParseNumber<int32_t>(event.fields.back().value).value_or(0);
}

class HistoryReader {
 public:
  using Kind = Moment::Kind;

  explicit HistoryReader(History& history) : history_(history) {}

  // Returns what the line means, and completes the moment.
  Kind Read(Moment& moment) {
    const TraceEvent& event = *moment.event;
    const std::string_view first = event.fields.empty() ? "" : event.fields[0].value;
    task_ = TaskOf(event);
    if (history_.ending) return Kind::kMisfit;
    if (event.mark == '>') return OnCall(moment);
    if (event.mark == '!') return OnCallback(moment);
    if (event.mark == '<' || event.mark == '~') return OnLeave(moment);
    if (event.mark == '@') {
      if (!NamesItsStep(moment) || !IsOtherStep(*moment.step)) return Kind::kMisfit;
      Return(Add(moment), first, event);
      return Kind::kOther;
    }
    for (const Frame& frame : open_) {
      if (frame.kind == Kind::kCall) moment.operation = frame.operation;
    }
    if (event.mark != '=') return moment.fault != nullptr ? OnFault(moment) : Kind::kMisfit;
    history_.ending = ParseEnding(event.word);
    history_.ending_detail = first;
    return history_.ending ? Kind::kEnding : Kind::kMisfit;
  }

 private:
  // A call, a callback or a handler that has not returned.
  struct Frame {
    Kind kind;
    int32_t task;
    Index<Operation> operation;  // empty: a handler that interrupted no call
    int32_t step;
    int32_t since;  // when it began, or its last callback returned
  };

  [[nodiscard]] int32_t line() const { return static_cast<int32_t>(history_.moments.size()); }

  // Returns the innermost frame of the line's task, or null.
  Frame* InnermostFrame() {
    const auto at = std::find_if(open_.rbegin(), open_.rend(),
                                 [this](const Frame& frame) { return frame.task == task_; });
    return at == open_.rend() ? nullptr : &*at;
  }

  static bool NamesItsStep(const Moment& moment) {
    return moment.step != nullptr && moment.event->word == OpName(moment.step->op);
  }

  Operation& Add(Moment& moment) {
    moment.operation = history_.operations.Add({});
    Operation& operation = history_.operations.back();
    operation.index = moment.operation;
    operation.step = moment.step;
    operation.task = task_;
    operation.called = line();
    operation.begun_ns = moment.event->at_ns;
    return operation;
  }

  void Return(Operation& operation, std::string_view result, const TraceEvent& event) const {
    operation.returned = line();
    operation.result = result;
    operation.outputs = &event;
  }

  // Calls `hit` with the hits of each call in which the library runs. Tells whether there is one.
  template <typename Hitting>
  bool ForEachRunningCall(const Hitting& hit) {
    bool any = false;
    for (auto frame = open_.begin(); frame != open_.end(); ++frame) {
      const auto of_task = [&](const Frame& later) { return later.task == frame->task; };
      if (frame->kind != Kind::kCall || std::any_of(frame + 1, open_.end(), of_task)) continue;
      Operation& operation = history_.operations[frame->operation];
      if (!IsLibraryCall(operation.step->op)) continue;
      hit(operation);
      any = true;
    }
    return any;
  }

  Kind OnFault(const Moment& moment) {
    const Hit hit = {moment.fault, line(), CallerIn(*moment.event)};
    const bool is_in_call = ForEachRunningCall([&](Operation& running) { running.hits.Add(hit); });
    if (!is_in_call && FailsCall(*hit.fault)) between_calls_.Add(hit);
    return Kind::kFault;
  }

  // A handler in a thread of the library may have interrupted the work for any call.
  Kind OnHandler(const Moment& moment) {
    ForEachRunningCall([&](Operation& running) {
      if (running.task == task_ || !moment.operation) running.hits.Add(DispatchRow::kSignal);
    });
    return PushFrame(Kind::kHandler, moment);
  }

  Kind OnCall(Moment& moment) {
    const Frame* const within = InnermostFrame();
    if (!NamesItsStep(moment) || IsOtherStep(*moment.step)) return Kind::kMisfit;
    if (within != nullptr && within->kind == Kind::kCall) return Kind::kMisfit;
    Add(moment).interrupts = std::any_of(open_.begin(), open_.end(), [this](const Frame& frame) {
      return frame.task == task_ && frame.kind == Kind::kHandler && frame.operation;
    });
    for (const auto& field : moment.event->fields) {
      if (field.name == "issued") moment.has_issued_handle = true;
      if (field.name == "rest") history_.rest_ns = ParseNumber<Nanos>(field.value).value_or(0);
    }
    if (NeedsService(moment.step->op)) {
      history_.operations.back().hits = std::exchange(between_calls_, {});
    }
    return PushFrame(Kind::kCall, moment);
  }

  Kind OnCallback(Moment& moment) {
    const Frame* const within = InnermostFrame();
    if (within != nullptr) moment.operation = within->operation;
    if (!moment.event->Field("signal").empty()) return OnHandler(moment);
    moment.is_stray_callback = within == nullptr && task_ != 0;
    if (within == nullptr || within->kind != Kind::kCall) return Kind::kMisfit;
    ++history_.operations[moment.operation].callbacks;
    moment.since = within->since;
    return PushFrame(Kind::kCallback, moment);
  }

  Kind PushFrame(Kind kind, const Moment& moment) {
    open_.push_back({kind, task_, moment.operation, moment.event->step, line()});
    return kind;
  }

  // A call returns ("<"), or a callback or a handler does ("~").
  Kind OnLeave(Moment& moment) {
    const TraceEvent& event = *moment.event;
    const Frame* const frame = InnermostFrame();
    if (frame == nullptr || frame->step != event.step) return Kind::kMisfit;
    const Kind left = frame->kind;
    if ((left == Kind::kCall) != (event.mark == '<')) return Kind::kMisfit;
    moment.operation = frame->operation;
    open_.erase(open_.begin() + (frame - open_.data()));
    if (left == Kind::kCallback) InnermostFrame()->since = line();
    if (left != Kind::kCall) return Kind::kBack;
    Return(history_.operations[moment.operation], event.word, event);
    FollowHandles(history_.operations[moment.operation]);
    return Kind::kReturn;
  }

  // corosync leaves the connection of a failed cmap_initialize_map open. Nobody knows its handle,
  // so it may be any number that the library does not refuse.
  void FollowHandles(const Operation& call) {
    const Step& step = *call.step;
    if (MakesConnection(step.op)) {
      if (call.Ok()) open_slots_.insert(step.connection);
      has_failed_map_ = has_failed_map_ || (step.op == Op::kInitializeMap && !call.Ok());
    } else if (IsLibraryCall(step.op) &&
               (step.raw_handle || !open_slots_.contains(step.connection))) {
      if (has_failed_map_ && call.result != "CS_ERR_BAD_HANDLE")
        history_.moments[static_cast<size_t>(call.called)].has_issued_handle = true;
    } else if (step.op == Op::kFinalize) {
      open_slots_.erase(step.connection);
    }
  }

  History& history_;
  std::vector<Frame> open_;  // of all tasks, the newest last
  Hits between_calls_;
  std::set<int32_t> open_slots_;
  bool has_failed_map_ = false;
  int32_t task_ = 0;  // of the line that is read
};

}  // namespace

bool IsServiceReply(std::string_view result) {
  constexpr std::array<std::string_view, 6> kAnswers = {
      "CS_ERR_NOT_EXIST",     "CS_ERR_ACCESS",      "CS_ERR_INVALID_PARAM",
      "CS_ERR_NAME_TOO_LONG", "CS_ERR_NO_SECTIONS", kNotOfferedResult};
  return std::find(kAnswers.begin(), kAnswers.end(), result) != kAnswers.end();
}

History ReadHistory(const PlanSteps& steps, std::span<const Fault> faults,
                    std::span<const TraceEvent> events) {
  History history;
  history.moments.reserve(events.size());
  history.operations.Reserve(events.size() / 2);
  HistoryReader reader(history);
  for (const TraceEvent& event : events) {
    Moment moment;
    moment.event = &event;
    moment.step = steps.Of(event);
    moment.fault = FaultOf(faults, event);
    moment.kind = reader.Read(moment);
    history.moments.push_back(moment);
  }
  return history;
}

}  // namespace judge
}  // namespace cmapsim
