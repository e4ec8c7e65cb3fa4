#include "sim/plan/client/build_library.h"

#include <dlfcn.h>
#include <glob.h>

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

}  // namespace

ErrorOr<void*> OpenLibraryOfBuild(const std::string& name) {
  void* library = dlopen(name.c_str(), RTLD_NOW);
  if (library != nullptr) {
    g_has_address_sanitizer = g_has_address_sanitizer || dlsym(library, "__asan_init") != nullptr;
    return library;
  }
  const std::string error = dlerror();
  if (error.find(" __asan_") == error.npos && error.find(" __ubsan_") == error.npos)
    return Error(error);
  if (!OpenRuntimeOfClang()) {
    return Error(
        error +
        "; install clang's runtimes (Debian: libclang-rt-dev), or link with -shared-libsan");
  }
  g_has_address_sanitizer = true;
  library = dlopen(name.c_str(), RTLD_NOW);
  if (library == nullptr) return Error(std::string(dlerror()));
  return library;
}

bool IsSanitizerRuntime(std::string_view path) {
  const std::string_view name = path.substr(path.rfind('/') + 1);
  return name.starts_with("libasan.so") || name.starts_with("libubsan.so") ||
         name.starts_with("libclang_rt.");
}

bool HasAddressSanitizer() { return g_has_address_sanitizer; }

}  // namespace client
}  // namespace cmapsim
