#include "sim/host/process/world_program.h"

#include <sys/auxv.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <functional>
#include <numeric>
#include <string>
#include <string_view>
#include <utility>

#include "sim/client/worker_protocol.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/world_client.h"
#include "sim/host/process/call_stack.h"
#include "sim/host/process/crash_record.h"
#include "sim/host/process/program_end.h"
#include "sim/world/record.h"
#include "sim/world/world.h"

namespace cmapsim::inline host {
namespace {

// A fault may strike at every call. Only the first strikes are noted.
constexpr int kStrikesNoted = 4;

void NoteStack(std::string_view word) {
  ProgramState& state = TheWorld().of_program;
  if (!state.takes_notes) return;
  char line[kCallStackSize + 16];
  size_t size = word.copy(line, word.size());
  size += WriteCallStack(line + size, kCallStackSize);
  line[size++] = '\n';
  state.Note({line, size});
}

void OnStrike() {
  ProgramState& state = TheWorld().of_program;
  state.NoteStrike();
  if (state.strikes++ < kStrikesNoted) NoteStack("struck ");
}

void NoteBlocks() {
  if (IsFirstProcess()) TheWorld().of_program.blocks = g_program_blocks;
}

// The world ends (sim/world/closing.h), or the process crashes.
void SayLastWords(int signal, siginfo_t* /*information*/, void* context) {
  SetClient(Caller::kNone);
  World& world = TheWorld();
  if (signal == kCloseSignal) {
    if (world.turn == world.detail) NoteStack("ended ");
    NoteBlocks();
    std::fflush(nullptr);
    AskStarter(kSaidLastWords);
  }
  if (world.of_program.crash == 0) {
    world.of_program.crash = signal;
    NoteStack("crashed ");
  }
  if (IsFirstProcess()) RecordFrames(g_world_client->shared, context);
  Real().raise(signal);
}

// The last entry serves all programs for which there is no room.
NamedProgram& OwnProgram() {
  std::string_view path = reinterpret_cast<const char*>(getauxval(AT_EXECFN));
  ProgramName name = {};
  const size_t size = path.substr(path.rfind('/') + 1).copy(name.data(), name.size() - 1);
  std::replace_if(name.begin(), name.begin() + size, std::not_fn(&FitsProgramName), '_');
  ProgramState& state = TheWorld().of_program;
  for (size_t i = 0; i < state.programs; ++i) {
    if (state.named[i].name == name) return state.named[i];
  }
  if (state.programs < state.named.size()) state.named[state.programs++].name = name;
  return state.named[state.programs - 1];
}

}  // namespace

bool IsCountedInWorld() { return getauxval(kIsCounted) == 1; }

void CountCalls() {
  World& world = TheWorld();
  char* const begin = reinterpret_cast<char*>(kWorldAddress);
  auto* const shared = reinterpret_cast<SharedState*>(begin + kTraceAt);
  // Never destroyed: exit handlers and destructors are counted, too.
  WorldClient& client = *new WorldClient{
      .shared = *shared,
      .trace = TraceWriter(shared, begin + kTraceAt + kTraceTextOffset, kTraceTextCapacity),
      .program = OwnProgram(),
      .traces = world.traces,
      .lists_calls = world.lists_calls,
      .plan = FaultsOf(world),
      .faults_size = world.faults_size};
  g_world_client = &client;
  // Each process draws other numbers for faults with a chance.
  if (!IsFirstProcess()) client.plan.seed += static_cast<uint64_t>(client.program.processes);
  ++client.program.processes;
  client.of_first.Begin(client.plan);
  client.of_program.Begin(client.plan, client.program.name);
  for (Injector* const injector : {&client.of_first, &client.of_program}) {
    injector->OnStrike(&OnStrike);
  }
  if (IsFirstProcess()) {
    client.program.has_first = true;
    const CallCounts& counts = world.of_program.counts;
    client.calls = std::accumulate(counts.begin(), counts.end(), int64_t{0});
    world.of_program.open_fds = shared->connections_left = 0;
    shared->phase = ProgramPhase::kRuns;
    ScheduleTurns(client.plan);
  }
  AtTrueEnd([](int /*status*/) {
    if (g_world_client == nullptr) return;  // a guest that has left its world
    NoteBlocks();
    if (IsFirstProcess()) g_world_client->shared.phase = ProgramPhase::kEnded;
  });
  Thread& me = RunningThread();
  me.last_words = reinterpret_cast<uint64_t>(&SayLastWords);
  me.work = {};  // the dynamic linker takes no time
  SetClient(Caller::kReal);
}

}  // namespace cmapsim::host
