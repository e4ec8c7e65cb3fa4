// Names that mean something else in a world: files of /proc, sockets, and numbers of processes.
// So two worlds do not meet, and none meets the machine's own services.
#pragma once

#include <sys/socket.h>

#include <cstdint>
#include <string_view>

#include "sim/kernel/files/resolve.h"
#include "sim/kernel/proc/process_table.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

// A file that is there, by a name that no program uses: OpenMadeUp knows it.
inline constexpr std::string_view kPreloadList = "/proc/self/./comm";

// Opens files whose text the world makes, such as /etc/hosts. 0: no such file.
[[nodiscard]] long OpenMadeUp(std::string_view name);

// An address of the program's, for Linux.
struct SocketName {
  sockaddr_storage address;
  socklen_t size;
};
// Returns 0, or -errno if the program must not reach it.
[[nodiscard]] long LinuxSocketName(const void* address, socklen_t size, SocketName& name);
// Changes an address from Linux. `room` is what the program offered.
void ProgramsSocketName(void* address, socklen_t* size, socklen_t room);
// After bind(2) with this name and result. Programs may reach a socket file that their world has
// made.
void FinishBinding(const SocketName& name, long result);

}  // namespace kernel
}  // namespace cmapsim
