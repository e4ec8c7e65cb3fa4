#include "conformance/programs/judges/library_fault.h"

#include <gtest/gtest.h>

#include <cerrno>
#include <csignal>
#include <string>
#include <vector>

#include "conformance/programs/trials/steps.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr const char* kInitialize =
    "libqb.so.0:qb_ipcc_connect libcmap.so.4:cmap_initialize app+0x10";
constexpr const char* kNewHandle =
    "libqb.so.0:qb_hdb_handle_create libcmap.so.4:cmap_initialize app+0x10";
constexpr const char* kOwn = "app+0x20";

constexpr Fault kNoMemory = {
    .kind = FaultKind::kHostErrno, .call = LibcCall::malloc, .number = ENOMEM};
constexpr Fault kLateLock = {.kind = FaultKind::kHostDelay, .call = LibcCall::pthread_spin_lock};
constexpr Fault kTerminated = {
    .kind = FaultKind::kHostSignal, .call = LibcCall::send, .number = SIGTERM};

struct Row {
  const char* what;
  FindingKind kind;
  Fault fault;
  const char* injected;
  const char* where;
  const char* errors;
  bool of_library;
};

TEST(LibraryFault, TellsWhoseDefectItIs) {
  const std::vector<Row> rows = {
      {"libqb crashes by itself", FindingKind::kCrash, kNoMemory, kInitialize,
       "libqb.so.0:qb_array_index libcmap.so.4:cmap_initialize app+0x10", "", true},
      {"the program crashes after an error of libcmap", FindingKind::kCrash, kNoMemory, kInitialize,
       "libc.so.6:strlen app+0x30", "", false},
      {"the program freed twice, and libqb allocates", FindingKind::kCrash, kNoMemory, kInitialize,
       "libc.so.6:abort libqb.so.0:qb_ipcc_connect libcmap.so.4:cmap_initialize app+0x10",
       "malloc(): unaligned tcache chunk detected\n", false},
      {"libcmap copies from memory that the program never got", FindingKind::kCrash, kNoMemory,
       kOwn, "libc.so.6:memcpy libcmap.so.4:cmap_set app+0x30", "", false},
      {"libcmap copies from memory that it never got", FindingKind::kCrash, kNoMemory,
       "libcmap.so.4:cmap_get app+0x30", "libc.so.6:memcpy libcmap.so.4:cmap_get app+0x30", "",
       true},
      {"libcmap reads the pointer that an earlier call has not set", FindingKind::kCrash, kNoMemory,
       "libcmap.so.4:cmap_get_string app+0x20",
       "libc.so.6:strlen libcmap.so.4:cmap_set_string app+0x30", "", false},
      {"a handler calls libcmap, which is at work", FindingKind::kCrash, kTerminated, kInitialize,
       "libcmap.so.4:cmap_finalize app+0x40 libqb.so.0:qb_ipcc_send libcmap.so.4:cmap_get app+0x10",
       "", false},
      {"libcmap waits for ever", FindingKind::kWaits, kNoMemory, kInitialize,
       "libqb.so.0:qb_ipcc_recv libcmap.so.4:cmap_get app+0x30", "", true},
      {"the program waits for ever", FindingKind::kWaits, kNoMemory, kOwn,
       "libqb.so.0:qb_ipcc_recv libcmap.so.4:cmap_dispatch app+0x30", "", false},
      {"the program waits for a message that was refused",
       FindingKind::kWaits,
       {.kind = FaultKind::kServiceMulticastRefuse},
       "libcpg.so.4:cpg_mcast_joined app+0x20",
       "libqb.so.0:qb_ipcc_recv libcpg.so.4:cpg_dispatch app+0x30",
       "",
       false},
      {"the loop of libqb lost a signal", FindingKind::kNoEnd, kNoMemory,
       "libqb.so.0+0x1 libqb.so.0:qb_loop_run app+0x50",
       "libqb.so.0+0x2 libqb.so.0:qb_loop_run app+0x50", "", true},
      {"the loop of libqb waits after an error of the program", FindingKind::kNoEnd, kNoMemory,
       kOwn, "libqb.so.0+0x2 libqb.so.0:qb_loop_run app+0x50", "", false},
      {"libqb calls a null pointer", FindingKind::kCrash, kNoMemory,
       "libqb.so.0:qb_loop_create app+0x50", "libc.so.6+0x3c050", "", true},
      {"the program calls a null pointer", FindingKind::kCrash, kNoMemory, kOwn,
       "libc.so.6+0x3c050", "", false},
      {"libqb has no table of handles", FindingKind::kStopped, kNoMemory, kNewHandle, "", "", true},
      {"libqb is only late with a handle", FindingKind::kStopped, kLateLock, kNewHandle, "", "",
       false},
      {"the program leaves a connection", FindingKind::kLeftOpen, kNoMemory, kOwn, "", "", false},
      {"a wrong answer is never the libraries' for want of memory", FindingKind::kWrongAnswer,
       kNoMemory, "libcmap.so.4:cmap_get app+0x30", "", "", false}};
  for (const Row& row : rows) {
    SCOPED_TRACE(row.what);
    Trial trial;
    trial.faults = {row.fault};
    ProgramOutcome run;
    run.injected = {row.injected};
    run.trace = "0 * 0 injected\n";
    run.where = row.where;
    run.errors = row.errors;
    EXPECT_EQ(!LibraryFault(Baseline(), trial, run, row.kind).empty(), row.of_library);
  }
}

