#include "testing/fuzz/process/real_runs.h"

#include <sys/un.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "sim/host/calls/real_calls.h"
#include "sim/runtime/calls/functions.h"
#include "sim/runtime/elf/loaded_file.h"
#include "sim/world/nesting/nesting.h"
#include "sim/world/sandbox/cluster_names.h"
#include "testing/fuzz/engine/refusal.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constinit bool g_guards_fuzzer = false;
constinit size_t g_linked_files = 0;  // the others were loaded with dlopen
decltype(&::connect) g_connect = nullptr;

// Says why the program is no fuzzer, and how it becomes one.
std::string WhyNoFuzzer() {
  const std::vector<LoadedFile> files = LoadedFile::All();
  for (size_t i = 0; i < files.size(); ++i) {
    if (!ConnectsToCorosync(files[i])) continue;
    const std::string path = files[i].path();
    if (i < g_linked_files) {
      return "it calls corosync only through " + path +
             ", which was not built with cmapsim-cc. Build that library with cmapsim-cc";
    }
    return "it calls corosync only through " + path +
           ", which it loaded with dlopen. Build that library with cmapsim-cc, and add it to the "
           "program's link line after -Wl,--no-as-needed";
  }
  return "neither the program nor its libraries import a function that connects to corosync, such "
         "as cmap_initialize or cpg_initialize. Link it with corosync's shared libraries, and call "
         "them directly, not through dlsym. If a plug-in calls corosync, build the plug-in with "
         "cmapsim-cc, and add it to the program's link line after -Wl,--no-as-needed";
}

[[noreturn]] void RefuseNonFuzzer(const std::string& occasion) {
  Refuse(std::string(program_invocation_name) + " " + occasion +
         ", but it is not a working fuzzer: " + WhyNoFuzzer() +
         ". Alternatively, fuzz an ordinary build with " + SuggestedFuzzCommand());
}

// libqb uses an abstract name, or a file in /run if /etc/libqb/force-filesystem-sockets exists.
std::optional<std::string> ServiceAt(const sockaddr* address, socklen_t size) {
  constexpr size_t kPathAt = offsetof(sockaddr_un, sun_path);
  if (address == nullptr || size <= kPathAt || address->sa_family != AF_UNIX) return std::nullopt;
  std::string_view name(reinterpret_cast<const sockaddr_un*>(address)->sun_path, size - kPathAt);
  name = name.substr(0, name.find('\0', 1));
  for (const std::string_view service : CorosyncServices()) {
    if (name.starts_with('\0') ? name.substr(1) == service
                               : name.ends_with("/run/" + std::string(service)))
      return std::string(service);
  }
  return std::nullopt;
}

int ConnectUnlessToCorosync(int fd, const sockaddr* address, socklen_t size) {
  const auto service = ServiceAt(address, size);
  if (!service) return g_connect(fd, address, size);
  if (!g_guards_fuzzer) RefuseNonFuzzer("tried to connect to this machine's real corosync");
  RefuseWithStackTrace("the program tried to connect to this machine's real corosync; connect to " +
                       *service + " inside `run` or `main`, not in a constructor");
}

}  // namespace

bool ConnectsToCorosync(const LoadedFile& file) {
  const auto imports = file.Imports();
  return std::ranges::any_of(kWrappedFunctions, [&imports](const WrappedFunction& function) {
    return function.Connects() && imports.contains(function.name);
  });
}

void GuardRealService(bool is_fuzzer) {
  g_guards_fuzzer = is_fuzzer;
  g_linked_files = LoadedFile::All().size();
  if (cmapsim_is_in_world()) return;
  // Put the guard into the table of real calls. Every connect(2), even in a module that is loaded
  // later, resolves to this library and goes through that table.
  auto* const calls = new RealLibcCalls(Real());
  g_connect = std::exchange(calls->connect, &ConnectUnlessToCorosync);
  g_real_calls<RealLibcCalls> = calls;
}

void RefuseSearchOptions(std::span<char*> arguments) {
  for (const std::string_view word : arguments) {
    if (word == "--") break;
    if (word.starts_with("-runs=") || word.starts_with("-max_total_time="))
      RefuseNonFuzzer("was given " + std::string(word));
  }
}

}  // namespace fuzz
}  // namespace cmapsim
