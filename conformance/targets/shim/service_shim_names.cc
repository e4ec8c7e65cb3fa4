// Gives each connection of a live check a directory with a new name.
//
// mkdtemp(3) makes its names from the clock, which stands still during a case. A connection would
// get the name of one that has just closed, and fail if the client still has that one's sockets.
#include <dlfcn.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <string_view>

#include "sim/world/corosync/local/service_orders.h"

namespace {
const bool kCountsNames = std::getenv(cmapsim::kOrdersVariable) != nullptr;
}  // namespace

extern "C" char* mkdtemp(char* path) noexcept {
  constexpr std::string_view kSuffix = "XXXXXX";
  const std::string_view pattern = path;
  if (!kCountsNames || pattern.find("/qb-") == pattern.npos || !pattern.ends_with(kSuffix)) {
    static const auto genuine = reinterpret_cast<char* (*)(char*)>(dlsym(RTLD_NEXT, "mkdtemp"));
    return genuine(path);
  }
  static unsigned count = 0;
  do {
    std::snprintf(path + pattern.size() - kSuffix.size(), kSuffix.size() + 1, "%06x",
                  ++count & 0xffffffU);
    if (mkdir(path, 0700) == 0) return path;
  } while (errno == EEXIST);
  return nullptr;
}
