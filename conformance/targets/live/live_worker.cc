// The live worker: runs plans with one client library beside a real corosync, for a command that
// speaks sim/plan/client/worker_protocol.h.
//
//   LD_LIBRARY_PATH=DIR cmapsim_live_worker --control-fd=N --trace-fd=N --library=DIR/libcmap.so.4
//       [--corosync=PATH | --service-command=COMMAND] [--corosync-library-dir=DIR]
//       [--transport=shm|socket] [--clock=virtual|real] [--events=prompt|late] [--job=N]
//       [--log-fd=N] [--case-timeout-ms=N] [--grace-ms=N] [--cpu-limit-ms=N] [--watcher-fd=N]
//       [--purpose=cases|probe]
//
// On the virtual clock it begins worlds (live_worlds.h,
// sim/world/init/persistent/persistent_world.h), whose first process is this program again.
//
// The library's directory comes first in LD_LIBRARY_PATH, so that its own libqb is found; the
// daemon and the peer get an environment without it. This program links neither libcmap nor libqb.

#include <fcntl.h>
#include <malloc.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <iostream>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "conformance/targets/daemon/service_probe.h"
#include "conformance/targets/driver/piped_driver.h"
#include "conformance/targets/live/live_case.h"
#include "conformance/targets/live/live_faults.h"
#include "conformance/targets/live/live_peer.h"
#include "conformance/targets/live/live_worlds.h"
#include "conformance/targets/live/real_time/real_clock.h"
#include "conformance/targets/live/world_clock.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/plan/client/cmap_api.h"
#include "sim/plan/client/message_channel.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/plan/plan_codec.h"
#include "sim/preload/driver/remote_api.h"
#include "sim/world/child_host.h"
#include "sim/world/corosync/build.h"
#include "sim/world/corosync/local/daemon.h"
#include "sim/world/files/writable.h"
#include "sim/world/init/persistent/persistent_world.h"
#include "sim/world/sandbox/processes.h"
#include "sim/world/sandbox/sandbox.h"
#include "sim/world/stops/watcher_link.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr int kWrongUse = 2;

struct Options {
  int control_fd = -1;
  int trace_fd = -1;
  int peer_fd = -1;
  int succession_fd = -1;
  int watcher_fd = -1;  // sim/world/stops/watcher_link.h
  int job = 0;
  std::string library;
  std::string driver;  // a shell command, in place of a library
  std::string clock = "virtual";
  std::string events = "prompt";  // "late": they may come after the reply
  std::string purpose = "cases";  // "probe": it only says what the service offers, and ends
  int log_fd = -1;
  DaemonOptions daemon;
  RealTimeLimits patience;  // in a world only its `cpu_limit` counts
};

bool ParseInt(const std::string& text, int& out) {
  out = ParseNumber<int>(text).value_or(-1);
  return out >= 0;
}

bool ParseMilliseconds(const std::string& text, std::chrono::milliseconds& out) {
  int number = 0;
  if (!ParseInt(text, number)) return false;
  out = std::chrono::milliseconds(number);
  return true;
}

// Returns false if the argument is unknown or its value is invalid.
bool ParseArgument(const std::string& name, const std::string& value, Options& options) {
  if (name == "--control-fd") return ParseInt(value, options.control_fd);
  if (name == "--trace-fd") return ParseInt(value, options.trace_fd);
  if (name == "--watcher-fd") return ParseInt(value, options.watcher_fd);
  if (name == "--job") return ParseInt(value, options.job);
  if (name == "--log-fd") return ParseInt(value, options.log_fd);
  if (name == kLivePeerArgument) return ParseInt(value, options.peer_fd);
  if (name == kSuccessionArgument) return ParseInt(value, options.succession_fd);
  if (name == "--case-timeout-ms") return ParseMilliseconds(value, options.patience.case_timeout);
  if (name == "--grace-ms") return ParseMilliseconds(value, options.patience.grace);
  if (name == "--cpu-limit-ms") return ParseMilliseconds(value, options.patience.cpu_limit);
  if (name == "--transport") {
    options.daemon.transport = value == "shm" ? Transport::kShm : Transport::kSocket;
    return value == "shm" || value == "socket";
  }
  const std::map<std::string, std::string*> texts = {
      {"--library", &options.library},
      {"--driver", &options.driver},
      {"--clock", &options.clock},
      {"--events", &options.events},
      {"--purpose", &options.purpose},
      {"--corosync", &options.daemon.binary},
      {"--service-command", &options.daemon.command},
      {"--corosync-library-dir", &options.daemon.library_dir}};
  const auto text = texts.find(name);
  if (text == texts.end()) return false;
  *text->second = value;
  return true;
}

