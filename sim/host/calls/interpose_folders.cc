// Reading folders with the C library's streams: see interposed.inc.
#include <dirent.h>
#include <fcntl.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <utility>
#include <vector>

#include "sim/host/calls/descriptor_calls.h"
#include "sim/host/calls/interpose_paths.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/files/descriptor_names.h"
#include "sim/host/files/folder_streams.h"
#include "sim/host/files/folder_tree.h"
#include "sim/host/files/path_file.h"

namespace cmapsim::inline host {
namespace {

// Null if the stream belongs to the C library, or the caller is not client code.
FolderStream* FindVirtual(DIR* stream) {
  return InClient() ? CurrentHost()->folders().streams().Find(stream) : nullptr;
}

bool IsCountedInWorld(DIR* stream) {
  return InWorld() && stream != nullptr && IsCounted(Real().dirfd(stream));
}

DIR* StreamOf(HostCall& call, int fd) { return call.host.folders().streams().Add(fd); }

// `fd` is below 0 if the call failed.
DIR* ReturnStream(HostCall& call, const char* path, int fd) {
  DIR* const stream = fd < 0 ? nullptr : StreamOf(call, fd);
  ReturnPath(call, path, fd);
  return stream;
}

int OpenAsStream(VirtualHost& host, const ResolvedPath& at) {
  if (at.error != 0) return -at.error;
  bool real = false;
  return host.folders().Open(at.path, O_RDONLY | O_NONBLOCK | O_DIRECTORY | O_CLOEXEC, 0, real);
}

// The path behind a folder's descriptor. If there is none, returns null and sets `error`.
const PathFile* FindFolder(VirtualHost& host, int fd, int& error) {
  const Descriptor* const d = host.descriptors().Find(fd);
  error = d == nullptr ? -EBADF : -ENOTDIR;
  const PathFile* const path = d == nullptr ? nullptr : d->As<PathFile>();
  return path != nullptr && path->is_folder() ? path : nullptr;
}

// Puts the next entry into the stream. Returns 1, or 0 at the end, or -errno.
int NextEntry(VirtualHost& host, FolderStream& stream) {
  if (!stream.listed && stream.of_descriptors) {
    ListNumbers(host, stream.entries);
    stream.listed = true;
  }
  if (!stream.listed) {
    int error = 0;
    const PathFile* const folder = FindFolder(host, stream.fd, error);
    if (folder == nullptr) return error;
    if (folder->only_path()) return -EBADF;
    host.folders().List(folder->path(), stream.entries);
    stream.listed = true;
  }
  if (stream.next >= stream.entries.size()) return 0;
  const FolderTree::Entry& entry = stream.entries[stream.next++];
  std::memset(&stream.entry, 0, sizeof stream.entry);
  stream.entry.d_ino = entry.number;
  stream.entry.d_off = static_cast<off_t>(stream.next);
  stream.entry.d_reclen = sizeof stream.entry;
  stream.entry.d_type = entry.is_folder ? DT_DIR : DT_REG;
  std::memcpy(stream.entry.d_name, entry.name.data(),
              std::min(entry.name.size(), sizeof stream.entry.d_name - 1));
  return 1;
}

// scandir's callbacks. They are client code, and run as client code.
using Choose = int (*)(const struct dirent*);
using Compare = int (*)(const struct dirent**, const struct dirent**);

struct Scan {
  struct dirent** entries = nullptr;
  size_t count = 0;
  size_t room = 0;

