#include "sim/world/init/service/service_trace.h"

#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <string>
#include <utility>

#include "sim/plan/fault.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/shared/record.h"

namespace cmapsim {
inline namespace init {
namespace {

void NoteEvent() {
  Nanos& last = TheProgram().last_event;
  last = std::max(last, TheClock().now);
}

}  // namespace

ServiceTrace::ServiceTrace(const Plan& plan, int input)
    : plans_(TheScenario().plans),
      trace_(&TheTrace(), TheTraceText(), kTraceTextCapacity),
      input_(input),
      inputs_left_(std::count_if(plan.steps.begin(), plan.steps.end(),
                                 [](const Step& step) { return step.op == Op::kInput; })) {}

TraceWriter& ServiceTrace::Line(char mark) {
  trace_.Follow();
  return trace_.BeginLine(TheInit().program == 0 ? 0 : TheClock().now - TheInit().program_start,
                          mark);
}

void ServiceTrace::OnInjection(size_t fault, int64_t nth) {
  if (fault >= faults_.size()) faults_ = FaultsOf(TheMemory()).faults;  // a guest may add some
  const std::string name = FaultName(faults_.at(fault));
  Line('*').Int(static_cast<int64_t>(fault)).Word(name).Field("nth", nth).End();
  if (ProgramState& state = TheProgram(); state.NoteInjection()) ++state.unnoted_injections;
  OfferStop(StopReason::kFault, TheStops().last_of_program);
}

void ServiceTrace::OnPoint(FaultKind kind, int64_t nth) {
  TheProgram().points[static_cast<size_t>(kind)] = nth;
}

void ServiceTrace::OnEvent() { TheProgram().has_events = true; }

const std::vector<Fault>* ServiceTrace::NewFaults() {
  if (std::exchange(plans_, TheScenario().plans) == TheScenario().plans) return nullptr;
  faults_ = FaultsOf(TheMemory()).faults;
  return &faults_;
}

void ServiceTrace::OnVotequorumRefused() { TheProgram().Note("lacks-votequorum\n"); }

void ServiceTrace::OnUnsimulated(const std::string& message) { EndWorldWithError(message.c_str()); }

void ServiceTrace::OnRequest(int64_t connection, const wire::Request& request, int64_t nth) {
  NoteEvent();
  if (!TheConfig().traces) return;
  std::string key;
  std::string value;
  if (!request.key.empty()) AppendTraceKey(request.key, key);
  // Record trackers here too: the trace lacks the calls of a program that allows no preloading.
  constexpr int kMostNotedTrackers = 64;
  if (request.id == static_cast<int32_t>(wire::Operation::kTrackAdd) && !TheProgram().tracks &&
      noted_trackers_++ < kMostNotedTrackers) {
    TheProgram().Note("tracks " + std::to_string(request.number) + " " + key + "\n");
  }
  const bool sets = request.id == static_cast<int32_t>(wire::Operation::kSet);
  if (sets) AppendTraceValue(request.type, request.value, value);
  TraceWriter& line = Line('|').Word("service").Field("connection", connection);
  line.Field("request", wire::OperationName(request.id));
  if (!request.key.empty()) line.Field("key", key);
  if (sets) line.Field("value", value);
  line.Field("nth", nth).End();
}

void ServiceTrace::OnRequest(int64_t connection, const wire::OtherRequest& request, int64_t nth) {
  NoteEvent();
  if (!TheConfig().traces) return;
  TraceWriter& line = Line('|').Word("service").Field("connection", connection);
  line.Field("request", request.FullName());
  if (request.needs_ring) line.Field("needs", "ring");
  line.Field("nth", nth).End();
}

TraceWriter* ServiceTrace::OfCorosync(std::string_view word) {
  // Write these lines even without `traces`, because the notes on a program's plan need them.
  if ((!TheConfig().traces && TheAdopted().expected) || TheEnd().closed_at != 0) return nullptr;
  return &Line('|').Word("corosync").Word(word);
}

void ServiceTrace::OnStep(const Step& step, std::string_view result) {
  NoteEvent();
  Line('@').Int(step.id).Word(OpName(step.op)).Word(result).End();
}

void ServiceTrace::OnLastKeys(std::string_view keys) { PutKeys(keys, TheMemory()); }

void ServiceTrace::OnKeysHold(bool hold) { TheInit().keys_hold = hold; }

void ServiceTrace::OnBacklog(bool waits) {
  TheAdopted().backlog = waits ? TheScheduler().running : 0;
}

void ServiceTrace::OnListening(bool only) { RunningThread().only_listens = only; }

void ServiceTrace::Reach(const Step& step) {
  if (step.op == Op::kSignal) {
    kill(TheInit().program, step.signal);
    return;
  }
  const std::string& bytes = step.value->bytes;
  // The program may have closed its input. Nobody reads meanwhile, so waiting would not help.
  const auto before = signal(SIGPIPE, SIG_IGN);
  const ssize_t written = write(input_, bytes.data(), bytes.size());
  const bool is_closed = written < 0 && errno != EAGAIN;
  signal(SIGPIPE, before);
  if (!is_closed && written != static_cast<ssize_t>(bytes.size())) {
    TheProgram().Note(
        "told some of the plan's input was lost, because standard input buffers only 64 KiB\n");
  }
  if (--inputs_left_ > 0 || input_ < 0) return;
  close(input_);
  input_ = -1;
}

}  // namespace init
}  // namespace cmapsim