std::optional<Options> ParseArguments(int argc, char** argv) {
  Options options;
  for (int i = 1; i < argc; ++i) {
    const std::string argument = argv[i];
    const size_t equals = argument.find('=');
    if (equals == std::string::npos ||
        !ParseArgument(argument.substr(0, equals), argument.substr(equals + 1), options)) {
      std::cerr << "cmapsim_live_worker: invalid argument " << argument
                << "; this is an internal program of cmapsim\n";
      return std::nullopt;
    }
  }
  if (options.peer_fd >= 0) return options;
  const bool has_client = !options.library.empty() || !options.driver.empty();
  if (options.control_fd < 0 || options.trace_fd < 0 || !has_client) {
    std::cerr << "cmapsim_live_worker: --control-fd, --trace-fd and --library are required; this "
                 "is an internal program of cmapsim\n";
    return std::nullopt;
  }
  return options;
}

// A further line of the greeting, with the functions or features that a target does not offer.
std::string NotOfferedLine(const std::vector<std::string>& names) {
  std::string line = "\nlacks: ";
  for (const std::string& name : names) line += (name == names.front() ? "" : ", ") + name;
  return line;
}

// Everything that runs beside the plans, inside the sandbox.
class Worker {
 public:
  Worker(const Options& options, SharedState& shared, LiveState& state, int log_fd)
      : options_(options),
        driver_(options.driver),
        daemon_(options.daemon),
        running_{daemon_, shared, state},
        clock_(options.daemon.in_world ? MakeWorldClock(running_)
                                       : MakeRealClock(running_, options.patience)),
        peer_(options.daemon.library_dir, *clock_),
        case_(RunOptions(log_fd), api_, running_, *clock_, peer_) {}

  ErrorOr<std::string> Start() {
    std::string information = "service";
    if (options_.daemon.command.empty()) {
      const auto version = CorosyncVersion(options_.daemon.binary, options_.daemon.library_dir);
      if (!version) return Error(version.error());
      information = "corosync " + *version;
    }
    if (options_.driver.empty()) {
      const auto starts_threads = LoadCmapApi(options_.library, api_);
      if (!starts_threads) return Error(starts_threads.error());
      if (*starts_threads) information += kStartsThreads;
    } else {
      const auto hello = driver_.Introduce();
      if (!hello) return Error(hello.error());
      api_ = RemoteApi(driver_, hello->lacks);
      information += "\nname: " + hello->name;
    }
    if (auto started = daemon_.Start(); !started) return Error(started.error());
    const SeparateWakeups aside;
    if (auto started = peer_.Start(); !started) return Error(started.error());
    return information;
  }

  // Returns the rest of the greeting, after Start's lines: what the target does not offer.
  std::string RestOfGreeting() {
    const SeparateWakeups aside;
    is_new_ = false;
    std::string information = NotOfferedLine(NotOffered(api_));
    if (daemon_.orders() == nullptr || !daemon_.orders()->attached) {
      information += "\nno faults of the service: " + std::string(kNoShim);
    }
    return information;
  }

  enum class Next : uint8_t { kRequest, kNewWorld, kNewWorldAnswers, kEnd };

