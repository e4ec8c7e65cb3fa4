// Controls the user's interactive gdb. It stays through all runs, and so keeps its breakpoints.
//
// gdb reads scripts from files in memory. Its command `rewind` writes a line to a socket, and waits
// for the answer.
#pragma once

#include <signal.h>
#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>

#include "conformance/search/findings/call_frames.h"
#include "sim/core/error_or.h"
#include "sim/core/machine/memory_file.h"

namespace cmapsim {
inline namespace tools {

// The process that gdb is to attach to, and what gdb needs to show the right thread and frame.
struct GdbTarget {
  pid_t pid = 0;
  std::string program;
  std::string function = {};  // that it is about to call: gdb goes on to there
  std::string library = {};   // on the virtual host: its innermost frame is shown
  // Of a world. A target without them runs until it gets a signal.
  std::string kernel = {};
  std::string preload = {};
  int preload_fd = -1;
  uint64_t registers = 0;    // ProcessView::Registers::address of the thread to show
  CallStack stack = {};      // of that thread
  bool gets_signal = false;  // as soon as it goes on
};

class GdbProcess {
 public:
  GdbProcess() = default;
  ~GdbProcess();
  GdbProcess(const GdbProcess&) = delete;
  GdbProcess& operator=(const GdbProcess&) = delete;

  [[nodiscard]] static ErrorOr<void> CheckInstalled();

  // Starts gdb, or ends its wait after AcceptRewind. Returns when it has attached.
  [[nodiscard]] ErrorOr<void> Attach(const GdbTarget& target);
  // The arguments of a `rewind`, which waits for one of the next two calls.
  [[nodiscard]] std::optional<std::string> ReceiveRewind(int timeout_ms);
  void RefuseRewind();
  // gdb kills its process, and waits for Attach or AbandonRewind.
  void AcceptRewind();
  void AbandonRewind();

  [[nodiscard]] bool runs() const { return pid_ > 0; }

 private:
  [[nodiscard]] ErrorOr<void> Start(const GdbTarget& target);
  [[nodiscard]] std::optional<std::string> Receive(int timeout_ms);
  void Send(const MemoryFile& file, const std::string& script) const;

  pid_t pid_ = -1;
  int socket_ = -1;
  struct sigaction interrupt_ = {};  // this process's own, while Ctrl-C is gdb's
  std::string program_;
  MemoryFile setup_{"cmapsim-gdb-setup"};
  MemoryFile attach_{"cmapsim-gdb-attach"};
  MemoryFile answer_{"cmapsim-gdb-answer"};
};

}  // namespace tools
}  // namespace cmapsim
