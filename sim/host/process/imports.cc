#include "sim/host/process/imports.h"

#include <fcntl.h>
#include <gelf.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <utility>

#include "sim/core/machine/runfiles.h"
#include "sim/core/text.h"
#include "sim/host/process/interposers.h"

namespace cmapsim {
inline namespace host {
namespace {

constexpr size_t kMaxFileSize = size_t{256} << 20;

constexpr std::string_view kPassing[] = {
#define PASSING(name, reason) #name,
#include "sim/host/calls/passing.inc"
#undef PASSING
};

// Harmless functions, grouped by the reason. Each text holds names separated by spaces.
// NOLINTBEGIN(bugprone-suspicious-missing-comma): a text goes on in the next line
constexpr std::string_view kHarmless[] = {
    // Added by the compiler and linker.
    "_ITM_deregisterTMCloneTable _ITM_registerTMCloneTable __cxa_finalize __cxa_atexit "
    "__gmon_start__ __stack_chk_fail __assert_fail __errno_location __tls_get_addr "
    "__libc_start_main "
    "abort __chk_fail __fortify_fail",
    // Strings and memory of the caller.
    "memchr memcmp memcpy memmove memset memrchr mempcpy memmem __memcpy_chk __memmove_chk "
    "__memset_chk __mempcpy_chk bcmp bzero strcasecmp strcat strchr strchrnul strcmp strcoll "
    "strcpy "
    "strcspn strlen strncasecmp strncat strncmp strncpy strnlen strpbrk strrchr strsep strspn "
    "strstr "
    "strtok strtok_r __strtok_r strcasestr stpcpy stpncpy __strcat_chk __strcpy_chk __strncat_chk "
    "__strncpy_chk __stpcpy_chk __stpncpy_chk rawmemchr __rawmemchr ffs qsort bsearch",
    "strlcpy strlcat __strlcpy_chk __strlcat_chk",  // from glibc 2.38 on
    // These allocate with malloc, which is interposed.
    "strdup strndup __strdup __strndup asprintf vasprintf __asprintf_chk __vasprintf_chk",
    // Numbers and characters.
    "strtol strtoll strtoul strtoull strtod strtof strtold atoi atol atoll atof __isoc99_sscanf "
    "__isoc23_sscanf __isoc23_strtol __isoc23_strtoll __isoc23_strtoul __isoc23_strtoull sscanf "
    "abs "
    "labs div ldiv __ctype_b_loc __ctype_tolower_loc __ctype_toupper_loc tolower toupper isalnum "
    "isalpha isdigit isprint isspace isupper islower isxdigit htonl htons ntohl ntohs inet_ntop "
    "inet_pton",
    // Formatting into memory of the caller.
    "snprintf sprintf vsnprintf vsprintf __snprintf_chk __sprintf_chk __vsnprintf_chk "
    "__vsprintf_chk strerror strerror_r __xpg_strerror_r strftime strsignal gai_strerror",
    // Conversion of times that the caller passes.
    "gmtime gmtime_r localtime localtime_r mktime timegm difftime asctime_r ctime_r",
    // Output goes to the command's log.
    "stdin stdout stderr printf fprintf vprintf vfprintf puts putchar putc fputc fputs fwrite "
    "fflush "
    "perror __printf_chk __fprintf_chk __vprintf_chk __vfprintf_chk fileno ferror feof clearerr",
    // Patterns over memory.
    "regcomp regexec regfree regerror fnmatch",
    // Sets of signals and jump buffers of the caller.
    "sigemptyset sigfillset sigaddset sigdelset sigismember setjmp _setjmp __sigsetjmp longjmp "
    "_longjmp siglongjmp __longjmp_chk",
    // Environment and program name. The worker's environment is empty.
    "getenv secure_getenv __environ environ program_invocation_name program_invocation_short_name "
    "__progname __progname_full",
    // These only read a name on the machine.
    "getcwd getauxval gnu_get_libc_version",
    // The identity of a thread.
    "pthread_self pthread_equal",
    // These are of use only after another call, which has already moved the case to a world.
    "seekdir pclose timer_settime timer_gettime timer_getoverrun "
    "timer_delete pthread_setcancelstate pthread_setcanceltype",
    // These never wait.
    "pthread_rwlock_trywrlock pthread_spin_trylock pthread_getattr_np",
    // Finding functions.
    "dlsym dlerror dladdr dl_iterate_phdr",
};
// NOLINTEND(bugprone-suspicious-missing-comma)

// How the names of sanitizers, of the unwinder and of C++ begin. These runtimes reach the host
// through the C library, whose functions are interposed for them too.
constexpr std::string_view kOfRuntimes[] = {"__asan_",  "__ubsan_",       "__sanitizer_",
                                            "_Unwind_", "__cxa_",         "__gxx_",
                                            "__gcc_",   "__dynamic_cast", "_Z"};

// An ELF section and the index of its string table. For a missing section `entries` is null, which
// libelf treats as having no entries.
struct ElfTable {
  Elf* elf = nullptr;
  Elf_Data* entries = nullptr;
  size_t names = 0;

  [[nodiscard]] std::string Name(size_t at) const {
    const char* const name = elf_strptr(elf, names, at);
    return name == nullptr ? "" : name;
  }
};

ElfTable TableOf(Elf* elf, uint32_t type) {
  for (Elf_Scn* section = elf_nextscn(elf, nullptr); section != nullptr;
       section = elf_nextscn(elf, section)) {
    GElf_Shdr head;
    if (gelf_getshdr(section, &head) == nullptr || head.sh_type != type) continue;
    return {elf, elf_getdata(section, nullptr), head.sh_link};
  }
  return {};
}

std::string SonameIn(const ElfTable& dynamic) {
  GElf_Dyn entry;
  for (int i = 0; gelf_getdyn(dynamic.entries, i, &entry) != nullptr; ++i) {
    if (entry.d_tag == DT_SONAME) return dynamic.Name(entry.d_un.d_val);
  }
  return {};
}

// The symbol versions by number, without the entry for the file's own name.
std::map<uint16_t, std::string> VersionsIn(const ElfTable& definitions) {
  std::map<uint16_t, std::string> versions;
  GElf_Verdef one;
  GElf_Verdaux name;
  const auto fits = [](int64_t at) { return static_cast<int>(std::min<int64_t>(at, INT32_MAX)); };
  for (int64_t at = 0; gelf_getverdef(definitions.entries, fits(at), &one); at += one.vd_next) {
    if ((one.vd_flags & VER_FLG_BASE) == 0 &&
        gelf_getverdaux(definitions.entries, fits(at + one.vd_aux), &name) != nullptr) {
      versions[one.vd_ndx] = definitions.Name(name.vda_name);
    }
    if (one.vd_next == 0) break;
  }
  return versions;
}

// libelf may write to the image.
tl::expected<DynamicSymbols, std::string> SymbolsOfImage(std::span<char> image) {
  const auto wrong = [](const char* why) { return tl::unexpected(std::string(why)); };
  elf_version(EV_CURRENT);
  const std::unique_ptr<Elf, int (*)(Elf*)> elf(elf_memory(image.data(), image.size()), &elf_end);
  GElf_Ehdr head;
  size_t sections = 0;
  if (gelf_getehdr(elf.get(), &head) == nullptr) return wrong("not an ELF file");
  if (head.e_ident[EI_CLASS] != ELFCLASS64 || head.e_machine != EM_X86_64) {
    return wrong("not an x86-64 ELF file");
  }
  if (elf_getshdrnum(elf.get(), &sections) != 0 || sections < head.e_shnum) {
    return wrong("the section headers are truncated");
  }
  const ElfTable symbols = TableOf(elf.get(), SHT_DYNSYM);
  if (symbols.elf == nullptr) return wrong("no dynamic symbol table");
  if (symbols.entries == nullptr) return wrong("the symbol table is truncated");
  if (elf_strptr(elf.get(), symbols.names, 0) == nullptr)
    return wrong("the symbol name table is missing");

  DynamicSymbols out;
  out.soname = SonameIn(TableOf(elf.get(), SHT_DYNAMIC));
  std::map<uint16_t, std::string> versions = VersionsIn(TableOf(elf.get(), SHT_GNU_verdef));
  for (const auto& [number, name] : versions) out.versions.push_back(name);
  const ElfTable numbers = TableOf(elf.get(), SHT_GNU_versym);
  GElf_Sym symbol;
  for (int i = 1; gelf_getsym(symbols.entries, i, &symbol) != nullptr; ++i) {
    std::string name = symbols.Name(symbol.st_name);
    if (name.empty()) continue;
    (symbol.st_shndx == SHN_UNDEF ? out.imports : out.exports).push_back(std::move(name));
    if (symbol.st_shndx == SHN_UNDEF) continue;
    GElf_Versym number = 0;
    gelf_getversym(numbers.entries, i, &number);
    // The highest bit only marks the version as hidden, and is not part of its number.
    out.versions_of_exports.push_back(versions[number & 0x7fff]);
  }
  return out;
}

}  // namespace

tl::expected<DynamicSymbols, std::string> ParseDynamicSymbols(std::string_view bytes) {
  std::string image(bytes);
  return SymbolsOfImage(image);
}

// The file is mapped, because each start of a test program reads a few pages of a large library.
tl::expected<DynamicSymbols, std::string> ReadDynamicSymbols(const std::string& path) {
  const int fd = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  struct stat status = {};
  const bool is_file = fd >= 0 && fstat(fd, &status) == 0 && S_ISREG(status.st_mode);
  const auto size = static_cast<size_t>(status.st_size);
  void* const image = is_file && size > 0 && size <= kMaxFileSize
                          ? mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_PRIVATE, fd, 0)
                          : nullptr;
  if (fd >= 0) close(fd);
  if (!is_file || image == MAP_FAILED) return tl::unexpected(path + ": cannot be read");
  if (size > kMaxFileSize) return tl::unexpected(path + ": too large for a library");
  auto symbols = SymbolsOfImage({static_cast<char*>(image), size});
  if (image != nullptr) munmap(image, size);
  if (!symbols) return tl::unexpected(path + ": " + symbols.error());
  return symbols;
}

bool IsKnownImport(std::string_view symbol) {
  static const std::vector<std::string> interposed = InterceptedBy(kSimulatedWorker);
  static const auto known = [] {
    std::set<std::string_view> all(interposed.begin(), interposed.end());
    all.insert(std::begin(kPassing), std::end(kPassing));
    for (std::string_view names : kHarmless) {
      while (!names.empty()) all.insert(TakeTo(names, " "));
    }
    return all;
  }();
  return known.contains(symbol) || BeginsWithOneOf(symbol, kOfRuntimes);
}

tl::expected<std::vector<UnknownImport>, std::string> UnknownImports(
    const std::vector<std::string>& files) {
  std::vector<DynamicSymbols> symbols;
  std::set<std::string_view> own;
  symbols.reserve(files.size());
  for (const std::string& file : files) {
    auto read = ReadDynamicSymbols(file);
    if (!read) return tl::unexpected(read.error());
    symbols.push_back(std::move(*read));
    own.insert(symbols.back().exports.begin(), symbols.back().exports.end());
  }
  std::vector<UnknownImport> missing;
  for (size_t i = 0; i < files.size(); ++i) {
    for (const std::string& name : symbols[i].imports) {
      if (own.contains(name) || IsKnownImport(name)) continue;
      missing.push_back({files[i], name});
    }
  }
  return missing;
}

}  // namespace host
}  // namespace cmapsim
