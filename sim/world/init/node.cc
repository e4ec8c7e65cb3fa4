#include "sim/world/init/node.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>

#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/world/corosync/build_environment.h"
#include "sim/world/corosync/configuration.h"
#include "sim/world/init/service/corosync_state.h"
#include "sim/world/init/simulated_nodes.h"
#include "sim/world/init/virtual_time.h"

namespace cmapsim {
inline namespace init {
namespace {

std::vector<std::string> VariablesOfDaemon(const CorosyncStart& start) {
  std::vector<std::string> variables = VariablesOfBuild(start.libraries, BuildUser::kDaemon);
  variables.push_back("PATH=" + std::string(kPathOfSystemd));
  if (!start.shim.empty()) {
    variables.insert(variables.end(),
                     {"LD_PRELOAD=" + start.shim, std::string(kServesWorld) + "=1"});
  } else if (!start.coverage_directory.empty()) {
    variables.insert(variables.end(), {"LD_PRELOAD=" + start.coverage_library,
                                       "GCOV_PREFIX=" + start.coverage_directory});
  }
  return variables;
}

// Keeps the hard limit, so that LiftMemoryLimitForSanitizer can raise the soft one again.
void LowerSoftLimit(int resource, rlim_t most) {
  rlimit limit = {};
  getrlimit(resource, &limit);
  limit.rlim_cur = std::min(limit.rlim_cur, most);
  setrlimit(resource, &limit);
}

void LimitMemory() {
  if (TheConfig().data_limit == 0) return;
  LowerSoftLimit(RLIMIT_DATA, TheConfig().data_limit);
  // Thread stacks count as data, and the stack limit is their default size.
  constexpr rlim_t kDefaultStackLimit = rlim_t{8} << 20;
  LowerSoftLimit(RLIMIT_STACK, kDefaultStackLimit);
}

[[noreturn]] void BecomeDaemon(const CorosyncStart& start) {
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  // A cluster's daemons share a session: with autogroups, Linux switches slowly between sessions.
  TheNodes().count > 1 ? setpgid(0, 0) : setsid();
  dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
  dup2(start.log, STDOUT_FILENO);
  dup2(start.log, STDERR_FILENO);
  close_range(3, ~0U, 0);
  if (start.limits_memory) LimitMemory();
  ExecuteDaemon(start.daemon, kConfigurationPath, Pointers(VariablesOfDaemon(start)).data());
  std::fprintf(stderr, "%s: %s\n", start.daemon.c_str(), std::strerror(errno));
  _exit(127);
}

// Skips the mount points inside `mount`: the caller handles each mount separately.
void EmptyMount(const Mount& mount) {
  namespace fs = std::filesystem;
  std::error_code error;
  for (const fs::path& path :
       std::vector<fs::path>(fs::directory_iterator(mount.path.view(), error), {})) {
    const auto is_it = [&](const Mount& other) { return other.path.view() == path.native(); };
    if (std::ranges::none_of(TheConfig().mounts, is_it)) fs::remove_all(path, error);
  }
}

}  // namespace

OnNode::OnNode(int node) : before_(Backend().OwnNode()) { Backend().Enter(node); }

OnNode::~OnNode() { Backend().Enter(before_); }

void Node::PowerOn() {
  if (std::exchange(has_power_, true)) return;
  TheNetwork().nodes[static_cast<size_t>(index_)].off = false;
  TheNetwork().changed = true;
  Boot& boot = TheClock().boots[static_cast<size_t>(index_)];
  boot = {.restarts = boot.restarts + 1, .at = WorldTime()};
}

pid_t Node::Fork() {
  PowerOn();
  return Backend().Fork(index_);
}

void Node::StartCorosync(const CorosyncStart& start) {
  if (std::exchange(has_started_, true)) machine().head_start = 0;
  const pid_t pid = Fork();
  if (pid == 0) BecomeDaemon(start);
  corosync_.Adopt(pid);
  has_coverage_ = !start.coverage_directory.empty();
}

// The other processes end first, so that none of them sees the daemon go.
void Node::SaveCoverage() {
  for (const Thread* const thread : ThreadsOn(index_)) {
    if (thread->state == State::kFree || thread->process == corosync_.pid()) continue;
    kill(thread->process, SIGKILL);
  }
  machine().frozen_until = 0;
  kill(corosync_.pid(), SIGPWR);
  corosync_.Apply(ServiceAction::kContinue);
  const Nanos deadline = Now() + kSecond;
  while (!corosync_.Await(WNOHANG) && Now() < deadline) Sleep(100 * kMicrosecond);
}

void Node::PowerOff(bool loses_unsynced) {
  if (std::exchange(has_power_, false)) {
    NodeOnNetwork& on_network = TheNetwork().nodes[static_cast<size_t>(index_)];
    on_network.off = on_network.lost_power = TheNetwork().changed = true;
  }
  if (has_coverage_ && corosync_.running()) SaveCoverage();
  corosync_.Apply(ServiceAction::kKill);
  Backend().KillAll(index_);
  machine().frozen_until = 0;
  DevicesAt(index_).watchdog = {};
  DevicesAt(index_).halt = ShutdownRequest::kNone;
  const OnNode here(index_);
  for (const Mount& mount : TheConfig().mounts) {
    if (mount.kind == Mount::kVolatile) EmptyMount(mount);
  }
  Backend().SyncDisk(loses_unsynced);
}

void Node::WriteBack() const {
  const OnNode here(index_);
  Backend().SyncDisk(/*loses_unsynced=*/false);
}

bool Node::Put(const PlannedFile& file) const {
  const OnNode here(index_);
  Backend().MakeDirectories(std::filesystem::path(file.path).parent_path());
  unlink(file.path.c_str());  // the machine's file may be a link, or unreadable to the caller
  const int fd = open(file.path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, file.mode);
  if (fd < 0) return false;
  const bool written = WriteAll(fd, file.content) && fchmod(fd, file.mode) == 0;
  close(fd);
  return written;
}

void Node::FreezeUntil(Nanos instant) const {
  machine().frozen_until = std::max(machine().frozen_until, instant);
  Backend().FollowMachine(index_);
}

void Node::Install(const std::string& configuration) const {
  const OnNode here(index_);
  CallKernel(kMakeDirectories);
  std::ofstream(std::filesystem::path(kConfigurationPath).replace_filename("authkey")) << AuthKey();
  Configure(configuration);
}

std::string Node::Configuration() const {
  const OnNode here(index_);
  return ReadWhole(kConfigurationPath).value_or("");
}

void Node::Configure(const std::string& text) const {
  const OnNode here(index_);
  std::ofstream(kConfigurationPath) << text;
  // Sync the file, because the judges assume that it survives `unsynced: lost`.
  const int fd = open(kConfigurationPath, O_RDONLY | O_CLOEXEC);
  fsync(fd);
  close(fd);
}

bool Node::HasFile(const std::string& path) const {
  const OnNode here(index_);
  return access(path.c_str(), F_OK) == 0;
}

std::deque<Node> AllNodes() {
  std::deque<Node> nodes;
  for (int i = 0; i < TheNodes().count; ++i) nodes.emplace_back(i);
  return nodes;
}

Node* NodeOfCorosync(std::deque<Node>& nodes, pid_t child, int status) {
  for (Node& node : nodes) {
    if (node.corosync().Take(child, status)) return &node;
  }
  return nullptr;
}

}  // namespace init
}  // namespace cmapsim
