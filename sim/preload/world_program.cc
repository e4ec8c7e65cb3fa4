#include "sim/preload/world_program.h"

#include <sys/auxv.h>

#include <algorithm>
#include <array>
#include <bitset>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <functional>
#include <numeric>
#include <string_view>

#include "sim/injection/counted/real_calls.h"
#include "sim/injection/counted/world_client.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/preload/allocator.h"
#include "sim/preload/facts/call_stack.h"
#include "sim/preload/facts/crash_record.h"
#include "sim/preload/facts/edges.h"
#include "sim/preload/facts/entry_hook.h"
#include "sim/preload/facts/leak_check.h"
#include "sim/preload/facts/places.h"
#include "sim/preload/program_end.h"
#include "sim/runtime/defects/library_defects.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/shared/record.h"
#include "sim/world/kernel/shared/script_points.h"

namespace cmapsim {
inline namespace preload {
namespace {

bool g_has_noted_injection = false;

void Note(std::string_view text) { TheProgram().Note(text); }

void NoteStack(std::string_view word) {
  if (TheProgram().takes_notes) WriteCallStack(word, &Note);
}

void NoteInjection() {
  NoteStack("struck ");
  g_has_noted_injection = TheProgram().takes_notes;
}

void NoteInjectionsOfService() {
  for (int& left = TheProgram().unnoted_injections; left > 0; --left) NoteInjection();
}

void OnInjection() {
  NoteInjectionsOfService();
  if (TheProgram().NoteInjection()) NoteInjection();
  OfferStop(StopReason::kFault);
}

void NoteDefect(const LibraryDefect& defect) {
  static constinit std::bitset<64> noted;
  const auto row = static_cast<size_t>(defect.id);
  if (noted[row]) return;
  noted[row] = true;
  // This may run in a signal handler, so it allocates nothing.
  std::array<char, 24> line;
  const int size =
      std::snprintf(line.data(), line.size(), "defect %d\n", static_cast<int>(defect.id));
  Note({line.data(), static_cast<size_t>(size)});
}

// A program gets the fault all the same, so that a run shows what the library does.
bool NoteDefectTriggeredBy(size_t /*index*/, const Fault& fault) {
  const UntimedCalls unnoticed;
  if (const LibraryDefect* const defect = CrashTriggeredBy(fault)) NoteDefect(*defect);
  return false;
}

void NoteIfLibrarySpins() {
  const LibraryDefect& defect = RowOf(DefectId::kWakeUpSpins);
  if (g_world_client->last_send_was_refused && defect.IsOnStack()) NoteDefect(defect);
}

void RecordBlocksAndEdges() {
  if (!IsMainProcessOfProgram()) return;
  ProgramState& state = TheProgram();
  state.blocks = g_program_blocks;
  WriteEdges(&Note);
}

// The world ends (sim/world/kernel/closing.h), or the process crashes.
void FlushAtExit(int signal, siginfo_t* /*information*/, void* context) {
  SetClient(Caller::kHarness);
  if (signal == kCloseSignal) {
    if (g_world_client->program.is_client) NoteInjectionsOfService();
    if (TheScheduler().running == TheEnd().detail) {
      NoteStack("ended ");
      NoteIfLibrarySpins();
    } else if (g_world_client->program.is_client) {
      NoteStack("waited ");
    }
    RecordBlocksAndEdges();
    std::fflush(nullptr);
    CallKernel(kFlushed);
  }
  if (TheProgram().crash == 0) {
    TheProgram().crash = signal;
    NoteStack("crashed ");
  }
  RecordBlocksAndEdges();
  if (IsMainProcessOfProgram()) RecordFrames(g_world_client->shared, context);
  Real().raise(signal);
}

// Returns the entry of this process's program, and adds it if it is new. If the table is full, its
// last entry serves all further programs.
NamedProgram& OwnProgram() {
  std::string_view path = reinterpret_cast<const char*>(getauxval(AT_EXECFN));
  ProgramName name = {};
  const size_t size = path.substr(path.rfind('/') + 1).copy(name.data(), name.size() - 1);
  std::replace_if(name.begin(), name.begin() + size, std::not_fn(&FitsProgramName), '_');
  ProgramState& state = TheProgram();
  for (size_t i = 0; i < state.programs; ++i) {
    if (state.named[i].name == name) return state.named[i];
  }
  if (state.programs < state.named.size()) state.named[state.programs++].name = name;
  return state.named[state.programs - 1];
}

void NoteOwnAllocator(const NamedProgram& program) {
  Note("allocator ");
  Note(program.name.data());
  Note(IsMainProcessOfProgram() ? " first\n" : "\n");
}

// Offers the snapshot point kFunction. If the call returns in a run that begins at this snapshot,
// that run has another plan, so the faults are read again.
void ReachFunctionSnapshotPoint() {
  if (!IsMainProcessOfProgram()) return;
  const UntimedCalls unnoticed;
  const uint64_t plans = TheScenario().plans;
  CallKernel(kReachSnapshotPoint, static_cast<long>(SnapshotPoint::kFunction));
  if (plans == TheScenario().plans) return;
  const HarnessScope harness;
  const int error = errno;
  g_world_client->plan.faults = FaultsOf(TheMemory()).faults;
  g_world_client->faults_size = TheScenario().faults_size;
  g_world_client->of_first.ReplaceFaults();
  g_world_client->of_program.ReplaceFaults();
  errno = error;
}

void ReachSnapshotPointOfScript() {
  ReachFunctionSnapshotPoint();
  const UntimedCalls unnoticed;
  CallKernel(kOpenGate);
}

bool IsPointOfScript(std::string_view name) {
  return name == kBeforeChild || name == kBeforeChildAndService;
}

void HookFunction() {
  SnapshotState& snapshot = TheSnapshot();
  const std::string_view name = snapshot.function.data();
  if (name.empty() || name == kAtStart || IsPointOfScript(name) ||
      HookEntry(snapshot.function.data(), &ReachFunctionSnapshotPoint))
    return;
  snapshot.obstacle = SnapshotObstacle::kNoFunction;
}

}  // namespace

bool IsCountedInWorld() { return getauxval(kIsCounted) == 1; }

void CountCalls() {
  // Do both before the snapshot, so that the runs of a search do not repeat them.
  InterceptImportedAllocator();
  const bool notes_allocator = TheProgram().takes_notes && HasOwnAllocator();
  // If the command begins with env, skip env itself and wait for the program that it starts.
  if (IsMainProcessOfProgram() && !TheAdopted().expected &&
      program_invocation_short_name != std::string_view("env")) {
    if (TheProgram().takes_notes) FindEdges();
    HookFunction();
    CallKernel(kReachSnapshotPoint, static_cast<long>(SnapshotPoint::kMain));
    CallKernel(TheSnapshot().function.data() == kBeforeChildAndService ? kDeferGate : kOpenGate);
  }
  // Never destroyed: exit handlers and destructors are counted, too.
  WorldClient& client =
      *new WorldClient{.shared = TheTrace(),
                       .trace = TraceWriter(&TheTrace(), TheTraceText(), kTraceTextCapacity),
                       .program = OwnProgram(),
                       .traces = TheConfig().traces,
                       .lists_calls = TheConfig().lists_calls,
                       .plan = FaultsOf(TheMemory()),
                       .faults_size = TheScenario().faults_size};
  g_world_client = &client;
  client.note_injections = &NoteInjectionsOfService;
  if (notes_allocator) NoteOwnAllocator(client.program);
  if (TheConfig().lists_calls && TheProgram().takes_notes) client.note_place = &RecordCallSite;
  // Give each further process another seed, so that random faults hit it at other calls.
  if (!IsMainProcessOfProgram())
    client.plan.seed += static_cast<uint64_t>(client.program.processes);
  ++client.program.processes;
  client.of_first.BeginRun(client.plan);
  client.of_program.BeginRun(client.plan, client.program.name);
  client.of_program.ShareLibcmapCounts(TheProgram().libcmap_calls);
  for (Injector* const injector : {&client.of_first, &client.of_program}) {
    injector->OnInjection(&OnInjection);
    injector->WithholdIf(&NoteDefectTriggeredBy);
  }
  if (IsMainProcessOfProgram()) {
    client.program.has_first = true;
    const CallCounts& counts = TheProgram().counts;
    client.calls = std::accumulate(counts.begin(), counts.end(), int64_t{0});
    TheProgram().open_fds = client.shared.connections_left = 0;
    client.shared.phase = ProgramPhase::kRuns;
    ScheduleTurns(client.plan);
    if (TheSnapshot().place == SnapshotPoint::kFunction && TheSnapshot().function[0] == '\0') {
      client.before_connecting = &ReachFunctionSnapshotPoint;
    }
    if (IsPointOfScript(TheSnapshot().function.data()))
      client.before_child = &ReachSnapshotPointOfScript;
  }
  CallAfterDestructors([](int status) {
    if (g_world_client == nullptr) return;  // a guest that has left its world
    if (status == 0 && g_has_noted_injection) Note("succeeded\n");
    RecordBlocksAndEdges();
    if (IsMainProcessOfProgram()) g_world_client->shared.phase = ProgramPhase::kEnded;
    if (TheProgram().takes_notes) WriteLeaks(&Note);
  });
  if (TheStops().request.Has(StopReason::kOutput)) std::setvbuf(stdout, nullptr, _IOLBF, 0);
  Thread& me = RunningThread();
  me.exit_handler = reinterpret_cast<uint64_t>(&FlushAtExit);
  // Discard the work counted so far, so that the dynamic linker costs no virtual time.
  me.work = {};
  SetClient(Caller::kClient);
  if (TheSnapshot().function.data() == kAtStart) ReachFunctionSnapshotPoint();
}

}  // namespace preload
}  // namespace cmapsim
