#include "testing/fuzz/program/guards/shared_mappings.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/core/lists.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "testing/fuzz/refusal.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// Anonymous shared memory and memfds count as deleted. The others belong to AFL++ and to llvm-cov.
bool MayStayShared(std::string_view path) {
  return path.ends_with(" (deleted)") || path.starts_with("/dev/shm/afl") ||
         path.ends_with(".profraw");
}

}  // namespace

std::vector<Memory> MakeFileMappingsPrivate() {
  std::vector<Memory> writable;
  for (const std::string& whole : SplitLines(ReadWhole("/proc/self/maps").value_or(""))) {
    std::string_view line = whole;  // BEGIN-END rw-s OFFSET DEVICE INODE PATH
    const auto begin = ParseNumber<uintptr_t>(TakeTo(line, "-"), 16).value_or(0);
    const auto end = ParseNumber<uintptr_t>(TakeTo(line, " "), 16).value_or(0);
    const std::string_view rights = TakeTo(line, " ");
    const auto offset = ParseNumber<off_t>(TakeTo(line, " "), 16).value_or(0);
    if (!rights.ends_with('s') || line.find('/') == line.npos) continue;
    const std::string path(line.substr(line.find('/')));
    if (MayStayShared(path)) continue;
    const int protection = (rights[0] == 'r' ? PROT_READ : 0) |
                           (rights[1] == 'w' ? PROT_WRITE : 0) | (rights[2] == 'x' ? PROT_EXEC : 0);
    const Memory memory(reinterpret_cast<char*>(begin),
                        end - begin);  // NOLINT(performance-no-int-to-ptr)
    const int fd = IsFile(path) ? open(path.c_str(), O_RDONLY | O_CLOEXEC) : -1;
    if (fd < 0 || mmap(memory.data(), memory.size(), protection, MAP_PRIVATE | MAP_FIXED, fd,
                       offset) == MAP_FAILED) {
      Refuse("the program has mapped " + path +
             " before the first input, and cmapsim cannot make that mapping private; expected that "
             "`main` or `run` maps it");
    }
    close(fd);
    if ((protection & PROT_WRITE) != 0) writable.push_back(memory);
  }
  return writable;
}

}  // namespace fuzz
}  // namespace cmapsim
