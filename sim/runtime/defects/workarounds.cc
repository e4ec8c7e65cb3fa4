#include "sim/runtime/defects/workarounds.h"

#include <corosync/cmap.h>
#include <dlfcn.h>
#include <link.h>
#include <pthread.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <cstdlib>
#include <string_view>
#include <utility>

#include "sim/runtime/defects/library_defects.h"

namespace cmapsim {
inline namespace runtime {
namespace {

bool (*g_protects_input)() = nullptr;
void (*g_wait_for_room)(int fd) = nullptr;
bool& (*g_keeps_turn)() = nullptr;
constinit decltype(&cmap_get) g_get = nullptr;
constinit Memory g_code_of_get_string;

// The definition that other files get. A library that was loaded with RTLD_LOCAL is searched last.
void* FindDefinition(const LoadedFile& library, const char* name) {
  void* const global = dlsym(RTLD_DEFAULT, name);
  return global != nullptr ? global : dlsym(dlopen(library.path(), RTLD_LAZY | RTLD_NOLOAD), name);
}

int CloseUnlessInput(int fd) { return fd == STDIN_FILENO && g_protects_input() ? 0 : close(fd); }

int ShutDownUnlessInput(int fd, int how) {
  return fd == STDIN_FILENO && g_protects_input() ? 0 : shutdown(fd, how);
}

// Over sockets, libqb reports a full socket to its caller, from another function.
ssize_t SendAndWaitIfFull(int fd, const void* bytes, size_t size, int flags) {
  const ssize_t result = send(fd, bytes, size, flags);
  if (result >= 0 || errno != EAGAIN) return result;
  if (RowOf(DefectId::kWakeUpSpins).IsOnStack()) g_wait_for_room(fd);
  errno = EAGAIN;
  return result;
}

template <DefectId kId, typename Result, typename... Parameters>
void KeepTurnIn(const LoadedFile& libqb, Functions& functions) {
  static Result (*real)(Parameters...) = nullptr;
  const std::string_view name = RowOf(kId).function;
  real = reinterpret_cast<decltype(real)>(FindDefinition(libqb, name.data()));
  functions[name] = Address(+[](Parameters... arguments) {
    bool& keeps_turn = g_keeps_turn();
    const bool before = std::exchange(keeps_turn, true);
    const Result result = real(arguments...);
    keeps_turn = before;
    return result;
  });
}

// A client that asks for the length first gets here if an empty value changes in between.
cs_error_t GetValueRefusingEmptyBuffer(cmap_handle_t handle, const char* key, void* value,
                                       size_t* size, cmap_value_types_t* type) {
  if (value == nullptr || size == nullptr || *size > 0)
    return g_get(handle, key, value, size, type);
  size_t needed = 0;
  const cs_error_t result = g_get(handle, key, nullptr, &needed, type);
  return result == CS_OK && needed > 0 ? CS_ERR_INVALID_PARAM : result;
}

cs_error_t GetOnlyString(cmap_handle_t handle, const char* key, void* text, size_t* size,
                         cmap_value_types_t* type) {
  const cs_error_t result = g_get(handle, key, text, size, type);
  return result == CS_OK && *type != CMAP_VALUETYPE_STRING ? CS_ERR_INVALID_PARAM : result;
}

cs_error_t GetValueForLibcmap(cmap_handle_t handle, const char* key, void* value, size_t* size,
                              cmap_value_types_t* type) {
  const bool wants_string =
      type != nullptr && LiesIn(__builtin_return_address(0), g_code_of_get_string);
  return (wants_string ? &GetOnlyString : g_get)(handle, key, value, size, type);
}

}  // namespace

// Like the original, this function leaves a pointer to freed memory in `out` after an error: a
// client can avoid using it, and sweeps report one that does not.
//
// It is exported, so that the stack of a sanitizer names it after the installation has stripped
// this library.
extern "C" cs_error_t cmapsim_cmap_get_string(cmap_handle_t handle, const char* key, char** out) {
  size_t size = 0;
  cmap_value_types_t type = {};
  if (const cs_error_t result = GetOnlyString(handle, key, nullptr, &size, &type); result != CS_OK)
    return result;
  *out = static_cast<char*>(std::malloc(size));
  const cs_error_t result =
      *out == nullptr ? CS_ERR_NO_MEMORY : GetOnlyString(handle, key, *out, &size, &type);
  if (result != CS_OK) std::free(*out);
  return result;
}

void ProtectStandardInput(const LoadedFile& libqb, bool (*applies)()) {
  g_protects_input = applies;
  libqb.Rebind(
      {{"close", Address(&CloseUnlessInput)}, {"shutdown", Address(&ShutDownUnlessInput)}});
}

void WaitWhileSocketIsFull(const LoadedFile& libqb, void (*wait)(int fd)) {
  g_wait_for_room = wait;
  libqb.Rebind({{"send", Address(&SendAndWaitIfFull)}});
}

void SkipSpinLocks(const LoadedFile& libqb) {
  void* const skip = Address(+[](pthread_spinlock_t* /*lock*/) { return 0; });
  libqb.Rebind({{"pthread_spin_lock", skip}, {"pthread_spin_unlock", skip}});
}

void KeepTurnInUnsafeFunctions(const LoadedFile& libqb, bool& (*keeps_turn)()) {
  g_keeps_turn = keeps_turn;
  Functions functions;
  KeepTurnIn<DefectId::kClosesTwice, void*, const char*, size_t>(libqb, functions);
  KeepTurnIn<DefectId::kHandleRace, int32_t, void*, int32_t, uint64_t*>(libqb, functions);
  for (const char* const name :
       {"libcmap.so", "libcfg.so", "libcpg.so", "libquorum.so", "libvotequorum.so"}) {
    if (const auto library = LoadedFile::Named(name)) library->Rebind(functions);
  }
}

void ReplaceUnsafeGetters(CmapApi& libcmap) {
  g_get = std::exchange(libcmap.cmap_get, &GetValueRefusingEmptyBuffer);
  libcmap.cmap_get_string = &cmapsim_cmap_get_string;
}

void CheckTypeInGetString(const LoadedFile& libcmap) {
  if (LoadedFile::Program().Contains(dlsym(RTLD_DEFAULT, "cmap_get"))) return;  // a mock
  // The dlsym of a test's library would return the wrappers that write the trace.
  const auto find = reinterpret_cast<decltype(&dlsym)>(dlvsym(RTLD_NEXT, "dlsym", "GLIBC_2.2.5"));
  void* const handle = dlopen(libcmap.path(), RTLD_LAZY | RTLD_NOLOAD);
  void* const get_string = find(handle, "cmap_get_string");
  Dl_info info = {};
  void* symbol = nullptr;
  if (get_string == nullptr || dladdr1(get_string, &info, &symbol, RTLD_DL_SYMENT) == 0) return;
  g_code_of_get_string = {static_cast<char*>(get_string), static_cast<ElfW(Sym)*>(symbol)->st_size};
  g_get = reinterpret_cast<decltype(g_get)>(find(handle, "cmap_get"));
  libcmap.Rebind({{"cmap_get", Address(&GetValueForLibcmap)}}, LoadedFile::Calls::kOwnToo);
}

}  // namespace runtime
}  // namespace cmapsim
