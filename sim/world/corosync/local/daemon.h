// Starts, kills, stops and continues a real corosync with one node on the loopback. Use it inside a
// sandbox (sim/world/sandbox/sandbox.h). Each sandbox can have one daemon, because the socket names
// belong to the network namespace.
//
//   Daemon daemon({.binary = "/usr/sbin/corosync"});
//   if (auto started = daemon.Start(); !started) return started.error(); // with its last log lines
//   ...                       // clients connect
//   daemon.Kill();            // they see it gone
//   daemon.Start();           // it is back, with its initial keys
//
// If a build refuses to run without encryption, it gets a key and a cipher. The first start in a
// process finds this out. The lock file is in a private directory, whatever the daemon's prefix
// (daemon_places.h).
//
// With `command`, it runs any other service that listens as `cmap`. The shell runs the command in a
// process group of its own, so that its children are stopped and killed with it. CMAPSIM_TRANSPORT
// tells the command which transport of libqb to use: "shm" or "socket". A service that has only one
// transport can ignore the variable.
//
// Start returns when the daemon accepts clients. The destructor kills the daemon. If this process
// is killed, the kernel kills the daemon.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <optional>
#include <string>

#include "sim/core/error_or.h"
#include "sim/core/machine/memory_file.h"
#include "sim/plan/plan.h"
#include "sim/world/corosync/daemon_process.h"
#include "sim/world/corosync/local/service_orders.h"

namespace cmapsim {
inline namespace corosync {

struct DaemonOptions {
  std::string binary = "/usr/sbin/corosync";
  // A shell command that starts a service in corosync's place. Empty: none.
  std::string command = {};
  // The libraries that belong to it, for LD_LIBRARY_PATH. Empty: the system's.
  std::string library_dir = {};
  Transport transport = Transport::kShm;
  // The shim to preload. It carries out faults of the service (service_shim.h). Empty: none.
  std::string shim = {};
  // Start makes this directory for the configuration and corosync's state.
  std::string directory = "/run/cmapsim";
  // The daemon appends its log to this file. Empty: corosync.log in `directory`.
  std::string log_path = {};
  // Added to corosync.conf as it is.
  std::string configuration_appendix = {};
  // This process is in a world (sim/world/init/persistent/persistent_world.h), which has the lock
  // file.
  bool in_world = false;
  // Ten times as long as a start took on a busy machine.
  std::chrono::milliseconds ready_timeout{100'000};
};

class Daemon {
 public:
  explicit Daemon(DaemonOptions options);
  ~Daemon();
  Daemon(const Daemon&) = delete;
  Daemon& operator=(const Daemon&) = delete;

  // Starts the daemon unless it runs, and waits until it accepts clients.
  [[nodiscard]] ErrorOr<void> Start();
  // Waits until the daemon accepts clients, for example after Continue.
  [[nodiscard]] ErrorOr<void> WaitUntilReady();
  // Without knet, corosync gets the transport udpu. A change kills the daemon.
  void UseKnet(bool uses_knet);
  // Sends SIGTERM, and waits for the daemon to end; ended_by() then says how. Returns false if it
  // had to be killed, because it was still running after 30 seconds. A script that has started the
  // daemon gets no signal, and its exit status is used as the daemon's.
  [[nodiscard]] bool ShutDown();
  void Kill();      // SIGKILL; it is gone when this returns
  void Stop();      // SIGSTOP; it stands still when this returns
  void Continue();  // SIGCONT

  // The orders for the shim. Null: the daemon has no shim.
  [[nodiscard]] ServiceOrders* orders() const { return orders_; }

  // Also notices if the daemon has ended by itself. ended_by() then says how, for example "signal
  // SIGSEGV".
  [[nodiscard]] bool running();
  [[nodiscard]] bool stopped() const { return stopped_; }
  [[nodiscard]] const std::string& ended_by() const { return ended_by_; }
  // The name of its directory in /proc. It differs from the process id if /proc belongs to an outer
  // namespace.
  [[nodiscard]] pid_t proc_id() const { return proc_id_; }

  // Removes the files that earlier daemons left in /dev/shm. Do not call this while their clients
  // may still use the files.
  void RemoveLeftovers() const;
  // The end of what the last start wrote to the log.
  [[nodiscard]] std::string LastLogLines(size_t count = 12) const;

 private:
  [[nodiscard]] std::string Configuration() const;
  [[nodiscard]] ErrorOr<void> WriteFile(const char* name, const std::string& text) const;
  [[nodiscard]] ErrorOr<void> StartOnce();
  [[nodiscard]] bool RefusesCrypto() const;
  [[nodiscard]] bool IsCorosync() const { return options_.command.empty(); }
  [[nodiscard]] std::string name() const { return IsCorosync() ? "corosync" : "the service"; }
  [[nodiscard]] ErrorOr<void> StartService();
  [[nodiscard]] bool HasDescendants() const {
    return !IsCorosync() || process_.listener() != process_.pid();
  }
  void NoteListener(pid_t listener);
  void NoteEnd();
  void PreloadShim() const;
  [[nodiscard]] ErrorOr<void> Launch();
  [[noreturn]] void RunDaemon(int failure_pipe, int log) const;
  [[nodiscard]] std::string WithLog(const std::string& what) const;

  DaemonOptions options_;
  std::string lock_directory_;
  size_t crypto_ = 0;  // see kCryptos
  DaemonProcess process_;
  pid_t proc_id_ = -1;
  bool uses_knet_ = true;
  bool has_started_ = false;
  bool stopped_ = false;
  std::string ended_by_;
  off_t log_start_ = 0;
  std::optional<MemoryFile> orders_file_;
  ServiceOrders* orders_ = nullptr;
};

}  // namespace corosync
}  // namespace cmapsim
