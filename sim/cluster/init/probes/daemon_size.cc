#include "sim/cluster/init/probes/daemon_size.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>

#include "sim/core/process/files.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace init {
namespace {

// Adds up the chunks of glibc's malloc that are in use. The size of the heap would not do: it grows
// in large steps, and its holes hide a leak for a long time. Returns 0 if this is no such heap.
int64_t HeapInUse(int memory, int64_t begin, int64_t end) {
  constexpr int64_t kWord = sizeof(int64_t);
  constexpr int64_t kPreviousInUse = 1;
  constexpr int64_t kAlignment = 2 * kWord;
  std::array<int64_t, 2048> words = {};
  int64_t words_begin = 0;
  int64_t words_end = 0;
  int64_t used = 0;
  int64_t size = 0;
  // Walk malloc's chunks; the second word of each is its size. Only zeros follow the last chunk.
  for (int64_t at = begin + kWord; at < end; at += size) {
    if (at >= words_end) {
      words_begin = at;
      words_end = at + pread(memory, words.data(), sizeof words, at);
      if (words_end <= at) return 0;
    }
    const int64_t word = words.at(static_cast<size_t>((at - words_begin) / kWord));
    if (word == 0) break;
    if ((word & kPreviousInUse) != 0) used += size;
    size = word & ~kPreviousInUse;
    if (size <= 0 || size % kAlignment != 0 || size > end + kWord - at) return 0;
  }
  return used;
}

}  // namespace

std::optional<ev::Size> SizeOfDaemon(pid_t pid) {
  const std::string directory = "/proc/" + std::to_string(pid);
  std::error_code error;
  ev::Size size = {};
  for (std::filesystem::directory_iterator entry(directory + "/fd", error), end; entry != end;
       entry.increment(error))
    ++size.descriptors;
  const std::string maps = ReadWhole(directory + "/maps").value_or("");
  if (error || maps.empty()) return std::nullopt;
  int64_t heap_begin = 0;
  int64_t heap_end = 0;
  for (std::string_view lines = maps; !lines.empty();) {
    std::string_view line = TakeTo(lines, "\n");
    const int64_t begin = ParseNumber<int64_t>(TakeTo(line, "-"), 16).value_or(0);
    const int64_t end = ParseNumber<int64_t>(TakeTo(line, " "), 16).value_or(0);
    const std::string_view rights = TakeTo(line, " ");
    if (line.ends_with("[heap]")) {
      if (heap_begin == 0) heap_begin = begin;
      heap_end = end;
    } else if (rights.ends_with('s')) {
      size.shared += end - begin;
    } else if (rights.starts_with("rw") && !line.ends_with("[stack]")) {
      size.memory += end - begin;
    }
  }
  const int memory = open((directory + "/mem").c_str(), O_RDONLY | O_CLOEXEC);
  // Retry, because the daemon keeps running and may merge the chunks that are being read.
  constexpr int kAttempts = 3;
  int64_t used = 0;
  for (int i = 0; i < kAttempts && used == 0; ++i) used = HeapInUse(memory, heap_begin, heap_end);
  close(memory);
  size.memory = used == 0 ? 0 : size.memory + used;
  return size;
}

}  // namespace init
}  // namespace cmapsim
