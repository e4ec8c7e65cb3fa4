// The mappings of this process, without allocating anything.
//
//   MappingList before;                  // large: not for a stack
//   before.Read(maps_fd);                // a descriptor of /proc/self/maps
//   ...
//   now.Read(maps_fd);
//   ForEachAdded(before, now, unmap);    // false: a part of `before` is gone or has changed
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

namespace cmapsim::inline program {

struct Mapping {
  uintptr_t begin;
  uintptr_t end;
  uint64_t offset;  // in the file
  uint64_t inode;   // 0: no file
  std::array<char, 4> rights;
  [[nodiscard]] bool writable() const { return rights[1] == 'w'; }
  [[nodiscard]] bool shared() const { return rights[3] == 's'; }
};

class MappingList {
 public:
  // Returns false if there are too many mappings, or if they cannot be read.
  [[nodiscard]] bool Read(int maps_fd);
  [[nodiscard]] std::span<const Mapping> all() const { return {mappings_.data(), count_}; }

 private:
  void Add(const char* line);

  std::array<Mapping, 1024> mappings_;
  size_t count_ = 0;
};

// Calls `added(begin, end)` for each part of `now` that is in none of `before`. The kernel joins
// mappings without a file that touch each other.
template <typename Added>
[[nodiscard]] bool ForEachAdded(const MappingList& before, const MappingList& now, Added added) {
  const std::span<const Mapping> old = before.all();
  size_t next = 0;     // index in `old`: all mappings before it are still there
  uintptr_t from = 0;  // address in old[next]: all bytes before it are still there
  for (const Mapping& mapping : now.all()) {
    uintptr_t at = mapping.begin;
    while (next < old.size() && old[next].begin < mapping.end) {
      const Mapping& one = old[next];
      const uintptr_t begin = from > one.begin ? from : one.begin;
      if (begin < at || one.rights != mapping.rights || one.inode != mapping.inode) return false;
      if (one.inode != 0 && one.offset - one.begin != mapping.offset - mapping.begin) return false;
      if (begin > at) added(at, begin);
      at = one.end < mapping.end ? one.end : mapping.end;
      from = at;
      if (one.end > mapping.end) break;
      ++next;
    }
    if (at < mapping.end) added(at, mapping.end);
  }
  return next == old.size();
}

}  // namespace cmapsim::program
