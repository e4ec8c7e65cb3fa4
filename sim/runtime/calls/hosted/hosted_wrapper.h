// The part of a binding (../wrapper.h) that is the same for all clients on the virtual host.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/host/machine/virtual_host.h"
#include "sim/runtime/calls/wrapper.h"

namespace cmapsim {
inline namespace runtime {

class HostedWrapper : public CallWrapper {
 public:
  void BeginRun(TraceWriter& trace) {
    Reset();
    trace_ = &trace;
    skipped_ = calls_ = 0;
  }
  // Leaves these numbers to the steps of a plan.
  void SkipNumbers(int64_t count) { skipped_ += count; }
  // The client's calls in this run.
  [[nodiscard]] int64_t calls() const { return calls_; }

 protected:
  using CallWrapper::CallWrapper;
  ~HostedWrapper() = default;

 private:
  std::optional<int64_t> NumberCall(const LibraryCall& /*call*/) override {
    return skipped_ + calls_++;
  }
  int64_t NumberHandle(HandleKind /*kind*/, int64_t in_this_process) override {
    return in_this_process;
  }
  TraceWriter* BeginLine(char mark) override {
    return &trace_->BeginLine(g_host->Now(), mark).By(g_host->RunningTask());
  }
  int BeginFaults(LibraryFunction function, const char* key) override {
    return g_host->BeginLibcmapCall(function, key);
  }
  void EndFaults() override { g_host->EndLibcmapCall(); }
  int& SignalOfCall() override { return g_host->tasks().current().raises_in_libcmap; }

  TraceWriter* trace_ = nullptr;
  int64_t skipped_ = 0;
  int64_t calls_ = 0;
};

}  // namespace runtime
}  // namespace cmapsim
