// Ends a test program that cannot run its tests, with the exit status of a wrong use.
#pragma once

#include <unistd.h>

#include <cstdio>
#include <string>

namespace cmapsim {
inline namespace unit {

[[noreturn]] inline void RefuseTests(const std::string& why) {
  std::fprintf(stderr, "cmapsim: cannot start the test: %s\n", why.c_str());
  _exit(2);
}

}  // namespace unit
}  // namespace cmapsim
