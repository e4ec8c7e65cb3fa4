#include "sim/kernel/nodes/command_events.h"

#include <algorithm>
#include <string_view>

#include "sim/kernel/scheduler.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// As the first process records its events, but without a C library.
void RecordOfCommand(const Thread& thread, std::string_view word, int signal) {
  char* const trace = reinterpret_cast<char*>(kWorldAddress) + kTraceAt;
  auto& size = reinterpret_cast<SharedState*>(trace)->trace_size;
  if (size + kLongestEvent > kTraceTextCapacity) return;
  Text<128> line;
  line << static_cast<uint64_t>(TheClock().now) << " " << static_cast<uint64_t>(thread.node) << " "
       << word;
  for (const int number : {thread.command.source, thread.command.index, signal}) {
    line << " " << static_cast<uint64_t>(number);
  }
  line << " : " << thread.program.data() << "\n";
  size += line.view().copy(trace + kTraceTextOffset + size, line.size());
}

}  // namespace

void RecordCrash(int signal) {
  if (Me().command.exists) RecordOfCommand(Me(), "crash", signal);
}

void RecordSignal(int pid, int signal) {
  if (!Me().command.exists || signal == 0) return;
  const auto receiver = std::ranges::find_if(UsedThreads(), [pid](const Thread& thread) {
    return thread.state != State::kFree && thread.pid == pid;
  });
  if (receiver == UsedThreads().end() || !receiver->command.exists) return;
  if (receiver->command != Me().command) RecordOfCommand(*receiver, "signal", signal);
}

}  // namespace kernel
}  // namespace cmapsim
