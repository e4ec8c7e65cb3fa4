#include "testing/unit/hosted/libcmap_calls.h"

#include <dlfcn.h>

#include "sim/runtime/calls/definitions.h"

namespace cmapsim {
inline namespace unit {
namespace {

class CaseWrapper final : public HostedWrapper {
 public:
  struct AtEntry {};

  CaseWrapper() : HostedWrapper(/*gets_inner_calls=*/true) {}
  static AtEntry BeforeLibrary(const LibraryCall& /*call*/) { return {}; }
  static void AfterLibrary(const LibraryCall& /*call*/, cs_error_t /*result*/, AtEntry /*entry*/) {}
};

// Null if the process has not loaded the library. A program may have loaded it with RTLD_LOCAL.
void* FindInLibrary(const char* name) {
  const HarnessScope harness;
  if (void* const next = dlsym(RTLD_NEXT, name)) return next;
  void* const library = dlopen(FileOf(*LibraryOf(name)).data(), RTLD_LAZY | RTLD_NOLOAD);
  // The dlsym of libcmapsim_tests.so would return its wrapper.
  const auto find = reinterpret_cast<decltype(&dlsym)>(dlvsym(RTLD_NEXT, "dlsym", "GLIBC_2.2.5"));
  return library == nullptr ? nullptr : find(library, name);
}

}  // namespace

HostedWrapper& CallsOfCase() { return InstanceOf<CaseWrapper>(); }

}  // namespace unit

CallWrapper& runtime::TheCallWrapper() { return CallsOfCase(); }

}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): corosync's names follow

// NOLINTBEGIN(bugprone-macro-parentheses): types, and lists of names
// The pointer has no guard, because the virtual host could switch threads while one is held.
#define WRAPPED(function, effect, kind, parameters, ...)                                     \
  CMAPSIM_DEFINE(function, parameters) {                                                     \
    static constinit decltype(&::function) real = nullptr;                                   \
    if (real == nullptr) real = reinterpret_cast<decltype(real)>(FindInLibrary(#function));  \
    if (real == nullptr) return CS_ERR_LIBRARY;                                              \
    if (!InClient()) return real parameters;                                                 \
    return CMAPSIM_WRAP(InstanceOf<CaseWrapper>(), real, function, parameters, __VA_ARGS__); \
  }
#include "sim/runtime/functions/functions.inc"
// NOLINTEND(bugprone-macro-parentheses)
