// Calls on descriptors that take or give the number of a process or a group: who gets SIGIO, and
// who is in the foreground of a terminal.
#pragma once

namespace cmapsim {
inline namespace kernel {

struct Call;

// Whether this fcntl(2) or ioctl(2) is such a call, for example F_SETOWN or TIOCGPGRP.
[[nodiscard]] bool IsAboutOwner(const Call& call);
// Carries out such a call, and translates between the world's process numbers and Linux's.
[[nodiscard]] long OnOwner(Call& call);

}  // namespace kernel
}  // namespace cmapsim
