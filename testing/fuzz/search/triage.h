// Ends the report of a finding with its SUMMARY line and the command that reproduces it.
//
//   BeginFinding({.kind = "deadlock", ...});    // before the report
//   CaptureOutputOfEngine();                    // before libFuzzer's signal handler runs
//   EndReport();                                // just before the process ends
//
// libFuzzer prints a SUMMARY line of its own, saves the input and exits, without any hook. So
// cmapsim captures that output, and gets control again in libFuzzer's call of _Exit, or in the
// sanitizer's death callback. The output also has the name of the saved file.
//
// libFuzzer's own report for -rss_limit_mb gets neither a frame nor a command.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "testing/fuzz/stacks/frames.h"

namespace cmapsim {
inline namespace fuzz {

// What the SUMMARY line names.
struct FindingOrigin {
  std::string kind = {};  // empty: the text of the finding up to its first colon
  Frames frames = {};     // empty: those of the thread that has failed, or that is stuck
};

struct FuzzFinding {
  FindingOrigin origin;
  bool is_own = false;  // cmapsim has detected it, so a sanitizer's summary does not replace it
  std::string input;
  std::string input_with_header;  // replaces the saved input; empty: that stays as it is
};

// Call these before the client runs, which may change its environment and its arguments.
void RecordCommandOfFuzzer(std::span<char* const> words);
void RecordArgumentsOfProgram(std::span<char* const> arguments);

void BeginFinding(FuzzFinding finding);
// These three do nothing without a finding.
void CaptureOutputOfEngine();
void ReleaseOutputOfEngine();
void EndReport();

// Takes the first stack of a sanitizer's report from what the sanitizer prints.
void ReadTextOfSanitizer(std::string_view text);
// Prints the line, with the first frame of the user's code in place of the innermost frame.
// `save_input` is libFuzzer's death callback, or null.
void PrintSummaryOfSanitizer(std::string_view line, bool is_during_input, void (*save_input)());

}  // namespace fuzz
}  // namespace cmapsim
