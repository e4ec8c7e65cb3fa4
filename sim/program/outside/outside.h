// Brings to a program what comes from outside the virtual host: the ends of real processes that it
// has started, and data at real descriptors.
//
//   outside.AddChild(pid);                    // after fork(2)
//   outside.Await(kSecond, false);            // for what tasks wait for (RealEnds in tasks.h)
//
// If no task can go on and virtual time would move, the host first waits here in real time
// (RealProcesses::Await). It waits as long as the virtual wait would take. What comes meanwhile
// comes at the virtual instant at which the program began to wait. So a child that ends in time
// ends at the same instant in every run.
//
// The host does not wait for things that can bring nothing. These are a pipe whose other end only
// this process has, a socket without a peer outside, and children that wait without end
// (idle_processes.h). So a daemon with a helper does not slow virtual time down to real time.
#pragma once

#include <poll.h>
#include <sys/stat.h>
#include <sys/types.h>

#include <atomic>
#include <csignal>
#include <cstdint>
#include <optional>
#include <vector>

#include "sim/client/worker_protocol.h"
#include "sim/core/time.h"
#include "sim/host/files/descriptors.h"
#include "sim/host/tasks/tasks.h"

namespace cmapsim::inline program {

class SharedMap;

class Outside {
 public:
  struct End {
    pid_t pid;
    std::optional<siginfo_t> info;  // nothing if the kernel has dropped it (SIGCHLD ignored)
  };

  Outside(Descriptors& descriptors, const Tasks& tasks, const SharedMap& map, SharedState* shared)
      : descriptors_(descriptors), tasks_(tasks), map_(map), shared_(shared) {}

  // Call this if standard input is the plan's pipe, which has no other writer.
  void NotePlanInput(int fd);

  void AddChild(pid_t pid);
  // Call this when client code has waited for the child. Returns whether its end was told before.
  bool ForgetChild(pid_t pid);

  [[nodiscard]] bool HasChildren() const { return living_ > 0; }
  template <typename Fn>
  void ForEachChild(Fn fn) const {
    for (const Child& child : children_) {
      if (!child.ended) fn(child.pid);
    }
  }

  // Notes that there are processes that may outlive their parent, such as children of children.
  void NoteOthers() { others_run_ = others_began_ = true; }
  // Whether there ever was a process that the program has started.
  [[nodiscard]] bool OthersBegan() const { return others_began_; }

  // Whether Await has anything to wait for. Call this before it.
  [[nodiscard]] bool Concerns();
  // Waits until an event may have come, and returns true. Returns false after this time, or if
  // nothing can come. `signals_matter`: it makes a difference to some task that a child ends or
  // sends a signal.
  [[nodiscard]] bool Await(Nanos longest_ns, bool signals_matter) {
    const bool may_have_come = Wait(longest_ns, signals_matter);
    looks_ += may_have_come ? 1 : 0;
    return may_have_come;
  }
  // Whether data came at a descriptor during the last Await.
  [[nodiscard]] bool DataCame() const { return data_came_; }
  // The next child that has ended and was not told yet.
  [[nodiscard]] std::optional<End> TakeEnd();
  // Takes the signals that other processes have sent: bit n-1 for signal n.
  [[nodiscard]] uint64_t TakeSignals();
  // The information of the last such signal.
  [[nodiscard]] static const siginfo_t& InfoOf(int signal);
  // Installs a real handler, so that such a signal is noticed.
  static void CatchSignal(int signal);
  // How often Await has returned true.
  [[nodiscard]] uint64_t looks() const { return looks_; }

  // Call this when virtual time moves. Returns the part of the time that was not waited for in real
  // time.
  [[nodiscard]] Nanos Pay(Nanos duration_ns);

 private:
  struct Child {
    pid_t pid;
    int pidfd;  // -1: the kernel has none, and the child is polled
    bool ended = false;
    bool told = false;
  };

  static void OnSignal(int signal, siginfo_t* info, void* context);
  [[nodiscard]] bool Wait(Nanos longest_ns, bool signals_matter);
  void NoteEnds();
  [[nodiscard]] bool MayCome(Nanos longest_ns, bool signals_matter);
  [[nodiscard]] bool CanBring(int fd) const;
  [[nodiscard]] bool HoldsOtherEnd(const struct stat& pipe, int mode) const;

  Descriptors& descriptors_;
  const Tasks& tasks_;
  const SharedMap& map_;
  SharedState* shared_;
  std::optional<struct stat> plan_input_;
  std::vector<Child> children_;
  int living_ = 0;
  int untold_ = 0;  // have ended, and this was not told yet
  bool others_run_ = false;
  bool others_began_ = false;
  std::vector<struct pollfd> entries_;
  std::vector<int> client_fds_;  // the program's among them, and those that its epolls watch
  bool others_ = false;          // some entry can get data from others than children
  bool again_ = false;
  bool looked_ = false;  // since nothing could come any more
  size_t watched_ = 0;   // entries that are the program's descriptors
  bool data_came_ = false;
  Nanos waited_ns_ = 0;  // in vain, since something came or time moved
  Nanos slice_ns_ = 0;   // length of the next real wait; grows while nothing comes
  uint64_t looks_ = 0;
  static std::atomic<uint64_t> signals_came_;
};

}  // namespace cmapsim::program
