// The kernel's part for a guest (guest.h).
#pragma once

namespace cmapsim {
inline namespace kernel {

// In the first process, before the world begins. It returns in a child. The parent stays outside:
// at the world's end it kills all processes and removes the files. The world also ends when the
// socket at standard input does.
// A guest can have no sandbox (sim/sandbox), and so needs this keeper: the guest is there before
// its world, and is a child of its owner.
void KeepWorld();

// Makes this thread the program of the world, and returns when it has the turn: 0 or -errno. Its
// calls are not caught yet.
[[nodiscard]] long EnterAsAdopted(const char* vdso);
// Back to the real host. The other threads of this process end.
void LeaveWorld(const char* vdso);

}  // namespace kernel
}  // namespace cmapsim
