#include "testing/fuzz/engine/output.h"

#include <fcntl.h>
#include <stdio_ext.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <string>
#include <tuple>

#include "sim/core/text.h"
#include "sim/host/files/descriptors.h"
#include "testing/fuzz/engine/engine.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr size_t kShownOutput = 4096;
constinit bool g_has_streams = false;
// stdin, stdout and stderr before the input. A program may assign its log to one of them.
constinit std::array<FILE*, 3> g_streams = {};

constinit int g_kept_error = -1;

bool HasFileOf(int fd, const struct stat& file) {
  struct stat its = {};
  return fstat(fd, &its) == 0 && its.st_dev == file.st_dev && its.st_ino == file.st_ino;
}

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
  if (Output().empty() || TheEngine().close_fd_mask != 0) return;
  std::fputs(("\nThe end of the program's output:\n" + Indented(Output())).c_str(), stderr);
  Output().clear();
}

void KeepStandardError() {
  if ((TheEngine().close_fd_mask & 2) != 0)
    g_kept_error = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, Descriptors::kFirst);
}

// A learning run has a log as its standard error, which must stay.
int DescriptorOfMessages() {
  struct stat null = {};
  const bool is_closed =
      g_kept_error >= 0 && stat("/dev/null", &null) == 0 && HasFileOf(STDERR_FILENO, null);
  return is_closed ? g_kept_error : STDERR_FILENO;
}

void RestoreStandardError() {
  if (const int fd = DescriptorOfMessages(); fd != STDERR_FILENO) dup2(fd, STDERR_FILENO);
}

std::vector<int> DescriptorsOfStandardError() {
  std::vector<int> all = {STDERR_FILENO};
  struct stat error = {};
  if (g_kept_error < 0 || fstat(g_kept_error, &error) != 0) return all;
  for (int fd = STDERR_FILENO + 1; fd < Descriptors::kFirst; ++fd) {
    if (HasFileOf(fd, error)) all.push_back(fd);
  }
  return all;
}

}  // namespace fuzz
}  // namespace cmapsim
