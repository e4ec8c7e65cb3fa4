#include "testing/fuzz/search/search_summary.h"

#include <cinttypes>
#include <cstdio>

#include "testing/fuzz/engine/output.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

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
  for (InputCounts* const counts : {&own_, &TheEvidence().counts}) {
    ++counts->inputs;
    if (input.has_connected) ++counts->connected;
    if (input.callback_count > 0) ++counts->called_back;
    if (input.has_settled) ++counts->settled;
    if (input.had_fault) ++counts->with_fault;
    if (input.has_error) ++counts->with_error;
  }
}

bool SearchSummary::MarkKeySeen(std::string_view key) {
  if (const auto found = unseen_.find(key); found != unseen_.end()) unseen_.erase(found);
  return listed_.contains(key);
}

void SearchSummary::MarkKeysSeenByPrefix(std::string_view prefix) {
  auto key = unseen_.lower_bound(prefix);
  while (key != unseen_.end() && key->starts_with(prefix)) key = unseen_.erase(key);
}

// A client may build any number of key names from the values that it reads. Only the first names
// are kept, because the client reads its usual keys first.
void SearchSummary::RecordUnlistedKey(std::string_view key) {
  if (unlisted_.size() <= kMostNamedKeys && !unlisted_.contains(key)) unlisted_.emplace(key);
}

void SearchSummary::SetEmptyInput(const RunEnding& ending) {
  empty_input_ = ending;
  if (ending.kind == RunEnding::Kind::kUnknown) return;
  empty_input_lines_ = "cmapsim: the run without faults " + ending.Text();
  empty_input_lines_.append(ending.output.view().empty() ? "\n" : "; its last output was:\n")
      .append(ending.output.view());
}

void SearchSummary::PrintProgress() const {
  const InputCounts& all = counts();
  std::fprintf(stderr, "cmapsim: %" PRIu64 " input%s reached a callback\n%s",
               all.called_back.load(), all.called_back == 1 ? "" : "s", empty_input_lines_.c_str());
}

void SearchSummary::Print() const {
  RestoreStandardError();
  const InputCounts& all = counts();
  std::fprintf(stderr, "cmapsim: of %" PRIu64 " input%s, %" PRIu64 " connected", all.inputs.load(),
               all.inputs == 1 ? "" : "s", all.connected.load());
  if (has_settled_) std::fprintf(stderr, ", %" PRIu64 " reached `settled`", all.settled.load());
  std::fprintf(stderr, ", and %" PRIu64 " had a fault injected\n", all.with_fault.load());
  if (SharesEvidence()) PrintProgress();
  TheEvidence().pretended.Print(stderr);
  if (is_main_) {
    if (all.connected > 0 && listed_.empty())
      std::fputs(
          "cmapsim: note: no keys were selected for fuzzing, because the program reads none in a "
          "run without faults\n",
          stderr);
    PrintKeys("keys selected for fuzzing", listed_);
    return PrintKeys(
        "the program also read these keys (to fuzz them, list them under `added_keys` in the "
        "CMAPSIM_FUZZ_PLAN file)",
        unlisted_);
  }
  PrintKeys("the client read these keys, which were not fuzzed because they are not in `keys`",
            unlisted_);
  PrintKeys("the client never used these entries of `keys`", unseen_);
}

}  // namespace fuzz
}  // namespace cmapsim
