#include "sim/world/kernel/files/reactions.h"

#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <sys/un.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <span>
#include <string_view>

#include "sim/core/fnv.h"
#include "sim/world/kernel/calls/network_calls.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// A socket for /dev/log stays unconnected, and is marked by this SO_RCVLOWAT. Linux keeps that mark
// through dup, fork, exec and snapshots.
constexpr int kMarkOfLog = 514;

// Reactions may fill only half of the notes, to leave space for the call stacks at the end.
bool CanRecordReaction() {
  const ProgramState& state = TheProgram();
  return state.takes_notes && state.notes_size < state.notes.size() / 2;
}

// Appends bytes to ProgramState::notes as \xNN, so that a blank among them does not end the field.
void AppendEscapedToNotes(std::string_view bytes) {
  for (const char byte : bytes) {
    const auto value = static_cast<unsigned char>(byte);
    const std::array<char, 4> escaped = {'\\', 'x', kHexDigits[value >> 4], kHexDigits[value & 15]};
    TheProgram().Note({escaped.data(), escaped.size()});
  }
}

void NoteRemoval(const char* name) {
  if (name == nullptr || !IsPrivateToWorld(name)) return;
  Path own(name);
  const std::string_view path(
      own.data(), static_cast<size_t>(ProgramsFileName(own.data(), static_cast<long>(own.size()))));
  std::array<char, 4096> bytes;
  struct stat status = {};
  if (!path.starts_with("/run/") || Syscall(SYS_lstat, name, &status) != 0 ||
      !S_ISREG(status.st_mode) || status.st_size > std::ssize(bytes)) {
    return;
  }
  const long size = ReadBeginning(name, bytes);
  if (size < 0) return;
  Text<64> head("removed ");
  TheProgram().Note(
      (head << static_cast<uint64_t>(TheClock().now - TheInit().program_start) << " ").view());
  AppendEscapedToNotes(path);
  TheProgram().Note(" ");
  AppendEscapedToNotes({bytes.data(), static_cast<size_t>(size)});
  TheProgram().Note("\n");
}

bool NamesLog(const void* address, uint64_t size) {
  constexpr std::string_view kLog = "/dev/log";
  constexpr size_t kBegin = offsetof(sockaddr_un, sun_path);
  const auto* const local = static_cast<const sockaddr_un*>(address);
  if (local == nullptr || size < kBegin + kLog.size() || local->sun_family != AF_UNIX) return false;
  const std::string_view name(local->sun_path, std::min<size_t>(size - kBegin, kLog.size() + 1));
  return name.substr(0, name.find('\0')) == kLog;
}

// Whether the call has the log as the address of its message.
bool SendsToLog(const Call& call) {
  if (call.number == SYS_sendto)
    return NamesLog(call.Pointer<void>(4), static_cast<socklen_t>(call.arguments[5]));
  const auto* const message = call.Pointer<msghdr>(1);
  return call.number == SYS_sendmsg && NamesLog(message->msg_name, message->msg_namelen);
}

bool IsForLog(int fd) { return LinuxOptionOf(fd, SO_RCVLOWAT) == kMarkOfLog; }

// Returns the size of the message.
long NoteMessage(std::span<const iovec> parts) {
  Text<1024> message("logged ");
  size_t size = 0;
  for (const iovec& part : parts) {
    size += part.iov_len;
    for (const char& c : std::string_view(static_cast<const char*>(part.iov_base), part.iov_len)) {
      if (c != '\0') message << (c == '\n' ? " " : std::string_view(&c, 1));
    }
  }
  if (CanRecordReaction()) {
    TheProgram().Note(message.view().substr(0, message.view().find_last_not_of(' ') + 1));
    TheProgram().Note("\n");
  }
  return static_cast<long>(size);
}

constexpr long kLargestCompared = 64 << 10;

bool IsFirstWriteTo(std::string_view name) {
  ProgramState& state = TheProgram();
  const uint64_t hash = Fnv(name, 1);
  const auto end = state.written.begin() + state.written_files;
  if (end == state.written.end() || std::find(state.written.begin(), end, hash) != end)
    return false;
  state.written[state.written_files++] = hash;
  return true;
}

}  // namespace

void NoteReaction(const Call& call) {
  if (!Me().of_program || !CanRecordReaction()) return;
  if (call.number == SYS_listen) TheProgram().Note("listens\n");
  if (call.number == SYS_unlink) NoteRemoval(call.Pointer<const char>(0));
  if (call.number == SYS_unlinkat) NoteRemoval(call.Pointer<const char>(1));
}

long AnswerForSystemLog(const Call& call, long result) {
  const bool has_no_peer = result == -ENOENT || result == -ECONNREFUSED || result == -ENOTCONN;
  if (!has_no_peer || !Me().of_program || !TheConfig().answers_system_log) return result;
  const int fd = call.Int(0);
  if (call.number == SYS_connect &&
      NamesLog(call.Pointer<void>(1), static_cast<socklen_t>(call.arguments[2]))) {
    return Syscall(SYS_setsockopt, fd, SOL_SOCKET, SO_RCVLOWAT, &kMarkOfLog, sizeof kMarkOfLog);
  }
  if (!IsSend(call.number) || !(SendsToLog(call) || IsForLog(fd))) return result;
  iovec single = {};
  return NoteMessage(PartsOfMessage(call, single));
}

void NoteChangeOfMachine(const FileEntry& entry) {
  auto& first = TheFiles().changed_by_program;
  const bool is_real = entry.mount != nullptr && entry.mount->kind == Mount::kMachine;
  if (is_real && first.empty() && Me().of_program && !entry.path.view().starts_with("/dev/"))
    first = entry.path.view();
}

void NoteWriting(const FileEntry& entry, bool replaces) {
  ProgramState& state = TheProgram();
  if (!state.takes_notes || !Me().of_program || entry.mount == nullptr) return;
  const std::string_view path = entry.path.view();
  const bool is_compared = entry.is_layered() || entry.mount->kind == Mount::kMachine;
  if (!is_compared || path.starts_with("/dev/") || !IsFirstWriteTo(path)) return;
  struct stat status = {};
  const Text<64> root = RootOf(*entry.mount, Me().node);
  Path name(entry.place == FileEntry::kWorld ? root.view() : "");
  const bool there = entry.exists() && Syscall(SYS_stat, (name << path).c_str(), &status) == 0;
  if (there && (!replaces || !S_ISREG(status.st_mode) || status.st_size > kLargestCompared)) return;
  state.Note("wrote ");
  AppendEscapedToNotes(path);
  state.Note("\n");
}

}  // namespace kernel
}  // namespace cmapsim
