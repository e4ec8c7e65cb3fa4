// Writes the lines of a trace into memory that survives the process.
//
//   TraceWriter w(shared, text, capacity);
//   w.BeginLine(now_ns, '>').Int(step).Word("dispatch").Field("mode", "ONE").End();
//
// End publishes a whole line (shared->trace_size). The writer runs inside interposed calls, so it
// neither allocates nor uses a locale nor changes errno. When the space is used up, lines are
// dropped and full() is true.
#pragma once

#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

#include "sim/core/time.h"
#include "sim/plan/client/worker_protocol.h"

namespace cmapsim {
inline namespace client {

class TraceWriter {
 public:
  TraceWriter(SharedState* shared, char* text, size_t capacity)
      : shared_(shared),
        begin_(text),
        cursor_(text),
        line_(text),
        limit_(text + capacity - 2 * kLineMax) {}
  // A writer that discards its lines.
  constexpr TraceWriter()
      : shared_(nullptr), begin_(nullptr), cursor_(nullptr), line_(nullptr), limit_(nullptr) {
    full_ = true;
  }

  void Reset() {
    cursor_ = line_ = begin_;
    full_ = false;
    shared_->trace_size.store(0, std::memory_order_relaxed);
  }

  // Others have written to the same trace: goes on after their lines.
  void Follow() { cursor_ = line_ = begin_ + shared_->trace_size.load(std::memory_order_relaxed); }

  // Starts a line: "<now> <mark>".
  TraceWriter& BeginLine(Nanos now_ns, char mark) {
    if (line_ > limit_) full_ = true;
    cursor_ = line_;
    task_ = 0;
    if (!full_) AppendBegin(now_ns, mark);
    return *this;
  }
  // The text after the time in the lines of one call: " | <call>".
  struct CallStart {
    explicit CallStart(std::string_view call = {})
        : size(static_cast<uint8_t>(3 + call.copy(text + 3, sizeof text - 3))) {}
    char text[31] = {' ', '|', ' '};
    uint8_t size;
  };
  // Writes a whole line of the usual form of the host level: "<now> | <call> <argument>
  // result=<result>".
  void Result(Nanos now_ns, const CallStart& call, int64_t argument, int64_t result) {
    char* at = BeginResult(now_ns, call);
    if (at == nullptr) return;
    *at++ = ' ';
    EndResult(Decimal(at, argument), result);
  }
  // The same for a call without an argument that the trace can show.
  void Result(Nanos now_ns, const CallStart& call, int64_t result) {
    if (char* const at = BeginResult(now_ns, call)) EndResult(at, result);
  }
  TraceWriter& Int(int64_t number) {  // " <number>"
    if (Fits(24)) {
      char* at = cursor_;
      *at++ = ' ';
      cursor_ = Decimal(at, number);
    }
    return *this;
  }
  TraceWriter& Word(std::string_view word) {  // " <word>"
    if (Fits(word.size() + 1)) {
      char* at = cursor_;
      *at++ = ' ';
      cursor_ = Copy(at, word);
    }
    return *this;
  }
  TraceWriter& Field(std::string_view name, std::string_view value) {  // " <name>=<value>"
    if (Fits(name.size() + value.size() + 2)) cursor_ = Copy(AppendFieldName(name), value);
    return *this;
  }
  TraceWriter& Field(std::string_view name, int64_t number) {
    if (Fits(name.size() + 26)) cursor_ = Decimal(AppendFieldName(name), number);
    return *this;
  }
  // " <name>=<prefix><number>", as in handle=h1.
  TraceWriter& Named(std::string_view name, std::string_view prefix, int64_t number) {
    if (Fits(name.size() + prefix.size() + 26)) {
      cursor_ = Decimal(Copy(AppendFieldName(name), prefix), number);
    }
    return *this;
  }
  // Adds " task=<number>" to the end of the line, unless the task is the first one.
  TraceWriter& By(int32_t task) {
    task_ = task;
    return *this;
  }
  void End() {
    if (full_) return;
    if (task_ != 0) Field("task", task_);
    *cursor_ = '\n';
    Publish(cursor_ + 1);
  }

  // Begins the line of the ending. There is always space for it.
  TraceWriter& BeginLast(Nanos now_ns, char mark) {
    was_full_ = full_;
    full_ = false;
    task_ = 0;
    cursor_ = line_;
    AppendBegin(now_ns, mark);
    return *this;
  }
  void EndLast() {
    End();
    full_ = was_full_;
  }

  [[nodiscard]] bool full() const { return full_; }
  [[nodiscard]] std::string_view text() const {
    return {begin_, static_cast<size_t>(line_ - begin_)};
  }

 private:
  static constexpr size_t kLineMax = 8192;  // a line is cut here

  bool Fits(size_t bytes) const {
    return !full_ && static_cast<size_t>(cursor_ - line_) + bytes + 2 < kLineMax;
  }
  // The functions below write at `at` and return the end of what they wrote. With a cursor in a
  // member, the compiler would store and reload it for each character, because the character might
  // overwrite it.

  void AppendBegin(Nanos now_ns, char mark) {
    char* at = AppendTime(cursor_, now_ns);
    *at++ = ' ';
    *at++ = mark;
    cursor_ = at;
  }
  // Most lines have the same time as the line before, so its text is kept. There is always space
  // for a whole line, so a fixed number of bytes is copied, without a call of memcpy.
  [[nodiscard]] char* AppendTime(char* at, Nanos now_ns) {
    if (now_ns != now_ns_) {
      now_ns_ = now_ns;
      now_size_ = std::to_chars(now_text_, now_text_ + sizeof now_text_, now_ns).ptr - now_text_;
    }
    std::memcpy(at, now_text_, sizeof now_text_);
    return at + now_size_;
  }
  // Returns null if the trace is full.
  [[nodiscard]] char* BeginResult(Nanos now_ns, const CallStart& call) {
    if (line_ > limit_) full_ = true;
    cursor_ = line_;
    if (full_) return nullptr;
    char* const at = AppendTime(line_, now_ns);
    std::memcpy(at, call.text, sizeof call.text);
    return at + call.size;
  }
  void EndResult(char* at, int64_t result) {
    constexpr std::string_view kResult = " result=";
    std::memcpy(at, kResult.data(), kResult.size());
    at = Decimal(at + kResult.size(), result);
    *at++ = '\n';
    Publish(at);
  }
  void Publish(char* end) {
    cursor_ = line_ = end;
    const auto size = static_cast<uint64_t>(end - begin_);
    shared_->trace_size.store(size, std::memory_order_release);
    if (size == shared_->trap_size.load(std::memory_order_relaxed)) asm volatile("int3");
  }
  [[nodiscard]] char* AppendFieldName(std::string_view name) const {  // " <name>="
    char* at = cursor_;
    *at++ = ' ';
    at = Copy(at, name);
    *at++ = '=';
    return at;
  }
  // Words are short, so a call of memcpy would take longer than copying them here.
  [[nodiscard]] static char* Copy(char* at, std::string_view s) {
    const size_t size = s.size();
    if (size > 128) {
      std::memcpy(at, s.data(), size);
    } else if (size > 16) {
      for (size_t i = 0; i < size - 16; i += 16) std::memcpy(at + i, s.data() + i, 16);
      std::memcpy(at + size - 16, s.data() + size - 16, 16);
    } else if (size >= 8) {
      CopyEnds<uint64_t>(at, s);
    } else if (size >= 4) {
      CopyEnds<uint32_t>(at, s);
    } else {
      for (size_t i = 0; i < size; ++i) at[i] = s[i];
    }
    return at + size;
  }
  // Copies the first and the last sizeof(T) bytes. Requires that `s` has one to two times that
  // size.
  template <typename T>
  static void CopyEnds(char* at, std::string_view s) {
    T first;
    T last;
    std::memcpy(&first, s.data(), sizeof first);
    std::memcpy(&last, s.data() + s.size() - sizeof last, sizeof last);
    std::memcpy(at, &first, sizeof first);
    std::memcpy(at + s.size() - sizeof last, &last, sizeof last);
  }
  // Most numbers are small: results, descriptors and steps.
  [[nodiscard]] static char* Decimal(char* at, int64_t number) {
    if (number < 0 || number >= 100) return std::to_chars(at, at + 24, number).ptr;
    const auto small = static_cast<unsigned>(number);
    if (small >= 10) *at++ = static_cast<char>('0' + small / 10);
    *at++ = static_cast<char>('0' + small % 10);
    return at;
  }

  SharedState* shared_;
  char* begin_;
  char* cursor_;
  char* line_;
  char* limit_;
  int32_t task_ = 0;  // of the line that is being written
  bool full_ = false;
  bool was_full_ = false;
  Nanos now_ns_ = 0;  // of now_text_
  char now_text_[24] = {'0'};
  std::ptrdiff_t now_size_ = 1;
};

}  // namespace client
}  // namespace cmapsim