  Next Answer(const MessageChannel& control, const std::string& request) {
    const auto after = [](bool sent, Next next) { return sent ? next : Next::kEnd; };
    RunRequest head{};
    if (request.size() < sizeof head) return Next::kEnd;
    memcpy(&head, request.data(), sizeof head);
    auto plan = DecodePlan(std::string_view(request).substr(sizeof head));
    if (!plan) {
      return after(control.Send("Ethe plan was encoded by a different build of cmapsim") &&
                       control.Send("U"),
                   Next::kRequest);
    }
    const bool in_world = options_.daemon.in_world;
    // A plan that reads statistics gets a new world, where earlier cases have not changed them. But
    // if the daemon has ended by itself, this world must first count that and replace it.
    // A plan whose clock jumps has a world to itself, because the daemon then forms a new cluster.
    // A plan that needs a daemon without knet also has a world to itself, and so has a plan that
    // changes a key to which the daemon reacts.
    const bool is_alone = plan->clock_jumps || !UsesKnet(*plan) || ChangesKeyOfDaemon(*plan);
    const bool needs_new = ReadsStatistics(*plan) || is_alone;
    if (!std::exchange(is_new_, false) && in_world && needs_new && !case_.HasLostDaemon()) {
      return Next::kNewWorldAnswers;
    }
    const ZeroCostCalls free_work(true);
    const SeparateWakeups aside;
    const auto done = case_.Run(*plan, std::max(1U, head.repeat));
    // Answer first, so that the command judges the trace while this process restores the daemon. If
    // the restoring fails, the next case notices.
    const char failure = case_.is_unprepared() ? 'P' : 'E';
    if (!control.Send(done ? "D" : failure + done.error())) return Next::kEnd;
    const bool leaves = in_world && (case_.HasLostDaemon() || IsWorn() || is_alone);
    if (!leaves) static_cast<void>(case_.CleanUp());
    const LostDaemons lost_daemons = case_.TakeLostDaemons();
    return after(control.Send('U' + std::string(reinterpret_cast<const char*>(&lost_daemons),
                                                sizeof lost_daemons)),
                 leaves ? Next::kNewWorld : Next::kRequest);
  }

 private:
  LiveCaseOptions RunOptions(int log_fd) {
    LiveCaseOptions options = {.in_world = options_.daemon.in_world,
                               .service_may_lag = options_.events == "late",
                               .log_fd = log_fd};
    if (!options_.driver.empty()) options.prepare = [this] { driver_.StartAndReadHello(); };
    return options;
  }

  const Options& options_;
  PipedDriver driver_;
  CmapApi api_;
  Daemon daemon_;
  RunningCase running_;
  std::unique_ptr<CaseClock> clock_;
  LivePeer peer_;
  LiveCase case_;
  bool is_new_ = true;  // the daemon has had no client but the peer
};

// Tells the command why this worker ends. Returns the exit status.
int Refuse(const MessageChannel& control, const std::string& why) {
  static_cast<void>(control.Send("E" + why));
  return 1;
}

// Greets the command with what the service offers (LiveTarget::Probe). Returns the exit status.
int Probe(const Options& options, const MessageChannel& control) {
  DaemonOptions daemon = options.daemon;
  daemon.shim.clear();
  daemon.ready_timeout = std::chrono::seconds(30);
  const auto probed = ProbeService(daemon, options.library);
  if (!probed) return Refuse(control, probed.error());
  std::string greeting = "Rversion: " + probed->version + NotOfferedLine(probed->not_offered);
  for (const Transport transport : probed->transports)
    greeting += "\n" + std::string(TransportName(transport)) + ": spoken";
  return control.Send(greeting) ? 0 : 1;
}

