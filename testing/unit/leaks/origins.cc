#include "testing/unit/leaks/origins.h"

#include <dlfcn.h>
#include <sys/mman.h>
#include <unistd.h>
#include <unwind.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <span>

#include "sim/core/machine/runfiles.h"
#include "sim/core/text.h"
#include "sim/injection/counted/world_client.h"
#include "sim/preload/facts/sanitizer_runtime.h"
#include "sim/runtime/calls/handle_notes.h"
#include "sim/runtime/elf/loaded_file.h"
#include "sim/world/corosync/build_tree.h"
#include "testing/unit/refusal.h"

namespace cmapsim {
inline namespace unit {
namespace {

// Each address is in a call instruction, the innermost first.
using CallChain = std::span<const char* const>;

struct Origin {
  std::string_view call;  // empty: there is no record
  size_t size;
  std::array<const char*, 29> frames;
};

// Indexed by the number. A thread with a higher number takes the place of an earlier one.
constexpr size_t kMostOrigins = 1 << 16;
struct Origins {
  std::array<Origin, kMostOrigins> descriptors;
  std::array<Origin, kMostOrigins> threads;
  std::array<char, 256 << 10> spare_stack;
};
// Mapped, because LeakSanitizer would scan all of a global variable.
Origins* g_origins = nullptr;
int g_highest_descriptor = 0;
uintptr_t g_frame_of_body = 0;

Origin& OriginOf(Resource kind, int number) {
  auto& table = kind == Resource::kThread ? g_origins->threads : g_origins->descriptors;
  return table[static_cast<size_t>(number) % kMostOrigins];
}

Dl_info SymbolAt(const char* address) {
  Dl_info found = {};
  dladdr(address, &found);
  if (found.dli_fname == nullptr) found.dli_fname = "";
  if (found.dli_sname == nullptr) found.dli_sname = "";
  return found;
}

bool IsInFile(const char* address, std::initializer_list<std::string_view> names) {
  return BeginsWithOneOf(BaseNameOf(SymbolAt(address).dli_fname), names);
}

bool IsInCLibrary(const char* address) { return IsInFile(address, {"libc.so"}); }
bool IsInCmapsim(const char* address) {
  return IsInFile(address, {"libcmapsim_tests.so", "libcmapsim_cases.so"});
}

bool IsInLanguageRuntime(const char* address) {
  return IsInCLibrary(address) || IsInCmapsim(address) ||
         IsInFile(address, {"libstdc++.so", "libc++.so"}) || IsInSanitizer(address);
}

bool IsInstalled(const LoadedFile& file) {
  std::error_code error;
  const std::string path = std::filesystem::canonical(file.AbsolutePath(), error);
  return IsOfSystem(path) || BeginsWithOneOf(path, {"/usr/local/lib/", "/usr/local/lib64/"}) ||
         path.find("/site-packages/") != path.npos;
}

bool IsInInterpreter(const char* address) {
  const auto file = LoadedFile::Containing(address);
  return file && (file->Contains(dlsym(RTLD_DEFAULT, "Py_Initialize")) || file->IsNamed("libffi") ||
                  file->IsNamed("_cffi_backend") ||
                  std::string_view(file->path()).find("/lib-dynload/") != std::string_view::npos);
}

bool UsesCorosync(const LoadedFile& file) {
  return std::ranges::any_of(file.Imports(), [](std::string_view name) {
    return BeginsWithOneOf(name, {"cmap_", "cpg_", "quorum_", "votequorum_", "corosync_cfg_"});
  });
}

bool IsInUnrelatedLibrary(const char* address) {
  const auto file = LoadedFile::Containing(address);
  return file && *file->path() != '\0' && IsInstalled(*file) && !UsesCorosync(*file);
}

// The C library keeps a socket for syslog(3), and threads for timer_create(2) and aio(7). No caller
// gets these, so none can release them.
bool IsKeptByCLibrary(Resource kind, std::string_view call, CallChain frames) {
  const CallChain inside(frames.begin(), std::ranges::find_if_not(frames, &IsInCLibrary));
  if (inside.size() < 2) return false;
  if (kind == Resource::kDescriptor) return call == "socket";
  const std::string_view entry = SymbolAt(inside.back()).dli_sname;
  return entry != "pthread_create" && entry != "thrd_create";
}

bool IsInConnect(const char* address) {
  return std::string_view(SymbolAt(address).dli_sname).starts_with("qb_ipcc_connect");
}

std::string TextOfFrame(const char* address) {
  std::string text;
  const auto append = [](void* all, std::string_view part) {
    static_cast<std::string*>(all)->append(part);
  };
  HandleNotes(OwnExecutable().c_str(), append, &text).WriteFrame(address);
  return text.erase(0, 1);
}

}  // namespace

void BeginOrigins(uintptr_t body_frame) {
  g_frame_of_body = body_frame;
  const UntimedCalls unnoticed;
  if (g_origins != nullptr) munmap(g_origins, sizeof(Origins));
  void* const memory = mmap(nullptr, sizeof(Origins), PROT_READ | PROT_WRITE,
                            MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory == MAP_FAILED)
    RefuseTests(SystemError("cannot allocate memory for the leak check").value());
  g_origins = static_cast<Origins*>(memory);
}

void* EndOfSpareStack() { return g_origins->spare_stack.end(); }

void RecordOrigin(Resource kind, int number, std::string_view call) {
  if (kind == Resource::kDescriptor) {
    // The record of handles has libcmap's connections. What a failed attempt leaves is libqb's.
    if (number <= STDERR_FILENO || g_test_engine->IsConnecting()) return ForgetOrigin(number);
    g_highest_descriptor = std::max(g_highest_descriptor, number);
  }
  const EngineScope harness;
  const UntimedCalls unnoticed;
  Origin& origin = OriginOf(kind, number);
  origin.call = call;
  origin.size = 0;
  const auto add = [](_Unwind_Context* frame, void* given) {
    // After a tail call, the test has no frame, and those that have started it must not stand in.
    constexpr uintptr_t kNextFrame = 64;
    if (_Unwind_GetCFA(frame) - g_frame_of_body < kNextFrame) return _URC_END_OF_STACK;
    Origin& to = *static_cast<Origin*>(given);
    // NOLINTNEXTLINE(performance-no-int-to-ptr)
    if (const uintptr_t after = _Unwind_GetIP(frame))
      to.frames[to.size++] = reinterpret_cast<const char*>(after - 1);
    return to.size < to.frames.size() ? _URC_NO_REASON : _URC_END_OF_STACK;
  };
  _Unwind_Backtrace(add, &origin);
}

void ForgetOrigin(int fd) {
  if (fd <= g_highest_descriptor) OriginOf(Resource::kDescriptor, fd).call = {};
}

Owner OwnerOf(Resource kind, int number) {
  constexpr size_t kMostFramesOfOwner = 6;
  const Origin& origin = OriginOf(kind, number);
  CallChain frames(origin.frames.data(), origin.size);
  frames = {std::ranges::find_if_not(frames, &IsInCmapsim), frames.end()};
  if (IsKeptByCLibrary(kind, origin.call, frames)) return {};
  frames = {std::ranges::find_if_not(frames, &IsInLanguageRuntime), frames.end()};
  Owner owner = {Owner::kTest, origin.call};
  if (kind == Resource::kDescriptor && std::ranges::any_of(frames, &IsInConnect)) {
    // After a failed connect, libqb may leave the files of its rings open.
    if (origin.call != "socket") return {};
    owner.kind = Owner::kConnection;
  }
  // No address can show the line of a script.
  if (frames.empty() || IsInInterpreter(frames.front())) return owner;
  if (owner.kind == Owner::kTest && IsInUnrelatedLibrary(frames.front())) return {};
  for (const char* const address : frames.first(std::min(frames.size(), kMostFramesOfOwner))) {
    if (std::string text = TextOfFrame(address); !text.empty() && !IsInCmapsim(address))
      owner.frames.push_back(std::move(text));
  }
  return owner;
}

std::vector<int> RecordedDescriptors() {
  std::vector<int> numbers;
  for (int fd = STDERR_FILENO + 1; fd <= g_highest_descriptor; ++fd) {
    if (!OriginOf(Resource::kDescriptor, fd).call.empty()) numbers.push_back(fd);
  }
  return numbers;
}

}  // namespace unit
}  // namespace cmapsim
