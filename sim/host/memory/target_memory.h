// Restores the target's writable memory, so that every case starts from the state of a freshly
// loaded library.
//
//   TargetMemory memory;
//   memory.Watch(files);       // after dlopen: remembers the target's writable segments
//   ... a case runs ...
//   memory.Restore();          // restores segments and thread_local variables, empties the arena
//
// Segments are write-protected page by page. The first write to a page saves its content, and every
// Restore copies that back. A target writes few of its pages, so this costs about a microsecond;
// comparing or copying all of libqb's 270 KB would cost ten times that.
#pragma once

#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "sim/host/memory/arena.h"

namespace cmapsim {
inline namespace host {

// A saved copy of the calling thread's thread_local variables of the target, to restore them.
class TargetLocals {
 public:
  // Saves the variables. There are none before a target is watched.
  TargetLocals();
  // Must be called by the same thread.
  void Restore() const;

 private:
  struct Block {
    char* begin;
    std::string content;
  };
  std::vector<Block> blocks_;
};

// The target's global variables and heap, which Restore resets to their state after loading.
class TargetMemory {
 public:
  TargetMemory();
  ~TargetMemory();
  TargetMemory(const TargetMemory&) = delete;
  TargetMemory& operator=(const TargetMemory&) = delete;

  // `files`: paths as the dynamic linker names them.
  void Watch(const std::vector<std::string>& files);
  void Restore();
  [[nodiscard]] Arena& arena() { return arena_; }
  // For the fault handler. Returns true if the address was in a protected page, which now can be
  // written.
  bool OnWrite(const void* address);

 private:
  struct Segment {
    char* begin;
    size_t size;                 // whole pages
    std::vector<bool> writable;  // by page
  };
  struct Page {
    char* at;
    std::array<char, 4096> content;  // before the first write
  };

  Arena arena_;
  std::vector<Segment> segments_;
  std::vector<Page> written_;  // never grows: a fault handler writes it
  TargetLocals locals_;        // of the first task's thread
};

// Gives the calling thread its copy of the target's thread_local variables. Otherwise the dynamic
// linker would make the copy at the first use, with client code's malloc.
void TouchTargetLocals();

// The target's memory, for the interposed malloc and the handler of SIGSEGV. Null if no target is
// loaded.
[[gnu::visibility("hidden")]] inline constinit TargetMemory* g_target_memory = nullptr;

// The arena behind client code's malloc; null before there is a TargetMemory.
[[nodiscard]] inline Arena* TargetArena() {
  return g_target_memory == nullptr ? nullptr : &g_target_memory->arena();
}

}  // namespace host
}  // namespace cmapsim
