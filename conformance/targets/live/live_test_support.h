// Shared by the tests that compare the simulator with a real corosync.
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>

#include "conformance/targets/live/live_target.h"
#include "conformance/targets/simulated/test_support.h"
#include "sim/core/error_or.h"
#include "sim/plan/corosync/releases.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace targets {

inline constexpr char kLiveWorkerForTest[] = "conformance/targets/live_worker";

// Opens a target beside the installed corosync, if the simulator knows its version. The error says
// why there is none.
inline ErrorOr<std::unique_ptr<LiveTarget>> OpenLiveForTest(
    Transport transport, bool real_time = false, const std::string& library = kLibraryForTest) {
  if (!std::filesystem::exists("../system/sbin/corosync")) {
    return Error("no corosync is installed; install the package corosync");
  }
  auto live = LiveTarget::Open({.worker = kLiveWorkerForTest,
                                .library = library,
                                .corosync = "/usr/sbin/corosync",
                                .transport = transport,
                                .real_time = real_time});
  if (!live) return Error("live: " + live.error());
  if (!FindRelease((*live)->info().daemon_version)) {
    return Error("the simulator does not know the installed corosync " +
                 (*live)->info().daemon_version);
  }
  return live;
}

// The seed that Bazel gives the test in TEST_RANDOM_SEED, or 1.
inline uint64_t SeedOfTest() {
  const char* const text = std::getenv("TEST_RANDOM_SEED");
  return text != nullptr ? std::strtoull(text, nullptr, 10) : 1;
}

// Returns the part of a trace that must be the same in simulation and live: the API level without
// time. Steps of others are left out, because they may come a little earlier or later. Of an ending
// only its kind stays, because only the virtual host tells how a call waits.
inline std::string Comparable(std::string_view trace) {
  std::string out;
  const std::string api = ApiTraceWithoutTime(trace);
  for (std::string_view rest = api; !rest.empty();) {
    const TraceLine taken = TakeLine(rest);
    if (taken.mark == '@') continue;
    if (taken.mark == '=') {
      out.append("- = ").append(taken.Word(0)).append("\n");
      continue;
    }
    const std::string_view line = taken.text;
    // A daemon answers a request before it reads the byte that announced it. If it is killed
    // between the two, the byte stays unread, and the kernel adds POLLERR to POLLHUP.
    constexpr std::string_view kErrorToo = " ready=in,err,hup";
    if (line.ends_with(kErrorToo)) {
      out.append(line.substr(0, line.size() - kErrorToo.size())).append(" ready=in,hup\n");
      continue;
    }
    // Cut off this key and its value, because the initial keys were recorded over shared memory.
    constexpr std::string_view kIpcType = " key=system.qb_ipc_type ";
    out.append(line.substr(0, line.find(kIpcType))).append("\n");
  }
  return out;
}

}  // namespace targets
}  // namespace cmapsim
