// The process of a service on a real machine. It can be killed, stopped and brought back as a plan
// says. Clients then see a real process vanish or stand still.
//
//   ServiceProcess service({.name = "cmap"});
//   if (auto started = service.Start(); !started) return FailWith(started.error());
//   service.Ask("D");                 // a command (server.h); its answer comes over fd()
//   service.Kill(); service.Start();  // with its initial keys
//
// The process that uses this class must have one thread only. When it ends, the service ends too.
#pragma once

#include <sys/types.h>

#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "sim/service/server/server.h"

namespace cmapsim::server {

class ServiceProcess {
 public:
  explicit ServiceProcess(ServerOptions options);
  ~ServiceProcess();
  ServiceProcess(const ServiceProcess&) = delete;
  ServiceProcess& operator=(const ServiceProcess&) = delete;

  // Returns when clients can connect. Does nothing if the service already runs.
  [[nodiscard]] tl::expected<void, std::string> Start();
  void Kill();
  void Stop();
  void Continue();
  // Lets the service remove its files, and waits for its end.
  void End();

  [[nodiscard]] bool alive() const { return pid_ > 0; }
  [[nodiscard]] bool stopped() const { return stopped_; }
  [[nodiscard]] PersistentCounters& state() const { return *state_; }
  // The next process is the first of a new plan, with this transport and seed.
  void Reconfigure(Transport transport, uint64_t seed) {
    options_.transport = transport;
    options_.seed = seed;
    ended_ns_.reset();
    if (state_->cluster.has_model_run()) state_->cluster = {};
  }
  // Arms a fault for processes that start later. A running one must get a command.
  void Arm(const Fault& fault);
  [[nodiscard]] const std::vector<ArmedFault>& faults() const { return options_.faults; }

  // Processes that start later find the corosync.conf that this reload has left.
  void RememberReload(const Step& reload) { options_.reloads.push_back(reload); }

  // Processes that start later begin with these.
  [[nodiscard]] model::OtherNodes& other_nodes() { return options_.others; }

  void Ask(std::string_view command);
  [[nodiscard]] int fd() const { return link_; }  // -1: there is no process
  // The answer to the oldest question, or nothing if it is not complete yet.
  [[nodiscard]] std::optional<std::string> TakeAnswer();

  // Call this after a SIGCHLD.
  enum class Change { kNone, kStopped, kKilled, kFailed };
  [[nodiscard]] Change PollChange();

 private:
  void ClearProcessState();

  ServerOptions options_;
  PersistentCounters* state_;
  pid_t pid_ = -1;
  bool stopped_ = false;
  std::optional<Nanos> ended_ns_;  // of the last process
  int link_ = -1;
  std::string received_;
  std::vector<pid_t> killed_;  // their files in /dev/shm still exist
};

}  // namespace cmapsim::server
