#include "sim/world/corosync/local/service_command.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <thread>

#include "sim/core/process/proc.h"
#include "sim/world/corosync/handshake.h"

namespace cmapsim {
inline namespace corosync {
namespace {

void WaitABit() { std::this_thread::sleep_for(std::chrono::milliseconds(1)); }

}  // namespace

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
  // The sandbox's first process reaps the group's processes, so kill fails once all are gone.
  while (kill(-leader, SIGKILL) == 0) WaitABit();
}

void AwaitStopped(pid_t proc_id) {
  for (;;) {
    const std::string state = FieldOf(ProcOf(proc_id) + "/status", "State:");
    if (state.empty() || state.find_first_of("TZX") != std::string::npos) return;
    WaitABit();
  }
}

}  // namespace corosync
}  // namespace cmapsim
