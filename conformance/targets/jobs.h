// Shares work among jobs, for all searches. A job is a thread with a target of its own.
//
//   RunInOrder(plans.size(), targets.size(),
//              [&](size_t job, size_t i) { return Judged(plans[i], *targets[job]); },
//              [&](size_t i, Verdict verdict) { return /*goes on=*/verdict == Verdict::kPass; });
//
// Results are taken in the order of their numbers, so the number of jobs never changes what a
// search finds. Clusters need a process for each run: conformance/cluster/run/in_processes.h.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <exception>
#include <functional>
#include <map>
#include <mutex>
#include <thread>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace targets {

// Calls `work` once with each index below `count`, on `jobs` threads. Job 0 is the caller's thread.
inline void InThreads(size_t count, size_t jobs,
                      const std::function<void(size_t job, size_t index)>& work) {
  std::atomic<size_t> next = 0;
  const auto take = [&](size_t job) {
    for (size_t index = next++; index < count; index = next++) work(job, index);
  };
  std::vector<std::thread> threads;
  for (size_t job = 1; job < jobs; ++job) threads.emplace_back(take, job);
  take(0);
  for (std::thread& thread : threads) thread.join();
}

// Calls `work(job, index)` for each index below `count`, on `jobs` threads, and passes the results
// to `take(index, value)` in the order of the indices.
// `work` returns an ErrorOr. `take` gets its values, from one job at a time, until it returns
// false. After an error or an exception no more work begins, but the values before it are taken.
template <typename Work, typename Take>
[[nodiscard]] ErrorOr<void> RunInOrder(size_t count, size_t jobs, const Work& work,
                                       const Take& take) {
  // Jobs pause once this many results are waiting for an earlier result.
  constexpr size_t kMostWaiting = 256;
  std::mutex mutex;  // guards all below
  std::condition_variable changed;
  std::map<size_t, typename std::invoke_result_t<Work, size_t, size_t>::value_type> waiting;
  size_t begun = 0;
  size_t taken = 0;
  bool goes_on = true;
  ErrorOr<void> all;
  const auto has_ended = [&] { return !all || !goes_on || begun == count; };
  const auto run = [&](size_t job) -> ErrorOr<void> {
    for (std::unique_lock lock(mutex);; changed.notify_all()) {
      // Use wait_until: wait() needs the libstdc++ of GCC 12, and the archive runs with GCC 11's.
      changed.wait_until(lock, std::chrono::steady_clock::time_point::max(),
                         [&] { return has_ended() || waiting.size() < kMostWaiting; });
      if (has_ended()) return {};
      const size_t index = begun++;
      lock.unlock();
      auto value = work(job, index);
      if (!value) return Error(std::move(value.error()));
      lock.lock();
      waiting.emplace(index, std::move(*value));
      for (; goes_on && waiting.contains(taken); ++taken) {
        goes_on = take(taken, std::move(waiting.extract(taken).mapped()));
      }
    }
  };
  InThreads(jobs, jobs, [&](size_t job, size_t) {
    ErrorOr<void> ended;
    try {
      ended = run(job);
    } catch (const std::exception& e) {
      ended = Error(e.what());
    }
    const std::lock_guard lock(mutex);
    if (all) all = std::move(ended);
    changed.notify_all();
  });
  return all;
}

}  // namespace targets
}  // namespace cmapsim
