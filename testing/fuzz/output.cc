#include "testing/fuzz/output.h"

#include <stdio_ext.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <string>
#include <tuple>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr size_t kShownOutput = 4096;
constinit bool g_has_streams = false;
// stdin, stdout and stderr before the input. A program may assign its log to one of them.
constinit std::array<FILE*, 3> g_streams = {};

// The text is made at its first use, because a refusal may come before this file's constructors.
std::string& Output() {
  static auto& text = *new std::string;
  return text;
}

// The indentation keeps a line from looking like one of cmapsim, or like the begin of the plan.
std::string Indented(std::string_view lines) {
  std::string text;
  while (!lines.empty()) text.append("  ").append(TakeTo(lines, "\n")).append("\n");
  std::ranges::replace_if(
      text, [](uint8_t byte) { return byte < ' ' && byte != '\n' && byte != '\t'; }, '?');
  return text;
}

}  // namespace

void BeginOutput() {
  Output().clear();
  g_streams = {stdin, stdout, stderr};
  g_has_streams = true;
}

// Takes the pending output straight from the streams' buffers, which saves the system calls of a
// flush.
void EndOutput() {
  if (g_has_streams) std::tie(stdin, stdout, stderr) = std::tuple_cat(g_streams);
  for (FILE* const stream : {stdout, stderr}) {
    RecordProgramOutput({stream->_IO_write_base, __fpending(stream)});
    __fpurge(stream);
  }
  // The program may have given stderr a buffer, so make it unbuffered again.
  if (__fbufsize(stderr) > 1 || __flbf(stderr) != 0) setvbuf(stderr, nullptr, _IONBF, 0);
  g_has_streams = false;
}

void RecordProgramOutput(std::string_view text) {
  Output() += text.substr(text.size() - std::min(text.size(), kShownOutput));
  if (Output().size() > 2 * kShownOutput) Output().erase(0, Output().size() - kShownOutput);
}

std::string LastOutput() {
  constexpr size_t kLines = 5;
  constexpr size_t kMostBytes = 800;
  if (g_has_streams) EndOutput();
  const std::string_view all = Output();
  size_t begin = all.size();
  for (size_t lines = 0; lines < kLines && begin > 1; ++lines)
    begin = all.rfind('\n', begin - 2) + 1;
  return Indented(all.substr(std::max(begin, all.size() - std::min(all.size(), kMostBytes))));
}

void ShowOutput() {
  if (g_has_streams) EndOutput();
  if (Output().empty()) return;
  std::fputs(("\nThe end of the program's output:\n" + Indented(Output())).c_str(), stderr);
  Output().clear();
}

}  // namespace fuzz
}  // namespace cmapsim
