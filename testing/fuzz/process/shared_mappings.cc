#include "testing/fuzz/process/shared_mappings.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <array>
#include <cinttypes>
#include <cstdio>
#include <filesystem>
#include <string_view>
#include <system_error>

#include "sim/core/lists.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "testing/fuzz/engine/refusal.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// Anonymous shared memory and memfds count as deleted. The others belong to AFL++ and to llvm-cov.
bool MayStayShared(std::string_view path) {
  return path.ends_with(" (deleted)") || path.starts_with("/dev/shm/afl") ||
         path.ends_with(".profraw");
}

// The mappings of this process. The path is empty for anonymous memory.
std::vector<FileMapping> ReadMappings() {
  std::vector<FileMapping> all;
  for (const std::string& whole : SplitLines(ReadWhole("/proc/self/maps").value_or(""))) {
    std::string_view line = whole;  // BEGIN-END rw-s OFFSET DEVICE INODE PATH
    FileMapping& each = all.emplace_back();
    each.begin = ParseNumber<uintptr_t>(TakeTo(line, "-"), 16).value_or(0);
    each.end = ParseNumber<uintptr_t>(TakeTo(line, " "), 16).value_or(0);
    const std::string_view rights = TakeTo(line, " ");
    each.protection = (rights[0] == 'r' ? PROT_READ : 0) | (rights[1] == 'w' ? PROT_WRITE : 0) |
                      (rights[2] == 'x' ? PROT_EXEC : 0);
    each.is_shared = rights.ends_with('s');
    each.offset = ParseNumber<off_t>(TakeTo(line, " "), 16).value_or(0);
    if (line.find('/') != line.npos) each.path = line.substr(line.find('/'));
  }
  return all;
}

void* AddressOf(const FileMapping& mapping) {
  return reinterpret_cast<void*>(mapping.begin);  // NOLINT(performance-no-int-to-ptr)
}

[[noreturn]] void RefuseMapping(const FileMapping& mapping, const std::string& action) {
  Refuse("the program mapped " + mapping.path + " before the first input, and cmapsim cannot " +
         action + "; map the file inside `main` or `run`");
}

void MapPrivately(const FileMapping& mapping) {
  const int fd = IsFile(mapping.path) ? open(mapping.path.c_str(), O_RDONLY | O_CLOEXEC) : -1;
  if (fd < 0 || mmap(AddressOf(mapping), mapping.end - mapping.begin, mapping.protection,
                     MAP_PRIVATE | MAP_FIXED, fd, mapping.offset) == MAP_FAILED)
    RefuseMapping(mapping, "make that mapping private");
  close(fd);
}

// Whether exactly this range still maps the file. This is much faster than ReadMappings.
bool IsIntact(const FileMapping& mapping) {
  std::array<char, 64> link = {};
  std::snprintf(link.data(), link.size(), "/proc/self/map_files/%" PRIxPTR "-%" PRIxPTR,
                mapping.begin, mapping.end);
  std::error_code error;
  return std::filesystem::read_symlink(link.data(), error) == mapping.path;
}

}  // namespace

std::vector<FileMapping> MakeFileMappingsPrivate() {
  std::vector<FileMapping> mappings = ReadMappings();
  std::erase_if(mappings, [](const FileMapping& each) {
    return !each.is_shared || each.path.empty() || MayStayShared(each.path);
  });
  for (const FileMapping& each : mappings) MapPrivately(each);
  return mappings;
}

void RestoreFileMapping(const FileMapping& mapping) {
  if (IsIntact(mapping)) {
    mprotect(AddressOf(mapping), mapping.end - mapping.begin, mapping.protection);
    madvise(AddressOf(mapping), mapping.end - mapping.begin, MADV_DONTNEED);
    return;
  }
  for (const FileMapping& other : ReadMappings()) {
    if (other.begin < mapping.end && mapping.begin < other.end && other.path != mapping.path)
      RefuseMapping(mapping, "restore that mapping after an input unmapped it");
  }
  MapPrivately(mapping);
}

}  // namespace fuzz
}  // namespace cmapsim
