// Counts what the inputs of a search have tested, and says so at its end. A search that has tested
// nothing must not pass.
//
//   SearchSummary::Get().Add({.has_connected = true});
//   SearchSummary::Get().Conclude();      // exits with 2 if no input has connected
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>

#include "sim/api/fuzz/inputs/fuzz_target.h"

namespace cmapsim {
inline namespace fuzz {

// What one input has tested.
struct TestedByInput {
  bool has_connected = false;
  bool has_called_back = false;  // a callback of the client has run
  bool has_settled = false;
  bool had_fault = false;
  bool was_stopped = false;  // by cmapsim's SIGTERM
};

class SearchSummary {
 public:
  [[nodiscard]] static SearchSummary& Get();

  void AddTarget(const FuzzTarget& target);
  void Add(const TestedByInput& input);
  // The client has been shown this key, or has asked for it. Returns whether `keys` lists it.
  bool NoteSeen(std::string_view key);
  void NoteTrackedPrefix(std::string_view prefix);
  // The client has read a key that neither `keys` nor the input has.
  void NoteUnlisted(std::string_view key);

  // Call this when libFuzzer ends without a finding. It does nothing unless that was a search.
  void EndOfLibFuzzer() const;
  // Prints the summary, and exits with the status 2 if nothing was tested.
  void Conclude() const;
  // Allocates nothing, because a signal's handler calls it.
  void Print() const;

 private:
  // Empty if something was tested.
  [[nodiscard]] std::string WhyUntested() const;

  uint64_t inputs_ = 0;
  uint64_t connected_ = 0;
  uint64_t settled_ = 0;
  uint64_t with_fault_ = 0;
  bool is_main_ = false;
  bool connects_ = true;      // without faults
  bool has_settled_ = false;  // the target has that function
  std::set<std::string, std::less<>> listed_;
  std::set<std::string, std::less<>> unseen_;  // of the listed keys
  std::set<std::string, std::less<>> unlisted_;
};

}  // namespace fuzz
}  // namespace cmapsim
