/* A test that crashes in a function of a header. */
#include "crash_in_header.h"

#include <cmapsim/test.h>
#include <stdio.h>

static void crashes(void *none) { printf("%d\n", first_of(none)); }

int main(void) {
  const struct cmapsim_result *result = cmapsim_run("crashes", crashes, NULL);
  fputs(result->message, stderr);
  return !result->passed;
}
