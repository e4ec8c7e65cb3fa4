#include "sim/world/checkpoint.h"

#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <map>
#include <span>
#include <string_view>
#include <vector>

#include "sim/world/files/archive.h"

namespace cmapsim {
inline namespace world {
namespace {

// Replaces the inodes in the world's tables by those of the restored files, which have new ones.
void Renumber(const NewInodes& inodes, uint64_t device, WorldMemory& memory) {
  std::map<uint64_t, uint64_t> identities;
  std::vector<RestoredFile> files;
  CheckpointState& state = memory.checkpoint;
  for (const auto& [before, now] : inodes) {
    identities[IdentityOf(device, before)] = IdentityOf(device, now);
    files.push_back(
        {IdentityOf(device, now), state.FirstInodeOf(IdentityOf(device, before), before)});
  }
  std::ranges::sort(files, {}, &RestoredFile::identity);
  std::ranges::copy(files, state.files.begin());
  state.file_count = static_cast<uint32_t>(files.size());
  const auto renumber = [](const std::map<uint64_t, uint64_t>& numbers, uint64_t& number) {
    if (const auto found = numbers.find(number); found != numbers.end()) number = found->second;
  };
  for (auto& origin : std::span(memory.files.origins).first(memory.files.origin_top)) {
    renumber(inodes, origin.copy);
  }
  for (uint64_t& file : memory.files.socket_files) renumber(identities, file);
  for (FileTimes& times : memory.program.changed.times) renumber(identities, times.file);
}

}  // namespace

ErrorOr<void> FinishCheckpoint(const std::string& directory, WorldMemory& memory, int checkpoint) {
  const off_t end = lseek(checkpoint, 0, SEEK_END);
  // Check first, because a write beyond RLIMIT_FSIZE would kill this process with SIGXFSZ.
  if (rlimit size = {}; getrlimit(RLIMIT_FSIZE, &size) != 0 ||
                        size.rlim_cur < static_cast<rlim_t>(end) + kLargestCheckpoint) {
    return Error("the file size limit (ulimit -f) is too low");
  }
  memory.checkpoint.directory_at = static_cast<uint64_t>(end);
  return WriteArchive(directory, checkpoint);
}

ErrorOr<void> LoadCheckpoint(int checkpoint, const HostFacts& host, WorldMemory& memory) {
  // Copy the world's memory and its trace. The faults and the plan behind them are this run's own.
  const auto read = ForEachData(checkpoint, kFaultsAt, [&](off_t at, std::string_view bytes) {
    bytes.copy(reinterpret_cast<char*>(&memory) + at, bytes.size());
  });
  if (!read) return read;
  memory.config.directory = std::string_view(host.directory).substr(host.directory.rfind('/'));
  memory.scheduler.processor = host.processor + 1;
  memory.end.how = WorldEnd::kNone;
  memory.checkpoint.saved = false;
  memory.checkpoint.restores = true;
  const auto inodes =
      ReadArchive(checkpoint, static_cast<off_t>(memory.checkpoint.directory_at), host.directory);
  if (!inodes) return Error(inodes.error());
  if (inodes->size() > memory.checkpoint.files.size()) return Error("the world has too many files");
  struct stat directory = {};
  stat(host.directory.c_str(), &directory);
  Renumber(*inodes, directory.st_dev, memory);
  return {};
}

}  // namespace world
}  // namespace cmapsim
