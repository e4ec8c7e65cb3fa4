#include "tools/commands/core/target/target_options.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>
#include <mutex>
#include <utility>

#include "conformance/debug/crash_stack.h"
#include "conformance/report/terminal/paths.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/targets/driver/driver_target.h"
#include "conformance/targets/live/live_target.h"
#include "conformance/targets/replay_command.h"
#include "conformance/targets/simulated/simulated_target.h"
#include "sim/core/lists.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/sha256.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/world/corosync/build.h"
#include "sim/world/corosync/build_tree.h"
#include "sim/world/corosync/local/daemon.h"
#include "sim/world/sandbox/sandbox.h"
#include "tools/commands/core/memory_limit_option.h"
#include "tools/commands/core/target/machine_limits.h"
#include "tools/commands/core/target/own_command.h"
#include "tools/commands/core/writable_option.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr std::string_view kInstallCorosync =
    "no corosync found; pass --corosync=PATH, or install corosync (on Debian, first run `systemctl "
    "mask corosync` to keep the daemon from starting, then `apt-get install "
    "--no-install-recommends corosync`)";

// Tells whether the daemon may send an event after its reply. The machine's corosync does not.
// Another build is tested once in each process, with a daemon of its own. In real time such a test
// proves nothing, so the answer is yes.
ErrorOr<bool> DaemonMayLag(const TargetSpec& spec) {
  const bool is_usual =
      spec.corosync == FindCorosync().value_or("") && spec.corosync_library_dir.empty();
  if (spec.service != "corosync" || is_usual) return false;
  if (spec.real_time || !spec.driver.empty()) return true;
  static std::mutex mutex;
  static std::map<std::pair<std::string, std::string>, bool> known;
  const std::lock_guard lock(mutex);
  const std::pair daemon(spec.corosync, spec.corosync_library_dir);
  if (const auto found = known.find(daemon); found != known.end()) return found->second;
  const auto target = LiveTarget::Open(spec);
  if (!target) return Error(target.error());
  const bool lags = (*target)->SendsEventsLate();
  known[daemon] = lags;
  return lags;
}

// Opens a second target to find the call that needs a world, because gdb may hold the first one.
void WarnOnceThatWorldsAreNeeded(const TargetSpec& spec, std::string_view lacking,
                                 const Plan& plan) {
  static std::once_flag said;
  std::call_once(said, [&] {
    const auto target = SimulatedTarget::Open(spec);
    const std::string caller = target ? CallThatNeedsWorld(**target, plan) : "";
    Inform("cmapsim: note: the library uses a feature that the virtual host does not support: " +
           std::string(lacking) + (caller.empty() ? "" : " (" + caller + ")") +
           "; the affected cases run in worlds instead, which is about 30 times slower");
  });
}

// Warns of each call only once in a process, even if it opens several targets.
void WarnOnceOfUnknownCall(const std::string& call_without_row) {
  static std::mutex mutex;
  static std::vector<std::string> said;
  const std::lock_guard lock(mutex);
  if (!AddIfNew(call_without_row, said)) return;
  Inform("cmapsim: warning: " + call_without_row +
         " is not an interposed call: it reaches the real host, no fault can be injected into it, "
         "and runs may not be reproducible");
}

ErrorOr<void> CheckProgram(const std::string& path) {
  struct stat status = {};
  if (stat(path.c_str(), &status) != 0) return SystemError(path);
  if (!S_ISREG(status.st_mode)) return Error(path + ": not a regular file; expected an executable");
  if (access(path.c_str(), X_OK) != 0) return SystemError(path);
  return {};
}

}  // namespace

