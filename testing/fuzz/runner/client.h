// What the fuzzer runs: a fuzz target whose memory lasts (target/target_client.cc), or a program of
// cmapsim-cc, which is a fresh process for each input (program/program_client.cc).
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "testing/fuzz/search/running_input.h"

namespace cmapsim {
inline namespace fuzz {

class Client {
 public:
  virtual ~Client() = default;

  // Adds what the virtual host must tell this client.
  virtual void AddHooks(FuzzHooks& /*hooks*/) const {}
  // The next inputs are for this target.
  virtual void Prepare(const FuzzTarget& /*target*/) {}
  // How many threads it keeps between inputs.
  [[nodiscard]] virtual size_t CountThreads() const { return 0; }

  // For each input, in this order. Run is left by longjmp if the virtual host ends the run.
  virtual void BeginInput(RunningInput& input) = 0;
  virtual void SetUp(VirtualHost& /*host*/) {}  // its run has begun, and no step has happened
  virtual void Run(RunningInput& input) = 0;
  virtual void BeforeExit() {}  // it exits or dies of a signal, and all stacks are still there
  // Whether that ending of the run is no finding.
  [[nodiscard]] virtual bool IsExpectedEnding(RunningInput& input, EndingKind ending) const = 0;
  virtual void EndInput(RunningInput& input) = 0;
  // The function of Fuzzer::CallTarget has returned.
  virtual void EndProcess() {}

  // Makes the client end. It is called during Run, once all has been quiet for a while.
  virtual void EndPlan(RunningInput& input) = 0;
  // The C library's own exit(3) has begun, and cannot be stopped.
  [[noreturn]] virtual void OnRealExit(RunningInput& input, int status) = 0;
  // This part of a long trace is about to be dropped.
  virtual void ReadTrace(std::string_view /*text*/) {}
  // What a report adds to the explanation of that ending. It may be empty.
  [[nodiscard]] virtual std::string_view Advice(RunningInput& /*input*/,
                                                EndingKind /*ending*/) const {
    return {};
  }
};

// A fuzz target that another compiler than cmapsim-cc has built.
[[nodiscard]] std::unique_ptr<Client> MakeTargetClient();
// A program of cmapsim-cc. The target's `run` calls the program's main.
[[nodiscard]] std::unique_ptr<Client> MakeProgramClient();
// A program of cmapsim-cc that has a fuzz target in place of a main.
[[nodiscard]] std::unique_ptr<Client> MakeProgramWithTarget();

}  // namespace fuzz
}  // namespace cmapsim
