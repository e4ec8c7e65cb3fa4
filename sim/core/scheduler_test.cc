#include "sim/core/scheduler.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <cstdlib>
#include <map>
#include <new>

namespace {

// Counts allocations, to show that a pooled scheduler makes none.
size_t allocation_count = 0;

}  // namespace

void* operator new(size_t size) {
  ++allocation_count;
  if (void* memory = std::malloc(size)) return memory;
  throw std::bad_alloc();
}
void operator delete(void* memory) noexcept { std::free(memory); }
void operator delete(void* memory, size_t /*size*/) noexcept { std::free(memory); }

namespace cmapsim {
inline namespace core {
namespace {

TEST(Scheduler, AnEntryIsNotDueBeforeItsInstant) {
  Scheduler scheduler;
  EXPECT_FALSE(scheduler.NextTime());
  scheduler.At(5, 1, 2);
  EXPECT_EQ(scheduler.NextTime(), 5);
  EXPECT_FALSE(scheduler.PopDue(4));
  const auto due = scheduler.PopDue(5);
  ASSERT_TRUE(due);
  EXPECT_EQ(due->kind, 1u);
  EXPECT_EQ(due->a, 2);
  EXPECT_FALSE(scheduler.PopDue(5));
}

TEST(Scheduler, AfterClearItIsLikeNewAndAllocatesNothing) {
  Scheduler scheduler;
  const auto run = [&scheduler] {
    for (int i = 0; i < 1000; ++i) scheduler.At(i % 10, 0, i);
    while (scheduler.PopDue(5)) {
    }
    scheduler.Clear();
  };
  run();
  const size_t before = allocation_count;
  run();
  EXPECT_EQ(allocation_count, before);
  scheduler.At(0, 0);
  EXPECT_EQ(scheduler.PopDue(0)->sequence, 1u);
}

RC_GTEST_PROP(Scheduler, PopsInTheOrderOfInstantThenSequence, ()) {
  const auto instants = *rc::gen::container<std::vector<Nanos>>(rc::gen::inRange<Nanos>(0, 20));
  Scheduler scheduler;
  std::multimap<Nanos, int64_t> expected;  // keeps the order of insertion where keys are equal
  for (size_t i = 0; i < instants.size(); ++i) {
    scheduler.At(instants[i], 0, static_cast<int64_t>(i));
    expected.emplace(instants[i], i);
  }
  for (const auto& [at_ns, index] : expected) {
    RC_ASSERT(scheduler.NextTime() == at_ns);
    RC_ASSERT(scheduler.PopDue(at_ns)->a == index);
  }
  RC_ASSERT(scheduler.empty());
}

}  // namespace
}  // namespace core
}  // namespace cmapsim
