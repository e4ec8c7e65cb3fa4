#include "conformance/programs/runner/world_program.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/plan/yaml/plan_yaml.h"
#include "sim/world/corosync/build.h"
#include "sim/world/corosync/configuration.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Steps and faults of plans. Each fault is injected at its first points, and some of these come
// before the snapshot.
std::vector<std::string> EarlyFaults() {
  std::vector<std::string> plans;
  for (int nth = 1; nth <= 8; ++nth) {
    for (const char* const fault :
         {"host.malloc.errno, errno: ENOMEM", "host.clock.jump, jump: 1h",
          "host.poll.delay, delay: 5s", "service.reply.error, error: CS_ERR_TRY_AGAIN"}) {
      plans.push_back("steps: [{op: signal, signal: SIGTERM, after: 1h}]\nfaults: [{nth: " +
                      std::to_string(nth) + ", fault: " + fault + "}]\n");
    }
  }
  return plans;
}

using enum SnapshotPoint;

std::unique_ptr<WorldProgram> Make(const std::string& program, std::vector<std::string> words,
                                   const std::string& snapshot = "main",
                                   const ProgramRunLimits& bounds = {},
                                   const std::string& build = "") {
  words.insert(words.begin(), program);
  WorldOptions options = {"", {}, words};
  if (!build.empty()) {
    const CorosyncBuild found = FindCorosyncBuild(build).value();
    options.corosync =
        SetUpCorosync(found, ClusterConfigurationOf({"node1"}, 1, found.encryption)).value();
  }
  const auto prepared = PrepareWorld(options, Plan());
  EXPECT_TRUE(prepared) << prepared.error();
  auto programs = MakeWorldPrograms(*prepared, 1, bounds, snapshot);
  EXPECT_TRUE(programs) << programs.error();
  return std::move(programs->front());
}

Plan PlanOf(const std::string& text) {
  const auto plan = ParsePlan("cmapsim: 1\nhorizon: 3h\n" + text, "");
  EXPECT_TRUE(plan) << plan.error();
  return plan.value_or(Plan());
}

// Returns the run in a new world.
ProgramOutcome ExpectAsAfresh(WorldProgram& program, const Plan& plan, int times = 1) {
  const auto fresh = program.RunAfresh(plan);
  EXPECT_TRUE(fresh) << fresh.error();
  for (int i = 0; i < times && fresh; ++i) {
    const auto run = program.Run(plan);
    EXPECT_TRUE(run) << run.error();
    if (!run) break;
    EXPECT_EQ(run->trace, fresh->trace);
    EXPECT_EQ(run->output, fresh->output);
    EXPECT_EQ(run->errors, fresh->errors);
    EXPECT_EQ(run->keys, fresh->keys);
  }
  return fresh.value_or(ProgramOutcome());
}

TEST(WorldProgram, RunsFromMainAreAsInANewWorld) {
  struct Row {
    std::string name;
    std::string program;
    std::vector<std::string> arguments;
    std::string plan;
  };
  const std::vector<Row> rows = {
      {"lists", "/usr/sbin/corosync-cmapctl", {}, ""},
      {"fails",
       "/usr/sbin/corosync-cmapctl",
       {"-g", "totem.version"},
       "faults: [{fault: host.malloc.errno, errno: ENOMEM, nth: 9}]\n"},
      {"tracks",
       "/usr/sbin/corosync-cmapctl",
       {"-t", "a."},
       "transport: socket\nsteps: [{op: set, by: peer, after: 1h, key: a.b, value: uint8:1}, "
       "{op: service, action: kill, after: 2h}]\n"},
      {"watches",
       "fixtures/programs/wrong/watcher_right",
       {},
       "steps: [{op: signal, signal: SIGTERM, after: 1h}]\n"},
      {"reads",
       "/bin/sh",
       {"-c", "read a; cd /run; echo $a >>f; cat f; corosync-cmapctl -s a.b u8 $a; sleep 9 &"},
       "steps: [{op: input, value: 'string:\"7\"'}]\n"}};
  for (const Row& row : rows) {
    SCOPED_TRACE(row.name);
    const auto program = Make(row.program, row.arguments);
    ExpectAsAfresh(*program, PlanOf(row.plan), 3);
    EXPECT_EQ(program->RunsFrom(kMain), 3);
  }
}

TEST(WorldProgram, TheRealCorosyncStartsOnce) {
  const auto program = Make("/usr/sbin/corosync-quorumtool", {"-s"}, "main", {}, kMachinesCorosync);
  for (const char* const plan : {"", "faults: [{fault: host.open.errno, errno: EMFILE, nth: 9}]\n",
                                 "steps: [{op: set, by: peer, key: a.b, value: uint8:1}]\n"}) {
    SCOPED_TRACE(plan);
    ExpectAsAfresh(*program, PlanOf(plan), 2);
  }
  EXPECT_EQ(program->RunsFrom(kMain), 6);
}

