#include "sim/host/process/interposers.h"

#include <algorithm>
#include <array>

#include "sim/core/machine/runfiles.h"
#include "sim/core/text.h"
#include "sim/plan/client/cmap_api.h"

namespace cmapsim {
inline namespace host {
namespace {

// Each text holds names, with a blank behind each.
#define INTERPOSED(how, name, ...) #name " "
#define COUNTED INTERPOSED
#define CALLS(name, ...) #name " "
#define SAME_AS CALLS
#define BY_HAND CALLS
#define WRAPPED CALLS
constexpr std::string_view kOfVirtualHost =
#include "sim/host/calls/interposed.inc"
#include "sim/injection/composed/composed.inc"
    ;
constexpr std::string_view kCounted =
#include "sim/injection/composed/composed.inc"
#include "sim/injection/counted/counted.inc"
    ;
constexpr std::string_view kOfLibraries = "qb_ipcc_sendv "
#include "sim/runtime/functions/functions.inc"
    ;

// These are in no table. tools/tests/all/interposers_test.sh compares them with what the files
// export.
constexpr std::string_view kOfProcess = "getenv on_exit __cxa_at_quick_exit ";
constexpr std::string_view kOfProgram =
    "__libc_start_main dlsym printf vprintf fprintf vfprintf dprintf vdprintf __printf_chk "
    "__vprintf_chk __fprintf_chk __vfprintf_chk __dprintf_chk __vdprintf_chk puts fputs "
    "fputs_unlocked putchar putc fputc fwrite fwrite_unlocked perror ";
constexpr std::string_view kOfFuzzer = "__cxa_atexit on_exit ";
constexpr std::string_view kOfDriver = "fileno fileno_unlocked ";
constexpr std::string_view kOfJumps = "longjmp _longjmp siglongjmp __longjmp_chk ";
constexpr std::string_view kOfTests = "_exit dlsym syslog __syslog_chk __vsyslog_chk ";
constexpr std::string_view kOfShim =
    "qb_loop_create qb_ipcs_create qb_ipcs_response_send qb_ipcs_event_send qb_ipcs_event_sendv "
    "qb_rb_chunk_commit sem_post setsockopt memset mkdtemp ";
// A fuzz target keeps its own allocator.
constexpr std::string_view kOfAllocator = "malloc calloc realloc free memalign malloc_usable_size ";

struct Interposer {
  std::string_view place;
  std::array<std::string_view, 5> names;
  std::string_view without = {};
};
constexpr Interposer kInterposers[] = {
    {kSimulatedWorker, {kOfVirtualHost, "memcpy "}},
    {kFuzzHost, {kOfVirtualHost, kOfJumps, kOfFuzzer}, kOfAllocator},
    {kLiveWorker, {kCounted}},
    {kServiceShim, {kOfShim}},
    {kGuestWorker, {kCounted, kOfProcess}},
    {kDriverHost, {kCounted, kOfProcess, kOfDriver}},
    {kProgramHost, {kCounted, kOfProcess, kOfLibraries, kOfJumps, kOfProgram}},
    {kTestHost, {kCounted, kOfProcess, kOfLibraries, kOfJumps, kOfTests}},
};

}  // namespace

std::vector<std::string> InterceptedBy(std::string_view place) {
  std::vector<std::string> all;
  const auto* const row = std::ranges::find(kInterposers, place, &Interposer::place);
  if (row == std::end(kInterposers)) return all;
  for (std::string_view names : row->names) {
    while (!names.empty()) all.emplace_back(TakeTo(names, " "));
  }
  for (std::string_view names = row->without; !names.empty();) std::erase(all, TakeTo(names, " "));
  return all;
}

ErrorOr<void> CheckInterposer(std::string_view place, const std::string& path,
                              const std::function<bool(const std::string& name)>& exports) {
  std::vector<std::string> missing = InterceptedBy(place);
  const size_t all = missing.size();
  std::erase_if(missing, exports);
  if (missing.empty()) return {};
  return Error(
      path + " does not export " + std::to_string(missing.size()) + " of the " +
      Count(all, "function") + " that it must intercept, such as " + missing.front() +
      ", so calls to them would bypass the simulation. The file was linked incorrectly, or belongs "
      "to another version; rebuild and reinstall cmapsim without linker options that hide symbols");
}

}  // namespace host
}  // namespace cmapsim
