/* No world can start inside another, because only one kernel can intercept a process's calls.
 *
 * A test program starts a world for each of its tests. If it finds itself inside one, it ends that
 * world with CMAPSIM_TESTS_IN_WORLD as the reason, and `cmapsim run` starts its command again. */
#ifndef SIM_WORLD_NESTING_NESTING_H
#define SIM_WORLD_NESTING_NESTING_H

#include <errno.h>
#include <stdbool.h>
#include <sys/auxv.h>

/* Each program of a world has an entry of this type in its auxiliary vector. */
#define CMAPSIM_ENTRY_OF_WORLD 0x636d6170

#define CMAPSIM_TESTS_IN_WORLD                                                                 \
  "a cmapsim test program was started inside a world, but each of its tests needs a separate " \
  "world; start it directly, or start its wrapper with "                                       \
  "`cmapsim run --env=CMAPSIM_TESTS=1 -- WRAPPER`"

/* NOLINTNEXTLINE(modernize-redundant-void-arg): (void) has a meaning in C */
static inline bool cmapsim_is_in_world(void) {
  const int before = errno;
  errno = 0;
  getauxval(CMAPSIM_ENTRY_OF_WORLD);
  const bool has_entry = errno == 0;
  errno = before;
  return has_entry;
}

#endif /* SIM_WORLD_NESTING_NESTING_H */
