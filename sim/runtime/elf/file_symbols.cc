#include "sim/runtime/elf/file_symbols.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cstdlib>
#include <cstring>
#include <string>

#include "sim/core/process/files.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace elf {
namespace {

std::string FindAbsolutePath(const LoadedFile& loaded) {
  // Find the path in /proc/self/maps, because the program may have changed its working directory.
  // AbsolutePath calls dlopen, which is not safe while the dynamic linker loads another file.
  const std::string maps = ReadWhole("/proc/self/maps").value_or("");
  const auto inside = reinterpret_cast<uintptr_t>(loaded.headers());
  for (const std::string_view line : SplitAt(maps, '\n')) {
    const size_t path = line.find('/');
    char* dash = nullptr;
    if (path != line.npos && std::strtoul(line.data(), &dash, 16) <= inside &&
        inside < std::strtoul(dash + 1, nullptr, 16))
      return std::string(line.substr(path));
  }
  return loaded.path();
}

// Allocates only for a relative path, because the caller may be inside a sanitizer's malloc.
long OpenFileOf(const LoadedFile& loaded) {
  const auto open_path = [](const char* path) {
    return syscall(SYS_openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC);
  };
  if (*loaded.path() == '\0') return open_path("/proc/self/exe");
  return open_path(*loaded.path() == '/' ? loaded.path() : FindAbsolutePath(loaded).c_str());
}

}  // namespace

// These are raw system calls, so that neither a sanitizer nor the program intercepts them.
FileSymbols::FileSymbols(const LoadedFile& loaded) : base_(loaded.base()) {
  const long fd = OpenFileOf(loaded);
  struct stat status = {};
  if (fd < 0 || syscall(SYS_newfstatat, fd, "", &status, AT_EMPTY_PATH) != 0) return;
  size_ = static_cast<size_t>(status.st_size);
  const long file = syscall(SYS_mmap, nullptr, size_, long{PROT_READ}, long{MAP_PRIVATE}, fd, 0L);
  syscall(SYS_close, fd);
  // NOLINTNEXTLINE(performance-no-int-to-ptr)
  if (file != -1) file_ = reinterpret_cast<const char*>(file);
}

FileSymbols::~FileSymbols() {
  if (file_ != nullptr) syscall(SYS_munmap, file_, size_);
}

std::span<const Elf64_Shdr> FileSymbols::Sections() const {
  if (file_ == nullptr) return {};
  const auto& head = *reinterpret_cast<const Elf64_Ehdr*>(file_);
  if (head.e_shoff + uint64_t{head.e_shnum} * sizeof(Elf64_Shdr) > size_) return {};
  return {reinterpret_cast<const Elf64_Shdr*>(file_ + head.e_shoff), head.e_shnum};
}

std::span<char> FileSymbols::Loaded(uint64_t address, uint64_t size) const {
  return {reinterpret_cast<char*>(base_ + address), size};
}

std::span<char> FileSymbols::Function(std::string_view name) const {
  const auto found = Functions([name](std::string_view each) { return each == name; });
  return found.empty() ? std::span<char>() : found.front();
}

std::span<char> FileSymbols::Variable(std::string_view begin) const {
  const auto found = Symbols(STT_OBJECT, [begin](auto each) { return each.starts_with(begin); });
  return found.empty() ? std::span<char>() : found.front();
}

std::vector<std::span<char>> FileSymbols::Symbols(int type, const Filter& is_wanted) const {
  std::vector<std::span<char>> found;
  const auto sections = Sections();
  for (const Elf64_Shdr& section : sections) {
    if (section.sh_type != SHT_SYMTAB) continue;
    const char* const names = file_ + sections[section.sh_link].sh_offset;
    const std::span symbols(reinterpret_cast<const Elf64_Sym*>(file_ + section.sh_offset),
                            section.sh_size / sizeof(Elf64_Sym));
    for (const Elf64_Sym& symbol : symbols) {
      const bool here = symbol.st_shndx != SHN_UNDEF && ELF64_ST_TYPE(symbol.st_info) == type;
      if (here && is_wanted(names + symbol.st_name))
        found.push_back(Loaded(symbol.st_value, symbol.st_size));
    }
  }
  return found;
}

std::span<char> FileSymbols::Section(std::string_view name) const {
  const auto sections = Sections();
  if (sections.empty()) return {};
  const size_t of_names = reinterpret_cast<const Elf64_Ehdr*>(file_)->e_shstrndx;
  for (const Elf64_Shdr& section : sections) {
    if (name == file_ + sections[of_names].sh_offset + section.sh_name) {
      return Loaded(section.sh_addr, section.sh_size);
    }
  }
  return {};
}

void WriteCode(char* at, std::string_view bytes) {
  const auto page_size = static_cast<uintptr_t>(sysconf(_SC_PAGESIZE));
  char* const page = at - reinterpret_cast<uintptr_t>(at) % page_size;
  const size_t size = static_cast<size_t>(at - page) + bytes.size();
  mprotect(page, size, PROT_READ | PROT_WRITE | PROT_EXEC);
  std::memcpy(at, bytes.data(), bytes.size());
  mprotect(page, size, PROT_READ | PROT_EXEC);
}

}  // namespace elf
}  // namespace cmapsim
