#include "sim/world/kernel/nodes/command_events.h"

#include <fcntl.h>

#include <algorithm>
#include <array>
#include <initializer_list>
#include <string_view>
#include <utility>

#include "sim/world/kernel/files/resolve.h"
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

// The paths of this process's rings, without "header" or "data". An empty one is free.
std::array<std::array<char, 96>, 16> request_rings;

// Reads from a ring's file, and wraps around at its end. Returns false if the connection is gone.
bool ReadRing(std::string_view ring, std::string_view part, uint32_t word, void* to, long size) {
  Path scratch;
  const long fd =
      Syscall(SYS_open, FileName((Text<128>(ring) << part).c_str(), scratch), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return false;
  const long got = Syscall(SYS_pread64, fd, to, size, word * sizeof word);
  if (got >= 0 && got < size) Syscall(SYS_pread64, fd, static_cast<char*>(to) + got, size - got, 0);
  Syscall(SYS_close, fd);
  return true;
}

bool RecordRequestIn(std::string_view ring) {
  struct {
    uint32_t written, read;
  } words = {};
  if (!ReadRing(ring, "header", 0, &words, sizeof words)) return false;
  struct {
    uint64_t chunk_head;
    alignas(8) uint32_t id;
    alignas(8) uint32_t size;
    alignas(8) uint16_t key_size;  // only in CMAP requests
    alignas(8) char key[256];
  } request = {};
  if (words.written == words.read || !ReadRing(ring, "data", words.read, &request, sizeof request))
    return true;
  const std::string_view key(request.key, std::min<size_t>(request.key_size, sizeof request.key));
  for (const auto& [name, id, effect] : kChangingRequests) {
    if (!ring.ends_with(name) || request.id != id) continue;
    if (effect != CommandEffect::kSetsKey) {
      RecordEffect(effect);
    } else if (IsKeyOfDaemon(key) && std::ranges::count(key, '\n') == 0) {
      RecordEffect(effect, key);
    }
  }
  return true;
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
  // Record only the first disk write of a process, however many blocks it writes.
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

void WatchRequestsIn(std::string_view path) {
  constexpr std::string_view kHeader = "header";
  if (!Me().command.exists || !path.starts_with(kRingPrefix)) return;
  if (!path.ends_with(kHeader)) return;
  path.remove_suffix(kHeader.size());
  const auto is_its = [&](const ChangingRequest& one) { return path.ends_with(one.ring); };
  if (std::ranges::none_of(kChangingRequests, is_its)) return;
  auto& free = *std::ranges::min_element(request_rings, {}, [](auto& ring) { return ring[0]; });
  free[path.copy(free.data(), free.size() - 1)] = '\0';
}

void RecordRequests() {
  if (!Me().command.exists) return;
  for (auto& ring : request_rings) {
    if (ring[0] != '\0' && !RecordRequestIn(ring.data())) ring[0] = '\0';
  }
}

}  // namespace kernel
}  // namespace cmapsim
