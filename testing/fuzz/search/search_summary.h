// Counts what the inputs of a search have tested, and says so at its end.
//
//   SearchSummary::Get().Add({.has_connected = true});
//   SearchSummary::Get().Print();
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>

#include "testing/fuzz/inputs/fuzz_target.h"
#include "testing/fuzz/search/evidence.h"
#include "testing/fuzz/search/run_ending.h"

namespace cmapsim {
inline namespace fuzz {

class SearchSummary {
 public:
  [[nodiscard]] static SearchSummary& Get();

  void AddTarget(const FuzzTarget& target);
  void Add(const TestedByInput& input);
  // The client has been shown this key, or has asked for it. Returns whether `keys` lists it.
  bool MarkKeySeen(std::string_view key);
  void MarkKeysSeenByPrefix(std::string_view prefix);
  // The client has read a key that neither `keys` nor the input has.
  void RecordUnlistedKey(std::string_view key);

  void SetEmptyInput(const RunEnding& ending);

  // The counts of this process, or those of all processes if this one has only started others.
  [[nodiscard]] const InputCounts& counts() const {
    return own_.inputs > 0 ? own_ : TheEvidence().counts;
  }
  [[nodiscard]] InputCounts& own_counts() { return own_; }
  // How the first run of the empty input has ended.
  [[nodiscard]] const RunEnding& empty_input() const { return empty_input_; }
  [[nodiscard]] bool is_main() const { return is_main_; }
  [[nodiscard]] bool has_learning_connected() const { return connects_; }
  [[nodiscard]] bool has_settled() const { return has_settled_; }
  // Whether a fuzz target has `keys`, and whether the client has looked at any of them.
  [[nodiscard]] bool has_given_keys() const { return !is_main_ && !listed_.empty(); }
  [[nodiscard]] bool has_seen_key() const { return unseen_.size() < listed_.size(); }
  // Allocates nothing, because a signal's handler calls it.
  void Print() const;

 private:
  void PrintProgress() const;

  InputCounts own_;
  RunEnding empty_input_;
  std::string empty_input_lines_;
  bool is_main_ = false;
  bool connects_ = true;      // in a learning run
  bool has_settled_ = false;  // the target has that function
  std::set<std::string, std::less<>> listed_;
  std::set<std::string, std::less<>> unseen_;  // of the listed keys
  std::set<std::string, std::less<>> unlisted_;
};

}  // namespace fuzz
}  // namespace cmapsim
