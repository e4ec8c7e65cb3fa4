// Calls on descriptors that take or give the number of a process or a group: who gets SIGIO, and
// who is in the foreground of a terminal.
#pragma once

namespace cmapsim {
inline namespace kernel {

struct Call;

// `call` is an fcntl(2) or an ioctl(2).
[[nodiscard]] bool IsAboutOwner(const Call& call);
[[nodiscard]] long OnOwner(Call& call);

}  // namespace kernel
}  // namespace cmapsim
