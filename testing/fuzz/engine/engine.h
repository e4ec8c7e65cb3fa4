// What runs the fuzz target: libFuzzer with its options, or something else.
//
//   DetectEngine({argv, argc});          // when the program is loaded
//   if (TheEngine().searches) ...
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace cmapsim {
inline namespace fuzz {

struct Engine {
  bool is_libfuzzer = false;
  char** afl_counters = nullptr;  // null unless the engine is AFL++; points to its counters
  bool is_under_afl = false;  // a tool of AFL++ has started the process, and gives it the inputs
  bool only_helps = false;    // libFuzzer prints its options
  std::vector<std::string> paths;  // of stored inputs, and of directories of them
  bool has_files = false;          // `paths` has a file to run or to minimise
  // libFuzzer generates inputs. It does not if it runs files, merges, minimises or starts jobs.
  bool searches = false;
  bool starts_searches = false;  // libFuzzer starts other processes that search
  bool forks = false;            // -fork
  bool minimizes = false;        // it minimises or cleanses a crash file
  bool detects_leaks = true;
  int64_t close_fd_mask = 0;
  std::vector<std::string> limits;  // the given options that a finding may depend on
  std::string artifact_prefix;      // the value of -artifact_prefix
  std::string artifact_path;        // the value of -exact_artifact_path
  bool ignores_crashes = false;     // the processes of -fork have that option too
  size_t most_bytes = 0;            // of one input, if the user has said so
  bool has_end = false;             // the search has a limit of runs or of time
  int64_t runs = -1;                // the value of -runs; below 0: there is no limit
  int64_t total_time_s = 0;         // the value of -max_total_time; 0: there is no limit
  int64_t seed = 0;                 // 0: libFuzzer chooses one
  int64_t jobs = 0;
  bool has_temporary_files = false;  // libFuzzer writes them for -fork and -merge
  int64_t rss_mib = 0;               // the value of -rss_limit_mb; 0: there is no limit
  size_t most_mib = 0;               // of one allocation; 0: there is no limit
  size_t timeout_s = 0;              // of one input; 0: there is none
  size_t threads = 0;                // how many threads the engine and the sanitizer start
};

// If the client has a main, the arguments behind -- are its own.
void DetectEngine(std::span<char*> arguments, bool has_main);
[[nodiscard]] const Engine& TheEngine();

}  // namespace fuzz
}  // namespace cmapsim
