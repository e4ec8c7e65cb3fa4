// mkostemps(3) and mkdtemp(3), with names that are the same in each run of an input.
#include <cstring>

#include "sim/host/calls/host_call.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/idle/idle_calls.h"

namespace cmapsim {
inline namespace host {
namespace {

// Calls `make` with further names until it finds a free one.
template <typename Make>
int CreateWithUniqueName(VirtualHost& host, char* path, int suffix, Make make) {
  constexpr std::string_view kPattern = "XXXXXX";
  constexpr std::string_view kLetters =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
  const ssize_t begin = static_cast<ssize_t>(std::strlen(path)) - suffix - std::ssize(kPattern);
  if (suffix < 0 || begin < 0 || !std::string_view(path + begin).starts_with(kPattern))
    return FailWithErrno(EINVAL);
  for (const int before = errno;; errno = before) {
    for (char& letter : std::span(path + begin, kPattern.size()))
      letter = kLetters[host.client_random().Below(kLetters.size())];
    if (const int result = make(); result >= 0 || errno != EEXIST) return result;
  }
}

}  // namespace

int MakeTemporaryFile(VirtualHost& host, char* path, int suffix, int flags) {
  flags = (flags & ~O_ACCMODE) | O_RDWR | O_CREAT | O_EXCL;
  return CreateWithUniqueName(host, path, suffix,
                              [&] { return Real().openat(AT_FDCWD, path, flags, 0600); });
}

char* MakeTemporaryDirectory(VirtualHost& host, char* path) {
  const auto make = [&] { return Real().mkdirat(AT_FDCWD, path, 0700); };
  return CreateWithUniqueName(host, path, 0, make) == 0 ? path : nullptr;
}

}  // namespace host
}  // namespace cmapsim
