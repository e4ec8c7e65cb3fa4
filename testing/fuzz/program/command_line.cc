#include "testing/fuzz/program/command_line.h"

#include <algorithm>
#include <cstdlib>
#include <string>

#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/inputs/input_header.h"
#include "testing/fuzz/search/evidence.h"
#include "testing/fuzz/search/input_use.h"
#include "testing/fuzz/search/stored_inputs.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// libFuzzer starts its jobs through a shell, without quotes. So they inherit the arguments in this
// variable, each escaped and followed by a blank.
constexpr char kInheritedArguments[] = "CMAPSIM_FUZZ_INHERITED";
constexpr size_t kUsualInput = kHeaderSize + 128;

char* NeverFreedCopyOf(std::string_view text) { return (new std::string(text))->data(); }

// Lists the stored inputs file by file. The driver of AFL++ would skip a directory and a missing
// file, and would take a name such as 7 for a count, so each relative path gets a "./".
void AddStoredFiles(std::vector<char*>& words) {
  const StoredInputs& stored = TheStoredInputs();
  if (!stored.problem().empty()) Refuse(stored.problem());
  if (stored.files().empty() && (words.size() < 2 || words[1] != std::string_view("-")))
    Refuse("no input files; pass files or directories, or run the program under afl-fuzz");
  for (const std::string& path : stored.files())
    words.push_back(NeverFreedCopyOf(path.starts_with('/') ? path : "./" + path));
}

}  // namespace

FuzzerCommand ReadFuzzerCommand(std::span<char*> words, bool has_main) {
  const auto dashes = has_main ? std::ranges::find(words, std::string_view("--")) : words.end();
  FuzzerCommand command = {{words[0]}, {words[0]}};
  if (TheEngine().is_libfuzzer) {
    command.of_engine.push_back(NeverFreedCopyOf("-len_control=0"));
    command.of_engine.push_back(NeverFreedCopyOf("-detect_leaks=0"));
    // Raise -max_len to the longest stored input, because libFuzzer truncates longer inputs.
    const size_t longest = TheStoredInputs().longest();
    if (!TheEngine().has_files)
      command.of_engine.push_back(
          NeverFreedCopyOf("-max_len=" + std::to_string(std::max(longest, kUsualInput))));
    if (const size_t most = TheEngine().most_bytes;
        most > 0 && most < longest && !IsStartedByEngine())
      Say("note: -max_len truncates some stored inputs; the longest input has " +
          Count(longest, "byte"));
  }
  const bool lists_files = TheEngine().afl_counters != nullptr && !TheEngine().is_under_afl;
  // afl-fuzz passes each input in shared memory, also if its command has @@ for a file.
  const bool omits_files = lists_files || !OwnVariable("__AFL_SHM_FUZZ_ID").empty();
  for (char* const word : std::span(words.begin() + 1, dashes)) {
    const std::string_view text = word;
    if (has_main && TheEngine().is_libfuzzer && text.starts_with('-') &&
        (text.starts_with("--") || text.find('=') == text.npos)) {
      Refuse(std::string(text) +
             " is not a libFuzzer option; put the program's own arguments after --, as in: " +
             words[0] + " -max_total_time=60 -- " + word);
    }
    if (lists_files && text.starts_with('-') && text.find('=') != text.npos) {
      Say("note: a build for AFL++ ignores " + std::string(text) +
          ", and only replays stored inputs; use afl-fuzz to search");
      continue;
    }
    if (!omits_files || text.starts_with('-')) command.of_engine.push_back(word);
  }
  if (lists_files && !IsSeedRequested()) AddStoredFiles(command.of_engine);
  if (dashes != words.end()) {
    std::string all;
    for (const char* const word : std::span(dashes + 1, words.end())) {
      AppendEscaped(word, all);
      all += ' ';
    }
    setenv(kInheritedArguments, all.c_str(), 1);
  }
  const char* const all = std::getenv(kInheritedArguments);
  for (std::string_view rest = all == nullptr ? "" : all; !rest.empty();)
    command.of_program.push_back(NeverFreedCopyOf(Unescape(TakeTo(rest, " ")).value_or("")));
  command.of_engine.push_back(nullptr);
  command.of_program.push_back(nullptr);
  return command;
}

}  // namespace fuzz
}  // namespace cmapsim