// What a run has changed in its process is undone.
TEST(WorldProgram, RunsInOneProcessDoNotSeeEachOther) {
  for (const char* const change : {"memory", "files", "signal", "constant", "shared", "directory",
                                   "mask", "limit", "thread", "child"}) {
    SCOPED_TRACE(change);
    const auto program = Make("fixtures/programs/changes_process", {change});
    const ProgramOutcome run = ExpectAsAfresh(*program, PlanOf(""), 4);
    EXPECT_EQ(run.ending.text, "exit 0");
    EXPECT_TRUE(run.output.starts_with("runs 0, written 0, variable (null), free ")) << run.output;
    EXPECT_EQ(program->RunsFrom(kMain), 4);
  }
}

TEST(WorldProgram, EachRunReadsAnInheritedFileFromTheSamePlace) {
  const int file = open("/etc/passwd", O_RDONLY);
  ASSERT_EQ(lseek(file, 1, SEEK_SET), 1);
  const auto program =
      Make("/bin/bash", {"-c", "read -n 3 -u $0; echo $REPLY", std::to_string(file)});
  EXPECT_EQ(ExpectAsAfresh(*program, PlanOf(""), 3).output, "oot\n");
  EXPECT_EQ(lseek(file, 0, SEEK_CUR), 1);
  close(file);
}

TEST(WorldProgram, AProgramThatCannotGoBackStartsAnew) {
  const auto program = Make("/bin/sh", {"-c", "exec corosync-cmapctl -g totem.version"});
  ExpectAsAfresh(*program, PlanOf(""), 4);
  EXPECT_EQ(program->RunsFrom(kMain), 1);
  EXPECT_EQ(program->RunsFrom(kService), 3);
}

TEST(WorldProgram, RunsFromTheMiddleAreAsInANewWorld) {
  struct Row {
    std::string program;
    std::vector<std::string> arguments;
    std::string snapshot;
    int64_t before = 0;  // at least this many faults are injected before the snapshot
  };
  const std::vector<Row> rows = {
      {"/usr/sbin/corosync-cmapctl", {"-g", "totem.version"}, kFirstCmapCall},
      {"fixtures/programs/wrong/watcher_right", {}, kFirstCmapCall},
      {"fixtures/programs/joins_threads", {}, kFirstCmapCall},
      {"fixtures/programs/snapshots", {}, "BeginWork", 4}};
  for (const Row& row : rows) {
    SCOPED_TRACE(row.program);
    const auto program = Make(row.program, row.arguments, row.snapshot);
    for (const std::string& faults : EarlyFaults()) {
      SCOPED_TRACE(faults);
      ExpectAsAfresh(*program, PlanOf(faults));
    }
    EXPECT_EQ(program->WhySlow(), "");
    EXPECT_GT(program->RunsFrom(kFunction), 16);
    // The first plans start from main too, until a snapshot is worth its cost.
    EXPECT_GE(program->RunsFrom(kMain), 2 + row.before);
  }
}

// Perl reads the clock, draws a random number and takes virtual time before its first child.
TEST(WorldProgram, AScriptStartsOnceForAllFaultsOfTheService) {
  const char* const script = R"perl(
    select undef, undef, undef, 0.5; print time, " ", rand, "\n";
    print `corosync-cmapctl -m stats stats.srp.orf_token_rx`, `corosync-cmapctl app. totem.v`;
    sleep 60; print `corosync-cmapctl app.; echo \$\$`)perl";
  const std::vector<std::string> for_both = {
      "", "faults: [{fault: service.reply.error, error: CS_ERR_NO_MEMORY, nth: 2}]\n",
      "faults: [{fault: host.pipe2.errno, errno: EMFILE, nth: 1}]\n"};
  std::vector<std::string> for_simulated = {
      "faults: [{fault: service.process.kill, nth: 3}]\n",
      "faults: [{fault: service.process.restart, nth: 1, delay: 1s}]\n",
      "added_keys: [{key: app.a, value: uint8:1}]\n",
      "steps: [{op: set, by: peer, after: 30s, key: app.a, value: uint8:2}]\n"};
  for_simulated.insert(for_simulated.end(), for_both.begin(), for_both.end());
  for (const std::string& build : {std::string(), std::string(kMachinesCorosync)}) {
    const std::vector<std::string>& plans = build.empty() ? for_simulated : for_both;
    const auto program = Make("/usr/bin/perl", {"-e", script}, kFirstCmapCall, {}, build);
    for (const std::string& plan : plans) {
      SCOPED_TRACE(build + plan);
      ExpectAsAfresh(*program, PlanOf(plan));
    }
    EXPECT_EQ(program->RunsFrom(kFunction), plans.size());
    // This step comes before the snapshot.
    ExpectAsAfresh(*program, PlanOf("steps: [{op: set, by: peer, key: app.a, value: uint8:2}]\n"));
    EXPECT_EQ(program->RunsFrom(kFunction), plans.size());
  }
}

