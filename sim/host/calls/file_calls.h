// Files in /dev/shm and their mappings on the virtual host. Every function returns its call's
// result, or -errno.
#pragma once

#include <sys/types.h>

#include <cstddef>

namespace cmapsim::inline host {

class VirtualHost;

// `grows`: never makes a file shorter, as posix_fallocate.
int ResizeFile(VirtualHost& host, int fd, off_t size, bool grows);
// An address, or -errno.
ssize_t MapMemory(VirtualHost& host, void* address, size_t size, int protection, int flags, int fd,
                  off_t offset);
int UnmapMemory(VirtualHost& host, void* address, size_t size);

}  // namespace cmapsim::host
