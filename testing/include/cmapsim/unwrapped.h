/* Part of cmapsim/cmocka.h and cmapsim/check.h. Their code is compiled into the user's objects,
 * where the linker's --wrap would turn its calls of the C library into calls of the user's mocks.
 *
 *   CMAPSIM_UNWRAPPED(signal)(SIGSEGV, SIG_DFL);
 */
#ifndef CMAPSIM_UNWRAPPED_H
#define CMAPSIM_UNWRAPPED_H

#include <dlfcn.h>

/* The null handle is RTLD_DEFAULT, which needs _GNU_SOURCE. */
#define CMAPSIM_UNWRAPPED(function) (__extension__(__typeof__(&function)) dlsym(0, #function))

#endif /* CMAPSIM_UNWRAPPED_H */