void AddTargetOptions(CommandLine& command, TargetOptions& options) {
  command.AddOption("--library", takes::kInputPath, options.library,
                    "Client library to test, or a build directory that contains it (default: the "
                    "installed libcmap.so.4)");
  command.AddOption("--driver", takes::kCommand, options.driver,
                    "Test a language binding or another CMAP client through this driver program "
                    "(see docs/guides/porting.md)");
  command.AddOption("--corosync", takes::kDaemon, options.corosync,
                    "Path of a corosync daemon or build directory; a build directory's libcmap is "
                    "also tested (default: the installed corosync)");
  command.AddOption("--corosync-library-dir", takes::kLibraryDirectory,
                    options.corosync_library_dir,
                    "Library directory for the daemon; if it contains libqb, the client also uses "
                    "that copy (default: the system libraries)");
  command.AddOption("--service-command", takes::kCommand, options.service_command,
                    "Shell command that starts another CMAP service instead of corosync; the "
                    "service must listen under the IPC name \"cmap\"");
  command.AddFlag(
      "--real-time", options.real_time,
      "Run the service on the real clock, for services that cannot run in virtual time");
  AddWritableOption(command);
  AddMemoryLimitOption(command);
}

namespace {

// Replaces directories in the options by the daemon or library in them. The error lists the places
// that were searched.
ErrorOr<void> ResolveBuildDirectories(TargetOptions& options) {
  if (IsDirectory(options.corosync)) {
    const BuildTree tree = LookIntoTree(options.corosync);
    if (tree.daemon.empty()) {
      return Error("--corosync=" + options.corosync +
                   ": there is no daemon in this directory; looked for " + PlacesOfDaemon() +
                   "; build corosync with make, or pass the path of the daemon");
    }
    std::string said = "cmapsim: --corosync=" + options.corosync + ": daemon " + tree.daemon;
    options.corosync = tree.daemon;
    if (!tree.directories.empty()) AddListed(options.corosync_library_dir, tree.directories, ":");
    if (options.library.empty() && options.driver.empty() && !tree.library.empty()) {
      options.library = tree.library;
      said += ", library " + tree.library;
    }
    Inform(WithPathsFrom(WorkingDirectory(), said));
  }
  if (IsDirectory(options.library)) {
    const BuildTree tree = LookIntoTree(options.library);
    if (tree.library.empty()) {
      return Error("--library=" + options.library +
                   ": there is no libcmap in this directory; looked for " + PlacesOfLibrary() +
                   "; build libcmap with make, or pass the path of the library");
    }
    Inform("cmapsim: --library=" + options.library + ": library " +
           WithPathsFrom(WorkingDirectory(), tree.library));
    options.library = tree.library;
  }
  return {};
}

// Finds the client that makes the calls: a driver or a library.
ErrorOr<void> FindClient(const TargetOptions& options, TestSetup& setup) {
  if (!options.driver.empty()) {
    setup.driver = options.driver;
    setup.library = {.path = options.driver, .sha256 = Sha256Hex(options.driver), .version = {}};
    return {};
  }
  std::string path = options.library;
  if (path.empty()) {
    auto found = FindLibcmap();
    if (!found) return Error(std::move(found.error()));
    path = std::move(*found);
  }
  const std::string named = options.library.empty() ? "" : DirectoriesOfLibrary(path);
  std::string libqb = DirectoryWith(kLibqbFile, options.corosync_library_dir);
  if (libqb.empty()) {
    libqb = DirectoryInLibraryPath(kLibqbFile, IsOfSystem(path) ? "" : named);
    if (!libqb.empty()) Inform("cmapsim: LD_LIBRARY_PATH selects the libqb in " + libqb);
  }
  if (options.library.empty() && !DirectoryInLibraryPath(kFilesOfClient[0], "").empty())
    Inform("cmapsim: LD_LIBRARY_PATH selects the library " + path);
  auto library = InspectLibrary(path, options.versioned, libqb);
  if (!library) return Error(std::move(library.error()));
  setup.library = std::move(*library);
  WarnIfLibraryPathIsIgnored(
      "the client", DirectoriesOfLibrary(path, setup.library.libqb_directory), kFilesOfClient);
  return {};
}

// Probes the service with the installed libcmap, because the library under test may be wrong.
ErrorOr<ProbedService> ProbeCommand(const TestSetup& setup) {
  const auto library = FindLibcmap();
  if (!library) {
    return Error(
        "libcmap is needed to probe the service, but is not installed; install it (Debian: apt-get "
        "install libcmap4)");
  }
  const auto worker = FindWorker(kLiveWorker);
  if (!worker) return Error(worker.error());
  return LiveTarget::Probe({.worker = *worker,
                            .library = *library,
                            .corosync_library_dir = setup.corosync_library_dir,
                            .service = std::string(kByCommand) + setup.service_command,
                            .real_time = setup.real_time});
}

bool HasSharedLibrary(std::string_view directory) {
  std::error_code error;
  const std::filesystem::directory_iterator files(directory, error);
  return std::any_of(begin(files), end(files), [](const std::filesystem::directory_entry& file) {
    return file.path().filename().string().find(".so") != std::string::npos;
  });
}

// Returns the text of TestSetup::unused. Each directory must have a library, but only one must have
// a loaded one: users name all directories of a build.
std::string WhyLibraryDirectoryIsUnused(const TestSetup& setup, const TargetOptions& given) {
  const std::string& directories = given.corosync_library_dir;
  constexpr std::string_view kAll[] = {""};
  const std::vector<std::string> named = SplitWords(directories, ":");
  const auto describe = [&](const std::string& problem) {
    return "--corosync-library-dir=" + directories + ": " + problem +
           "; expected the directory that contains libqb.so.100 or libknet.so.1 (.libs in a "
           "libtool build)";
  };
  for (const std::string& directory : named) {
    if (!HasSharedLibrary(directory)) return describe("there is no library in " + directory);
  }
  std::vector<LinkedLibrary> loaded;
  if (given.runs_service)
    loaded = LinkedLibraries(setup.corosync, setup.corosync_library_dir, kAll);
  // A script or a command does not show which libraries its service loads.
  const bool has_service = !setup.corosync.empty() || !setup.service_command.empty();
  if (named.empty() || (given.runs_service && has_service && loaded.empty())) return {};
  const LibraryFile& client = setup.library;
  loaded.push_back({"libcmap", client.path});
  std::ranges::move(
      LinkedLibraries(client.path, DirectoriesOfLibrary(client.path, client.libqb_directory), kAll),
      std::back_inserter(loaded));
  for (const LinkedLibrary& library : loaded) {
    for (const std::string& directory : named) {
      std::error_code error;
      const auto place = std::filesystem::absolute(library.path, error).parent_path();
      if (std::filesystem::equivalent(place, directory, error)) return {};
    }
  }
  return describe(
      given.runs_service
          ? "neither the daemon nor the client loads a library from this directory"
          : "the client loads no library from this directory, and --service=sim runs no daemon");
}

void NoteUnusedLibraryDirectory(const TargetOptions& given, TestSetup& setup) {
  if (given.corosync_library_dir.empty()) return;
  setup.unused = WhyLibraryDirectoryIsUnused(setup, given);
  if (!setup.unused.empty() && !given.is_check) Inform("cmapsim: note: " + setup.unused);
}

TargetSpec SpecOf(const TestSetup& setup, std::string worker, Transport transport) {
  return {.worker = std::move(worker),
          .library = setup.library.path,
          .driver = setup.driver,
          .library_sha256 = setup.library.sha256,
          .version = setup.library.version,
          .libqb = setup.library.libqb,
          .libqb_directory = setup.library.libqb_directory,
          .corosync = setup.corosync,
          .corosync_library_dir = setup.corosync_library_dir,
          .transport = transport,
          .service = setup.served ? "served" : "corosync",
          .not_offered = setup.service.not_offered,
          .real_time = setup.real_time};
}

}  // namespace

