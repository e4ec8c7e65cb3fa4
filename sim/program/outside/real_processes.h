// Turns what comes from outside (outside.h) into signals and changes of the map, and tells the
// kernel what it must know of the program's signals.
#pragma once

#include <sys/types.h>

#include <csignal>
#include <cstdint>

#include "sim/host/machine/program.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/program/outside/outside.h"
#include "sim/program/outside/shared_map.h"

namespace cmapsim::inline program {

class RealProcesses final : public ProgramOutside {
 public:
  RealProcesses(VirtualHost& host, Outside& outside, SharedMap& map)
      : host_(host), outside_(outside), map_(map) {}

  // For processes that the C library starts by itself.
  void NoteOthers() { outside_.NoteOthers(); }

  bool Await(Nanos until_ns) override;
  [[nodiscard]] uint64_t looks() const override { return outside_.looks(); }
  void Glance() override;
  [[nodiscard]] bool HasChildren() const override { return outside_.HasChildren(); }
  [[nodiscard]] bool OthersBegan() const override { return outside_.OthersBegan(); }
  void AddChild(pid_t pid) override { outside_.AddChild(pid); }
  void BecomeChild() override;
  void NoteReaped(const siginfo_t& end) override;
  int Kill(pid_t pid, int signal) override;
  bool KillChildren(pid_t group, int signal) override;
  void TellKernel(int signal, const struct sigaction& action) override;
  void StandStill(int signal) override;

 private:
  void TellEnd(const siginfo_t& end);
  void TakeSignalsOfOthers();

  VirtualHost& host_;
  Outside& outside_;
  SharedMap& map_;
  bool stands_still_ = false;
};

}  // namespace cmapsim::program
