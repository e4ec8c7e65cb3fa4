/* A main function for a fuzz target that is built without a fuzzer: PROGRAM FILE|DIRECTORY...
 *
 * It runs the empty input and then each file once, so a corpus is a test for any compiler. Its
 * status is 2 if a file cannot be read, if there is none, or if the inputs have tested nothing. A
 * finding aborts. */
#define _GNU_SOURCE
#include <dirent.h>
#include <errno.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "testing/fuzz/engine/host.h"

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size);
__attribute__((weak)) int LLVMFuzzerInitialize(int* argc, char*** argv);

static void refuse(const char* path) {
  fprintf(stderr, "cmapsim: %s: %s; expected an input file or a directory of inputs\n", path,
          strerror(errno));
  exit(2);
}

static void run_file(const char* path, size_t size) {
  FILE* file = fopen(path, "rb");
  uint8_t* data = malloc(size + 1);
  if (file == NULL || data == NULL || fread(data, 1, size, file) != size) refuse(path);
  fclose(file);
  fprintf(stderr, "Running: %s\n", path);
  LLVMFuzzerTestOneInput(data, size);
  free(data);
}

/* Like libFuzzer, this program runs hidden files and skips hidden directories, in which AFL++ keeps
 * its own state. An empty hidden file, such as .gitkeep, is no input either. */
static int is_skipped_entry(const char* path) {
  struct stat status;
  if (strrchr(path, '/')[1] != '.' || stat(path, &status) != 0) return 0;
  return S_ISDIR(status.st_mode) || status.st_size == 0;
}

static int g_has_directory;

/* Returns the number of inputs. */
static long run_all(const char* path) {
  struct stat status;
  if (stat(path, &status) != 0) refuse(path);
  errno = EINVAL;
  if (!S_ISDIR(status.st_mode) && !S_ISREG(status.st_mode)) refuse(path);
  if (S_ISREG(status.st_mode)) {
    run_file(path, (size_t)status.st_size);
    return 1;
  }
  g_has_directory = 1;
  struct dirent** entries = NULL;
  const int count = scandir(path, &entries, NULL, alphasort);
  if (count < 0) refuse(path);
  long inputs = 0;
  for (int i = 0; i < count; ++i) {
    char* inner = NULL;
    if (asprintf(&inner, "%s/%s", path, entries[i]->d_name) < 0) refuse(path);
    if (!is_skipped_entry(inner)) inputs += run_all(inner);
    free(inner);
    free(entries[i]);
  }
  free(entries);
  return inputs;
}

int main(int argc, char** argv) {
  if (LLVMFuzzerInitialize != NULL) LLVMFuzzerInitialize(&argc, &argv);
  LLVMFuzzerTestOneInput((const uint8_t*)"", 0);
  long inputs = 0;
  for (int i = 1; i < argc; ++i) inputs += run_all(argv[i]);
  if (inputs == 0) {
    fputs("cmapsim: no input files; pass files or directories\n", stderr);
    return 2;
  }
  g_has_directory ? cmapsim_fuzz_conclude_1() : cmapsim_fuzz_conclude_files_1();
  fprintf(stderr, "cmapsim: no finding in %ld %s\n", inputs, inputs == 1 ? "input" : "inputs");
  return 0;
}
