// Names that mean something else in a world: files of /proc, sockets, and numbers of processes.
// So two worlds do not meet, and none meets the machine's own services.
#pragma once

#include <sys/socket.h>

#include <cstdint>
#include <string_view>

#include "sim/world/kernel/files/resolve.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

// Stands for /etc/ld.so.preload in OpenGeneratedFile: a real file, spelled as no program would.
inline constexpr std::string_view kPreloadList = "/proc/self/./comm";

// Opens a file whose text the world generates, such as /etc/hosts. Returns 0 for any other name.
[[nodiscard]] long OpenGeneratedFile(std::string_view name);

// A program's socket address, translated for Linux.
struct SocketName {
  sockaddr_storage address;
  socklen_t size;
};
// Translates a program's address into `name`. Returns 0, or -errno if it must not be reached.
[[nodiscard]] long LinuxSocketName(const void* address, socklen_t size, SocketName& name);
// Translates an address from Linux back, in place. `capacity` is the size of the program's buffer.
void ProgramsSocketName(void* address, socklen_t* size, socklen_t capacity);
// Call after bind(2). Remembers the socket's file: programs may reach only those of their world.
void FinishBinding(const SocketName& name, long result);

}  // namespace kernel
}  // namespace cmapsim
