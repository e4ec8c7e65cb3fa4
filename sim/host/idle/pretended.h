// What the idle machine has pretended to a program during one input. The idle machine is the part
// of the virtual host that surrounds a program of cmapsim-cc: files live in memory, and nobody else
// is there.
//
//   if (host.has_idle_machine()) host.pretended().Note(Pretence::kContinuedAsChild);
//   host.pretended().Print(stderr);
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdio>

namespace cmapsim {
inline namespace host {

// pretended.cc has the words for each, in this order.
enum class Pretence : uint8_t {
  kFile,
  kDirectory,
  kGivenFile,
  kSilentSocket,
  kSilentDevice,
  kRefusedConnection,
  kFailedCommand,  // system(3) or popen(3)
  kMount,
  kPriority,
  kContinuedAsChild,
  kContinuedAsParent,
  kRoot,
  kHostName,
  kQuorumDevice,
  kReboot,
};
inline constexpr size_t kPretences = static_cast<size_t>(Pretence::kReboot) + 1;

// The counts by kind. The class holds no pointer, so that it can live in shared memory.
class Pretended {
 public:
  void Note(Pretence what) { ++counts_[static_cast<size_t>(what)]; }
  [[nodiscard]] uint32_t count(Pretence what) const { return counts_[static_cast<size_t>(what)]; }
  // Keeps the higher of the two counts of each kind.
  void Include(const Pretended& other);
  // Prints one line, unless nothing was pretended. It allocates nothing, for a signal's handler.
  void Print(FILE* out) const;

 private:
  std::array<uint32_t, kPretences> counts_ = {};
};

}  // namespace host
}  // namespace cmapsim
