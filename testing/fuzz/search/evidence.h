// What the processes of one command have seen. libFuzzer starts further processes for -jobs, -fork,
// -merge and -minimize_crash, and makes little of their exit statuses.
//
//   ShareEvidence(true);                    // before the first child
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

// The findings of all processes, by their SUMMARY lines.
class DistinctFindings {
 public:
  void Add(std::string_view summary, std::string_view file);
  // Prints a line for each, with its count and its first file.
  void Print() const;

 private:
  struct Entry {
    std::atomic<uint64_t> hash = 0;  // of the summary; 0: the entry is free
    std::atomic<uint64_t> count = 0;
    FixedText<1024> summary;
    FixedText<1024> file;
  };

  std::array<Entry, 64> entries_;
  std::atomic<uint64_t> unlisted_ = 0;
};

// See callbacks.h.
struct RegisteredCallback {
  std::atomic<uint64_t> hash = 0;  // of the place; 0: the entry is free
  std::atomic<bool> is_reached = false;
  FixedText<64> role;
  FixedText<1024> place;  // see OffsetAndFileOf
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
  DistinctFindings distinct_findings;
  std::array<RegisteredCallback, 64> callbacks;

  // For missed_code.h.
  FixedText<128> failed_start;  // how the run without faults has ended, if that was an error
  FixedText<1024> refused_peers;
  std::atomic<bool> has_input_without_error = false;
  std::atomic<bool> has_calls_on_both_sides = false;
  std::atomic<bool> has_unread_keys = false;  // a fuzz target had read none of `keys` at some time
  std::atomic<bool> has_read_given_key = false;

  // The options of the user's command. libFuzzer and cmapsim give others to the processes below it.
  bool is_endless = false;
  bool skips_leaks = false;

 private:
  std::atomic<bool> is_refusal_claimed_ = false;
  std::atomic<bool> has_refusal_ = false;
  RefusalText refusal_;
};

// Call this once, when the engine is known. Only programs of cmapsim-cc are judged by all of the
// evidence, and SharesEvidence is true only for them. Other fuzz targets use shared memory only if
// libFuzzer starts processes for them.
void ShareEvidence(bool is_of_cmapsim_cc);
[[nodiscard]] bool SharesEvidence();
// Whether libFuzzer has started this process.
[[nodiscard]] bool IsStartedByEngine();
[[nodiscard]] Evidence& TheEvidence();

}  // namespace fuzz
}  // namespace cmapsim
