// Makes the library calls of a plan's step `call` to the node's corosync. The result of each call
// is a line of text, its *answer*, such as "CS_OK reachable=1".
//
//   Connection cfg("libcfg.so.7", [](auto& library, uint64_t* handle) { ... });
//   cfg.Call("corosync_cfg_local_get", &id);
#pragma once

#include <poll.h>

#include <algorithm>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/cluster/plan/client_calls.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/init/corosync_library.h"
#include "sim/world/init/virtual_time.h"

namespace cmapsim {
inline namespace init {

// The text of the latest callback, of any connection of this process.
inline std::string& LastCallback() {
  static std::string words;
  return words;
}

// The name of `result`, followed by `more` if it is CS_OK.
inline std::string AnswerOf(cs_error_t result, const std::string& more = {}) {
  return CsErrorName(result) + (result == CS_OK ? more : "");
}

// Formats a field of an answer: " name=1,2", in the given order, or " name=none".
inline std::string Field(std::string_view name, const std::vector<std::string>& values) {
  std::string text = " " + std::string(name) + (values.empty() ? "=none" : "=");
  for (const std::string& value : values) text += (text.ends_with('=') ? "" : ",") + value;
  return text;
}
inline std::string Field(std::string_view name, uint64_t number) {
  return Field(name, std::vector{std::to_string(number)});
}

// A connection to one service of corosync, through its client library. The first call opens it.
class Connection {
 public:
  using Opener = std::function<cs_error_t(const CorosyncLibrary&, uint64_t*)>;
  Connection(const char* library, Opener open) : library_(library), open_(std::move(open)) {}

  // Calls `name` with the handle and `arguments`. Retries while the daemon says CS_ERR_TRY_AGAIN.
  template <typename... Arguments>
  cs_error_t Call(const char* name, Arguments... arguments) {
    for (;; Sleep(kReconnect)) {
      cs_error_t result = is_open_ ? CS_OK : open_(library_, &handle_);
      is_open_ = result == CS_OK;
      if (is_open_) result = library_.Call(name, handle_, arguments...);
      if (result != CS_ERR_TRY_AGAIN) return result;
    }
  }
  // The text of the next callback that writes one, or "nothing" if none comes within `duration`.
  std::string Dispatch(const char* fd_get, const char* dispatch, Nanos duration) {
    const Nanos end = Now() + duration;
    pollfd polled = {-1, POLLIN, 0};
    cs_error_t result = Call(fd_get, &polled.fd);
    for (LastCallback().clear(); result == CS_OK && LastCallback().empty();) {
      const timespec timeout = ToTimespec(std::max<Nanos>(end - Now(), 0));
      if (ppoll(&polled, 1, &timeout, nullptr) == 0) return "nothing";
      result = library_.Call(dispatch, handle_, CS_DISPATCH_ONE_NONBLOCKING);
      if (result == CS_ERR_TRY_AGAIN && (polled.revents & POLLHUP) == 0) result = CS_OK;
    }
    return result == CS_OK ? LastCallback() : AnswerOf(result);
  }
  // A later Call opens a new connection.
  cs_error_t Close(const char* finalize) {
    const cs_error_t result = Call(finalize);
    is_open_ = false;
    return result;
  }
  [[nodiscard]] const CorosyncLibrary& library() const { return library_; }

 private:
  const CorosyncLibrary library_;
  const Opener open_;
  uint64_t handle_ = 0;
  bool is_open_ = false;
};

// Each makes one call of the library that it names, and returns the answer. It uses one connection
// for the whole process. `caller`: the index of this node.
[[nodiscard]] std::string CallCfg(int caller, const ClientCall& call);
[[nodiscard]] std::string CallCpg(const ClientCall& call);
[[nodiscard]] std::string CallQuorum(const ClientCall& call);
[[nodiscard]] std::string CallVotequorum(const ClientCall& call);

// The first argument of the call as a duration: how long a dispatch waits.
[[nodiscard]] inline Nanos DurationOf(const ClientCall& call) {
  return ParseDuration(call.arguments.at(0)).value_or(0);
}

}  // namespace init
}  // namespace cmapsim
