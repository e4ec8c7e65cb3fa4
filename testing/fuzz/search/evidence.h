// What the processes of one command have seen. libFuzzer starts further processes for -jobs, -fork,
// -merge and -minimize_crash, and makes little of their exit statuses.
//
//   ShareEvidence();                        // before the first child
//   TheEvidence().has_connected = true;     // each process sees that
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <string_view>

#include "sim/host/idle/pretended.h"

namespace cmapsim {
inline namespace fuzz {

// A text that may lie in shared memory. A longer one is cut.
template <size_t kSize>
class FixedText {
 public:
  void Set(std::string_view text) { bytes_[text.copy(bytes_.data(), kSize)] = '\0'; }
  [[nodiscard]] std::string_view view() const { return bytes_.data(); }

 private:
  std::array<char, kSize + 1> bytes_ = {};
};

using RefusalText = FixedText<8192>;

// How many inputs have got how far.
struct InputCounts {
  std::atomic<uint64_t> inputs = 0;
  std::atomic<uint64_t> connected = 0;
  std::atomic<uint64_t> called_back = 0;
  std::atomic<uint64_t> settled = 0;
  std::atomic<uint64_t> with_fault = 0;
  std::atomic<uint64_t> with_error = 0;
};

class Evidence {
 public:
  // Only the first one is kept.
  void RecordFirstRefusal(std::string_view problem);
  // Empty if there was none.
  [[nodiscard]] std::string_view refusal() const { return has_refusal_ ? refusal_.view() : ""; }

  InputCounts counts;
  Pretended pretended;  // the most of each kind in one input
  std::atomic<uint64_t> findings = 0;
  std::atomic<uint64_t> timeouts = 0;        // among the findings
  std::atomic<uint64_t> awaiting_child = 0;  // inputs that seemed to wait for a child at the end
  std::atomic<uint64_t> aborts_after_helper = 0;  // see HasReasonToGiveUp
  std::atomic<bool> has_connected = false;        // in a run that was not for learning
  std::atomic<bool> has_counters = false;         // code with coverage counters has called libcmap
  std::atomic<bool> has_blind_call = false;
  FixedText<256> blind_call;  // the first call without counters in a file that has some

 private:
  std::atomic<bool> is_refusal_claimed_ = false;
  std::atomic<bool> has_refusal_ = false;
  RefusalText refusal_;
};

// Only programs of cmapsim-cc share their evidence, and only they are judged by it.
void ShareEvidence();
[[nodiscard]] bool SharesEvidence();
// Whether libFuzzer has started this process.
[[nodiscard]] bool IsStartedByEngine();
[[nodiscard]] Evidence& TheEvidence();

}  // namespace fuzz
}  // namespace cmapsim
