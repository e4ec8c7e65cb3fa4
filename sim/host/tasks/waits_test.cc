// Waits by themselves, without a host. tasks_test.cc and signals_test.cc have them in one.
#include "sim/host/tasks/waits.h"

#include <gtest/gtest.h>

#include <array>
#include <cstdlib>

namespace cmapsim::inline host {
namespace {

// Each event starts a thread, as a timer with SIGEV_THREAD does.
class WaitsTest : public testing::Test, public HostRun {
 protected:
  bool Happen(const Scheduler::Entry&) override {
    int error = 0;
    return tasks_.CreateWith(
               nullptr, 1, [this] { ran_ = true; }, error) != nullptr;
  }
  [[noreturn]] void End(EndingKind, std::string_view) override { std::abort(); }

  SharedState shared_ = {};
  std::array<char, 4096> text_ = {};
  TraceWriter trace_{&shared_, text_.data(), text_.size()};
  Timeline time_{*this, shared_, nullptr};
  HostLines lines_{trace_, time_};
  Tasks tasks_;
  Signals signals_;
  SignalDelivery delivery_{*this, time_, tasks_, signals_, nullptr};
  Waits waits_{*this, time_, tasks_, delivery_, lines_, nullptr};
  bool ran_ = false;
};

TEST_F(WaitsTest, AThreadThatBeginsWhileTheOnlyTaskWaitsRunsAtOnce) {
  lines_.SetWanted(false);
  tasks_.Begin();
  time_.At(kSecond, Due::kPosixTimer);
  const auto has_run = [this] { return ran_; };
  EXPECT_EQ(waits_.Until(2 * kSecond, has_run, "wait"), Woken::kReady);
  EXPECT_EQ(time_.Now(), kSecond);
  tasks_.EndOthers();
}

}  // namespace
}  // namespace cmapsim::host
