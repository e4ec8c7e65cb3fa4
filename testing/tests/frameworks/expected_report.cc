// Build it with ASan: a report fails a test unless a death test has caused it.
#include <sys/wait.h>
#include <unistd.h>

#include <cmapsim/gtest.hpp>

static int ReadFreedMemory() {
  int* volatile block = new int(0);
  delete block;
  return *block;
}

CMAPSIM_TEST(Report, IsExpected) { EXPECT_DEATH(ReadFreedMemory(), "heap-use-after-free"); }

CMAPSIM_TEST(Report, IsAlsoInAnotherChild) {
  EXPECT_DEATH(ReadFreedMemory(), "heap-use-after-free");
  if (fork() == 0) _exit(ReadFreedMemory());
  wait(nullptr);
}
