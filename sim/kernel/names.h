// Names that mean something else in a world: files in /dev/shm, sockets, and numbers of processes.
// So two worlds do not meet, and none meets the machine's own services.
#pragma once

#include <sys/socket.h>

#include <cstdint>
#include <string_view>

#include "sim/kernel/proc/process_table.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

// The name of the file as Linux has it. `room` may hold it.
[[nodiscard]] const char* FileName(const char* name, Path& room);
// Changes a name of Linux's into the program's, and returns its size. It is never longer.
[[nodiscard]] long ProgramsFileName(char* name, long size);
// Whether Linux's name is that of a file that only this world has.
[[nodiscard]] bool IsOfWorld(std::string_view name);
// Makes the folders that a node has for itself. They are empty.
void MakeOwnFolders(int node);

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
// This world has made the socket file that `address` names, so its programs may reach it.
void RememberSocket(const SocketName& name);

}  // namespace kernel
}  // namespace cmapsim
