// Runs one program many times. The program starts once, and forks for each run
// (sim/program/snapshot/run_server.h).
//
//   auto isolation = Isolation::Enter();                   // while the command has one thread
//   ServedProgram program(options, std::move(*isolation));
//   const auto outcome = program.Run(plan);
//   program.Close();                                       // what it started on the host
//
// Each run has bounds for processor time, sleep without an interposed call, memory, and output. A
// program that cannot be forked is started again for each run. Then `can_fork` returns false.
//
// With `begin` the program forks where it first enters that function. Then all plans must be equal
// except for faults and horizon. The trace of a run is empty if a fault would have struck before
// that point.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/programs/outcome.h"
#include "conformance/targets/memory_file.h"
#include "sim/core/error_or.h"
#include "sim/program/snapshot/run_server.h"
#include "tools/commands/isolation/isolation.h"
#include "tools/commands/program/program_process.h"
#include "tools/commands/search/written_files.h"

namespace cmapsim::inline client {
struct SharedState;
}  // namespace cmapsim::client

namespace cmapsim::inline tools {

// The error of a program that never enters the function at which it should fork.
inline constexpr std::string_view kNeverThere = "it never comes there";

// The error for a program that starts other processes, or replaces itself.
inline constexpr std::string_view kHasChildren = "it starts other processes";

struct ServedBounds {
  int64_t cpu_seconds = 2;
  int64_t sleep_seconds = 10;       // without an interposed call
  int64_t real_seconds = 60;        // for a run that does not end
  int64_t output_bytes = 16 << 20;  // in each file that it writes
  int64_t memory_bytes = int64_t{2} << 30;
};

class ServedProgram : public ProgramRunner {
 public:
  ServedProgram(ProgramOptions options, std::unique_ptr<Isolation> isolation,
                const ServedBounds& bounds = {}, std::string begin = {});
  ~ServedProgram() override;

  [[nodiscard]] ErrorOr<ProgramOutcome> Run(const Plan& plan) override;
  [[nodiscard]] ErrorOr<ProgramOutcome> RunAfresh(const Plan& plan) override;
  [[nodiscard]] bool StartAfresh() override;
  // The next RunAfresh fails with kHasChildren if the program has any.
  void SeekChildren() { seeks_children_ = true; }
  // Whether the program has one thread before main.
  [[nodiscard]] bool can_fork() const { return can_fork_; }
  // The number of processes of its forked runs. One process can serve many runs.
  [[nodiscard]] int processes() const { return processes_; }
  // Ends the server. Returns sentences for the user.
  std::vector<std::string> Close();

 private:
  struct Ended {
    int status = 0;
    std::string stopped;  // the ending of a run that reached a bound
  };
  [[nodiscard]] ErrorOr<void> Start();
  // Waits until the server is ready to fork, and returns its message.
  [[nodiscard]] ErrorOr<RunServerReply> HearReady(int link);
  [[nodiscard]] bool Prepare(const Plan& plan);
  [[nodiscard]] ErrorOr<Ended> Await();
  // Whether the run ends within `timeout_ms`.
  [[nodiscard]] ErrorOr<bool> Ends(Ended& ended, int timeout_ms);
  [[nodiscard]] std::string GoneWhy(const IsolatedEnd& end) const;
  void KillRun();
  void CloseLink();

  ProgramOptions options_;
  std::unique_ptr<Isolation> isolation_;
  ServedBounds bounds_;
  std::string begin_;
  MemoryFile trace_{"cmapsim-trace"};
  MemoryFile plan_{"cmapsim-plan"};
  MemoryFile notes_{"cmapsim-notes"};
  MemoryFile output_{"cmapsim-output"};
  MemoryFile errors_{"cmapsim-errors"};
  char* mapping_ = nullptr;
  int control_ = -1;
  int orders_ = -1;
  uint32_t run_ = 0;  // the number of the last run
  pid_t server_ = -1;
  int32_t process_ = 0;  // of the last run
  int processes_ = 0;
  bool can_fork_ = true;
  bool may_fork_ = true;
  bool seeks_children_ = false;
  bool forks_ = true;  // the server that runs
  std::vector<std::string> told_;
  uint64_t started_ = 0;  // processes on the real host, by the last server
  WrittenFiles files_;
};

}  // namespace cmapsim::tools
