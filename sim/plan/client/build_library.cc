#include "sim/plan/client/build_library.h"

#include <dlfcn.h>
#include <glob.h>
#include <link.h>
#include <sys/mman.h>

#include <algorithm>
#include <cstdint>
#include <cstring>

#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace client {
namespace {

#if defined(__SANITIZE_ADDRESS__)
bool g_has_address_sanitizer = true;
#else
bool g_has_address_sanitizer = false;
#endif

// clang links no runtime into a library. That of ASan contains that of UBSan.
bool OpenRuntimeOfClang() {
  glob_t found = {};
  glob(
      "/usr/{lib,lib64,lib/llvm*/lib}/clang/*/lib/{linux/libclang_rt.asan-x86_64.so,x86_64*/"
      "libclang_rt.asan.so}",
      GLOB_BRACE, nullptr, &found);
  const bool is_open = found.gl_pathc > 0 && dlopen(found.gl_pathv[found.gl_pathc - 1],
                                                    RTLD_NOW | RTLD_GLOBAL) != nullptr;
  globfree(&found);
  return is_open;
}

ErrorOr<void*> OpenWithRuntime(const std::string& name) {
  void* library = dlopen(name.c_str(), RTLD_NOW);
  if (library != nullptr) return library;
  const std::string error = dlerror();
  if (error.find(" __asan_") == error.npos && error.find(" __ubsan_") == error.npos)
    return Error(error);
  if (!OpenRuntimeOfClang()) {
    return Error(
        error +
        "; install clang's runtimes (Debian: libclang-rt-dev), or link with -shared-libsan");
  }
  library = dlopen(name.c_str(), RTLD_NOW);
  if (library == nullptr) return Error(std::string(dlerror()));
  return library;
}

// ASan's own strdup would allocate from its heap, which the worker does not count.
size_t (*g_strlen_of_asan)(const char*) = nullptr;
char* CheckedStrdup(const char* text) {
  g_strlen_of_asan(text);
  return strdup(text);
}

// Binds the string functions of the library, and of the files that it has brought, to ASan's.
void UseStringFunctionsOfAsan(void* library) {
  constexpr std::string_view kNames[] = {"memchr",   "memcmp",    "memcpy",  "memmove", "memset",
                                         "snprintf", "sprintf",   "strcat",  "strchr",  "strcmp",
                                         "strcpy",   "strlen",    "strncat", "strncmp", "strncpy",
                                         "strnlen",  "vsnprintf", "vsprintf"};
  const auto of_asan = [library](const std::string& name) {
    void* const found = dlsym(library, ("__interceptor_" + name).c_str());
    return found != nullptr ? found : dlsym(RTLD_DEFAULT, ("__interceptor_" + name).c_str());
  };
  g_memmove_of_asan = reinterpret_cast<CopyFunction>(of_asan("memmove"));
  g_strlen_of_asan = reinterpret_cast<decltype(g_strlen_of_asan)>(of_asan("strlen"));
  const auto own = LoadedFile::Containing(&g_has_address_sanitizer);
  const auto rebind = [&](const char* name, void* function) {
    if (name == std::string_view("strdup") && g_strlen_of_asan != nullptr)
      return reinterpret_cast<void*>(&CheckedStrdup);
    // Keep a function that the worker defines.
    if (std::ranges::count(kNames, name) == 0 || own->Contains(function)) return function;
    void* const checked = of_asan(name);
    return checked != nullptr ? checked : function;
  };
  for (const auto* file = static_cast<link_map*>(library); file != nullptr; file = file->l_next) {
    if (!IsSanitizerRuntime(file->l_name)) LoadedFile::Containing(file->l_ld)->RebindEach(rebind);
  }
}

// ASan's shadow on x86-64 has one byte for every eight: 0, the number of valid bytes, or a reason.
constexpr size_t kGranule = 8;
constexpr unsigned char kBesideBlock = 0xfa;
constexpr unsigned char kInFreedBlock = 0xfd;

unsigned char* ShadowOf(const void* address) {
  constexpr uintptr_t kShadow = 0x7fff8000;
  // NOLINTNEXTLINE(performance-no-int-to-ptr)
  return reinterpret_cast<unsigned char*>(kShadow +
                                          reinterpret_cast<uintptr_t>(address) / kGranule);
}

}  // namespace

ErrorOr<void*> OpenLibraryOfBuild(const std::string& name) {
  // A build of cmapsim itself with ASan has all of its functions already.
  const bool is_late = !g_has_address_sanitizer || MarksShadow();
  const auto library = OpenWithRuntime(name);
  if (!library || !is_late) return library;
  if (dlsym(*library, "__asan_init") != nullptr || dlsym(RTLD_DEFAULT, "__asan_init") != nullptr) {
    g_has_address_sanitizer = true;
    UseStringFunctionsOfAsan(*library);
  }
  return library;
}

void MarkAllocated(const void* block, size_t size, size_t capacity, size_t before) {
  unsigned char* const shadow = ShadowOf(block);
  std::memset(shadow - before / kGranule, kBesideBlock, before / kGranule);
  std::memset(shadow + size / kGranule, kBesideBlock, capacity / kGranule - size / kGranule);
  if (size % kGranule != 0) shadow[size / kGranule] = size % kGranule;
}

void MarkFreed(const void* block, size_t size) {
  std::memset(ShadowOf(block), kInFreedBlock, size / kGranule + 1);
}

bool IsMarkedFreed(const void* block) { return *ShadowOf(block) == kInFreedBlock; }

void Unmark(const void* begin, size_t size) {
  constexpr size_t kPage = 4096;
  constexpr size_t kMostWritten = 16 * kPage;
  unsigned char* shadow = ShadowOf(begin);
  unsigned char* const end = shadow + size / kGranule;
  // Most of a large range has never been touched, so give its whole pages back to Linux.
  if (static_cast<size_t>(end - shadow) > kMostWritten) {
    const size_t head = -reinterpret_cast<uintptr_t>(shadow) % kPage;
    const size_t pages = (static_cast<size_t>(end - shadow) - head) / kPage * kPage;
    std::memset(shadow, 0, head);
    madvise(shadow + head, pages, MADV_DONTNEED);
    shadow += head + pages;
  }
  std::fill(shadow, end, 0);
}

bool IsSanitizerRuntime(std::string_view path) {
  const std::string_view name = path.substr(path.rfind('/') + 1);
  return name.starts_with("libasan.so") || name.starts_with("libubsan.so") ||
         name.starts_with("libclang_rt.");
}

bool HasAddressSanitizer() { return g_has_address_sanitizer; }

}  // namespace client
}  // namespace cmapsim
