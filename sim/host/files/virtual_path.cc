#include "sim/host/files/virtual_path.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

#include "sim/host/files/descriptors.h"
#include "sim/host/files/path_file.h"
#include "sim/host/tasks/signals.h"

namespace cmapsim::inline host {
namespace {

// Appends the path of the descriptor `folder`. Returns 0 or an errno. Appends nothing for a real
// descriptor without a path.
int AddFolder(Descriptors* descriptors, int folder, VirtualPath& path, bool& is_virtual) {
  is_virtual = false;
  if (descriptors != nullptr && descriptors->IsVirtual(folder)) {
    const Descriptor* const d = descriptors->Find(folder);
    if (d == nullptr) return EBADF;
    const PathFile* const file = d->As<PathFile>();
    if (file == nullptr || !file->is_folder()) return ENOTDIR;
    is_virtual = true;
    return path.Append(file->path()) ? 0 : ENAMETOOLONG;
  }
  if (descriptors != nullptr || folder < 0) return 0;
  char link[64];
  std::snprintf(link, sizeof link, "/proc/self/fd/%d", folder);
  char target[PATH_MAX];
  const ssize_t size = readlink(link, target, sizeof target);
  if (size > 0 && target[0] == '/' && !path.Append({target, static_cast<size_t>(size)})) {
    return ENAMETOOLONG;
  }
  return 0;
}

// Whether the path is absolute and needs no resolving: a name follows each slash, and no name
// begins with a dot.
bool IsPlain(std::string_view path) {
  if (!path.starts_with('/')) return false;
  for (size_t slash = 0; slash != path.npos; slash = path.find('/', slash + 1)) {
    if (slash + 1 == path.size() || path[slash + 1] == '/' || path[slash + 1] == '.') return false;
  }
  return true;
}

}  // namespace

bool VirtualPath::Append(std::string_view more) {
  if (size == 0 && IsPlain(more)) {
    if (more.size() >= sizeof text) return false;
    std::memcpy(text, more.data(), more.size());
    size = more.size();
    text[size] = '\0';
    return true;
  }
  as_folder = more.ends_with('/');
  ends_in_dot = more == "." || more.ends_with("/.");
  while (!more.empty()) {
    const size_t end = more.find('/');
    const std::string_view part = more.substr(0, end);
    more.remove_prefix(end == more.npos ? more.size() : end + 1);
    if (part.empty() || part == ".") continue;
    if (part == "..") {
      const size_t slash = view().rfind('/');
      size = slash == std::string_view::npos ? 0 : slash;
    } else {
      if (size + 1 + part.size() >= sizeof text) return false;
      text[size++] = '/';
      std::memcpy(text + size, part.data(), part.size());
      size += part.size();
    }
    text[size] = '\0';
  }
  return true;
}

bool IsVirtualPath(std::string_view path) {
  return path == "/dev/shm" || path.starts_with("/dev/shm/qb-") || path.starts_with("/etc/libqb/");
}

void Resolve(Descriptors* descriptors, int folder, const char* path, ResolvedPath& out) {
  if (path == nullptr || path[0] == '\0') return;
  bool in_virtual_folder = false;
  if (path[0] != '/') {
    if (folder == AT_FDCWD) return;
    out.error = AddFolder(descriptors, folder, out.path, in_virtual_folder);
    if (out.error != 0) out.owner = PathOwner::kVirtualHost;
    if (out.error != 0 || out.path.size == 0) return;
  }
  if (!out.path.Append(path)) return;  // too long: the kernel refuses it too
  // getpid(2) returns this number to client code. On the real host another process may have it.
  constexpr std::string_view kOwn = "/proc/4242";
  static_assert(kClientPid == 4242);
  const std::string_view whole = out.path.view();
  if (descriptors != nullptr && whole.starts_with(kOwn) &&
      (whole.size() == kOwn.size() || whole[kOwn.size()] == '/')) {
    std::memcpy(out.path.text, "/proc/self", kOwn.size());
    out.owner = PathOwner::kRealHostAt;
    return;
  }
  if (IsVirtualPath(out.path.view())) {
    out.owner = PathOwner::kVirtualHost;
  } else if (in_virtual_folder) {
    out.owner = PathOwner::kRealHostAt;
  }
}

}  // namespace cmapsim::host
