// Runs the tests of cmap_test on several threads, ahead of GoogleTest, which runs one test at a
// time and so reports them in order.
//
//   TestPool pool;
//   pool.Begin(selected, /*jobs=*/4);
//   for (const KnownTest* test : selected) Report(pool.Await(*test));
//   pool.End();
#pragma once

#include <gtest/gtest.h>

#include <atomic>
#include <cstdint>
#include <functional>
#include <future>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace tools {

// How one test has ended.
struct TestEnd {
  enum Kind : uint8_t { kPassed, kSkipped, kFailed, kNotJudged };
  Kind kind = kPassed;
  std::string reason = {};                   // why it has not passed
  std::vector<std::string> departures = {};  // a line for each known departure that it has met
  int64_t cases = 0;
  std::string clause = {};                 // that a failed test violates
  bool keeps_manual_pages = true;          // false: it violates a documented clause
  std::optional<TargetReport> table = {};  // only its cells of the table of cmap_dispatch
};

// A test, which GoogleTest runs unless the filter or the shard leaves it out.
struct KnownTest {
  const testing::TestInfo* info = nullptr;
  std::function<TestEnd(size_t job)> run;  // two tests never run as the same job at once
  bool runs_alone = false;                 // other tests would disturb its timing

  [[nodiscard]] std::string name() const {
    return std::string(info->test_suite_name()) + "." + info->name();
  }
};

// Only the thread of GoogleTest may call this, except for is_ending().
class TestPool {
 public:
  TestPool() = default;
  ~TestPool() { End(); }
  TestPool(const TestPool&) = delete;
  TestPool& operator=(const TestPool&) = delete;

  // Starts to run the tests in this order.
  void Begin(std::vector<const KnownTest*> tests, size_t jobs);
  // Returns the end of a test. One that no thread has taken runs now, after all the others.
  [[nodiscard]] TestEnd Await(const KnownTest& test);
  // Drops the tests that have not been awaited.
  void End();

  // Running tests stop early while this holds.
  [[nodiscard]] bool is_ending() const { return is_ending_; }

 private:
  std::map<const KnownTest*, std::future<TestEnd>> ends_;
  std::future<void> threads_;
  std::atomic<bool> is_ending_ = false;
};

}  // namespace tools
}  // namespace cmapsim
