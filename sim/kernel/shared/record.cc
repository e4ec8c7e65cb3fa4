#include "sim/kernel/shared/record.h"

#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <cstring>
#include <utility>

#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/plan_codec.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr char kTooLarge[] = "the plan is too large for a world";

char* MemoryAt(World& world, size_t offset) { return reinterpret_cast<char*>(&world) + offset; }
const char* MemoryAt(const World& world, size_t offset) {
  return reinterpret_cast<const char*>(&world) + offset;
}

const Thread& At(const World& world, int index) {
  return world.threads[static_cast<size_t>(std::clamp(index, 0, kMostThreads - 1))];
}

std::string NameOfKnownCall(int number) {
  switch (number) {
#define CMAPSIM_MISSING(name) \
  case SYS_##name:            \
    return #name;
#define CMAPSIM_CALL(name, paths, Function) CMAPSIM_MISSING(name)
#define CMAPSIM_PASS(name, paths) CMAPSIM_MISSING(name)
#include "sim/kernel/calls/calls.inc"
#undef CMAPSIM_CALL
#undef CMAPSIM_PASS
#undef CMAPSIM_MISSING
    default:
      return std::to_string(number);
  }
}

// What the program waits in.
std::string WaitingCall(const World& world) {
  const Thread& thread = At(world, world.detail);
  if (world.stopping_signal != 0) return SignalName(world.stopping_signal);
  if (thread.libc_call == 0) {
    return NameOfKnownCall(world.closing == WorldEnd::kNone ? thread.call : world.waiting_call);
  }
  return std::string(LibcCallName(static_cast<LibcCall>(thread.libc_call - 1)));
}

std::string UnknownCall(const World& world, std::string (*name)(int call)) {
  const std::string program = At(world, world.turn).program.data();
  if (world.detail < 0) {
    return program +
           ": makes a system call by the kernel's 32-bit entry, which a world does not "
           "know; expected a 64-bit program";
  }
  return program + ": makes the system call " +
         (name == nullptr ? &NameOfKnownCall : name)(world.detail) +
         ", which a world does not know";
}

std::string Fields(const CallCounts& counts) {
  std::string fields;
  for (size_t i = 0; i < counts.size(); ++i) {
    if (counts[i] == 0) continue;
    fields.append(" ").append(LibcCallName(static_cast<LibcCall>(i)));
    fields += "=" + std::to_string(counts[i]);
  }
  return fields;
}

std::string Fields(const PointCounts& points) {
  std::string fields;
  for (size_t i = 0; i < points.size(); ++i) {
    if (points[i] == 0) continue;
    fields.append(" ").append(RowOf(static_cast<FaultKind>(i)).name);
    fields += "=" + std::to_string(points[i]);
  }
  return fields;
}

}  // namespace

ErrorOr<void> PutPlan(const Plan& plan, World& world) {
  std::string bytes;
  EncodePlan(plan, bytes);
  if (bytes.size() > kPlanRoom) return Error(kTooLarge);
  world.seed = plan.seed;
  world.plan_size = bytes.copy(MemoryAt(world, kPlanAt), bytes.size());
  return PutFaults(plan, world);
}

ErrorOr<void> PutFaults(const Plan& plan, World& world) {
  Plan of_host;
  of_host.seed = plan.seed;
  of_host.faults = plan.faults;
  of_host.schedule = plan.schedule;
  std::string bytes;
  EncodePlan(of_host, bytes);
  if (bytes.size() > kFaultsRoom) return Error(kTooLarge);
  world.faults_size = bytes.copy(MemoryAt(world, kFaultsAt), bytes.size());
  return {};
}

Plan FaultsOf(const World& world) {
  return DecodePlan({MemoryAt(world, kFaultsAt), world.faults_size}).value_or(Plan());
}

void PutKeys(std::optional<std::vector<FirstKey>> keys, World& world) {
  Plan plan;
  plan.keys = std::move(keys);
  std::string bytes;
  EncodePlan(plan, bytes);
  if (bytes.size() > kPlanRoom - world.plan_size) return;
  world.keys_size = bytes.copy(MemoryAt(world, kPlanAt + world.plan_size), bytes.size());
}

std::optional<std::vector<FirstKey>> KeysOf(const World& world) {
  if (world.keys_size == 0) return std::nullopt;
  auto plan = DecodePlan({MemoryAt(world, kPlanAt + world.plan_size), world.keys_size});
  return plan ? std::move(plan->keys) : std::nullopt;
}

const SharedState& SharedOf(const World& world) {
  return *reinterpret_cast<const SharedState*>(MemoryAt(world, kTraceAt));
}

std::string_view TraceOf(const World& world) {
  return {MemoryAt(world, kTraceAt + kTraceTextOffset),
          std::min<size_t>(SharedOf(world).trace_size, kTraceTextCapacity)};
}

std::string CountLines(const World& world, Nanos end_ns, bool has_faults) {
  const ProgramState& state = world.of_program;
  std::string text;
  const auto add = [&](const std::string& line) {
    text += std::to_string(end_ns) + " | " + line + "\n";
  };
  if (state.untraced > 0) add("untraced calls=" + std::to_string(state.untraced));
  for (size_t i = 0; i < state.programs; ++i) {
    const NamedProgram& program = state.named[i];
    if (program.has_first && program.processes == 1) continue;
    add(std::string("program ") + program.name.data() + (program.has_first ? " first" : " later") +
        (program.is_client ? " client" : " other") + Fields(program.counts));
  }
  add("counts" + Fields(state.counts));
  if (has_faults) {
    add("reached" + Fields(state.points));
    add("struck-at" + Fields(state.counts_at_strike) + Fields(state.points_at_strike));
  }
  return text;
}

ErrorOr<std::string> EndingOf(const World& world, int status, bool stalls,
                              std::string (*name)(int call)) {
  if (world.reason[0] != '\0') return Error(world.reason.data());
  const WorldEnd end = world.end.load();
  switch (end == WorldEnd::kNone ? world.closing : end) {
    case WorldEnd::kDeadlock:
      return "deadlock " + WaitingCall(world);
    case WorldEnd::kUntil:
      return stalls ? "stall " + WaitingCall(world) : "until";
    case WorldEnd::kCalls:
      return "livelock calls";
    case WorldEnd::kProcessor:
      return "limit cpu-time";
    case WorldEnd::kProcesses:
      return "limit processes";
    case WorldEnd::kOutput:
      return "limit output";
    case WorldEnd::kTrace:
      return "limit trace";
    case WorldEnd::kUnknownCall:
      return Error(UnknownCall(world, name));
    case WorldEnd::kRefused:
      return Error(std::string("the kernel refuses to catch system calls: ") +
                   std::strerror(world.detail) +
                   "; expected prctl's syscall user dispatch (Linux 5.11) or seccomp");
    case WorldEnd::kGivenUp:
    case WorldEnd::kNone:
      break;
  }
  if (WIFSIGNALED(status)) return "crash " + SignalName(WTERMSIG(status));
  return "exit " + std::to_string(WEXITSTATUS(status));
}

}  // namespace kernel
}  // namespace cmapsim
