#include "sim/world/kernel/files/files.h"

#include <fcntl.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "sim/core/fnv.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/nodes/command_events.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr long kLargestCompared = 64 << 10;

FileChange* ChangeOf(uint64_t file) {
  ProgramState& state = TheProgram();
  for (uint64_t i = state.changes; i-- > 0 && i + state.changed.size() >= state.changes;) {
    FileChange& change = state.changed[i % state.changed.size()];
    if (change.file == file) return &change;
  }
  return nullptr;
}

bool IsNew(std::string_view name) {
  ProgramState& state = TheProgram();
  const uint64_t hash = Fnv(name, 1);
  const auto end = state.written.begin() + state.written_files;
  if (end == state.written.end() || std::find(state.written.begin(), end, hash) != end)
    return false;
  state.written[state.written_files++] = hash;
  return true;
}

}  // namespace

void NoteEscaped(std::string_view bytes) {
  for (const char byte : bytes) {
    const auto value = static_cast<unsigned char>(byte);
    const std::array<char, 4> escaped = {'\\', 'x', kHexDigits[value >> 4], kHexDigits[value & 15]};
    TheProgram().Note({escaped.data(), escaped.size()});
  }
}

void NoteChange(const struct stat& status, bool by_hand) {
  if (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode) && !S_ISLNK(status.st_mode)) return;
  ProgramState& state = TheProgram();
  const uint64_t file = IdentityOf(status.st_dev, status.st_ino);
  FileChange* change = ChangeOf(file);
  if (change == nullptr) change = &state.changed[state.changes++ % state.changed.size()];
  *change = {file, by_hand ? -1 : DateNow()};
}

void NoteEntryChange(const FileEntry& entry, bool is_new) {
  // Nobody reads the times of the rings, and each connection would note several.
  const std::string_view path = entry.path.view();
  if (entry.mount == nullptr || path.starts_with(kRingPrefix) || path.starts_with(kSpareDirectory))
    return;
  RecordChangeOfFile(path);
  const bool belongs_to_world = entry.is_layered() || entry.mount->is_own();
  Path name(belongs_to_world ? RootOf(*entry.mount, Me().node).view() : "");
  name << path;
  struct stat status = {};
  if (is_new && Syscall(SYS_lstat, name.c_str(), &status) == 0) NoteChange(status);
  name.Cut(name.view().rfind('/') + 1);
  if (Syscall(SYS_stat, name.c_str(), &status) == 0) NoteChange(status);
}

timespec VirtualTime(uint64_t device, uint64_t inode, timespec real, bool written) {
  if (real.tv_sec * kSecond + real.tv_nsec < TheConfig().real_start) return real;
  const FileChange* const change = written ? ChangeOf(IdentityOf(device, inode)) : nullptr;
  if (change == nullptr) return ToTimespec(kEpoch);
  return change->at < 0 ? real : ToTimespec(change->at);
}

void NoteWriting(const FileEntry& entry, bool replaces) {
  ProgramState& state = TheProgram();
  if (!state.takes_notes || !Me().of_program || entry.mount == nullptr) return;
  const std::string_view path = entry.path.view();
  const bool is_compared = entry.is_layered() || entry.mount->kind == Mount::kMachine;
  if (!is_compared || path.starts_with("/dev/") || !IsNew(path)) return;
  struct stat status = {};
  const Text<64> root = RootOf(*entry.mount, Me().node);
  Path name(entry.place == FileEntry::kWorld ? root.view() : "");
  const bool there = entry.exists() && Syscall(SYS_stat, (name << path).c_str(), &status) == 0;
  if (there && (!replaces || !S_ISREG(status.st_mode) || status.st_size > kLargestCompared)) return;
  state.Note("wrote ");
  NoteEscaped(path);
  state.Note("\n");
}

}  // namespace kernel
}  // namespace cmapsim
