#include "sim/world/snapshot.h"

#include <dirent.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <numeric>
#include <string_view>

#include "sim/core/files/atomic_file.h"
#include "sim/core/process/files.h"
#include "sim/world/files/layer_files.h"
#include "sim/world/kernel/shared/record.h"
#include "sim/world/world_host.h"

namespace cmapsim {
inline namespace world {
namespace {

constexpr uintptr_t kPage = 4096;
// Larger files are only appended to, or they are mapped and go back with their process.
constexpr off_t kLargestCopied = 64 << 10;

// The memory without its large arrays, of which runs use only what is behind the snapshot's part.
std::vector<std::span<char>> PartsOf(WorldMemory& world) {
  const auto at = [](auto* place) { return reinterpret_cast<char*>(place); };
  using Gap = std::pair<char*, char*>;
  const auto behind = [&](auto& array, auto used) {
    return Gap(at(array.data() + used), at(array.data() + array.size()));
  };
  std::vector<Gap> gaps = {{at(&world.config), at(&world.config + 1)},
                           {at(&world.snapshot), at(&world.snapshot + 1)},
                           behind(world.processes.names, 0),
                           behind(world.network.links, world.nodes.count),
                           behind(world.network.sockets, world.network.socket_top),
                           behind(world.network.watches, world.network.watch_top),
                           behind(world.network.datagrams, world.network.under_way),
                           behind(world.network.blocks, world.network.block_top),
                           behind(world.files.origins, world.files.origin_top),
                           behind(world.log.records, 0),
                           {at(&world.checkpoint), at(&world.checkpoint + 1)},
                           behind(world.program.notes, 0)};
  std::ranges::sort(gaps);
  std::vector<std::span<char>> parts;
  parts.reserve(gaps.size() + 1);
  char* begin = at(&world);
  for (const auto& [first, last] : gaps) parts.emplace_back(std::exchange(begin, last), first);
  parts.emplace_back(begin, at(&world) + kTraceAt + sizeof(SharedState));
  return parts;
}

// Visits the pieces of `part` that lie in pages which somebody has used.
template <typename Visit>
void ForEachUsed(std::span<char> part, Visit visit) {
  char* const first = part.data() - reinterpret_cast<uintptr_t>(part.data()) % kPage;
  char* const end = part.data() + part.size();
  std::vector<unsigned char> used((static_cast<size_t>(end - first) + kPage - 1) / kPage, 1);
  constexpr size_t kFewPages = 2;  // visiting so few pages is cheaper than calling mincore
  if (used.size() > kFewPages) mincore(first, static_cast<size_t>(end - first), used.data());
  for (size_t i = 0; i < used.size(); ++i) {
    char* const page = first + i * kPage;
    if ((used[i] & 1) != 0)
      visit(std::span<char>{std::max(page, part.data()), std::min(page + kPage, end)});
  }
}

// The number of what a fault's `nth` counts.
int64_t CallsCountedBy(const Fault& fault, const CallCounts& counts) {
  using enum LibcCall;
  const auto of = [&](LibcCall call) { return counts[static_cast<size_t>(call)]; };
  if (fault.kind == FaultKind::kHostClockJump)
    return of(clock_gettime) + of(gettimeofday) + of(time);
  return fault.call == kCount ? std::reduce(counts.begin(), counts.end()) : of(fault.call);
}

}  // namespace

WorldSnapshot::WorldSnapshot(WorldMemory& world, std::string directory,
                             const std::vector<int>& outputs)
    : world_(world),
      directory_(std::move(directory)),
      parts_(PartsOf(world)),
      elapsed_(world.scheduler.gate == Gate::kShut ? 0
                                                   : world.clock.now - world.init.program_start),
      lines_(static_cast<uint64_t>(std::ranges::count(TraceOf(world), '\n'))),
      points_(world.program.points),
      counts_{{ProgramName(), world.program.counts}} {
  for (size_t i = 0; i < world.program.programs; ++i) {
    counts_.emplace_back(world.program.named[i].name, world.program.named[i].counts);
  }
  for (const std::span<char> part : parts_) {
    ForEachUsed(part, [this](std::span<char> piece) {
      pages_[piece.data()].assign(piece.begin(), piece.end());
    });
  }
  world.snapshot.used_before = world.snapshot.used_directories;
  HardLinkSpareFiles();
  std::error_code error;
  for (const auto& file : std::filesystem::recursive_directory_iterator(directory_, error)) {
    Entry& entry = entries_[file.path()];
    struct stat status = {};
    lstat(file.path().c_str(), &status);
    entry.mode = status.st_mode;
    if (!is_regular_file(file.symlink_status(error))) continue;
    entry.size = static_cast<off_t>(file.file_size(error));
    if (entry.size <= kLargestCopied) entry.bytes = ReadWhole(file.path()).value_or("");
  }
  // A spare file has two names. Its size and bytes are checked under `path`, so not under `kept`.
  for (const auto& [path, kept] : spare_files_) entries_[kept] = {.mode = S_IFREG, .bytes = {}};
  for (const int fd : outputs) {
    struct stat status = {};
    if (fd >= 0 && fstat(fd, &status) == 0) outputs_.emplace_back(fd, status.st_size);
  }
}

// They stay mapped, so they must be the same files in each run. But a client may remove them, and a
// run may end while they are lent.
void WorldSnapshot::HardLinkSpareFiles() {
  std::error_code error;
  for (const auto& file : std::filesystem::recursive_directory_iterator(SpareDirectory(), error)) {
    const std::string kept = directory_ + "/spare-" + std::to_string(spare_files_.size());
    if (file.is_regular_file(error) && link(file.path().c_str(), kept.c_str()) == 0)
      spare_files_.emplace(file.path(), kept);
  }
}

std::string WorldSnapshot::SpareDirectory() const {
  return directory_ + "/0" + std::string(kSpareDirectory);
}

bool WorldSnapshot::PutSpareFileBack(const std::string& path) const {
  const auto kept = spare_files_.find(path);
  if (kept == spare_files_.end()) return false;
  MakeDirectories(std::filesystem::path(path).parent_path(), 0755, /*always=*/0755);
  return link(kept->second.c_str(), path.c_str()) == 0;
}

bool WorldSnapshot::IsEarlyFor(const Plan& plan) const {
  if (plan.horizon_ns > 0 && plan.horizon_ns <= elapsed_) return false;
  // The margin covers the time that the program's calls have cost, but that has not passed yet.
  const auto is_missed = [this](const Step& step) {
    return step.after_ns.value_or(0) <= elapsed_ + kSecond;
  };
  if (world_.snapshot.function.data() == kBeforeChildAndService &&
      std::ranges::any_of(plan.steps, is_missed)) {
    return false;
  }
  return std::ranges::all_of(plan.faults, [this](const Fault& fault) {
    const int64_t first = fault.one_in > 0 ? 1 : std::max<int64_t>({fault.from, fault.nth, 1});
    // The program may have called libcmap before a snapshot within main.
    if (RowOf(fault.kind).OfLibcmap()) return world_.snapshot.place != SnapshotPoint::kFunction;
    if (!RowOf(fault.kind).OfHost()) return first > points_[static_cast<size_t>(fault.kind)];
    return std::ranges::all_of(counts_, [&](const auto& named) {
      return named.first != fault.process || first > CallsCountedBy(fault, named.second);
    });
  });
}

bool WorldSnapshot::IsEarlyFor(const StopRequest& request) const {
  // kOutput changes the program's buffering when main begins. kLine may stop before its line is
  // written, so the snapshot must be more than one line earlier.
  const bool is_in_main = world_.snapshot.place == SnapshotPoint::kFunction;
  return !(is_in_main && request.Has(StopReason::kOutput)) && !request.Has(StopReason::kTime) &&
         (!request.Has(StopReason::kLine) || request.line > lines_ + 1);
}

void WorldSnapshot::RemoveNew(const std::string& directory) const {
  DIR* const stream = opendir(directory.c_str());
  if (stream == nullptr) return;
  while (const dirent* const entry = readdir(stream)) {
    const std::string_view name = entry->d_name;
    if (name == "." || name == "..") continue;
    const std::string path = directory + "/" + entry->d_name;
    const auto known = entries_.find(path);
    if (known == entries_.end()) {
      RemoveTree(path);
    } else if (struct stat status = {}; entry->d_type != DT_REG &&
                                        lstat(path.c_str(), &status) == 0 &&
                                        S_ISDIR(status.st_mode)) {
      if (status.st_mode != known->second.mode) chmod(path.c_str(), known->second.mode);
      RemoveNew(path);
    }
  }
  closedir(stream);
}

bool WorldSnapshot::PutFilesBack(bool all) const {
  // Go backwards: putting a spare file back also restores its directory, which is checked after it.
  return std::all_of(entries_.rbegin(), entries_.rend(), [&](const auto& named) {
    const auto& [path, entry] = named;
    if (!all && entry.size < 0) return true;
    struct stat status = {};
    const auto is_there = [&] { return lstat(named.first.c_str(), &status) == 0; };
    if (!is_there() && !(PutSpareFileBack(path) && is_there())) return false;
    // Fail if a file has shrunk, because its data is lost. Spare files are exempt: a libqb client
    // always cuts the flow control word off two of the rings' headers.
    if (status.st_size < entry.size && !spare_files_.contains(path)) return false;
    if ((status.st_mode & S_IFMT) != (entry.mode & S_IFMT)) return false;
    if (entry.size < 0) return true;
    if (status.st_size != entry.size && truncate(path.c_str(), entry.size) != 0) return false;
    if (!all || entry.bytes.empty() || ReadWhole(path) == entry.bytes) return true;
    return (std::ofstream(path, std::ios::binary | std::ios::in) << entry.bytes).good();
  });
}

bool WorldSnapshot::PutBack(const std::string& earlier) {
  if (world_.processes.named > world_.processes.names.size())
    return false;  // the oldest names are overwritten
  const uint32_t used = std::exchange(world_.snapshot.used_directories, 0);
  const bool all = (used & kUsedOtherDirectories) != 0;
  if (all) RemoveNew(directory_);
  for (int node = 0; node < world_.nodes.count && used == kUsedSharedMemory; ++node) {
    RemoveNew(directory_ + "/" + std::to_string(node) + "/dev/shm");
  }
  if (used == kUsedSharedMemory) RemoveNew(SpareDirectory());
  for (const std::span<char> part : parts_) {
    ForEachUsed(part, [this](std::span<char> piece) {
      if (!pages_.contains(piece.data())) std::memset(piece.data(), 0, piece.size());
    });
  }
  for (const auto& [at, bytes] : pages_) bytes.copy(at, bytes.size());
  const auto cut = [](const auto& output) { return ftruncate(output.first, output.second) == 0; };
  if (!PutFilesBack(all) || !std::ranges::all_of(outputs_, cut)) return false;
  if (earlier.empty()) return true;
  world_.snapshot.used_directories = kUsedOtherDirectories;
  world_.files.has_opaque = true;
  return LinkFiles(earlier, directory_).has_value();
}

}  // namespace world
}  // namespace cmapsim
