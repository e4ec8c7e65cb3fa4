#include "sim/preload/facts/own_file.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <cstring>
#include <string>

#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/injection/counted/real_calls.h"

namespace cmapsim {
inline namespace preload {
namespace {

std::string PathOf(const link_map& loaded) {
  const std::string name = loaded.l_name;
  if (name.empty()) return "/proc/self/exe";
  if (name[0] == '/') return name;
  // Find the path in /proc/self/maps, because the program may have changed its working directory.
  const std::string maps = ReadWhole("/proc/self/maps").value_or("");
  const auto inside = reinterpret_cast<uintptr_t>(loaded.l_ld);
  for (const std::string_view line : SplitAt(maps, '\n')) {
    const size_t path = line.find('/');
    char* dash = nullptr;
    if (path != line.npos && std::strtoul(line.data(), &dash, 16) <= inside &&
        inside < std::strtoul(dash + 1, nullptr, 16))
      return std::string(line.substr(path));
  }
  return name;
}

}  // namespace

OwnFile::OwnFile() : OwnFile(static_cast<const link_map*>(dlopen(nullptr, RTLD_LAZY))) {}

OwnFile::OwnFile(const link_map* loaded) {
  if (loaded == nullptr) return;
  const int fd = Real().openat(AT_FDCWD, PathOf(*loaded).c_str(), O_RDONLY | O_CLOEXEC);
  struct stat status = {};
  if (fd < 0 || Real().fstat(fd, &status) != 0) return;
  size_ = static_cast<size_t>(status.st_size);
  void* const file = Real().mmap(nullptr, size_, PROT_READ, MAP_PRIVATE, fd, 0);
  Real().close(fd);
  if (file == MAP_FAILED) return;
  file_ = static_cast<const char*>(file);
  base_ = loaded->l_addr;
}

OwnFile::~OwnFile() {
  if (file_ != nullptr) Real().munmap(const_cast<char*>(file_), size_);
}

std::span<const Elf64_Shdr> OwnFile::Sections() const {
  if (file_ == nullptr) return {};
  const auto& head = *reinterpret_cast<const Elf64_Ehdr*>(file_);
  if (head.e_shoff + uint64_t{head.e_shnum} * sizeof(Elf64_Shdr) > size_) return {};
  return {reinterpret_cast<const Elf64_Shdr*>(file_ + head.e_shoff), head.e_shnum};
}

std::span<char> OwnFile::Loaded(uint64_t address, uint64_t size) const {
  return {reinterpret_cast<char*>(base_ + address), size};
}

std::span<char> OwnFile::Function(std::string_view name) const {
  const auto found = Functions([name](std::string_view each) { return each == name; });
  return found.empty() ? std::span<char>() : found.front();
}

std::span<char> OwnFile::Variable(std::string_view begin) const {
  const auto found = Symbols(STT_OBJECT, [begin](auto each) { return each.starts_with(begin); });
  return found.empty() ? std::span<char>() : found.front();
}

std::vector<std::span<char>> OwnFile::Symbols(int type, const Filter& is_wanted) const {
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

std::span<char> OwnFile::Section(std::string_view name) const {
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

}  // namespace preload
}  // namespace cmapsim