  // 0 or an errno.
  int Add(const struct dirent& entry) {
    if (count == room) {
      room = room == 0 ? 16 : 2 * room;
      auto* const more = static_cast<struct dirent**>(realloc(entries, room * sizeof *entries));
      if (more == nullptr) return ENOMEM;
      entries = more;
    }
    auto* const copy = static_cast<struct dirent*>(malloc(sizeof entry));
    if (copy == nullptr) return ENOMEM;
    std::memcpy(copy, &entry, sizeof entry);
    entries[count++] = copy;
    return 0;
  }
  // Never reads outside the entries, even if the client's comparison contradicts itself.
  void Sort(Compare compare) {
    for (size_t i = 1; i < count; ++i) {
      for (size_t j = i; j > 0; --j) {
        const struct dirent* before = entries[j - 1];
        const struct dirent* after = entries[j];
        if (compare(&before, &after) <= 0) break;
        std::swap(entries[j - 1], entries[j]);
      }
    }
  }
  void Free() {
    for (size_t i = 0; i < count; ++i) free(entries[i]);
    free(entries);
  }
};

// With other options than usual, g++ takes this file's opendir and closedir for a wrong pair.
#pragma GCC diagnostic push
#ifndef __clang__
#pragma GCC diagnostic ignored "-Wmismatched-dealloc"
#endif
int ScanFolder(const char* path, struct dirent*** out, Choose choose, Compare compare) {
  DIR* const stream = opendir(path);
  if (stream == nullptr) return -1;
  const int before = errno;
  Scan scan;
  int error = 0;
  for (;;) {
    errno = 0;
    const struct dirent* const entry = readdir(stream);
    error = errno;
    if (entry == nullptr) break;
    if (choose != nullptr && choose(entry) == 0) continue;
    error = scan.Add(*entry);
    if (error != 0) break;
  }
  closedir(stream);
  errno = error != 0 ? error : before;
  if (error != 0) {
    scan.Free();
    return -1;
  }
  if (compare != nullptr) scan.Sort(compare);
  *out = scan.entries;
  return static_cast<int>(scan.count);
}
#pragma GCC diagnostic pop

DIR* OpenNumbers() {
  const int fd = Real().open("/proc/self/fd", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (fd < 0) return nullptr;
  PlainCall call;
  DIR* const stream = call.host.folders().streams().Add(fd);
  call.host.folders().streams().Find(stream)->of_descriptors = true;
  call.Leave(0);
  return stream;
}

}  // namespace
}  // namespace cmapsim::host

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

DIR* opendir(const char* path) {
  if (t_client == Caller::kNone) return Real().opendir(path);
  ResolvedPath at;
  ResolveForClient(AT_FDCWD, path, at);
  if (InClient() && IsFolderOfNumbers(at.path.view())) return OpenNumbers();
  if (at.owner == PathOwner::kRealHost) return Real().opendir(path);
  if (at.owner == PathOwner::kRealHostAt) return Real().opendir(at.path.text);
  if (t_client == Caller::kReal) {
    DIR* stream = nullptr;
    const auto real = [&](size_t) { return (stream = Real().opendir(path)) == nullptr ? -1 : 0; };
    if (OnRealHost(LibcCall::opendir, real, at.path.text) == 0 && InWorld()) {
      SetCounted(Real().dirfd(stream), true);
    }
    return stream;
  }
  HostCall call(LibcCall::opendir);
  const int failed = call.struck.error;
  return ReturnStream(call, at.path.text, failed != 0 ? -failed : OpenAsStream(call.host, at));
}

DIR* fdopendir(int fd) {
  if (InWorld() && IsCounted(fd)) {
    DIR* stream = nullptr;
    OnRealHost(LibcCall::opendir, [&](size_t) { return (stream = Real().fdopendir(fd)) ? 0 : -1; });
    return stream;
  }
  if (!InClient() || !CurrentHost()->descriptors().IsVirtual(fd)) return Real().fdopendir(fd);
  HostCall call(LibcCall::opendir);
  int result = -call.struck.error;
  const PathFile* folder = nullptr;
  if (result == 0) folder = FindFolder(call.host, fd, result);
  if (folder != nullptr) {
    call.host.descriptors().SetCloseOnExec(fd, true);
    result = fd;
  }
  return ReturnStream(call, folder == nullptr ? "" : folder->path().c_str(), result);
}

struct dirent* readdir(DIR* stream) {
  FolderStream* const ours = FindVirtual(stream);
  if (IsCountedInWorld(stream)) {
    struct dirent* entry = nullptr;
    OnRealHost(LibcCall::readdir, [&](size_t) { return (entry = Real().readdir(stream)) ? 1 : 0; });
    return entry;
  }
  if (ours == nullptr) return Real().readdir(stream);
  HostCall call(LibcCall::readdir);
  const int failed = call.struck.error;
  const int result = failed != 0 ? -failed : NextEntry(call.host, *ours);
  ReturnPath(call, result > 0 ? ours->entry.d_name : "", result);
  return result > 0 ? &ours->entry : nullptr;
}

// The C library's header marks readdir_r as deprecated, but programs may still call it.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
int readdir_r(DIR* stream, struct dirent* entry, struct dirent** result) {
  if (FindVirtual(stream) == nullptr) return Real().readdir_r(stream, entry, result);
  const int before = errno;
  errno = 0;
  const struct dirent* const next = readdir(stream);
  const int error = errno;
  errno = before;
  if (next != nullptr) std::memcpy(entry, next, sizeof *entry);
  *result = next != nullptr ? entry : nullptr;
  return next != nullptr ? 0 : error;
}

#pragma GCC diagnostic pop

int closedir(DIR* stream) {
  FolderStream* const ours = FindVirtual(stream);
  if (IsCountedInWorld(stream)) {
    SetCounted(Real().dirfd(stream), false);
    const int result = Real().closedir(stream);
    return OnRealHost(LibcCall::closedir, [result](size_t) { return result; });
  }
  if (ours == nullptr) return Real().closedir(stream);
  HostCall call(LibcCall::closedir);
  const int fd = ours->fd;
  int result = -call.struck.error;
  if (result == 0) {
    result = ours->of_descriptors ? Real().close(fd) : call.host.descriptors().Close(fd);
    call.host.folders().streams().Remove(stream);
  }
  return call.Return(fd, result);
}

void rewinddir(DIR* stream) noexcept {
  FolderStream* const ours = FindVirtual(stream);
  if (ours == nullptr) return Real().rewinddir(stream);
  ours->next = 0;
  ours->listed = false;
}

long telldir(DIR* stream) noexcept {
  const FolderStream* const ours = FindVirtual(stream);
  return ours == nullptr ? Real().telldir(stream) : static_cast<long>(ours->next);
}

void seekdir(DIR* stream, long place) noexcept {
  FolderStream* const ours = FindVirtual(stream);
  if (ours == nullptr) return Real().seekdir(stream, place);
  ours->next = static_cast<size_t>(std::max(place, 0L));
}

int dirfd(DIR* stream) noexcept {
  const FolderStream* const ours = FindVirtual(stream);
  return ours == nullptr ? Real().dirfd(stream) : ours->fd;
}

int scandir(const char* path, struct dirent*** entries, Choose choose, Compare compare) {
  if (!IsOnVirtualHost(path)) return Real().scandir(path, entries, choose, compare);
  return ScanFolder(path, entries, choose, compare);
}

}  // extern "C"
