#include "sim/world/configure.h"

#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string_view>

#include "sim/core/files/atomic_file.h"
#include "sim/core/real_machine.h"
#include "sim/world/corosync/configuration.h"
#include "sim/world/files/layer_files.h"
#include "sim/world/files/mounts.h"
#include "sim/world/init/service/corosync_state.h"
#include "sim/world/init/service/listed_machine.h"

namespace cmapsim {
inline namespace world {
namespace {

template <typename Entry>
bool Enters(const WorldSpec& spec) {
  return std::holds_alternative<Entry>(spec.entry);
}

// Tells whether the world has real daemons. With OwnInitEntry the first process starts one itself,
// so the spec names none.
bool HasDaemons(const WorldSpec& spec) { return spec.corosync || Enters<OwnInitEntry>(spec); }

template <size_t kSize>
void CopyTruncated(std::string_view text, std::array<char, kSize>& to) {
  text.copy(to.data(), to.size() - 1);
}

ErrorOr<void> WriteFile(const std::filesystem::path& path, std::string_view text) {
  MakeDirectories(path.parent_path(), 0755, /*always=*/0755);
  std::ofstream file(path, std::ios::binary);
  file << text;
  file.close();
  if (file && chmod(path.c_str(), 0644) == 0) return {};
  return SystemError("writing " + path.string());
}

ErrorOr<void> PutCorosync(const CorosyncSetup& setup, const std::string& directory,
                          WorldMemory& memory) {
  CorosyncState& state = CorosyncStateOf(memory);
  state.daemon = setup.build.daemon;
  state.libraries = setup.build.libraries;
  state.shim = setup.shim;
  for (const ListedNode& node : setup.nodes) {
    const auto index = static_cast<size_t>(AddMachine(node, memory.nodes));
    std::filesystem::path file = directory + "/" + std::to_string(index) + kConfigurationPath;
    if (auto written = WriteFile(file, setup.FileOf(index)); !written) return written;
    if (auto written = WriteFile(file.replace_filename("authkey"), AuthKey()); !written)
      return written;
  }
  return {};
}

ErrorOr<void> PutFiles(const WorldSpec& spec, const std::string& directory, WorldConfig& config) {
  std::error_code error;
  const auto mounts = MountsOf(spec, std::filesystem::current_path(error));
  if (!mounts) return Error(mounts.error());
  std::ranges::copy(*mounts, config.mounts.begin());
  config.tracks_syncs = spec.files.tracks_syncs;
  if (config.tracks_syncs) {
    const std::string synced = directory + std::string(kSyncedName);
    if (mkdir(synced.c_str(), 0) != 0) return SystemError("creating " + synced);
    chmod(synced.c_str(), S_ISVTX | S_IRWXU | S_IWGRP | S_IXGRP | S_IWOTH | S_IXOTH);
  }
  return spec.files.earlier.empty() ? ErrorOr<void>() : LinkFiles(spec.files.earlier, directory);
}

}  // namespace

SchedulingPolicy PolicyOf(const WorldSpec& spec) {
  SchedulingPolicy policy = HasDaemons(spec) ? kDaemonPolicy : SchedulingPolicy();
  // After the program is stopped, the service may need some time to report its last keys.
  if (Enters<ExecEntry>(spec) || Enters<AdoptEntry>(spec)) policy.grace_ns = 10 * kSecond;
  policy.charges_busy_threads = Enters<ExecEntry>(spec);
  // Back off further: corosync polls a ready socket while it synchronises, often for many seconds.
  if (Enters<ClusterEntry>(spec)) policy.spin_backoff_max_ns = 20 * kMillisecond;
  // For an adopted process, make the service answer as promptly as it does on the virtual host.
  if (const auto* const adopt = std::get_if<AdoptEntry>(&spec.entry)) {
    policy.service_runs_first = policy.bound_follows_events = true;
    if (adopt->call_ns == 0) policy.empty_polls = EmptyPolls::kFree;
  }
  return policy;
}

bool HasInitialFiles(const WorldSpec& spec) {
  return spec.corosync || spec.files.tracks_syncs || !spec.files.earlier.empty() ||
         spec.checkpoint.from >= 0;
}

ErrorOr<void> Configure(const WorldSpec& spec, const HostFacts& host, WorldMemory& memory) {
  const auto* const exec = std::get_if<ExecEntry>(&spec.entry);
  const auto* const adopt = std::get_if<AdoptEntry>(&spec.entry);
  const auto* const cluster = std::get_if<ClusterEntry>(&spec.entry);
  WorldConfig& config = memory.config;
  config.directory = std::string_view(host.directory).substr(host.directory.rfind('/'));
  config.kernel = adopt != nullptr ? host.files.kernel : "/proc/self/exe";
  if (!Enters<OwnInitEntry>(spec)) config.init = host.files.init;
  if (auto put = PutFiles(spec, host.directory, config); !put) return put;
  config.real_start = RealNow(CLOCK_REALTIME_COARSE);  // the clock of Linux's file timestamps
  config.has_namespaces = host.has_namespaces;
  config.needs_keeper = memory.adopted.expected = adopt != nullptr;
  config.simulates_users = spec.simulates_users;
  config.can_halt = cluster != nullptr;
  config.has_disks = cluster != nullptr && !cluster->disks.empty();
  config.shares_pipes = exec != nullptr && spec.files.changes == FileSpec::kMachine;
  config.real_time = spec.real_time;
  config.large_pages = config.outlives_program = HasDaemons(spec);
  // Only clusters need the kernel's lazy zeroing (calls/zeros.h), for knet's large buffers. For a
  // live check's short connections, the shim's version is cheaper (service_shim_memory.cc).
  config.lazy_zeros = cluster != nullptr;
  // Exact wakeups need one epoll instance that the whole world shares. A snapshot could not restore
  // that instance, and an adopted process has not inherited it.
  config.exact_wakeups =
      HasDaemons(spec) && adopt == nullptr && spec.snapshot.place == SnapshotPoint::kNone;
  config.ignores_full_shm = adopt != nullptr;  // it may open hundreds of connections
  config.answers_system_log = !HasDaemons(spec);
  config.logs = spec.recording.logs;
  config.traces = spec.recording.traces;
  config.lists_calls = spec.recording.lists_calls;
  config.wants_keys = spec.recording.keys;
  config.plans_input = exec != nullptr && exec->own_input;
  config.call_limit = spec.bounds.call_limit;
  config.idle_limit = spec.bounds.idle_limit;
  // With OwnInitEntry, SpinGuard enforces the limit from outside. Use kNever and not 0, so that the
  // first process still polls the running process, and notices a crash after 50 ms, not 1 s.
  config.processor_limit = Enters<OwnInitEntry>(spec) ? kNever : spec.bounds.cpu_limit_ns;
  config.data_limit = spec.bounds.data_limit;
  config.output_limit = spec.bounds.output_limit;

  memory.files.has_opaque = !spec.files.earlier.empty();
  memory.scheduler.policy = PolicyOf(spec);
  memory.scheduler.processor = host.processor + 1;
  memory.program.takes_notes = spec.recording.notes;
  memory.adopted.is_plan_client = adopt != nullptr && adopt->is_plan_client;
  memory.snapshot.place = spec.snapshot.place;
  memory.snapshot.obstacle = SnapshotObstacle::kNeverThere;
  CopyTruncated(spec.snapshot.function, memory.snapshot.function);
  return spec.corosync ? PutCorosync(*spec.corosync, host.directory, memory) : ErrorOr<void>();
}

}  // namespace world
}  // namespace cmapsim
