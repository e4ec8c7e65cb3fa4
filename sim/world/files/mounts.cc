#include "sim/world/files/mounts.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <string_view>

#include "sim/world/corosync/local/daemon_places.h"
#include "sim/world/files/writable.h"
#include "sim/world/kernel/shared/mounts.h"

namespace cmapsim {
inline namespace world {
namespace {

// Of two rows for one path, the first counts.
class Table {
 public:
  void Add(Mount::Kind kind, const std::string& path, const std::string& source = {}) {
    rows_.try_emplace(path == "/" ? "" : path, kind, source);
  }
  // Adds a user's path with its symbolic links resolved, as the kernel will look it up. Skips a
  // path in a mount that is persistent, read-only or /proc.
  void AddOfUser(Mount::Kind kind, const std::string& path) {
    std::error_code error;
    std::string whole =
        std::filesystem::weakly_canonical(std::filesystem::absolute(path, error), error);
    if (whole.size() > 1 && whole.ends_with('/')) whole.pop_back();
    const auto claims = [&](const auto& row) {
      const Mount::Kind own = row.second.first;
      return (whole + "/").starts_with(row.first + "/") &&
             (own == Mount::kPersistent || own == Mount::kProc || own == Mount::kReadOnly);
    };
    if (!error && std::ranges::none_of(rows_, claims)) Add(kind, whole);
  }

  void AddRealFiles(const std::filesystem::path& beginning, const std::string& end) {
    std::error_code error;
    const auto directory = std::filesystem::weakly_canonical(beginning.parent_path(), error);
    if (!error)
      real_files_.emplace_back(directory / beginning.filename(), Row(Mount::kMachineFiles, end));
  }

  [[nodiscard]] ErrorOr<std::vector<Mount>> Rows() const {
    // In reverse order /a/b comes before /a, so the first mount that matches a path is the closest.
    // Real files come directly before the root, so that a world's own directories stay private.
    std::vector<std::pair<std::string, Row>> rows(rows_.rbegin(), rows_.rend());
    rows.insert(rows.end() - 1, real_files_.begin(), real_files_.end());
    if (rows.size() >= kMostMounts)
      return Error("too many shared or writable directories; expected at most 16");
    std::vector<Mount> mounts;
    for (const auto& [path, row] : rows) {
      Mount& mount = mounts.emplace_back();
      if (path.size() >= mount.path.bytes.size())
        return Error(path + ": the path is too long for a world; expected at most 511 bytes");
      mount.kind = row.first;
      mount.path = path;
      mount.source = row.second;
    }
    return mounts;
  }

 private:
  using Row = std::pair<Mount::Kind, std::string>;  // with the source

  std::map<std::string, Row> rows_;
  std::vector<std::pair<std::string, Row>> real_files_;
};

// `var` is the --localstatedir of corosync or pacemaker.
void AddStateOfClusters(const std::string& var, Table& table) {
  table.Add(Mount::kAlias, var + "/run", "/run");
  for (const char* const name :
       {"/lib/corosync", "/log/corosync", "/log/cluster", "/lib/pacemaker", "/log/pacemaker"})
    table.Add(Mount::kPersistent, var + name);
}

void AddDevices(const ClusterEntry& cluster, Table& table) {
  table.Add(Mount::kWatchdog, "/dev/watchdog");
  table.Add(Mount::kWatchdog, "/dev/watchdog0");
  table.Add(Mount::kSysrq, "/proc/sysrq-trigger");
  for (size_t i = 0; i < cluster.disks.size(); ++i)
    table.Add(Mount::kDisk, cluster.disks[i], std::to_string(i));
}

void AddWorldsOwnMounts(const WorldSpec& spec, Table& table) {
  if (const auto* const cluster = std::get_if<ClusterEntry>(&spec.entry))
    AddDevices(*cluster, table);
  // Hide the files through which a program could restart the real machine or see its network.
  for (const char* const path :
       {"/dev/watchdog", "/proc/sysrq-trigger", "/proc/net", "/proc/self/net", "/sys/class/net"})
    table.Add(Mount::kHidden, path);
  table.Add(Mount::kProc, "/proc");
  table.Add(Mount::kReadOnly, "/sys");
  for (const char* const path : {"/dev/shm", "/run", "/run/lock"})
    table.Add(Mount::kVolatile, path);
  if (std::holds_alternative<ExecEntry>(spec.entry) && !spec.corosync)
    table.Add(Mount::kVolatile, std::string(kSpareDirectory));
  AddStateOfClusters("/var", table);
  // pacemaker expects these directories, which Debian's packages create.
  for (const std::string name : {"blackbox", "cib", "cores", "pengine"})
    table.Add(Mount::kPersistent, "/var/lib/pacemaker/" + name);
  std::vector<std::string> daemons = spec.files.daemons;
  if (spec.corosync) daemons.push_back(spec.corosync->build.daemon);
  for (const std::string& daemon : daemons) {
    for (const char* const path : {"/etc/corosync", "/etc/corosync/uidgid.d"})
      table.Add(Mount::kPersistent, path);
    const std::filesystem::path run = LockDirectory(daemon);
    std::error_code error;
    if (run.parent_path().has_relative_path())
      AddStateOfClusters(std::filesystem::weakly_canonical(run.parent_path(), error), table);
  }
  // pacemaker looks for fence agents only in /usr/sbin.
  if (std::holds_alternative<ClusterEntry>(spec.entry))
    table.Add(Mount::kAlias, "/usr/sbin/fence_nothing", "/bin/true");
}

// Sharing one of these would give the nodes the machine's settings to change.
bool IsSystemDirectory(const std::string& directory) {
  constexpr std::array<std::string_view, 4> kTops = {"/", "/usr", "/var", "/var/lib"};
  return std::ranges::count(kTops, directory) != 0 || (directory + "/").starts_with("/etc/");
}

}  // namespace

ErrorOr<std::vector<Mount>> MountsOf(const WorldSpec& spec, const std::string& directory) {
  const FileSpec& files = spec.files;
  const Mount::Kind usual = files.changes == FileSpec::kMachine ? Mount::kMachine : Mount::kLayer;
  Table table;
  AddWorldsOwnMounts(spec, table);
  if (!files.coverage.empty()) table.AddOfUser(Mount::kMachine, files.coverage);
  if (usual == Mount::kLayer) {
    if (auto checked = CheckWritable(); !checked) return Error(checked.error());
    for (const std::string& path : WritableDirectories()) table.AddOfUser(Mount::kMachine, path);
    for (const std::string& path : files.writable) table.AddOfUser(Mount::kMachine, path);
    for (const auto& [beginning, end] : files.real_files) table.AddRealFiles(beginning, end);
  }
  if (std::holds_alternative<ClusterEntry>(spec.entry)) {
    const Mount::Kind of_user =
        files.changes == FileSpec::kNodes ? Mount::kMachine : Mount::kSharedLayer;
    table.AddOfUser(of_user, "/tmp");
    if (!IsSystemDirectory(directory)) table.AddOfUser(of_user, directory);
    for (const std::string& path : files.shared) table.AddOfUser(Mount::kSharedLayer, path);
  } else if (directory.starts_with("/run/") || directory.starts_with("/dev/shm/")) {
    table.AddOfUser(usual, directory);  // the working directory has the user's files
  }
  table.Add(usual, "/");
  return table.Rows();
}

bool IsMachinesToChange(const WorldSpec& spec, const std::string& path) {
  std::error_code error;
  const auto mounts = MountsOf(spec, std::filesystem::current_path(error));
  const std::filesystem::path whole =
      std::filesystem::weakly_canonical(std::filesystem::path(path).parent_path(), error);
  return mounts && MountOf(*mounts, whole.native()).kind == Mount::kMachine;
}

}  // namespace world
}  // namespace cmapsim