ErrorOr<TestSetup> PrepareTestSetup(const TargetOptions& given) {
  if (auto checked = CheckWritable(); !checked) return Error(checked.error());
  if (auto enough = CheckLimits(); !enough) return Error(enough.error());
  TargetOptions options = given;
  if (options.served) {
    auto service = FindWorker(kServedCorosync);
    if (!service) return Error(std::move(service.error()));
    options.corosync = std::move(*service);
  }
  if (auto resolved = ResolveBuildDirectories(options); !resolved) {
    return Error(std::move(resolved.error()));
  }
  TestSetup setup;
  setup.served = options.served;
  setup.real_time = options.real_time || !options.driver.empty();
  if (auto client = FindClient(options, setup); !client) return Error(client.error());
  setup.corosync_library_dir = options.corosync_library_dir;
  if (!options.served) AddLibraryPathOfDaemon(setup.corosync_library_dir);
  if (!options.service_command.empty()) {
    setup.service_command = options.service_command;
    auto probed = ProbeCommand(setup);
    if (!probed) return Error("--service-command=" + setup.service_command + ": " + probed.error());
    setup.service = std::move(*probed);
    NoteUnusedLibraryDirectory(given, setup);
    return setup;
  }
  if (!options.corosync.empty()) {
    if (auto is_program = CheckProgram(options.corosync); !is_program) {
      return Error("--corosync=" + is_program.error());
    }
    setup.corosync = options.corosync;
    if (!options.served) OptionsOfDaemon() = PathOptionWord("--corosync", setup.corosync);
    // A library without a package is assumed to be from the daemon's build.
    if (options.versioned && setup.library.version.empty()) {
      setup.library.version =
          CorosyncVersion(setup.corosync, setup.corosync_library_dir).value_or("");
    }
  } else {
    setup.corosync = FindCorosync().value_or("");
  }
  OptionsOfDaemon() += PathOptionWord("--corosync-library-dir", setup.corosync_library_dir);
  NoteUnusedLibraryDirectory(given, setup);
  if (!setup.served) WarnIfLibraryPathIsIgnored("the daemon", setup.corosync_library_dir);
  if (setup.corosync.empty()) {
    setup.no_live = kInstallCorosync;
  } else if (setup.real_time) {
    // Without a world, require namespaces, which isolate the daemon from the machine.
    setup.no_live = SandboxUnavailable().value_or("");
  }
  return setup;
}

