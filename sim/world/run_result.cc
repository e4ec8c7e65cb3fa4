#include "sim/world/run_result.h"

#include <cerrno>
#include <cstring>

namespace cmapsim {
inline namespace world {

std::string WhyNotExecuted(int error) {
  if (error == ENOEXEC) {
    return "it is not a program: expected an ELF file, or a script that begins with #!";
  }
  if (error == ENOENT) {
    return "the dynamic linker that it names is not there (readelf -l shows it); build it for this "
           "machine";
  }
  return std::strerror(error);
}

}  // namespace world
}  // namespace cmapsim
