#include "tools/commands/core/gtest/test_pool.h"

#include <algorithm>
#include <utility>

#include "conformance/targets/jobs.h"

namespace cmapsim {
inline namespace tools {

void TestPool::Begin(std::vector<const KnownTest*> tests, size_t jobs) {
  std::erase_if(tests, [](const KnownTest* test) { return test->runs_alone; });
  jobs = std::min(jobs, tests.size());
  if (jobs < 2) return;
  std::vector<std::packaged_task<TestEnd(size_t)>> tasks;
  for (const KnownTest* test : tests) ends_[test] = tasks.emplace_back(test->run).get_future();
  threads_ = std::async(std::launch::async, [this, jobs, tasks = std::move(tasks)]() mutable {
    InThreads(tasks.size(), jobs, [&](size_t job, size_t index) {
      if (!is_ending_) tasks[index](job);
    });
  });
}

TestEnd TestPool::Await(const KnownTest& test) {
  if (const auto end = ends_.extract(&test)) return end.mapped().get();
  if (threads_.valid()) threads_.get();
  return test.run(0);
}

void TestPool::End() {
  is_ending_ = true;
  if (threads_.valid()) threads_.get();
  ends_.clear();
  is_ending_ = false;
}

}  // namespace tools
}  // namespace cmapsim
