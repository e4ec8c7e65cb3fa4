#include "sim/world/sandboxed/call_names.h"

#include <seccomp.h>

#include <cstdlib>
#include <memory>

namespace cmapsim {
inline namespace world {

std::string NameOfCall(int number) {
  const std::unique_ptr<char, decltype(&std::free)> name(
      seccomp_syscall_resolve_num_arch(SCMP_ARCH_X86_64, number), &std::free);
  return name == nullptr ? std::to_string(number) : name.get();
}

}  // namespace world
}  // namespace cmapsim
