// Reports which calls of a program get past the virtual host. Each function of told_calls.inc is
// defined here. It reports that client code called it, and goes on in the C library.

#include "sim/host/machine/caller.h"
#include "sim/program/calls/jumps.h"
#include "sim/program/outside/told.h"

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

[[gnu::visibility("hidden"), gnu::used]] void* cmapsim_tell_call(Jump* jump) {
  if (InClient()) {
    TellCall(jump->name);
    jump->next = jump->Real();
  }
  return jump->Real();
}

#define TOLD_CALL(function) JUMP_AFTER(function, "", cmapsim_tell_call)
#include "sim/program/calls/told_calls.inc"
#undef TOLD_CALL

}  // extern "C"
