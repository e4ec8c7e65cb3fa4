#include "sim/world/kernel/files/files.h"

#include <fcntl.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "sim/core/fnv.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr long kLargestCompared = 64 << 10;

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
