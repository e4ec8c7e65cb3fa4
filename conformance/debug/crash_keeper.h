// Keeps something of a run's crash, such as its call stack or its core.
//
//   CrashKeeper<ProcessStack> crash(&StackAtStop);
//   spec.watcher = &crash;
//   RunWorld(spec, plan);
//   crash.kept();
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <utility>

#include "conformance/debug/crash_log.h"

namespace cmapsim {
inline namespace debug {

// Watches a world, calls `read` at each crash signal, and keeps the result for the fatal one.
template <typename Kept>
class CrashKeeper : public WorldWatcher {
 public:
  explicit CrashKeeper(std::function<Kept(const WorldStop&)> read) : read_(std::move(read)) {}

  StopRequest Request() override {
    kept_.clear();
    return log_.Request();
  }

  void OnStop(WorldStop& stop) override {
    log_.OnStop(stop);
    const int process = stop.subject().process;
    if (stop.reason() == StopReason::kCrash) kept_.insert_or_assign(process, read_(stop));
    if (stop.reason() == StopReason::kExit && log_.Find() != log_.Of(process)) kept_.erase(process);
  }

  // Nothing: no process has crashed.
  [[nodiscard]] std::optional<Kept> kept() const {
    const CrashSignal* const crash = log_.Find();
    const auto found =
        crash != nullptr && crash->is_fatal() ? kept_.find(crash->thread.process) : kept_.end();
    return found == kept_.end() ? std::nullopt : std::optional<Kept>(found->second);
  }

 private:
  std::function<Kept(const WorldStop&)> read_;
  CrashLog log_;
  std::map<int, Kept> kept_;  // by process
};

}  // namespace debug
}  // namespace cmapsim
