#include "testing/fuzz/program/streams.h"

#include <stdio_ext.h>

#include <array>
#include <cstdio>

#include "sim/host/machine/virtual_host.h"
#include "testing/fuzz/output.h"
#include "testing/fuzz/program/heap/program_heap.h"

// NOLINTBEGIN(bugprone-reserved-identifier): glibc exports its list of all FILEs
extern "C" FILE* _IO_list_all;
extern "C" void _IO_un_link(FILE* stream);
// NOLINTEND(bugprone-reserved-identifier)

namespace cmapsim {
inline namespace fuzz {
void BeginStreams() {
  static std::array<char, 1 << 16> buffer;
  if (stdout->_IO_buf_base != buffer.data() || __flbf(stdout) != 0)
    setvbuf(stdout, buffer.data(), _IOFBF, buffer.size());
  for (FILE* const stream : {stdin, stdout, stderr}) {
    __fsetlocking(stream, FSETLOCKING_BYCALLER);  // an input may end while a thread reads
    clearerr(stream);
  }
  __fpurge(stdin);
  BeginOutput();
}

// The streams are only unlinked, because fclose(3) would call the functions of fopencookie(3), or
// write to memory that is gone. A stream whose descriptor is still open belongs to the C library,
// and stays.
void EndStreams() {
  EndOutput();
  for (FILE* next = _IO_list_all; next != nullptr;) {
    FILE* const stream = std::exchange(next, next->_chain);
    if (ProgramHeap::Get().IsOfThisInput(stream) && !g_host->descriptors().IsOwn(stream->_fileno))
      _IO_un_link(stream);
  }
}

}  // namespace fuzz
}  // namespace cmapsim
