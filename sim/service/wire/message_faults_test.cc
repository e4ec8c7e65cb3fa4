#include "sim/service/wire/message_faults.h"

#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

namespace cmapsim::wire {
namespace {

using enum FaultKind;

struct Broken {
  std::string bytes = std::string(400, 'x');
  int copies = 0;
  std::set<size_t> injected;
};

Broken BreakWith(const std::vector<Fault>& faults) {
  Broken broken;
  const auto inject = [&](FaultKind kind, int64_t, const Changes& changes) -> const Fault* {
    for (size_t i = 0; i < faults.size(); ++i) {
      if (faults[i].kind != kind || (changes && !changes(faults[i]))) continue;
      broken.injected.insert(i);
      return &faults[i];
    }
    return nullptr;
  };
  broken.copies = BreakEvent(inject, 1, 1, broken.bytes);
  return broken;
}

Fault Of(FaultKind kind, int64_t size = 0) { return {.kind = kind, .size = size}; }

TEST(MessageFaults, AChangeThatALaterFaultUndoesIsNotInjected) {
  const std::vector<Fault> plans[] = {
      {Of(kServiceEventId, 7), Of(kServiceEventSize, 7), Of(kServiceEventLength, 7),
       Of(kServiceEventTruncate, 20), Of(kServiceEventGarbage), Of(kServiceEventDrop)},
      {Of(kServiceEventOversize, 500), Of(kServiceEventDuplicate), Of(kServiceEventDrop)},
      {Of(kServiceEventId, 7), Of(kServiceEventLength, 7), Of(kServiceEventGarbage)},
      {Of(kServiceEventSize, 7), Of(kServiceEventLength, 7), Of(kServiceEventTruncate, 8)}};
  for (const std::vector<Fault>& faults : plans) {
    const Broken broken = BreakWith(faults);
    const Broken by_last = BreakWith({faults.back()});
    EXPECT_EQ(broken.injected, std::set{faults.size() - 1}) << FaultName(faults.back());
    EXPECT_EQ(broken.bytes, by_last.bytes);
    EXPECT_EQ(broken.copies, by_last.copies);
  }
}

TEST(MessageFaults, ChangesThatReachTheClientAreAllInjected) {
  const Broken cut = BreakWith({Of(kServiceEventId, 7), Of(kServiceEventTruncate, 4),
                                Of(kServiceEventOversize, 6), Of(kServiceEventDuplicate)});
  EXPECT_EQ(cut.injected, (std::set<size_t>{0, 1, 2, 3}));
  EXPECT_EQ(cut.bytes, std::string("\7\0\0\0\0\0", 6));
  EXPECT_EQ(cut.copies, 2);
  // Garbage does not change the size, so the truncation still counts as injected.
  EXPECT_EQ(BreakWith({Of(kServiceEventTruncate, 20), Of(kServiceEventGarbage)}).injected,
            (std::set<size_t>{0, 1}));
}

}  // namespace
}  // namespace cmapsim::wire
