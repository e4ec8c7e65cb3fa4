#include "sim/program/snapshot/snapshot.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <climits>
#include <cstring>
#include <memory>

#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/service/virtual_service.h"
#include "sim/program/snapshot/mappings.h"

namespace cmapsim::inline program {
namespace {

std::string Contents(int fd) {
  struct stat status = {};
  if (Real().fstat(fd, &status) != 0) return {};
  std::string bytes(static_cast<size_t>(status.st_size), '\0');
  const ssize_t size = pread(fd, bytes.data(), bytes.size(), 0);
  bytes.resize(size > 0 ? static_cast<size_t>(size) : 0);
  return bytes;
}

bool HasChildren() {
  siginfo_t end = {};
  return waitid(P_ALL, 0, &end, WEXITED | WNOHANG | WNOWAIT | __WALL) == 0;
}

char* TraceTextOf(SharedState& shared) {
  return reinterpret_cast<char*>(&shared) + kTraceTextOffset;
}

}  // namespace

Snapshot::Snapshot(const std::vector<int>& written)
    : files_at_begin_(OpenFiles()), memory_at_begin_(SharedMemory()) {
  for (const int fd : written) written_.emplace_back(fd, std::string());
}

// "7 /etc/hosts". Leaves out character devices such as /dev/null, because runs share no offset in
// them.
std::vector<std::string> Snapshot::OpenFiles() {
  std::vector<std::string> files;
  DIR* const folder = opendir("/proc/self/fd");
  if (folder == nullptr) return files;
  while (const dirent* const entry = readdir(folder)) {
    struct stat status = {};
    char target[PATH_MAX];
    const ssize_t size = readlinkat(dirfd(folder), entry->d_name, target, sizeof target);
    if (size <= 0 || std::atoi(entry->d_name) == dirfd(folder)) continue;
    if (Real().fstat(std::atoi(entry->d_name), &status) == 0 && S_ISCHR(status.st_mode)) continue;
    files.push_back(std::string(entry->d_name) + " " +
                    std::string(target, static_cast<size_t>(size)));
  }
  closedir(folder);
  std::sort(files.begin(), files.end());
  return files;
}

std::vector<uintptr_t> Snapshot::SharedMemory() {
  std::vector<uintptr_t> sizes;
  const int maps = Real().open("/proc/self/maps", O_RDONLY | O_CLOEXEC);
  const auto all = std::make_unique<MappingList>();
  if (maps >= 0 && all->Read(maps)) {
    for (const Mapping& mapping : all->all()) {
      if (mapping.shared() && mapping.writable()) sizes.push_back(mapping.end - mapping.begin);
    }
  }
  if (maps >= 0) Real().close(maps);
  return sizes;
}

SnapshotObstacle Snapshot::Take(VirtualHost& host, const SharedState& shared) {
  if (host.service().connection_count() > 0) return SnapshotObstacle::kConnected;
  if (HasChildren()) return SnapshotObstacle::kChildren;
  if (OpenFiles() != files_at_begin_) return SnapshotObstacle::kFiles;
  if (SharedMemory() != memory_at_begin_) return SnapshotObstacle::kShared;
  for (auto& [fd, contents] : written_) contents = Contents(fd);
  state_.assign(reinterpret_cast<const char*>(&shared), sizeof shared);
  state_ += host.trace().text();
  input_flags_ = Real().fcntl(STDIN_FILENO, F_GETFL);
  return SnapshotObstacle::kNone;
}

void Snapshot::Restore(SharedState& shared) const {
  std::memcpy(static_cast<void*>(&shared), state_.data(), sizeof shared);
  std::memcpy(TraceTextOf(shared), state_.data() + sizeof shared, state_.size() - sizeof shared);
  for (const auto& [fd, contents] : written_) {
    if (!contents.empty()) (void)!Real().write(fd, contents.data(), contents.size());
  }
  // An earlier run may have changed these flags.
  if (input_flags_ >= 0) Real().fcntl(STDIN_FILENO, F_SETFL, input_flags_);
}

}  // namespace cmapsim::program
