/* Tests without a framework: the second fails. */
#include <cmapsim/test.h>
#include <corosync/cmap.h>
#include <stdio.h>

static void reads_the_key(void *expected) {
  cmap_handle_t handle;
  uint32_t value = 0;
  cmapsim_set("test.a", "uint32:7");
  CMAPSIM_CHECK(cmap_initialize(&handle) == CS_OK);
  CMAPSIM_CHECK(cmap_get_uint32(handle, "test.a", &value) == CS_OK);
  CMAPSIM_CHECK(cmap_finalize(handle) == CS_OK);
  CMAPSIM_CHECK(value == *(const uint32_t *)expected);
}

int main(void) {
  uint32_t expected[] = {7, 8};
  int failed = 0;
  for (int i = 0; i < 2; ++i) {
    const struct cmapsim_result *result = cmapsim_run("reads_the_key", reads_the_key, &expected[i]);
    fputs(result->message, stderr);
    failed += !result->passed;
  }
  return failed;
}
