#include "tools/commands/program/program_kind.h"

#include <elf.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cctype>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string_view>

namespace cmapsim::inline tools {
namespace {

// A file in memory.
class Mapped {
 public:
  explicit Mapped(const std::string& path) {
    const int fd = open(path.c_str(), O_RDONLY | O_CLOEXEC);
    struct stat status = {};
    if (fd < 0) return;
    if (fstat(fd, &status) == 0 && S_ISREG(status.st_mode) && status.st_size > 0) {
      const auto size = static_cast<size_t>(status.st_size);
      void* const begin = mmap(nullptr, size, PROT_READ, MAP_PRIVATE, fd, 0);
      if (begin != MAP_FAILED) bytes_ = {static_cast<const char*>(begin), size};
    }
    close(fd);
  }
  ~Mapped() {
    if (!bytes_.empty()) munmap(const_cast<char*>(bytes_.data()), bytes_.size());
  }
  Mapped(const Mapped&) = delete;
  Mapped& operator=(const Mapped&) = delete;

  // Nothing if the file ends before that.
  template <typename T>
  [[nodiscard]] std::optional<T> At(uint64_t offset) const {
    if (offset > bytes_.size() || bytes_.size() - offset < sizeof(T)) return std::nullopt;
    T value;
    std::memcpy(&value, bytes_.data() + offset, sizeof value);
    return value;
  }
  [[nodiscard]] std::string_view Part(uint64_t offset, uint64_t size) const {
    if (offset > bytes_.size() || bytes_.size() - offset < size) return {};
    return bytes_.substr(offset, size);
  }

 private:
  std::string_view bytes_;
};

struct Sections {
  std::string_view names;    // of all sections, each between NULs
  std::string_view strings;  // of dynamic linking: symbols and libraries
  std::string_view symbols;  // strings of all symbols, where the file is not stripped
};

Sections SectionsOf(const Mapped& file) {
  Sections found;
  const auto head = file.At<Elf64_Ehdr>(0);
  if (!head || std::memcmp(head->e_ident, ELFMAG, SELFMAG) != 0) return found;
  const auto section = [&](uint64_t index) {
    return file.At<Elf64_Shdr>(head->e_shoff + index * sizeof(Elf64_Shdr));
  };
  const auto names = section(head->e_shstrndx);
  if (!names) return found;
  found.names = file.Part(names->sh_offset, names->sh_size);
  for (uint64_t i = 0; i < head->e_shnum; ++i) {
    const auto each = section(i);
    if (!each || each->sh_type != SHT_STRTAB || each->sh_name >= found.names.size()) continue;
    const std::string_view name = found.names.substr(each->sh_name);
    if (name.starts_with(std::string_view(".dynstr\0", 8))) {
      found.strings = file.Part(each->sh_offset, each->sh_size);
    }
    if (name.starts_with(std::string_view(".strtab\0", 8))) {
      found.symbols = file.Part(each->sh_offset, each->sh_size);
    }
  }
  return found;
}

bool Has(std::string_view strings, std::string_view word) {
  return strings.find(word) != std::string_view::npos;
}

// "libasan.so.8", as the program names it.
std::string LibraryIn(std::string_view strings, std::string_view stem) {
  const size_t begin = strings.find(stem);
  if (begin == std::string_view::npos) return {};
  return std::string(strings.substr(begin, strings.find('\0', begin) - begin));
}

}  // namespace

ProgramKind KindOf(const std::string& path) {
  const Mapped file(path);
  const Sections sections = SectionsOf(file);
  const auto has = [&](std::string_view symbol) {
    return Has(sections.strings, symbol) || Has(sections.symbols, symbol);
  };
  ProgramKind kind;
  kind.has_tests = Has(sections.names, ".cmapsim.tests");  // testing/client.c
  kind.seeks_leaks = has("__asan_init") || has("__lsan_init");
  if (Has(sections.names, ".go.buildinfo") || Has(sections.names, ".note.go.buildid")) {
    kind.refusal =
        "looks like Go, whose programs make their system calls without the C library; "
        "the virtual host can only run programs that use it";
  } else if (has("__tsan_init")) {
    kind.refusal =
        "is built with -fsanitize=thread, which watches the kernel's threads, and on the virtual "
        "host one thread runs at a time; build it without, or with -fsanitize=address,undefined";
  } else if (has("__msan_init")) {
    kind.refusal =
        "is built with -fsanitize=memory, which does not see what the virtual host writes; build "
        "it without, or with -fsanitize=address,undefined";
  } else if (const std::string library = LibraryIn(sections.strings, "libasan.so.");
             !library.empty()) {
    // AddressSanitizer's library must be loaded first.
    kind.preload_first = library + " ";
  }
  return kind;
}

}  // namespace cmapsim::tools