// Runs inside the sandbox. Returns the exit status.
int Serve(const Options& options, const MessageChannel& control, int log_fd) {
  void* trace =
      mmap(nullptr, kTraceFileSize, PROT_READ | PROT_WRITE, MAP_SHARED, options.trace_fd, 0);
  void* state =
      mmap(nullptr, sizeof(LiveState), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (trace == MAP_FAILED || state == MAP_FAILED) {
    return Refuse(control, "cannot map the trace file: " + std::string(strerror(errno)));
  }
  Worker worker(options, *static_cast<SharedState*>(trace), *new (state) LiveState, log_fd);
  const auto ready = worker.Start();
  if (!ready) return Refuse(control, ready.error());
  const WorldSequence worlds(options.succession_fd);
  const std::optional<std::string> left = options.daemon.in_world ? worlds.Arrive() : std::nullopt;
  if (!left && !control.Send("R" + *ready + worker.RestOfGreeting())) return 1;
  for (std::string request = left.value_or(""); !request.empty() || control.Receive(request);
       request.clear()) {
    const Worker::Next next = worker.Answer(control, request);
    if (next == Worker::Next::kEnd) return 1;
    if (next != Worker::Next::kRequest) {
      return worlds.Leave(next == Worker::Next::kNewWorld ? "" : request);
    }
  }
  return 0;
}

// The shim is in the directory of this program. A daemon cannot load a shim that is built for a
// sanitizer.
std::string ShimPath() {
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
  return {};
#else
  return std::filesystem::path(OwnExecutable()).parent_path() / "service_shim.so";
#endif
}

// Stays outside of the world, and ends as the worker inside does.
int SuperviseWorkerInWorld(const Options& options, std::vector<std::string> words) {
  const MessageChannel control(options.control_fd);
  const std::filesystem::path self = OwnExecutable();
  words.front() = self;
  setenv("LSAN_OPTIONS", "detect_leaks=0", 1);  // LeakSanitizer needs ptrace
  WorldFiles files = WorldFiles().Below(RootOfFile(self, kLiveWorker));
  const bool is_watched = fcntl(options.watcher_fd, F_SETFD, FD_CLOEXEC) == 0;
  // A live world counts no calls, so it needs no preloaded library. With a watcher, preload the
  // shim anyway, so that it has a name under which a debugger finds it (NameOfPreload).
  files.preload = is_watched ? ShimPath() : "/dev/null";
  const auto host = ChildHost::InNewSandbox(files, options.control_fd, options.job);
  if (!host) return Refuse(control, host.error());
  WatcherLink link(options.watcher_fd);
  const WorldSpec spec = {
      .entry = OwnInitEntry{std::move(words)},
      .variables = OwnVariables(),
      .files = {.changes = FileSpec::kPrivate, .daemons = {options.daemon.binary}},
      .bounds = {.cpu_limit_ns = options.patience.cpu_limit.count() * kMillisecond},
      .watcher = is_watched ? &link : nullptr,
      // Simulate users, because corosync admits root, and plans connect as other users too.
      .simulates_users = true};
  // Use no checkpoint with writable directories, because it would not repeat what a start writes
  // there, nor with a debugger, which needs the files that a process has mapped.
  const auto status = RunLiveWorlds(*host, spec,
                                    /*can_copy=*/WritableDirectories().empty() && !is_watched);
  if (!status) return Refuse(control, status.error());
  if (WIFSIGNALED(*status)) raise(WTERMSIG(*status));
  return WEXITSTATUS(*status);
}

// Moves the socket to the command away from standard input. It is passed there because a world
// knows that its standard input leads outside.
void MoveControlSocketFromStdin(Options& options) {
  options.control_fd = dup(STDIN_FILENO);
  const int nothing = open("/dev/null", O_RDONLY);
  dup2(nothing, STDIN_FILENO);
  close(nothing);
}

// Opens the log that the daemon and the clients share. Each daemon opens it again by its name in
// /proc.
int OpenLog(Options& options) {
  if (options.log_fd >= 0) {
    options.daemon.log_path = "/proc/self/fd/" + std::to_string(options.log_fd);
    return options.log_fd;
  }
  options.daemon.log_path = "/dev/null";
  return open("/dev/null", O_WRONLY);
}

int Main(int argc, char** argv) {
  auto options = ParseArguments(argc, argv);
  if (!options) return kWrongUse;
  if (options->peer_fd >= 0) return RunLivePeer(options->peer_fd);
  const bool in_world = IsInWorld();
  if (!in_world) {
    LeaveTerminalIfProtected();
    ResetSignals();
    umask(kWorldUmask);
  }
  if (!in_world && options->clock == "virtual")
    return SuperviseWorkerInWorld(*options, {argv, argv + argc});
  options->daemon.in_world = in_world;
  if (in_world) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    MoveControlSocketFromStdin(*options);
  }
  // Set the mmap threshold, so that glibc does not raise it. Otherwise libqb's buffer of a megabyte
  // would come from the heap, and each of its pages would be written.
  constexpr int kUsualThreshold = 128 << 10;
  mallopt(M_MMAP_THRESHOLD, kUsualThreshold);
  // This limit is generous: a start takes at most a second on an idle machine.
  options->daemon.ready_timeout = std::chrono::seconds(60);
  options->daemon.shim = options->watcher_fd >= 0 ? NameOfPreload() : ShimPath();
  const MessageChannel control(options->control_fd);
  const int log_fd = OpenLog(*options);
  for (const int fd : {options->control_fd, options->trace_fd, log_fd}) {
    fcntl(fd, F_SETFD, FD_CLOEXEC);
  }
  if (const auto entered = in_world ? ErrorOr<void>() : EnterSandbox(); !entered) {
    return Refuse(control, entered.error());
  }
  return options->purpose == "probe" ? Probe(*options, control) : Serve(*options, control, log_fd);
}

}  // namespace
}  // namespace targets
}  // namespace cmapsim

int main(int argc, char** argv) { return cmapsim::Main(argc, argv); }
