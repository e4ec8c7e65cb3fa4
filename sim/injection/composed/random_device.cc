// Replaces the function behind operator() of libstdc++'s std::random_device. The original prefers
// the instructions rdseed and rdrand, whose results differ in each run. A world and the virtual
// host answer getrandom(2) with numbers that repeat.
#include <sys/random.h>

#include <cerrno>
#include <cstdlib>

// sim/preload/preload.lds exports this name.
extern "C" unsigned ReadRandomDevice(void* device) __asm__("_ZNSt13random_device9_M_getvalEv");

unsigned ReadRandomDevice(void* /*device*/) {
  const int before = errno;
  unsigned number = 0;
  while (getrandom(&number, sizeof number, 0) < 0 && errno == EINTR) {
  }
  errno = before;
  return number;
}

// The strings of libstdc++.a refer to this function, and nothing calls it. Without this definition
// the linker adds the archive's std::random_device, which clashes with the function above and needs
// glibc 2.36. It is hidden, so a program still uses the original.
extern "C" [[gnu::visibility("hidden")]] void InitUnusedRandomDevice() __asm__(
    "_ZNSt13random_device7_M_initEPKcm");

void InitUnusedRandomDevice() { std::abort(); }