TEST(WorldProgram, ARunEndsWithTheKeysThatItHasSet) {
  const auto program = Make("/usr/sbin/corosync-cmapctl", {"-s", "a.b", "u8", "7"}, kFirstCmapCall);
  for (const int nth : {99, 99, 99, 1, 99, 1}) {
    const Plan plan = PlanOf(
        "faults: [{fault: host.socket.errno, errno: EMFILE, nth: " + std::to_string(nth) + "}]\n");
    const std::string keys = ExpectAsAfresh(*program, plan).keys;
    EXPECT_EQ(keys.find("a.b uint8:7\n") != keys.npos, nth != 1) << keys;
  }
  EXPECT_GT(program->RunsFrom(kFunction), 2);
}

TEST(WorldProgram, AConnectionToAnotherServiceAtTheEndOfARunIsUndone) {
  const char* const script = R"perl(
    sub ask { connect S, pack("S x a107", AF_UNIX, shift) or die }
    # Once a client has left, nobody wakes the leader to ask for the keys.
    socket S, AF_UNIX, SOCK_STREAM, 0; ask("cmap"); sleep 1; close S; sleep 1;
    socket S, AF_UNIX, SOCK_STREAM, 0;
    socket T, AF_UNIX, SOCK_STREAM, 0 or ask("cfg"), exit;
    socket T, AF_UNIX, SOCK_STREAM, 0 or exit;
    ask("cpg");
    syswrite S, pack("l x4 l x4 l x4", -1, 24, 8192);
    print sysread S, $_, 1)perl";
  const auto program = Make("/usr/bin/perl", {"-MSocket", "-e", script}, kFirstCmapCall);
  const auto with_fault_at = [](int nth) {
    return PlanOf("faults: [{fault: host.socket.errno, errno: EMFILE, nth: " + std::to_string(nth) +
                  "}]\n");
  };
  for (const int nth : {99, 4, 3}) {
    SCOPED_TRACE(nth);
    EXPECT_EQ(ExpectAsAfresh(*program, with_fault_at(nth)).ending.text, "exit 0");
    const ProgramOutcome next = program->Run(with_fault_at(99)).value();
    EXPECT_EQ(next.output, "1");
  }
  EXPECT_EQ(program->RunsFrom(kFunction), 4);
}

TEST(WorldProgram, LocatesOutputInARunFromMain) {
  const auto program = Make("/usr/sbin/corosync-cmapctl", {"-g", "totem.version"});
  const WantedStacks wanted = {.output = "totem.version (u32) = 2"};
  const auto fresh = program->Locate(PlanOf(""), wanted).output;
  ExpectAsAfresh(*program, PlanOf(""), 20);  // enough runs for `write` to get a shortcut
  const auto restored = program->Locate(PlanOf(""), wanted).output;
  EXPECT_EQ(program->RunsFrom(kMain), 21);
  ASSERT_TRUE(fresh && restored);
  EXPECT_EQ(LinesOf(restored->stack), LinesOf(fresh->stack));
  ExpectAsAfresh(*program, PlanOf(""));
}

TEST(WorldProgram, RunsFromMainIfNoLaterSnapshotIsPossible) {
  const std::vector<std::pair<std::string, std::string>> rows = {
      {"NoSuchFunction", "have a function named NoSuchFunction"},
      {"NeverCalled", "never reaches that point"},
      {"AfterConnecting", "cannot be undone"}};
  for (const auto& [function, obstacle] : rows) {
    SCOPED_TRACE(function);
    const auto program = Make("fixtures/programs/snapshots", {}, function);
    for (const char* const call : {"malloc", "calloc", "realloc", "mmap", "open"}) {
      const std::string fault = std::string("host.") + call + ".errno, errno: ENOMEM, nth: 1000";
      EXPECT_EQ(ExpectAsAfresh(*program, PlanOf("faults: [{fault: " + fault + "}]\n")).ending.text,
                "exit 0");
    }
    EXPECT_NE(program->WhySlow().find(obstacle), std::string::npos) << program->WhySlow();
  }
}

TEST(WorldProgram, SurvivesHarmfulPrograms) {
  const std::vector<std::pair<std::string, std::string>> rows = {
      {"while :; do :; done", "hang"},
      {"sleep 100 & sleep 100 & exit 3", "exit 3"},
      {"while :; do echo 0123456789012345678901234567890123456789; done", "limit output"},
      {"kill -SEGV $$", "crash SIGSEGV"},
      {"kill -KILL $$", "crash SIGKILL"}};
  for (const auto& [script, ending] : rows) {
    SCOPED_TRACE(script);
    const auto shell =
        Make("/bin/sh", {"-c", script}, "main", {.cpu_seconds = 1, .output_bytes = 1 << 16});
    for (int i = 0; i < 2; ++i) {
      const auto run = shell->Run(PlanOf(""));
      ASSERT_TRUE(run) << run.error();
      EXPECT_EQ(run->ending.text, ending);
    }
  }
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
