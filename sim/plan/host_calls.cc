#include "sim/plan/host_calls.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <string>
#include <vector>

#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace plan {
namespace {

constexpr std::string_view kNames[] = {
#define CMAPSIM_CALL(name, effects, errnos) #name,
#include "sim/plan/host_calls.inc"
#undef CMAPSIM_CALL
};

constexpr uint8_t kEffects[] = {
#define CMAPSIM_CALL(name, effects, errnos) effects,
#include "sim/plan/host_calls.inc"
#undef CMAPSIM_CALL
};

constexpr std::string_view kErrnos[] = {
#define CMAPSIM_CALL(name, effects, errnos) errnos,
#include "sim/plan/host_calls.inc"
#undef CMAPSIM_CALL
};

// Defines the numbers, and their names as one text: "E2BIG, EACCES, ...".
#define CMAPSIM_ERRNOS(...)                     \
  constexpr int kNamedErrnos[] = {__VA_ARGS__}; \
  constexpr std::string_view kErrnoText = #__VA_ARGS__

// The errnos that the calls' manual pages name, or that libqb or corosync translate. Each number
// has one name: EWOULDBLOCK is EAGAIN, and EOPNOTSUPP is ENOTSUP.
CMAPSIM_ERRNOS(E2BIG, EACCES, EADDRINUSE, EADDRNOTAVAIL, EAFNOSUPPORT, EAGAIN, EALREADY, EBADE,
               EBADF, EBADMSG, EBUSY, ECANCELED, ECHILD, ECONNABORTED, ECONNREFUSED, ECONNRESET,
               EDEADLK, EDESTADDRREQ, EDOM, EDQUOT, EEXIST, EFAULT, EFBIG, EHOSTUNREACH,
               EINPROGRESS, EINTR, EINVAL, EIO, EISCONN, EISDIR, ELOOP, EMFILE, EMLINK, EMSGSIZE,
               ENAMETOOLONG, ENETUNREACH, ENFILE, ENOBUFS, ENODATA, ENODEV, ENOENT, ENOLCK, ENOMEM,
               ENOMSG, ENOPKG, ENOPROTOOPT, ENOSPC, ENOSYS, ENOTCONN, ENOTDIR, ENOTEMPTY, ENOTSOCK,
               ENOTSUP, ENOTTY, ENXIO, EOVERFLOW, EPERM, EPIPE, EPROTO, EPROTONOSUPPORT, EPROTOTYPE,
               ERANGE, EROFS, ESHUTDOWN, ESPIPE, ESRCH, ETIME, ETIMEDOUT, ETXTBSY, EXDEV);
#undef CMAPSIM_ERRNOS

constexpr auto kErrnoNames = [] {
  std::array<std::string_view, std::size(kNamedErrnos)> names;
  std::string_view rest = kErrnoText;
  for (std::string_view& name : names) name = Trimmed(TakeTo(rest, ","));
  return names;
}();

// The errnos that corosync 3.1.7's qb_to_cs_error and libqb 2.0.6's client distinguish.
constexpr int kTranslated[] = {E2BIG,  EACCES,       EAGAIN,     EBADE,    EBADF,    EBADMSG,
                               EBUSY,  ECONNREFUSED, ECONNRESET, EEXIST,   EINTR,    EINVAL,
                               EIO,    EMSGSIZE,     ENOBUFS,    ENODEV,   ENOENT,   ENOMEM,
                               ENOMSG, ENOSPC,       ENOSYS,     ENOTCONN, ENOTSUP,  EOVERFLOW,
                               EPERM,  EPIPE,        ESHUTDOWN,  ETIME,    ETIMEDOUT};

// Signals from 1 on, in the order of Linux on x86-64.
constexpr std::string_view kSignals[] = {
    "SIGHUP",  "SIGINT",    "SIGQUIT", "SIGILL",   "SIGTRAP", "SIGABRT", "SIGBUS",  "SIGFPE",
    "SIGKILL", "SIGUSR1",   "SIGSEGV", "SIGUSR2",  "SIGPIPE", "SIGALRM", "SIGTERM", "SIGSTKFLT",
    "SIGCHLD", "SIGCONT",   "SIGSTOP", "SIGTSTP",  "SIGTTIN", "SIGTTOU", "SIGURG",  "SIGXCPU",
    "SIGXFSZ", "SIGVTALRM", "SIGPROF", "SIGWINCH", "SIGIO",   "SIGPWR",  "SIGSYS"};

struct CallErrnos {
  std::vector<int> documented;
  std::vector<int> robustness;
};

CallErrnos SplitErrnos(std::string_view text) {
  CallErrnos errnos;
  while (!text.empty()) {
    if (const auto number = ParseErrno(TakeTo(text, " "))) errnos.documented.push_back(*number);
  }
  // A call without documented errnos cannot fail, so it gets no robustness errnos either.
  if (errnos.documented.empty()) return errnos;
  for (const int error : kTranslated) {
    if (std::ranges::count(errnos.documented, error) == 0) errnos.robustness.push_back(error);
  }
  return errnos;
}

const CallErrnos& ErrnosOf(LibcCall call) {
  static const auto* const kAll = [] {
    auto* all = new std::array<CallErrnos, kLibcCallCount>;
    for (size_t i = 0; i < kLibcCallCount; ++i) (*all)[i] = SplitErrnos(kErrnos[i]);
    return all;
  }();
  return (*kAll)[static_cast<size_t>(call)];
}

}  // namespace

std::string_view LibcCallName(LibcCall call) { return kNames[static_cast<size_t>(call)]; }

std::optional<LibcCall> ParseLibcCall(std::string_view name) {
  const auto at = FindWord(name, kNames);
  return at ? std::optional(static_cast<LibcCall>(*at)) : std::nullopt;
}

std::span<const std::string_view> LibcCallNames() { return kNames; }

CallEffects EffectsOf(LibcCall call) {
  return static_cast<CallEffects>(kEffects[static_cast<size_t>(call)]);
}

std::span<const int> DocumentedErrnos(LibcCall call) { return ErrnosOf(call).documented; }
std::span<const int> RobustnessErrnos(LibcCall call) { return ErrnosOf(call).robustness; }

std::string ErrnoName(int error) {
  const auto* const at = std::ranges::find(kNamedErrnos, error);
  if (at == std::end(kNamedErrnos)) return std::to_string(error);
  return std::string(kErrnoNames[static_cast<size_t>(at - kNamedErrnos)]);
}

std::optional<int> ParseErrno(std::string_view name) {
  if (name == "EWOULDBLOCK") return EWOULDBLOCK;
  if (name == "EOPNOTSUPP") return EOPNOTSUPP;
  const auto at = FindWord(name, kErrnoNames);
  return at ? std::optional(kNamedErrnos[*at]) : std::nullopt;
}

std::span<const std::string_view> ErrnoNames() { return kErrnoNames; }

std::string SignalName(int signal) {
  if (signal < 1 || signal > static_cast<int>(std::size(kSignals))) return std::to_string(signal);
  return std::string(kSignals[signal - 1]);
}

std::optional<int> ParseSignal(std::string_view name) {
  const auto at = FindWord(name, kSignals);
  return at ? std::optional(static_cast<int>(*at) + 1) : std::nullopt;
}

std::span<const std::string_view> SignalNames() { return kSignals; }

bool IsSignalOfDefect(int signal) {
  constexpr int kOfDefects[] = {SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE, SIGSEGV, SIGSYS};
  return std::ranges::count(kOfDefects, signal) != 0;
}

}  // namespace plan
}  // namespace cmapsim
