#include "sim/program/snapshot/mappings.h"

#include <unistd.h>

#include <cstring>
#include <string_view>

namespace cmapsim::inline program {
namespace {

// Takes a number and the character behind it.
uint64_t TakeNumber(const char*& at, unsigned base) {
  uint64_t number = 0;
  for (;; ++at) {
    const char c = *at;
    const unsigned digit = c >= '0' && c <= '9'   ? static_cast<unsigned>(c - '0')
                           : c >= 'a' && c <= 'f' ? static_cast<unsigned>(c - 'a') + 10
                                                  : base;
    if (digit >= base) break;
    number = number * base + digit;
  }
  ++at;
  return number;
}

}  // namespace

// "7ffff7a44000-7ffff7b9a000 r-xp 00026000 fe:00 332835    /usr/lib/libc.so.6"
void MappingList::Add(const char* line) {
  Mapping& mapping = mappings_[count_++];
  mapping.begin = TakeNumber(line, 16);
  mapping.end = TakeNumber(line, 16);
  std::memcpy(mapping.rights.data(), line, mapping.rights.size());
  line += mapping.rights.size() + 1;
  mapping.offset = TakeNumber(line, 16);
  TakeNumber(line, 16);
  TakeNumber(line, 16);
  mapping.inode = TakeNumber(line, 10);
}

bool MappingList::Read(int maps_fd) {
  count_ = 0;
  std::array<char, 16384> text;
  off_t from = 0;
  for (;;) {
    // The kernel gives whole lines.
    const ssize_t size = pread(maps_fd, text.data(), text.size() - 1, from);
    if (size <= 0) return size == 0 && count_ > 0;
    from += size;
    text[static_cast<size_t>(size)] = '\0';
    for (const char* line = text.data(); line != nullptr && *line != '\0';) {
      if (count_ == mappings_.size()) return false;
      Add(line);
      line = std::strchr(line, '\n');
      if (line != nullptr) ++line;
    }
  }
}

}  // namespace cmapsim::program
