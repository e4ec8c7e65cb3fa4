/* Reads a string while a child changes its length, and counts the pointers that errors leave. */
#include <corosync/cmap.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

int main(void) {
  const pid_t child = fork();
  cmap_handle_t cmap;
  if (child < 0 || cmap_initialize(&cmap) != CS_OK) return 2;
  if (cmap_set_string(cmap, "test.name", "a") != CS_OK) return 2;
  for (int i = 0; child == 0; i++) cmap_set_string(cmap, "test.name", i % 2 ? "a" : "longer");

  int left = 0;
  for (int i = 0; i < 10000; i++) {
    char* name = NULL;
    if (cmap_get_string(cmap, "test.name", &name) == CS_OK) free(name);
    else if (name != NULL) left++;
  }
  printf("%d\n", left);
}
