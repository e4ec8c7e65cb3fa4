#include "sim/world/kernel/nodes/command_events.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <string_view>
#include <utility>

#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr size_t kLongestMessage = 512;
constexpr std::string_view kWhyNotStarted[] = {" not found", ": No such file", " directory",
                                               ": Permission denied", ": Exec format error"};

// Appends an event to the trace in the format of the first process, but without a C library.
void RecordEvent(int node, std::string_view word, std::initializer_list<int> numbers,
                 std::string_view text) {
  Text<kLongestMessage + 128> line;
  line << static_cast<uint64_t>(TheClock().now) << " " << static_cast<uint64_t>(node) << " "
       << word;
  for (const int number : numbers) line << " " << static_cast<uint64_t>(number);
  line << " : " << text << "\n";
  AppendToTrace(line.view());
}

void RecordOfCommand(const Thread& thread, std::string_view word, int signal,
                     std::string_view text) {
  RecordEvent(thread.node, word, {thread.command.source, thread.command.index, signal}, text);
}

}  // namespace

void RecordCrash(int signal) {
  if (Me().command.exists) RecordOfCommand(Me(), "crash", signal, Me().program.data());
}

void RecordSignal(int pid, int signal) {
  if (!Me().command.exists || signal == 0) return;
  const auto receiver = std::ranges::find_if(UsedThreads(), [pid](const Thread& thread) {
    return thread.state != State::kFree && thread.pid == pid;
  });
  if (receiver == UsedThreads().end() || receiver->command == Me().command) return;
  if (receiver->command.exists)
    return RecordOfCommand(*receiver, "signal", signal, receiver->program.data());
  if (receiver->runs_init || !DisturbsDaemon(signal)) return;
  RecordEvent(receiver->node, "effect", {static_cast<int>(CommandEffect::kSignalsDaemon), signal},
              {});
}

void RecordEffect(CommandEffect effect, std::string_view key) {
  // One event is enough, however many blocks the process writes.
  static bool has_written_disk;
  if (effect == CommandEffect::kWritesDisk && std::exchange(has_written_disk, true)) return;
  if (Me().command.exists) RecordEvent(Me().node, "effect", {static_cast<int>(effect)}, key);
}

void RecordChangeOfFile(std::string_view path) {
  const auto effect = EffectOfFile(static_cast<Source>(Me().command.source), path);
  if (effect) RecordEffect(*effect);
}

void RecordErrorOutput(std::string_view bytes) {
  // Collect a whole line, because dash writes a message in several parts.
  static std::array<char, kLongestMessage> line;
  static size_t size;
  if (!Me().command.exists) return;
  for (const char c : bytes) {
    if (c != '\n') {
      if (size < line.size()) line[size++] = c;
      continue;
    }
    const std::string_view text(line.data(), std::exchange(size, 0));
    const auto ends = [text](std::string_view end) { return text.ends_with(end); };
    if (std::ranges::any_of(kWhyNotStarted, ends)) RecordOfCommand(Me(), "complaint", 0, text);
  }
}

}  // namespace kernel
}  // namespace cmapsim
