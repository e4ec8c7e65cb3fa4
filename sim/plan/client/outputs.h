// Buffers ("places") for the arguments and outputs of a call into the library. They show whether
// the call wrote to them.
//
//   Outputs outputs;
//   OutputBytes value(outputs, 16);
//   Output<size_t> len(outputs, 16);                  // it holds 16 at first
//   cmap_get(handle, key, value.Place(), len.Place(), nullptr);
//   if (failed && len.Touched()) ...                  // the library wrote something else there
//
// A place is overwritten when it ends, which exposes a library that has kept a pointer to it.
// Each place has guarded memory of its own. So calls of several tasks, and calls within callbacks,
// do not share any. Outputs::Reset frees the places of calls that never returned.
//
// In a trace, an output is omitted if the call passed NULL for it, and a value whose type was not
// returned is shown as `binary`. Overflowing a buffer of more than 0 bytes crashes.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <deque>
#include <optional>
#include <string>

namespace cmapsim {
inline namespace client {

// The value of bytes that nobody has written. A library is unlikely to write it, and memory from
// the target's own malloc begins with another value (arena.h).
inline constexpr unsigned char kUntouched = 0xd7;
// The bytes of a buffer that the client has taken back.
inline constexpr unsigned char kOverwritten = 0xa5;

// Memory for outputs of client code, followed by an inaccessible page. A library that trusts the
// length in a broken reply writes more than the buffer holds. It then crashes at once, and cannot
// damage the harness.
class GuardedBytes {
 public:
  GuardedBytes() = default;
  ~GuardedBytes();
  GuardedBytes(const GuardedBytes&) = delete;
  GuardedBytes& operator=(const GuardedBytes&) = delete;

  // Returns `size` bytes, each kUntouched, or a page for a size of 0. Makes the memory of the last
  // Take invalid.
  char* Take(size_t size);
  // The size of the last Take.
  [[nodiscard]] size_t size() const { return size_; }

 private:
  void Map(size_t size);

  char* begin_ = nullptr;
  size_t size_ = 0;
  size_t capacity_ = 0;  // in whole pages; the inaccessible page follows
};

// A pool of guarded memory for the buffers of calls. Later calls use it again.
class Outputs {
 public:
  struct Memory {
    GuardedBytes bytes;
    bool used = false;
  };

  Memory& FindUnused();
  void Reset();

 private:
  std::deque<Memory> memory_;
};

// An output buffer of `size` bytes, filled with kUntouched. For a size of 0, it is a page.
class OutputBytes {
 public:
  OutputBytes(Outputs& outputs, size_t size)
      : memory_(outputs.FindUnused()), begin_(memory_.bytes.Take(size)), overwritten_(size) {
    memory_.used = true;
  }
  ~OutputBytes();
  OutputBytes(const OutputBytes&) = delete;
  OutputBytes& operator=(const OutputBytes&) = delete;

  [[nodiscard]] char* Place() const { return begin_; }
  [[nodiscard]] bool Touched() const { return CountTouchedBytesFrom(0) > 0; }
  // The number of written bytes from `offset` to the end of the memory.
  [[nodiscard]] size_t CountTouchedBytesFrom(size_t offset) const;

 private:
  friend class InputText;

  Outputs::Memory& memory_;
  char* begin_;
  size_t overwritten_;  // at its end
};

// A copy of a string argument for one call. Afterwards it is overwritten, except for its final NUL.
class InputText {
 public:
  // Without a text, the call gets NULL.
  InputText(Outputs& outputs, const std::optional<std::string>& text)
      : InputText(outputs, text ? &*text : nullptr) {}
  InputText(Outputs& outputs, const std::string* text);

  [[nodiscard]] const char* Place() const { return bytes_ ? bytes_->Place() : nullptr; }

 private:
  std::optional<OutputBytes> bytes_;
};

// An output parameter of one number or pointer. At first it holds kUntouched or a given value.
template <typename T>
class Output {
 public:
  explicit Output(Outputs& outputs) : bytes_(outputs, sizeof(T)) { SaveInitialBytes(); }
  Output(Outputs& outputs, T initial) : bytes_(outputs, sizeof(T)) {
    std::memcpy(bytes_.Place(), &initial, sizeof(T));
    SaveInitialBytes();
  }

  // U is a type of the library that has the size of T.
  template <typename U = T>
  [[nodiscard]] U* Place() const {
    static_assert(sizeof(U) == sizeof(T));
    return reinterpret_cast<U*>(bytes_.Place());
  }
  [[nodiscard]] T Get() const {
    T value;
    std::memcpy(&value, bytes_.Place(), sizeof value);
    return value;
  }
  [[nodiscard]] bool Touched() const {
    return std::memcmp(bytes_.Place(), initial_, sizeof initial_) != 0;
  }

 private:
  void SaveInitialBytes() { std::memcpy(initial_, bytes_.Place(), sizeof initial_); }

  OutputBytes bytes_;
  char initial_[sizeof(T)];
};

}  // namespace client
}  // namespace cmapsim
