#include "sim/world/files.h"

#include <fcntl.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "sim/world/clock.h"
#include "sim/world/kernel.h"
#include "sim/world/log.h"
#include "sim/world/world.h"

namespace cmapsim::inline world {
namespace {

constexpr long kLargestRestored = 64 << 10;

FileChange* ChangeOf(uint64_t file) {
  ProgramState& state = TheWorld().of_program;
  for (uint64_t i = state.changes; i-- > 0 && i + state.changed.size() >= state.changes;) {
    FileChange& change = state.changed[i % state.changed.size()];
    if (change.file == file) return &change;
  }
  return nullptr;
}

// What the kernel calls the file behind a descriptor.
void NameOf(long fd, Path& name) {
  Text<64> link("/proc/self/fd/");
  link << static_cast<uint64_t>(fd);
  constexpr size_t kRoom = 4095;
  const long size = fd == AT_FDCWD ? Kernel(SYS_getcwd, name.data(), kRoom) - 1
                                   : Kernel(SYS_readlink, link.c_str(), name.data(), kRoom);
  name.Cut(static_cast<size_t>(std::max(size, 0L)));
}

// `before` stands in front of each byte.
void NoteHex(std::string_view bytes, std::string_view before) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  char* at = TheWorld().of_program.TakeRoom(bytes.size() * (before.size() + 2));
  for (size_t i = 0; i < bytes.size() && at != nullptr; ++i) {
    at = std::copy(before.begin(), before.end(), at);
    *at++ = kDigits[static_cast<unsigned char>(bytes[i]) >> 4];
    *at++ = kDigits[static_cast<unsigned char>(bytes[i]) & 15];
  }
}

bool IsNew(std::string_view name) {
  ProgramState& state = TheWorld().of_program;
  const uint64_t hash = Hash(1, name.data(), name.size());
  const auto end = state.written.begin() + state.written_files;
  if (end == state.written.end() || std::find(state.written.begin(), end, hash) != end)
    return false;
  state.written[state.written_files++] = hash;
  return true;
}

}  // namespace

void NoteChange(const struct stat& status, bool by_hand) {
  if (!S_ISREG(status.st_mode)) return;
  ProgramState& state = TheWorld().of_program;
  const uint64_t file = IdentityOf(status.st_dev, status.st_ino);
  FileChange* change = ChangeOf(file);
  if (change == nullptr) change = &state.changed[state.changes++ % state.changed.size()];
  *change = {file, by_hand ? -1 : DateNow()};
}

timespec VirtualTime(uint64_t device, uint64_t inode, timespec real, bool written) {
  if (real.tv_sec * kSecond + real.tv_nsec < TheWorld().real_start) return real;
  const FileChange* const change = written ? ChangeOf(IdentityOf(device, inode)) : nullptr;
  if (change == nullptr) return TimeOf(kEpoch);
  return change->at < 0 ? real : TimeOf(change->at);
}

void NoteWriting(int folder, const char* name, bool replaces) {
  ProgramState& state = TheWorld().of_program;
  if (!state.takes_notes || name == nullptr) return;
  Path whole;
  if (name[0] != '/') {
    NameOf(folder, whole);
    whole << "/";
  }
  whole << name;
  const std::string_view path = whole.view();
  const bool of_machine = path.starts_with("/dev/") || path.starts_with("/proc/") ||
                          path.find("/__pycache__/") != path.npos;
  if (of_machine || !IsNew(path)) return;
  struct stat status = {};
  const bool there = Kernel(SYS_stat, whole.c_str(), &status) == 0;
  // Others may write to a file to which the program only appends.
  if (there && (!replaces || !S_ISREG(status.st_mode) || status.st_size > kLargestRestored)) return;
  const long fd = there ? Kernel(SYS_open, whole.c_str(), O_RDONLY | O_CLOEXEC) : 0;
  const size_t most = 4 * path.size() + 2 * kLargestRestored + 64;
  if (fd >= 0 && most < state.notes.size() - state.notes_size) {
    state.Note("wrote ");
    NoteHex(path, "\\x");
    state.Note(there ? " binary:" : " unset");
    std::array<char, 4096> block;
    for (long size = 0; there && (size = Kernel(SYS_read, fd, block.data(), block.size())) > 0;) {
      NoteHex({block.data(), static_cast<size_t>(size)}, {});
    }
    state.Note("\n");
  }
  if (there) Kernel(SYS_close, fd);
}

bool IsOfMachinesLibqb(int folder, const char* name) {
  if (name == nullptr || name[0] == '\0') return false;
  const long fd = Kernel(SYS_openat, folder, name, O_PATH | O_CLOEXEC);
  if (fd < 0) return false;
  Path whole;
  NameOf(fd, whole);
  Kernel(SYS_close, fd);
  return whole.view().starts_with("/dev/shm/qb-");
}

}  // namespace cmapsim::world
