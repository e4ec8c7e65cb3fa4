// Replaces the function behind operator() of libstdc++'s std::random_device. The original prefers
// the instructions rdseed and rdrand, whose results differ in each run. A world and the virtual
// host answer getrandom(2) with numbers that repeat.
#include <sys/random.h>

#include <cerrno>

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
