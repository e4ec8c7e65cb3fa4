// Counts the calls with which a program writes by stdio. The C library makes the system calls
// itself, so no interposed call shows that a loop gets on which writes a log with times.
#include "sim/program/calls/jumps.h"

extern "C" {

[[gnu::visibility("hidden"), gnu::used]] void* cmapsim_find_output(cmapsim::Jump* jump) {
  return jump->next = jump->Real();
}

#define OUTPUT(function) JUMP_AFTER(function, "incq cmapsim_outputs(%rip)\n", cmapsim_find_output)

OUTPUT(printf)
OUTPUT(vprintf)
OUTPUT(fprintf)
OUTPUT(vfprintf)
OUTPUT(dprintf)
OUTPUT(vdprintf)
OUTPUT(__printf_chk)
OUTPUT(__vprintf_chk)
OUTPUT(__fprintf_chk)
OUTPUT(__vfprintf_chk)
OUTPUT(__dprintf_chk)
OUTPUT(__vdprintf_chk)
OUTPUT(puts)
OUTPUT(fputs)
OUTPUT(fputs_unlocked)
OUTPUT(putchar)
OUTPUT(putc)
OUTPUT(fputc)
OUTPUT(fwrite)
OUTPUT(fwrite_unlocked)
OUTPUT(perror)

}  // extern "C"
