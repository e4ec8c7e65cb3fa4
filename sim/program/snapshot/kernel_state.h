// What client code can change of its process in the kernel, except memory and descriptors.
//
//   KernelState before, now;
//   before.Read();
//   ...
//   now.Read();
//   now == before;          // false: its folder, limits or rights are others
//
//   NoteSignals();
//   ...
//   RestoreSignals(SignalBit(SIGPIPE));
#pragma once

#include <sys/resource.h>
#include <sys/types.h>

#include <array>
#include <cstdint>

namespace cmapsim::inline program {

struct KernelState {
  void Read();
  [[nodiscard]] bool operator==(const KernelState& other) const;

  std::array<char, 512> folder;
  std::array<char, 16> name;
  std::array<rlimit, RLIM_NLIMITS> limits;
  std::array<uid_t, 3> users;
  std::array<gid_t, 3> groups;
  std::array<gid_t, 32> more_groups;
  std::array<uint32_t, 6> capabilities;
  std::array<uint64_t, 16> processors;  // a bit for each that it may use
  std::array<int, 9> numbers;
};

// Notes what the kernel does with each signal. Forked processes have this state too.
void NoteSignals();
// Puts it back for these signals, and the stack of handlers. `signals` is a mask (SignalBit).
void RestoreSignals(uint64_t signals);

}  // namespace cmapsim::program
