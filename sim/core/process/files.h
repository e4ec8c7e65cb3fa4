// Reads and writes whole files and pipes.
//
//   auto text = ReadWhole("/proc/self/cgroup");     // or "No such file or directory"
//   if (!WriteAll(pipe[1], answer)) ...             // errno says why
#pragma once

#include <sys/un.h>
#include <unistd.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace core {

// Reads up to the end. Fails after more than `most` bytes, which the error gives in MiB.
[[nodiscard]] ErrorOr<std::string> ReadAll(int fd, size_t most = SIZE_MAX);
[[nodiscard]] ErrorOr<std::string> ReadWhole(const std::string& path);
// The first line of a file, without its line end. Empty if the file cannot be read.
[[nodiscard]] std::string FirstLineOf(const std::string& path);
// At most the first `size` bytes of a file. Empty if the file cannot be read.
[[nodiscard]] std::string FirstBytesOf(const std::string& path, size_t size);
[[nodiscard]] bool WriteAll(int fd, std::string_view bytes);
// Sends all bytes on a socket, without raising SIGPIPE. Returns false on an error.
bool SendAll(int fd, std::string_view bytes);

// Whether this is a regular file, which may be used in this `mode` of access(2).
[[nodiscard]] bool IsFile(const std::string& path, int mode = F_OK);

// The address of an abstract Unix socket, padded with zeros. The zeros are part of the name.
[[nodiscard]] sockaddr_un AbstractAddress(std::string_view name);

// For a forked process: closes all descriptors except the standard streams and `kept`, and returns
// its new number. Otherwise the other end of a pipe or socket would not notice when the parent
// closes it.
int KeepOnly(int kept);

}  // namespace core
}  // namespace cmapsim
