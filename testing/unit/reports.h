// What a test's body found, in memory that its process shares with the test program.
//
//   Reports reports(memory);                                // kReportsSize bytes, shared by both
//   reports.Add(CMAPSIM_FAILED, "thermostat_test.cc", 17, "expected 21");   // in the body
//   for (const Report& report : reports.Read()) ...         // in the test program
//
// A body that crashes loses nothing that it has reported. A report that does not fit is cut, and
// later ones are lost.
#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <bitset>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/yaml/plan_yaml.h"
#include "testing/include/cmapsim/test.h"

namespace cmapsim {
inline namespace unit {

inline constexpr size_t kRecordsSize = size_t{1} << 20;
inline constexpr size_t kTopics = CMAPSIM_NOTE_UNREACHED + 1;
inline constexpr size_t kNoteSize = size_t{1} << 20;
// An encoded plan stands behind the records. The notes follow, so a long log displaces no
// failure.
inline constexpr size_t kReportsSize = kRecordsSize + kMaxPlanTextSize + kTopics * kNoteSize;

using Notes = std::array<std::string, kTopics>;  // by cmapsim_topic

using ExitStatuses = std::bitset<256>;

// One message of a test's body, such as a failure or a skip, with its source location.
struct Report {
  cmapsim_kind kind = CMAPSIM_FAILED;
  std::string file;
  int line = 0;
  std::string message;
  std::string origin_notes = {};  // leaks/body_leaks.h
};

// A view of the shared memory, to which a test's body writes and which the test program reads.
class Reports {
 public:
  explicit Reports(void* memory) : head_(static_cast<Head*>(memory)) {}

  void Clear() {
    head_->size.store(0, std::memory_order_relaxed);
    head_->copy.store(false, std::memory_order_relaxed);
    head_->is_refused = false;
    head_->allowed_exits = {};
    head_->plan_size = 0;
    head_->note_sizes = {};
  }
  // The body wants to begin again, with this encoded plan. Returns false if that is too large.
  [[nodiscard]] bool RequestRestartWithPlan(std::string_view bytes) {
    if (bytes.size() > kMaxPlanTextSize) return false;
    head_->plan_size = bytes.copy(plan_begin(), bytes.size());
    return true;
  }
  [[nodiscard]] std::string_view plan() const {
    return {plan_begin(), std::min(head_->plan_size, kMaxPlanTextSize)};
  }
  // Notes that a process which the body forked has returned from the body too.
  void MarkChildReturnedFromBody() { head_->copy.store(true, std::memory_order_relaxed); }
  [[nodiscard]] bool has_copy() const { return head_->copy.load(std::memory_order_relaxed); }
  // Notes that the test cannot be carried out. The last report says why.
  void MarkRefused() { head_->is_refused = true; }
  [[nodiscard]] bool is_refused() const { return head_->is_refused; }
  [[nodiscard]] ExitStatuses& allowed_exits() const { return head_->allowed_exits; }
  [[nodiscard]] bool empty() const { return head_->size.load(std::memory_order_relaxed) == 0; }
  void Add(cmapsim_kind kind, std::string_view file, int line, std::string_view message,
           std::string_view origin_notes = {});
  [[nodiscard]] std::vector<Report> Read() const;
  void Note(cmapsim_topic topic, std::string_view text);
  [[nodiscard]] bool HasNote(cmapsim_topic topic) const { return head_->note_sizes[topic] > 0; }
  [[nodiscard]] Notes ReadNotes() const;

 protected:
  [[nodiscard]] void* memory() const { return head_; }

 private:
  struct Head {
    std::atomic<uint32_t> size;  // bytes of complete records after the head
    std::atomic<bool> copy;
    bool is_refused;
    ExitStatuses allowed_exits;
    size_t plan_size;
    std::array<size_t, kTopics> note_sizes;
  };
  struct Record {
    int32_t kind;
    int32_t line;
    uint32_t file_size;
    uint32_t message_size;
    uint32_t notes_size;
  };
  static constexpr size_t kCapacity = kRecordsSize - sizeof(Head);
  [[nodiscard]] char* begin() const { return reinterpret_cast<char*>(head_ + 1); }
  [[nodiscard]] char* plan_begin() const { return begin() + kCapacity; }
  [[nodiscard]] char* note_begin(size_t topic) const {
    return plan_begin() + kMaxPlanTextSize + topic * kNoteSize;
  }

  Head* head_;
};

}  // namespace unit
}  // namespace cmapsim
