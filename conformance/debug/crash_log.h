// Decides which signal of a run is its crash. Programs and runtimes handle SIGSEGV and survive it,
// so that is known only when the run is over.
//
//   CrashLog crashes;
//   spec.watcher = &crashes;        // or another watcher passes its stops on
//   RunWorld(spec, plan);
//   crashes.Find()->thread.process;
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "sim/world/stops/watcher.h"

namespace cmapsim {
inline namespace debug {

// The last crash signal (such as SIGSEGV) or sanitizer report of a process, and its effect.
struct CrashSignal {
  enum Effect : uint8_t {
    kKills,
    kFails,    // the process exits with an error at once, or a sanitizer reports one
    kUnknown,  // it has not ended
    kHandled,
  };
  StoppedThread thread;
  int nth = 0;     // of its process, from 1
  int signal = 0;  // 0: a sanitizer's report
  Nanos at = 0;
  bool is_fault = false;  // an instruction has caused it
  Effect effect = kUnknown;

  [[nodiscard]] bool is_fatal() const { return effect <= kFails; }
};

// Watches a world, and records the CrashSignal of each process.
class CrashLog : public WorldWatcher {
 public:
  using Filter = std::function<bool(const StoppedThread&)>;

  StopRequest Request() override;
  void OnStop(WorldStop& stop) override;

  // The first one with the worst effect; but the program's own crash comes before those of its
  // children. Null: there is none.
  [[nodiscard]] const CrashSignal* Find(const Filter& fits = {}) const;
  [[nodiscard]] const CrashSignal* Of(int process) const;

 private:
  std::vector<CrashSignal> signals_;  // in the order of time
  int first_process_ = 0;
};

}  // namespace debug
}  // namespace cmapsim
