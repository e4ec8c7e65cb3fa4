#include "conformance/programs/runner/program_kind.h"

#include <fcntl.h>
#include <gelf.h>
#include <unistd.h>

#include <string_view>

namespace cmapsim {
inline namespace programs {
namespace {

// The string tables of an ELF file, each string between NULs. A missing table is empty.
class StringTables {
 public:
  explicit StringTables(const std::string& path) : fd_(open(path.c_str(), O_RDONLY | O_CLOEXEC)) {
    elf_version(EV_CURRENT);
    elf_ = elf_begin(fd_, ELF_C_READ_MMAP, nullptr);
    size_t of_names = 0;
    if (elf_ == nullptr || elf_getshdrstrndx(elf_, &of_names) != 0) return;
    for (Elf_Scn* section = nullptr; (section = elf_nextscn(elf_, section)) != nullptr;) {
      GElf_Shdr header;
      if (gelf_getshdr(section, &header) == nullptr || header.sh_type != SHT_STRTAB) continue;
      const char* const name = elf_strptr(elf_, of_names, header.sh_name);
      const Elf_Data* const data = elf_rawdata(section, nullptr);
      if (name == nullptr || data == nullptr) continue;
      const std::string_view bytes(static_cast<const char*>(data->d_buf), data->d_size);
      if (elf_ndxscn(section) == of_names) names = bytes;
      if (name == std::string_view(".dynstr")) strings = bytes;
      if (name == std::string_view(".strtab")) symbols = bytes;
    }
  }
  ~StringTables() {
    elf_end(elf_);
    if (fd_ >= 0) close(fd_);
  }
  StringTables(const StringTables&) = delete;
  StringTables& operator=(const StringTables&) = delete;

  std::string_view names;    // the names of all sections
  std::string_view strings;  // the names of dynamic symbols and libraries
  std::string_view symbols;  // the names of all symbols, unless the file is stripped

 private:
  const int fd_;
  Elf* elf_ = nullptr;
};

bool HasSubstring(std::string_view strings, std::string_view word) {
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
  const StringTables sections(path);
  const auto has = [&](std::string_view symbol) {
    return HasSubstring(sections.strings, symbol) || HasSubstring(sections.symbols, symbol);
  };
  ProgramKind kind;
  kind.has_tests = HasSubstring(sections.names, ".cmapsim.tests");  // testing/client.c
  kind.seeks_leaks = has("__asan_init") || has("__lsan_init");
  kind.is_uncounted = HasSubstring(sections.names, ".go.buildinfo") ||
                      HasSubstring(sections.names, ".note.go.buildid") || has("__tsan_init") ||
                      has("__msan_init");
  // A sanitizer's library must be loaded first, so that its malloc replaces ours.
  for (const char* stem :
       {"libasan.so.", "liblsan.so.", "libtsan.so.", "libclang_rt.asan", "libclang_rt.tsan"}) {
    const std::string library = LibraryIn(sections.strings, stem);
    if (!library.empty()) kind.preload_first += library + " ";
  }
  return kind;
}

}  // namespace programs
}  // namespace cmapsim
