#include "sim/world/sandbox/isolation/record.h"

#include <algorithm>

namespace cmapsim {
inline namespace sandbox {
namespace {

struct Phrases {
  const char* one;  // for a count of 1
  const char* many;
};

// In the order of RefusedAction.
constexpr Phrases kPhrases[] = {
    {"connection to a corosync service", "connections to corosync services"},
    {"access to another process's libqb file", "accesses to other processes' libqb files"},
    {"attempt to run a 32-bit program, which cmapsim cannot monitor",
     "attempts to run 32-bit programs, which cmapsim cannot monitor"},
    {"call to the 32-bit system call interface, which cmapsim cannot monitor",
     "calls to the 32-bit system call interface, which cmapsim cannot monitor"},
    {"use of io_uring, which cmapsim cannot monitor",
     "uses of io_uring, which cmapsim cannot monitor"},
    {"signal to cmapsim's supervising process", "signals to cmapsim's supervising process"},
    {"call whose arguments cmapsim is not permitted to read",
     "calls whose arguments cmapsim is not permitted to read"}};
static_assert(std::size(kPhrases) == static_cast<size_t>(RefusedAction::kUnreadable) + 1);

// "a, b, c, d and 3 more"; `more`: there are others that the record did not keep.
std::string List(const std::vector<std::string>& items, bool more) {
  std::string text;
  const size_t named = std::min(items.size(), IsolationRecord::kNamed);
  for (size_t i = 0; i < named; ++i) text += (i == 0 ? "" : ", ") + items[i];
  if (items.size() > named) {
    text += (more ? " and at least " : " and ") + std::to_string(items.size() - named) + " more";
  }
  return text;
}

}  // namespace

void IsolationRecord::Refuse(RefusedAction kind, const std::string& what, const std::string& by) {
  if (kind == RefusedAction::kConnection || kind == RefusedAction::kFile) ++refused_;
  Refusals& refusals = refusals_[kind];
  ++refusals.count;
  if (refusals.named.size() < kDistinct) refusals.named.emplace(what, by);
  refusals.more = refusals.more || !refusals.named.contains({what, by});
}

std::vector<std::string> IsolationRecord::Sentences() const {
  std::vector<std::string> sentences;
  for (const auto& [kind, refusals] : refusals_) {
    std::vector<std::string> items;
    for (const auto& [what, by] : refusals.named) {
      items.push_back(what + (what.empty() ? "" : ", ") + "by " + by);
    }
    const Phrases& words = kPhrases[static_cast<size_t>(kind)];
    sentences.push_back("refused " + std::to_string(refusals.count) + " " +
                        (refusals.count == 1 ? words.one : words.many) + ": " +
                        List(items, refusals.more));
  }
  return sentences;
}

}  // namespace sandbox
}  // namespace cmapsim
