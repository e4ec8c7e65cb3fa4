#include "testing/fuzz/engine/engine.h"

#include <sys/stat.h>

#include <algorithm>
#include <cstdlib>
#include <string_view>

#include "sim/core/process/files.h"
#include "sim/core/text.h"

// Null without libFuzzer. The driver of AFL++ may have it too.
extern "C" [[gnu::weak]] void LLVMFuzzerRunDriver();
extern "C" [[gnu::weak]] char* __afl_area_ptr;  // NOLINT(bugprone-reserved-identifier)

namespace cmapsim {
inline namespace fuzz {
namespace {

// The object is made at its first use, which may come before the constructors of this file.
Engine& MutableEngine() {
  static auto* const engine = new Engine;
  return *engine;
}

bool IsInputFile(const std::string& path) {
  struct stat status = {};
  return stat(path.c_str(), &status) == 0 && !S_ISDIR(status.st_mode);
}

// libFuzzer takes names with commas between them, or @ and a file that has such a list.
void AddSeeds(std::string_view given, std::vector<std::string>& paths) {
  std::string list(given);
  if (given.starts_with('@')) list = ReadWhole(list.substr(1)).value_or("");
  for (std::string_view rest = list; !rest.empty();) paths.emplace_back(TakeTo(rest, ","));
}

// With one of these options, AddressSanitizer starts a thread that watches the memory.
bool HasSanitizerThread() {
  const char* const given = std::getenv("ASAN_OPTIONS");
  const std::string_view options = given == nullptr ? "" : given;
  return options.find("_rss_limit_mb=") != options.npos ||
         options.find("heap_profile=") != options.npos;
}

}  // namespace

void DetectEngine(std::span<char*> arguments, bool has_main) {
  const auto end = std::ranges::find_if(arguments, [has_main](std::string_view word) {
    return word == "-ignore_remaining_args=1" || (has_main && word == "--");
  });
  arguments = {arguments.begin(), end};
  Engine& engine = MutableEngine();
  engine.threads = HasSanitizerThread() ? 1 : 0;
  const auto option = [arguments](std::string_view name, int64_t value = 0) {
    for (const std::string_view word : arguments) {
      if (word.starts_with(name))
        value = ParseNumber<int64_t>(word.substr(name.size())).value_or(0);
    }
    return value;
  };
  const auto rss_mib = static_cast<size_t>(option("-rss_limit_mb=", 2048));
  engine.most_mib = static_cast<size_t>(option("-malloc_limit_mb="));
  if (engine.most_mib == 0) engine.most_mib = rss_mib;
  constexpr std::string_view kSeeds = "-seed_inputs=";
  for (const std::string_view word : arguments.subspan(arguments.empty() ? 0 : 1)) {
    if (word.starts_with(kSeeds)) AddSeeds(word.substr(kSeeds.size()), engine.paths);
    if (BeginsWithOneOf(word, {"-timeout=", "-rss_limit_mb=", "-malloc_limit_mb="}))
      engine.limits.emplace_back(word);
    const std::string_view value = word.substr(word.find('=') + 1);
    if (word.starts_with("-artifact_prefix=")) engine.artifact_prefix = value;
    if (word.starts_with("-exact_artifact_path=")) engine.artifact_path = value;
    if (word.starts_with('-')) continue;
    engine.has_files |= IsInputFile(engine.paths.emplace_back(word));
  }
  engine.afl_counters = &__afl_area_ptr;
  engine.is_under_afl = &__afl_area_ptr != nullptr && std::getenv("__AFL_SHM_ID") != nullptr;
  engine.is_libfuzzer = &LLVMFuzzerRunDriver != nullptr && &__afl_area_ptr == nullptr;
  if (rss_mib > 0 && engine.is_libfuzzer) ++engine.threads;
  if (!engine.is_libfuzzer) return;
  constexpr std::string_view kOtherWork[] = {"-merge=",
                                             "-merge_inner=",
                                             "-set_cover_merge=",
                                             "-minimize_crash=",
                                             "-minimize_crash_internal_step=",
                                             "-cleanse_crash=",
                                             "-fork=",
                                             "-jobs=",
                                             "-help="};
  engine.searches = std::ranges::none_of(kOtherWork, option) && !engine.has_files;
  engine.only_helps = option("-help=") != 0;
  engine.starts_searches = option("-fork=") > 0 || option("-jobs=") > 0;
  engine.ignores_crashes = option("-ignore_crashes=") != 0;
  engine.forks = option("-fork=") > 0;
  engine.minimizes = option("-minimize_crash=") != 0 || option("-cleanse_crash=") != 0 ||
                     option("-minimize_crash_internal_step=") != 0;
  engine.detects_leaks = option("-detect_leaks=", 1) != 0;
  engine.close_fd_mask = option("-close_fd_mask=");
  engine.most_bytes = static_cast<size_t>(option("-max_len="));
  engine.runs = option("-runs=", -1);
  engine.total_time_s = option("-max_total_time=");
  engine.has_end = engine.runs >= 0 || engine.total_time_s > 0;
  engine.seed = option("-seed=");
  engine.jobs = option("-jobs=");
  engine.has_temporary_files = option("-fork=") > 0 || option("-merge=") > 0;
  engine.rss_mib = static_cast<int64_t>(rss_mib);
  engine.timeout_s = static_cast<size_t>(option("-timeout=", 1200));
}

const Engine& TheEngine() { return MutableEngine(); }

}  // namespace fuzz
}  // namespace cmapsim
