// Answers the calls that a call filter (call_filter.h) holds up. It lets them pass unless they
// would reach a real corosync, and keeps a record.
//
//   Supervisor supervisor;
//   supervisor.Adopt(listener);                    // of a program that is about to be executed
//   while (...) {                                   // poll(2): supervisor.listener() is readable
//     supervisor.Serve();
//   }
//   supervisor.Release();                          // the run is over; the record stays
//
// It refuses a call if it cannot read the arguments. To read the memory of the processes, it must
// be their ancestor or have CAP_SYS_PTRACE. Only one thread may use it.
#pragma once

#include <linux/seccomp.h>
#include <sys/types.h>

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/world/sandbox/isolation/record.h"

namespace cmapsim {
inline namespace sandbox {

class Supervisor {
 public:
  // `serves`: returns whether the programs have a CMAP service of their own. If `start` is set, it
  // starts the service first.
  explicit Supervisor(std::function<bool(bool start)> serves);
  ~Supervisor() { Release(); }
  Supervisor(const Supervisor&) = delete;
  Supervisor& operator=(const Supervisor&) = delete;

  // Takes over the listener and begins a new record.
  void Adopt(int listener);
  void Release();
  [[nodiscard]] int listener() const { return listener_; }

  // Answers one call. Waits if there is none, so poll first. Returns false if there will be no more
  // calls.
  bool Serve();

  [[nodiscard]] const IsolationRecord& record() const { return record_; }

 private:
  struct Answer {
    int error = 0;  // 0: the call passes
    std::optional<RefusedAction> why = {};
    std::string what = {};
    bool done = false;  // the supervisor has carried out the call, so the kernel does not
  };

  [[nodiscard]] Answer Decide(const seccomp_notif& call);
  [[nodiscard]] Answer DecideAddress(pid_t process, uint64_t address, uint64_t size);
  [[nodiscard]] Answer DecideMessages(pid_t process, uint64_t messages, uint64_t count,
                                      size_t stride);
  [[nodiscard]] Answer DecideFile(pid_t process, int directory, uint64_t path, bool follow);
  [[nodiscard]] Answer DecideExec(pid_t process, int directory, uint64_t path, bool empty_path);
  [[nodiscard]] static Answer DecideSignal(pid_t process, pid_t target, int signal);

  std::function<bool(bool start)> serves_;
  int listener_ = -1;
  std::string shm_;  // /dev/shm without symbolic links
  std::vector<std::byte> request_;
  std::vector<std::byte> response_;
  IsolationRecord record_;
};

}  // namespace sandbox
}  // namespace cmapsim
