#include "sim/host/files/descriptor_names.h"

#include <dirent.h>
#include <fcntl.h>

#include <cerrno>
#include <charconv>
#include <string>

#include "sim/host/calls/descriptor_calls.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/service/client_ends.h"

namespace cmapsim::inline host {
namespace {

// The part of the path after the folder of descriptors, such as "/7". Empty for any other path.
std::string_view BehindFolder(std::string_view path) {
  for (const std::string_view folder : {"/proc/self/fd", "/proc/thread-self/fd", "/dev/fd"}) {
    if (path == folder) return "/";
    if (path.starts_with(folder) && path[folder.size()] == '/') return path.substr(folder.size());
  }
  return {};
}

}  // namespace

bool IsFolderOfNumbers(std::string_view path) { return BehindFolder(path) == "/"; }

int NumberIn(std::string_view path) {
  const std::string_view number = BehindFolder(path);
  if (number.size() < 2) return -1;
  int fd = -1;
  const char* const end = number.data() + number.size();
  const auto [last, error] = std::from_chars(number.data() + 1, end, fd);
  return error == std::errc() && last == end ? fd : -1;
}

// For a pipe the kernel makes a second open file description. This only duplicates the descriptor.
int OpenByNumber(VirtualHost& host, int fd, int flags) {
  const Descriptor* const d = host.descriptors().Find(fd);
  if (d == nullptr) return -ENOENT;
  if (const ServiceFile* const file = d->As<ServiceFile>()) {
    return host.folders().OpenServiceFile(file->file(), flags);
  }
  const bool is_pipe = d->object->IsPipe();
  if (d->As<PathFile>() == nullptr && !is_pipe) return -ENXIO;
  if (is_pipe && d->object->AccessMode() != (flags & O_ACCMODE)) return -EACCES;
  return DuplicateDescriptor(host, fd, 0, (flags & O_CLOEXEC) != 0);
}

void ListNumbers(VirtualHost& host, std::vector<FolderTree::Entry>& entries) {
  entries.clear();
  DIR* const folder = Real().opendir("/proc/self/fd");
  if (folder == nullptr) return;
  const int own = Real().dirfd(folder);
  while (const struct dirent* const entry = Real().readdir(folder)) {
    const std::string name = entry->d_name;
    int fd = -1;
    std::from_chars(name.data(), name.data() + name.size(), fd);
    const bool is_number = name[0] != '.';
    const bool closed = host.descriptors().IsVirtual(fd) && host.descriptors().Find(fd) == nullptr;
    if (is_number && (fd == own || closed || Descriptors::IsHidden(fd))) continue;
    entries.push_back({name, !is_number, entry->d_ino});
  }
  Real().closedir(folder);
}

}  // namespace cmapsim::host
