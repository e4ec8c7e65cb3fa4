#include "sim/api/fuzz/program/streams.h"

#include <stdio_ext.h>

#include <algorithm>
#include <array>
#include <cstdio>

#include "sim/api/fuzz/program/program_heap.h"
#include "sim/core/text.h"
#include "sim/host/machine/virtual_host.h"

// NOLINTBEGIN(bugprone-reserved-identifier): glibc exports its list of all FILEs
extern "C" FILE* _IO_list_all;
extern "C" void _IO_un_link(FILE* stream);
// NOLINTEND(bugprone-reserved-identifier)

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

// Spares the system call of a flush.
void TakeBuffers() {
  for (FILE* const stream : {stdout, stderr}) {
    KeepOutput({stream->_IO_write_base, __fpending(stream)});
    __fpurge(stream);
  }
  // The program may have given it a buffer.
  if (__fbufsize(stderr) > 1 || __flbf(stderr) != 0) setvbuf(stderr, nullptr, _IONBF, 0);
  g_has_streams = false;
}

}  // namespace

void BeginStreams() {
  static std::array<char, 1 << 16> buffer;
  if (stdout->_IO_buf_base != buffer.data() || __flbf(stdout) != 0)
    setvbuf(stdout, buffer.data(), _IOFBF, buffer.size());
  for (FILE* const stream : {stdin, stdout, stderr}) {
    __fsetlocking(stream, FSETLOCKING_BYCALLER);  // an input may end while a thread reads
    clearerr(stream);
  }
  __fpurge(stdin);
  Output().clear();
  g_has_streams = true;
}

// fclose(3) would call the functions of a cookie, or write to memory that is gone. A stream whose
// descriptor is still open is the C library's own.
void EndStreams() {
  TakeBuffers();
  for (FILE* next = _IO_list_all; next != nullptr;) {
    FILE* const stream = std::exchange(next, next->_chain);
    if (ProgramHeap::Get().IsOfThisInput(stream) && !g_host->descriptors().IsOwn(stream->_fileno))
      _IO_un_link(stream);
  }
}

void KeepOutput(std::string_view text) {
  Output() += text.substr(text.size() - std::min(text.size(), kShownOutput));
  if (Output().size() > 2 * kShownOutput) Output().erase(0, Output().size() - kShownOutput);
}

void ShowOutput() {
  if (g_has_streams) TakeBuffers();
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
