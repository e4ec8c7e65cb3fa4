#include "sim/cluster/init/real/real_nodes.h"

#include <fcntl.h>
#include <linux/capability.h>
#include <sched.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "sim/cluster/init/agents/agents.h"
#include "sim/cluster/init/cluster_state.h"
#include "sim/cluster/init/cluster_steps.h"
#include "sim/cluster/init/real/load_watch.h"
#include "sim/cluster/init/real/node_root.h"
#include "sim/cluster/init/real/router.h"
#include "sim/cluster/init/recorder.h"
#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"
#include "sim/core/process/process.h"
#include "sim/core/real_machine.h"
#include "sim/core/text.h"
#include "sim/world/corosync/configuration.h"
#include "sim/world/sandbox/sandbox.h"

namespace cmapsim {
inline namespace init {
namespace {

namespace fs = std::filesystem;

constexpr int kInboxFd = kLogFd;
constexpr int kNodeNamespaces = CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWIPC | CLONE_NEWUTS;
// The process that runs a command has this name, with its source and its index.
constexpr std::string_view kCommandName = "cmapsim:";

// The sandbox has one user, so pacemaker's is root. No name is looked up outside.
std::vector<PlannedFile> FilesOfSystem() {
  return {{"/etc/passwd", "root:x:0:0::/root:/bin/sh\nhacluster:x:0:0::/:/bin/false\n"},
          {"/etc/group", "root:x:0:\nhaclient:x:0:hacluster\n"},
          {"/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\n"},
          {"/etc/resolv.conf"},
          {"/etc/hosts", HostsOfCluster()}};
}

// Ends the run with a reason, which the outside reports instead of a verdict.
[[noreturn]] void GiveUp(const std::string& why) {
  if (TheEnd().reason[0] == '\0')
    ("--real-time: " + why).copy(TheEnd().reason.data(), TheEnd().reason.size() - 1);
  _exit(0);
}
template <typename Value>
Value RequireSuccess(ErrorOr<Value> result) {
  if (!result) GiveUp(result.error());
  return result.value();
}
template <>
void RequireSuccess(ErrorOr<void> result) {
  if (!result) GiveUp(result.error());
}
void RequireSuccess(bool has_worked, const char* what) {
  if (!has_worked) GiveUp(SystemError(what).value());
}

bool MapWorld(int fd) {
  void* const address = reinterpret_cast<void*>(kWorldAddress);
  return mmap(address, kWorldSize, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED_NOREPLACE, fd,
              0) == address;
}

// Capabilities count only inside the sandbox. With others than these, a command could change the
// mounts or the interface of its node, or end its process 1.
bool DropCapabilities() {
  uint32_t kept = 0;
  for (const int capability : {CAP_CHOWN, CAP_DAC_OVERRIDE, CAP_FOWNER, CAP_FSETID, CAP_KILL,
                               CAP_SETGID, CAP_SETUID, CAP_NET_BIND_SERVICE, CAP_NET_RAW})
    kept |= 1U << capability;
  for (int capability = 0; prctl(PR_CAPBSET_READ, capability) >= 0; ++capability) {
    if (!Has(kept, capability) && prctl(PR_CAPBSET_DROP, capability) != 0) return false;
  }
  __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, 2> sets = {{{kept, kept, 0}}};
  return syscall(SYS_capset, &header, sets.data()) == 0;
}

// The node's pid 1. It closes `ready` when the node can be used, and keeps the world's memory and
// the inbox open, so that agents can open them through /proc/1/fd.
[[noreturn]] void BecomeProcessOne(int node, int ready) {
  const char* const name = MachineAt(node).name.data();
  RequireSuccess(sethostname(name, std::strlen(name)) == 0, "sethostname");
  RequireSuccess(EnterNodeRoot());
  RequireSuccess(DropCapabilities(), "dropping capabilities");
  signal(SIGCHLD, SIG_IGN);  // Linux then reaps the orphans
  RequireSuccess(WriteAll(ready, "."), "write");
  close_range(3, kInboxFd - 1, 0);
  for (;;) pause();
}

PlannedCommand CommandInName(std::string_view name) {
  if (!name.starts_with(kCommandName)) return {};
  name.remove_prefix(kCommandName.size());
  const int source = ParseNumber<int>(TakeTo(name, ":")).value_or(0);
  return {.exists = true, .source = source, .index = ParseNumber<int>(name).value_or(0)};
}

class RealNodes final : public NodeBackend {
 public:
  explicit RealNodes(int own_node) : own_node_(own_node) {}

  void Start() {
    RequireSuccess(SealMachine());
    for (int node = 0; node < TheNodes().count; ++node) Add(node);
    router_ = RequireSuccess(StartRouter());
    // Install an empty handler, so that the end of a child interrupts the first process's wait.
    signal(SIGCHLD, [](int) {});
  }

  [[nodiscard]] Nanos Now() const override { return RealNow() - TheCluster().real_start; }
  void Record(std::string_view line) override {
    static_cast<void>(WriteAll(kInboxFd, line.substr(0, kLongestEvent)));
  }
  [[nodiscard]] int OwnNode() const override { return own_node_; }
  [[nodiscard]] PlannedCommand OwnCommand() const override { return CommandOf(getpid()); }
  void BeginCommand(const PlannedCommand& command) override {
    const std::string name = std::string(kCommandName) + std::to_string(command.source) + ":" +
                             std::to_string(command.index);
    prctl(PR_SET_NAME, name.c_str());
  }
  [[nodiscard]] PlannedCommand CommandOf(pid_t process) const override {
    PlannedCommand command = {};
    while (process > 1 && !command.exists) {
      const std::string status = ProcOf(process) + "/status";
      command = CommandInName(FieldOf(status, "Name:"));
      process = ParseNumber<pid_t>(FieldOf(status, "PPid:")).value_or(0);
    }
    return command;
  }
  [[nodiscard]] pid_t LastPid() const override {
    const std::string line = FirstLineOf("/proc/loadavg");
    return ParseNumber<pid_t>(line.substr(line.rfind(' ') + 1)).value_or(0);
  }

  void Enter(int node) override {
    own_node_ = node;
    RequireSuccess(setns(node == kInitNode ? own_mounts_ : At(node).handle, CLONE_NEWNS) == 0,
                   "setns");
  }
  [[nodiscard]] pid_t Fork(int node) override {
    FollowMachine(node);
    const pid_t pid = ForkInto(node);
    if (pid > 0 && At(node).is_stopped) kill(pid, SIGSTOP);
    return pid;
  }
  [[nodiscard]] std::vector<NodeProcess> Processes(int node) const override {
    const fs::path own_program = ReadLink("/proc/self/exe");
    std::vector<NodeProcess> processes;
    std::error_code error;
    for (const auto& entry : fs::directory_iterator("/proc", error)) {
      const auto pid = ParseNumber<pid_t>(entry.path().filename().native());
      if (!pid || ReadLink(entry.path() / "ns/net") != nodes_[static_cast<size_t>(node)].network ||
          ReadLink(entry.path() / "exe").filename() == own_program.filename())
        continue;
      NodeProcess& process = processes.emplace_back(NodeProcess{*pid, CommandOf(*pid), {}});
      FirstLineOf(entry.path() / "comm").copy(process.program.data(), process.program.size() - 1);
    }
    return processes;
  }
  void Kill(pid_t process) override {
    kill(process, SIGKILL);
    siginfo_t end = {};
    waitid(P_PID, static_cast<id_t>(process), &end, WEXITED | WNOWAIT);
  }
  void KillAll(int node) override {
    SignalAll(node, SIGKILL);
    At(node).is_stopped = false;
  }
  [[nodiscard]] bool TakeNewsOfChildren() override { return true; }
  [[nodiscard]] Nanos Spinning(int node, pid_t daemon, uint64_t /*idle_calls*/) override {
    At(node).daemon = daemon;
    return load_.Spinning(daemon);
  }
  void MakeDirectories(const std::string& path) override { MakeOwnDirectories(path); }
  void SyncDisk(bool /*loses_unsynced*/) override {}  // its files are in memory
  [[nodiscard]] const char* agent_program() const override { return kRealAgentProgram; }

  bool FollowMachine(int node) override {
    const Machine& machine = MachineAt(node);
    if (std::exchange(At(node).is_down, machine.down) != machine.down) SetInterface(node);
    const bool is_frozen = machine.frozen_until > Now();
    if (std::exchange(At(node).is_stopped, is_frozen) == is_frozen) return false;
    SignalAll(node, is_frozen ? SIGSTOP : SIGCONT);
    return !is_frozen;
  }
  [[nodiscard]] Nanos next_due() const override {
    Nanos next = kNever;
    for (int node = 0; node < std::ssize(nodes_); ++node) {
      if (nodes_[static_cast<size_t>(node)].is_stopped)
        next = std::min(next, MachineAt(node).frozen_until);
    }
    return next;
  }
  void Halt(int node) override {
    SignalAll(node, SIGSTOP);
    At(node).is_stopped = true;
  }

  // The judge learns of a delay before it gets the events that the delay may have caused.
  void Tick() override {
    RequireSuccess(kill(router_, 0) == 0, "the cluster's router process exited");
    const std::string events = ReadAll(inbox_).value_or("");
    std::vector<pid_t> watched = {router_, getpid()};
    for (const RealNode& node : nodes_) watched.push_back(node.daemon);
    if (const Nanos delay = load_.Delay(watched, Now()); delay >= kNotableDelay)
      AppendToTrace(FormatEvent({{last_event_}, ev::Delayed{delay}}));
    unread_ += events;
    const size_t whole = unread_.rfind('\n') + 1;
    // Keep times in order: a process can be overtaken between reading the clock and writing.
    for (std::string_view lines(unread_.data(), whole); !lines.empty();) {
      std::string_view line = TakeTo(lines, "\n");
      last_event_ = std::max(last_event_, ParseNumber<Nanos>(TakeTo(line, " ")).value_or(0));
      AppendToTrace(std::to_string(last_event_).append(" ").append(line).append("\n"));
    }
    unread_.erase(0, whole);
  }

 private:
  struct RealNode {
    int handle;        // a pidfd of its process 1
    fs::path network;  // the name of its network namespace
    pid_t daemon = 0;
    bool is_stopped = false;
    bool is_down = false;
  };

  RealNode& At(int node) { return nodes_.at(static_cast<size_t>(node)); }
  static fs::path ReadLink(const fs::path& path) {
    std::error_code error;
    return fs::read_symlink(path, error);
  }

  void Add(int node) {
    std::array<int, 2> ready = {};
    RequireSuccess(pipe2(ready.data(), O_CLOEXEC) == 0, "pipe");
    const auto pid = static_cast<pid_t>(
        syscall(SYS_clone, kNodeNamespaces | CLONE_NEWPID | SIGCHLD, 0, 0, 0, 0));
    RequireSuccess(pid >= 0, "creating a node's namespaces");
    if (pid == 0) BecomeProcessOne(node, ready[1]);
    close(ready[1]);
    if (ReadAll(ready[0]).value_or("").empty()) GiveUp("a node's init process exited");
    close(ready[0]);
    nodes_.push_back(
        {static_cast<int>(syscall(SYS_pidfd_open, pid, 0)), ReadLink(ProcOf(pid) + "/ns/net")});
    RequireSuccess(RunIp(CommandsToConnect(node, pid)));
    SetInterface(node);
  }

  void SetInterface(int node) {
    RequireSuccess(setns(At(node).handle, CLONE_NEWNET) == 0, "setns");
    RequireSuccess(RunIp(CommandsOfInterface(node, At(node).is_down)));
    RequireSuccess(setns(own_network_, CLONE_NEWNET) == 0, "setns");
  }

  pid_t ForkInto(int node) {
    RequireSuccess(setns(At(node).handle, CLONE_NEWPID) == 0, "setns");
    const pid_t pid = fork();
    RequireSuccess(pid >= 0, "fork");
    if (pid > 0) {
      RequireSuccess(setns(own_processes_, CLONE_NEWPID) == 0, "setns");
      return pid;
    }
    RequireSuccess(setns(At(node).handle, kNodeNamespaces) == 0 && DropCapabilities(),
                   "entering a node's namespaces");
    if (chdir(directory_.c_str()) != 0) RequireSuccess(chdir("/") == 0, "chdir");
    signal(SIGCHLD, SIG_DFL);
    own_node_ = node;
    return 0;
  }

  // A kill(-1) inside the node signals all its processes at once, except pid 1 and the sender.
  void SignalAll(int node, int number) {
    const pid_t sender = ForkInto(node);
    if (sender == 0) _exit(kill(-1, number));
    AwaitEnd(sender);
  }

  static int OpenInProcSelf(const std::string& name) {
    return open(("/proc/self/" + name).c_str(), O_RDONLY | O_CLOEXEC);
  }

  int own_node_;
  const fs::path directory_ = ReadLink("/proc/self/cwd");
  const int own_mounts_ = OpenInProcSelf("ns/mnt");
  const int own_network_ = OpenInProcSelf("ns/net");
  const int own_processes_ = OpenInProcSelf("ns/pid");
  const int inbox_ = OpenInProcSelf("fd/" + std::to_string(kInboxFd));
  std::vector<RealNode> nodes_;
  pid_t router_ = 0;
  LoadWatch load_;
  std::string unread_;  // an incomplete last line of the inbox
  Nanos last_event_ = 0;
};

// What the outside has written for the node, in a directory that the sandbox hides.
std::vector<PlannedFile> FilesOfNode(int node) {
  std::vector<PlannedFile> files = FilesOfSystem();
  const std::string root =
      "/dev/shm" + std::string(TheConfig().directory.view()) + "/" + std::to_string(node);
  for (const std::string path : {kConfigurationPath, "/etc/corosync/authkey"})
    files.push_back({path, RequireSuccess(ReadWhole(root + path))});
  return files;
}

}  // namespace

int RunRealCluster() {
  if (!MapWorld(kMemoryFd)) return 1;
  std::vector<std::vector<PlannedFile>> files(static_cast<size_t>(TheNodes().count));
  for (size_t node = 0; node < files.size(); ++node)
    files[node] = FilesOfNode(static_cast<int>(node));
  RequireSuccess(EnterSandbox(SandboxPurpose::kCluster));
  // Close the caller's descriptors, so that none of them leads out of the sandbox.
  close_range(0, kInboxFd, 0);
  close_range(kMemoryFd + 1, ~0U, 0);
  for (int fd = 0; fd <= STDERR_FILENO; ++fd)
    RequireSuccess(open("/dev/null", O_RDWR) == fd, "/dev/null");
  const int inbox = memfd_create("cmapsim-inbox", MFD_CLOEXEC);
  RequireSuccess(fcntl(inbox, F_SETFL, O_APPEND) == 0 &&
                     dup3(inbox, kInboxFd, O_CLOEXEC) == kInboxFd &&
                     fcntl(kMemoryFd, F_SETFD, FD_CLOEXEC) == 0,
                 "creating an in-memory file");
  RealNodes nodes(kInitNode);
  UseBackend(nodes);
  nodes.Start();
  for (const Node& node : AllNodes()) {
    for (const PlannedFile& file : files[static_cast<size_t>(node.index())])
      RequireSuccess(node.Put(file), file.path.c_str());
  }
  TheCluster().real_start = RealNow();
  Note(kNoNode, ev::RealTime());
  return RunClusterSteps();
}

int RunRealAgent(std::span<char* const> words) {
  const auto open_of_node = [](int fd, int flags) {
    return open(("/proc/1/fd/" + std::to_string(fd)).c_str(), flags | O_CLOEXEC);
  };
  std::array<char, HOST_NAME_MAX + 1> name = {};
  if (!MapWorld(open_of_node(kMemoryFd, O_RDWR)) || gethostname(name.data(), name.size()) != 0 ||
      dup3(open_of_node(kInboxFd, O_WRONLY | O_APPEND), kInboxFd, O_CLOEXEC) < 0)
    return 1;
  RealNodes nodes(MachineNamed(name.data()));
  UseBackend(nodes);
  return RunAgent(words);
}

}  // namespace init
}  // namespace cmapsim
