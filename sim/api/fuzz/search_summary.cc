#include "sim/api/fuzz/search_summary.h"

#include <cinttypes>
#include <cstdio>

#include "sim/api/fuzz/engine.h"
#include "sim/api/fuzz/refusal.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// A shorter run of libFuzzer only shows that the target starts.
constexpr uint64_t kInputsOfSearch = 100;
constexpr size_t kMostNamedKeys = 20;

void PrintKeys(const char* note, const auto& keys) {
  size_t count = 0;
  for (const std::string& key : keys) {
    if (count == 0) std::fprintf(stderr, "cmapsim: note: %s: ", note);
    std::fprintf(stderr, "%s%s", count > 0 ? ", " : "",
                 count < kMostNamedKeys ? key.c_str() : "and more");
    if (++count > kMostNamedKeys) break;
  }
  if (count > 0) std::fputs("\n", stderr);
}

}  // namespace

SearchSummary& SearchSummary::Get() {
  static auto* const summary = new SearchSummary;
  return *summary;
}

void SearchSummary::AddTarget(const FuzzTarget& target) {
  is_main_ = target.is_main;
  connects_ = target.connects;
  has_settled_ = has_settled_ || target.settled != nullptr;
  for (const FirstKey& key : target.keys) {
    if (listed_.insert(key.key).second) unseen_.insert(key.key);
  }
}

void SearchSummary::Add(const TestedByInput& input) {
  ++inputs_;
  connected_ += input.has_connected ? 1 : 0;
  settled_ += input.has_settled ? 1 : 0;
  with_fault_ += input.had_fault ? 1 : 0;
  // Its arguments are wrong. A stored input would pass then, and a merge would drop the corpus.
  if (!connects_ && connected_ == 0) Conclude();
  // A search without an end would test nothing for ever.
  const bool is_endless = TheEngine().searches && !TheEngine().has_end;
  if (inputs_ % kInputsOfSearch == 0 && is_endless && !WhyUntested().empty()) Conclude();
}

bool SearchSummary::NoteSeen(std::string_view key) {
  if (const auto found = unseen_.find(key); found != unseen_.end()) unseen_.erase(found);
  return listed_.contains(key);
}

void SearchSummary::NoteTrackedPrefix(std::string_view prefix) {
  auto key = unseen_.lower_bound(prefix);
  while (key != unseen_.end() && key->starts_with(prefix)) key = unseen_.erase(key);
}

// A client may make any number of names of the values that it reads. The first are the usual ones.
void SearchSummary::NoteUnlisted(std::string_view key) {
  if (unlisted_.size() <= kMostNamedKeys && !unlisted_.contains(key)) unlisted_.emplace(key);
}

void SearchSummary::EndOfLibFuzzer() const {
  const Engine& engine = TheEngine();
  if (!engine.searches) return;
  // The target may have kept most inputs from cmapsim_fuzz, or all.
  const bool is_long = inputs_ >= kInputsOfSearch || engine.runs >= int64_t{kInputsOfSearch} ||
                       (engine.runs < 0 && engine.has_end && inputs_ == 0);
  is_long ? Conclude() : Print();
}

void SearchSummary::Conclude() const {
  Print();
  if (const std::string why = WhyUntested(); !why.empty()) Refuse(why);
}

void SearchSummary::Print() const {
  std::fprintf(stderr, "cmapsim: of %" PRIu64 " input%s, %" PRIu64 " connected", inputs_,
               inputs_ == 1 ? "" : "s", connected_);
  if (has_settled_) std::fprintf(stderr, ", %" PRIu64 " reached `settled`", settled_);
  std::fprintf(stderr, ", and %" PRIu64 " had a fault injected\n", with_fault_);
  if (is_main_) {
    if (connected_ > 0 && listed_.empty())
      std::fputs(
          "cmapsim: note: without faults the program reads no key, so inputs change none for it\n",
          stderr);
    PrintKeys("inputs choose among these keys, which cmapsim has learnt", listed_);
    return PrintKeys(
        "the program also read these keys; inputs change them if the plan of CMAPSIM_FUZZ_PLAN "
        "adds them",
        unlisted_);
  }
  PrintKeys("the client read keys that `keys` lacks, so no input changed them", unlisted_);
  PrintKeys("the client never looked at these of `keys`", unseen_);
}

std::string SearchSummary::WhyUntested() const {
  if (inputs_ == 0) return "nothing was tested; expected that the target calls cmapsim_fuzz";
  if (connected_ == 0 && is_main_) {
    return "nothing was tested, because no input has connected to the service; expected arguments "
           "behind -- with which the program calls cmap_initialize";
  }
  if (is_main_ && connected_ < inputs_ / 100) {
    return "nearly nothing was tested, because few inputs have connected; expected a program whose "
           "start does not depend on state that lasts from one input to the next, such as its "
           "limits";
  }
  if (connected_ == 0) {
    return "nothing was tested, because no input has connected to the service; expected that `run` "
           "calls cmap_initialize of the real libcmap, and not of a mock";
  }
  if (!has_settled_ || settled_ > 0) return {};
  return "`settled` was never called, because `run` returned first in each input; expected that "
         "`run` waits until `settled` wakes it, or a target without `settled`";
}

}  // namespace fuzz
}  // namespace cmapsim
