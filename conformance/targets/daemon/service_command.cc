#include "conformance/targets/daemon/service_command.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

#include <charconv>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <system_error>
#include <thread>

#include "conformance/targets/daemon/handshake.h"
#include "conformance/targets/daemon/sandbox.h"
#include "sim/core/process/proc.h"

namespace cmapsim::inline targets {
namespace {

namespace fs = std::filesystem;

void WaitABit() { std::this_thread::sleep_for(std::chrono::milliseconds(1)); }

// The last number of "NSpid:  4711  12" is the id in the process's own namespace.
bool IsCalled(const fs::path& process, pid_t pid) {
  const std::string ids = FieldOf(process / "status", "NSpid:");
  return ids.substr(ids.find_last_of(" \t") + 1) == std::to_string(pid);
}

}  // namespace

// /proc may belong to an outer namespace, where the process has another id.
pid_t ProcIdOf(pid_t pid) {
  std::error_code error;
  const fs::path own = fs::read_symlink("/proc/self/ns/pid", error);
  for (const auto& entry : fs::directory_iterator("/proc", error)) {
    const std::string name = entry.path().filename().string();
    pid_t number = -1;
    std::from_chars(name.data(), name.data() + name.size(), number);
    if (number <= 0 || !IsCalled(entry.path(), pid)) continue;
    std::error_code gone;
    if (fs::read_symlink(entry.path() / "ns/pid", gone) == own) return number;
  }
  return -1;
}

void ExecuteServiceCommand(const std::string& command, Transport transport) {
  setpgid(0, 0);
  setenv(kTransportVariable, std::string(TransportName(transport)).c_str(), 1);
  const int nothing = open("/dev/null", O_RDONLY);
  dup2(nothing, STDIN_FILENO);
  execl("/bin/sh", "sh", "-c", command.c_str(), nullptr);
}

pid_t ListenerPid() {
  const int fd = ConnectTo("cmap");
  if (fd < 0) return -1;
  ucred listener = {};
  socklen_t size = sizeof listener;
  const int known = getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &listener, &size);
  close(fd);
  return known == 0 ? listener.pid : -1;
}

void EndGroupOf(pid_t leader) {
  // The sandbox's first process reaps them, so kill fails once all are gone.
  while (kill(-leader, SIGKILL) == 0) WaitABit();
}

void AwaitStopped(pid_t proc_id) {
  for (;;) {
    const std::string state = FieldOf(ProcOf(proc_id) + "/status", "State:");
    if (state.empty() || state.find_first_of("TZX") != std::string::npos) return;
    WaitABit();
  }
}

}  // namespace cmapsim::targets
