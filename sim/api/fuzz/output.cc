#include "sim/api/fuzz/output.h"

#include <stdio_ext.h>

#include <algorithm>
#include <cstdio>
#include <string>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr size_t kShownOutput = 4096;
constinit bool g_has_streams = false;

// A refusal may come before the constructors of this file.
std::string& Output() {
  static auto& text = *new std::string;
  return text;
}

}  // namespace

void BeginOutput() {
  Output().clear();
  g_has_streams = true;
}

// Spares the system call of a flush.
void EndOutput() {
  for (FILE* const stream : {stdout, stderr}) {
    KeepOutput({stream->_IO_write_base, __fpending(stream)});
    __fpurge(stream);
  }
  // The program may have given it a buffer.
  if (__fbufsize(stderr) > 1 || __flbf(stderr) != 0) setvbuf(stderr, nullptr, _IONBF, 0);
  g_has_streams = false;
}

void KeepOutput(std::string_view text) {
  Output() += text.substr(text.size() - std::min(text.size(), kShownOutput));
  if (Output().size() > 2 * kShownOutput) Output().erase(0, Output().size() - kShownOutput);
}

void ShowOutput() {
  if (g_has_streams) EndOutput();
  if (Output().empty()) return;
  std::string text = "\nThe end of the program's output:\n";
  // Indented, so that no line looks like the begin of the plan.
  for (std::string_view rest = Output(); !rest.empty();)
    text.append("  ").append(TakeTo(rest, "\n")).append("\n");
  std::ranges::replace_if(
      text, [](uint8_t byte) { return byte < ' ' && byte != '\n' && byte != '\t'; }, '?');
  std::fputs(text.c_str(), stderr);
  Output().clear();
}

}  // namespace fuzz
}  // namespace cmapsim