std::vector<Transport> TransportsOf(const std::string& name) {
  if (name == "shm") return {Transport::kShm};
  if (name == "socket") return {Transport::kSocket};
  return {Transport::kShm, Transport::kSocket};
}

bool TestSetup::SupportsTransport(Transport transport) const {
  const auto& known = service.transports;
  return service_command.empty() || std::find(known.begin(), known.end(), transport) != known.end();
}

OpenedTarget TestSetup::OpenSimulated(Transport transport) const {
  if (!driver.empty()) {
    auto host = FindPreload(kDriverHost);
    if (!host) return Error(std::move(host.error()));
    return DriverTarget::Open({.worker = *host, .driver = driver, .transport = transport});
  }
  auto worker = FindWorker(kSimulatedWorker);
  if (!worker) return Error(std::move(worker.error()));
  const TargetSpec spec = SpecOf(*this, *worker, transport);
  auto target = SimulatedTarget::Open(spec);
  if (target) {
    (*target)->OnCallWithoutRow(&WarnOnceOfUnknownCall);
    (*target)->OnNeedOfWorld(std::bind_front(&WarnOnceThatWorldsAreNeeded, spec));
  }
  return target;
}

OpenedTarget TestSetup::OpenLive(Transport transport, bool patient) const {
  auto worker = FindWorker(kLiveWorker);
  if (!worker) return Error(std::move(worker.error()));
  if (!SupportsTransport(transport)) transport = service.transports.front();
  TargetSpec spec = SpecOf(*this, *worker, transport);
  spec.patient = patient;
  if (!service_command.empty()) {
    spec.service = std::string(kByCommand) + service_command;
    spec.version.clear();  // expectations for versions of corosync do not apply to other services
  }
  const auto may_lag = DaemonMayLag(spec);
  if (!may_lag) return Error(may_lag.error());
  return LiveTarget::Open(spec, *may_lag);
}

}  // namespace tools
}  // namespace cmapsim
