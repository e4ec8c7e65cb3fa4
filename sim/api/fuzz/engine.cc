#include "sim/api/fuzz/engine.h"

#include <sys/stat.h>

#include <algorithm>
#include <cstdlib>
#include <string_view>

#include "sim/core/text.h"

// Null without libFuzzer. The driver of AFL++ may have it too.
extern "C" [[gnu::weak]] void LLVMFuzzerRunDriver();
extern "C" [[gnu::weak]] char* __afl_area_ptr;  // NOLINT(bugprone-reserved-identifier)

namespace cmapsim {
inline namespace fuzz {
namespace {

constinit Engine g_engine;

bool IsInputFile(const char* argument) {
  struct stat status = {};
  return argument[0] != '-' && stat(argument, &status) == 0 && !S_ISDIR(status.st_mode);
}

// With such an option, AddressSanitizer starts a thread that watches the memory.
bool HasSanitizerThread() {
  const char* const given = std::getenv("ASAN_OPTIONS");
  const std::string_view options = given == nullptr ? "" : given;
  return options.find("_rss_limit_mb=") != options.npos ||
         options.find("heap_profile=") != options.npos;
}

}  // namespace

void DetectEngine(std::span<char*> arguments, bool may_hide_libfuzzer) {
  const auto end = std::ranges::find_if(arguments, [](std::string_view word) {
    return word == "-ignore_remaining_args=1" || word == "--";
  });
  arguments = {arguments.begin(), end};
  g_engine.threads = HasSanitizerThread() ? 1 : 0;
  const auto option = [arguments](std::string_view name, int64_t value = 0) {
    for (const std::string_view word : arguments) {
      if (word.starts_with(name))
        value = ParseNumber<int64_t>(word.substr(name.size())).value_or(0);
    }
    return value;
  };
  const auto rss_mib = static_cast<size_t>(option("-rss_limit_mb=", 2048));
  g_engine.most_mib = static_cast<size_t>(option("-malloc_limit_mb="));
  if (g_engine.most_mib == 0) g_engine.most_mib = rss_mib;
  g_engine.has_files =
      std::ranges::any_of(arguments.subspan(arguments.empty() ? 0 : 1), &IsInputFile);
  g_engine.is_libfuzzer = &LLVMFuzzerRunDriver != nullptr && &__afl_area_ptr == nullptr;
  if (rss_mib > 0 && (g_engine.is_libfuzzer || may_hide_libfuzzer)) ++g_engine.threads;
  if (!g_engine.is_libfuzzer) return;
  constexpr std::string_view kOtherWork[] = {"-merge=",
                                             "-merge_inner=",
                                             "-set_cover_merge=",
                                             "-minimize_crash=",
                                             "-minimize_crash_internal_step=",
                                             "-cleanse_crash=",
                                             "-fork=",
                                             "-jobs=",
                                             "-help="};
  g_engine.searches = std::ranges::none_of(kOtherWork, option) && !g_engine.has_files;
  g_engine.runs = option("-runs=", -1);
  g_engine.has_end = g_engine.runs >= 0 || option("-max_total_time=") > 0;
  g_engine.timeout_s = static_cast<size_t>(option("-timeout=", 1200));
}

const Engine& TheEngine() { return g_engine; }

}  // namespace fuzz
}  // namespace cmapsim
