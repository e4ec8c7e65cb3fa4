// Which CS_ERR codes a library may return after a call of the C library has failed with an errno.
// Such a code *stands for* the errno. The table is in docs/reference/check.md.
//
//   StandsFor("CS_ERR_ACCESS", EPERM)    // true
#pragma once

#include <algorithm>
#include <cerrno>
#include <string_view>

#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace spec {

// An errno, and one code that stands for it.
struct CodeOfErrno {
  int number;
  std::string_view code;
};
// The errnos for which a line in the pages' list of errors is true.
inline constexpr CodeOfErrno kCodesOfErrnos[] = {{ENOMEM, "CS_ERR_NO_MEMORY"},
                                                 {ENOBUFS, "CS_ERR_NO_MEMORY"},
                                                 {EINTR, "CS_ERR_INTERRUPT"},
                                                 {EAGAIN, "CS_ERR_TRY_AGAIN"},
                                                 {ENOBUFS, "CS_ERR_TRY_AGAIN"},
                                                 {EMFILE, "CS_ERR_TRY_AGAIN"},
                                                 {ENFILE, "CS_ERR_TRY_AGAIN"},
                                                 {ETIMEDOUT, "CS_ERR_TRY_AGAIN"},
                                                 {ECONNREFUSED, "CS_ERR_TRY_AGAIN"},
                                                 {EACCES, "CS_ERR_ACCESS"},
                                                 {EPERM, "CS_ERR_ACCESS"},
                                                 {EINVAL, "CS_ERR_INVALID_PARAM"},
                                                 {EMSGSIZE, "CS_ERR_INVALID_PARAM"},
                                                 {ENOSYS, "CS_ERR_NOT_SUPPORTED"},
                                                 {EOPNOTSUPP, "CS_ERR_NOT_SUPPORTED"},
                                                 {EPROTONOSUPPORT, "CS_ERR_NOT_SUPPORTED"},
                                                 {EBADMSG, "CS_ERR_MESSAGE_ERROR"}};

// An errno for each code of cmap_dispatch(3).
inline constexpr int kCausesOfDispatchErrors[] = {EINVAL,  EACCES, ENOMEM, ENOSYS,
                                                  EBADMSG, EINTR,  EAGAIN, ECONNRESET};

[[nodiscard]] inline bool StandsFor(std::string_view code, int number) {
  return std::ranges::any_of(kCodesOfErrnos, [&](const CodeOfErrno& one) {
    return one.number == number && one.code == code;
  });
}

// Tells whether any code stands for the errno.
[[nodiscard]] inline bool HasCode(int number) {
  return std::ranges::count(kCodesOfErrnos, number, &CodeOfErrno::number) > 0;
}

// Tells whether the manual page of the call names the errno.
[[nodiscard]] inline bool IsDocumentedErrno(LibcCall call, int number) {
  return std::ranges::count(DocumentedErrnos(call), number) > 0;
}

// Tells whether seccomp or SELinux can give any system call this errno.
[[nodiscard]] constexpr bool IsDenial(int number) {
  return number == EPERM || number == EACCES || number == ENOSYS;
}

}  // namespace spec
}  // namespace cmapsim