TEST(LibraryFault, IsWhatTheRunHasNotedOfAKnownDefect) {
  const auto is_of_library = [](const char* notes, FindingKind kind) {
    ProgramOutcome run;
    ReadNotes(notes, -1, run);
    return !LibraryFault(Baseline(), {}, run, kind).empty();
  };
  const std::string spins = "defect " + std::to_string(static_cast<int>(DefectId::kWakeUpSpins));
  EXPECT_TRUE(is_of_library(spins.c_str(), FindingKind::kSpins));
  EXPECT_FALSE(is_of_library("ended libqb.so.0:qb_ipc_us_send app+0x10", FindingKind::kSpins));
  const std::string aborts = "defect " + std::to_string(static_cast<int>(DefectId::kContextAborts));
  const auto crash_in = [&](const char* place) {
    return is_of_library((aborts + "\ncrashed " + place).c_str(), FindingKind::kCrash);
  };
  EXPECT_TRUE(crash_in("libglib-2.0.so.0:g_log app+0x10"));
  EXPECT_FALSE(crash_in("app+0x20 libglib-2.0.so.0:g_main_loop_run app+0x10"));
}

TEST(LibraryFault, IsABadHandleOnlyAfterConcurrentConnections) {
  const auto is_of_library = [](const std::string& connections) {
    ProgramOutcome run;
    run.trace =
        connections + "0 > 2 get_uint8 handle=h2 key=a task=2\n0 < 2 CS_ERR_BAD_HANDLE task=2\n";
    return !LibraryFault(Baseline(), {}, run, FindingKind::kStopped).empty();
  };
  const std::string first = "0 < 0 CS_OK handle=h1 task=1\n";
  const std::string second = "0 > 1 initialize task=2\n0 < 1 CS_OK handle=h2 task=2\n";
  EXPECT_TRUE(is_of_library("0 > 0 initialize task=1\n" + second + first));
  EXPECT_FALSE(is_of_library("0 > 0 initialize task=1\n" + first + second));
}

TEST(LibraryFault, IsLostInputOnlyIfThePlanHasInput) {
  const Trial trial = {{{.kind = FaultKind::kHostErrno, .call = LibcCall::socket}}, {}};
  ProgramOutcome run;
  run.injected = {kInitialize};
  run.trace = "0 * 0 injected\n";
  Baseline baseline;
  EXPECT_EQ(LibraryFault(baseline, trial, run, FindingKind::kStopped), "");
  baseline.plan.steps.emplace_back().op = Op::kInput;
  EXPECT_NE(LibraryFault(baseline, trial, run, FindingKind::kStopped), "");
}

TEST(LibraryFault, IsOnlyWhatAFailedConnectionHasLeftOpen) {
  const auto blames_library = [](const std::string& calls, const std::string& left) {
    ProgramOutcome run;
    run.injected = {kInitialize};
    run.trace = "0 > 0 initialize\n0 | socket 1 result=3\n0 * 0 injected\n" + calls +
                "0 < 0 CS_ERR_NO_MEMORY\n0 | left " + left + "\n0 = exit 0\n";
    return !LibraryFault(Baseline(), {{kNoMemory}, {}}, run, FindingKind::kLeftOpen).empty();
  };
  EXPECT_TRUE(blames_library("", "fds=1 connections=0"));
  EXPECT_FALSE(blames_library("0 | close 3 result=0\n", "fds=1 connections=0"));
  EXPECT_FALSE(blames_library("", "fds=2 connections=1"));
}

TEST(LibraryFault, IsASilentDeadConnectionOnlyOverSockets) {
  const Trial trial = {{}, {ServiceAt(ServiceAction::kKill, 0)}};
  Baseline baseline;
  EXPECT_EQ(LibraryFault(baseline, trial, {}, FindingKind::kNoRecovery), "");
  baseline.plan.transport = Transport::kSocket;
  EXPECT_NE(LibraryFault(baseline, trial, {}, FindingKind::kNoRecovery), "");
  EXPECT_EQ(LibraryFault(baseline, trial, {}, FindingKind::kLostChange), "");
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
