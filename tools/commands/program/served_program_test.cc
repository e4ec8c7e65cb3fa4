#include "tools/commands/program/served_program.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "sim/plan/yaml/plan_yaml.h"
#include "tools/commands/program/test_rows.h"
#include "tools/commands/runfiles.h"
#include "tools/commands/search/snapshot_program.h"

namespace cmapsim::inline tools {
namespace {

ProgramOptions OptionsOf(const std::string& program, const std::vector<std::string>& arguments) {
  ProgramOptions options;
  options.preload = *FindPreload();
  options.program = program;
  options.arguments = arguments;
  return options;
}

ServedProgram Serve(const std::string& program, const std::vector<std::string>& arguments,
                    const ServedBounds& bounds = {}) {
  auto isolation = Isolation::Enter();
  EXPECT_TRUE(isolation) << isolation.error();
  return {OptionsOf(program, arguments), std::move(*isolation), bounds};
}

TEST(ServedProgram, ForkedRunsHaveTheTraceOfThoseFromTheStart) {
  for (const ProgramRow& row : ProgramRows()) {
    SCOPED_TRACE(row.name);
    const auto plan = ParsePlan("cmapsim: 1\nhorizon: 3h\nclock: {reading: 1ns}\n" + row.plan, "");
    ASSERT_TRUE(plan) << plan.error();
    ServedProgram forked = Serve(row.program, row.arguments);
    ServedProgram started = Serve(row.program, row.arguments);
    EXPECT_TRUE(started.StartAfresh());
    const auto first = started.Run(*plan);
    ASSERT_TRUE(first) << first.error();
    for (int i = 0; i < 3; ++i) {
      const auto run = forked.Run(*plan);
      ASSERT_TRUE(run) << run.error();
      EXPECT_EQ(run->trace, first->trace);
      EXPECT_EQ(run->output, first->output);
      EXPECT_EQ(run->keys, first->keys);
    }
    EXPECT_EQ(forked.processes(), 1);
    EXPECT_EQ(started.processes(), 0);
  }
}

// What a run changed in its process is undone. If that is not possible, the next run gets a new
// process.
TEST(ServedProgram, RunsInOneProcessDoNotSeeEachOther) {
  constexpr int kRuns = 5;
  const std::vector<std::pair<std::string, int>> rows = {
      {"memory", 1},   {"files", 1},     {"signal", 1},     {"constant", kRuns}, {"folder", kRuns},
      {"mask", kRuns}, {"limit", kRuns}, {"thread", kRuns}, {"child", kRuns}};
  for (const auto& [change, processes] : rows) {
    SCOPED_TRACE(change);
    ServedProgram program = Serve("fixtures/programs/changes_process", {change});
    const auto first = program.Run(Plan());
    ASSERT_TRUE(first) << first.error();
    EXPECT_EQ(first->ending, "exit 0");
    EXPECT_TRUE(first->output.starts_with("runs 0, written 0, variable (null), free "))
        << first->output;
    for (int i = 1; i < kRuns; ++i) {
      const auto run = program.Run(Plan());
      ASSERT_TRUE(run) << run.error();
      EXPECT_EQ(run->output, first->output);
      EXPECT_EQ(run->trace, first->trace);
    }
    EXPECT_EQ(program.processes(), processes);
  }
}

TEST(SnapshotProgram, RunsFromTheMiddleHaveTheTraceOfThoseFromMain) {
  for (const SnapshotRow& row : SnapshotRows()) {
    SCOPED_TRACE(row.name);
    const ProgramOptions options = OptionsOf(row.program, row.arguments);
    auto forked = ServePrograms(options, 1, {}, row.snapshot);
    auto from_main = ServePrograms(options, 1, {}, "main");
    ASSERT_TRUE(forked && from_main);
    for (const std::string& faults : EarlyFaults()) {
      SCOPED_TRACE(faults);
      const auto plan = ParsePlan("cmapsim: 1\nhorizon: 3h\nclock: {reading: 1ns}\n" + faults, "");
      ASSERT_TRUE(plan) << plan.error();
      const auto expected = from_main->front()->Run(*plan);
      const auto run = forked->front()->Run(*plan);
      ASSERT_TRUE(expected && run);
      EXPECT_EQ(run->trace, expected->trace);
      EXPECT_EQ(run->output, expected->output);
      EXPECT_EQ(run->errors, expected->errors);
      EXPECT_EQ(run->keys, expected->keys);
    }
    const SnapshotProgram::Where& where = forked->front()->where();
    EXPECT_EQ(where.obstacle, "");
    EXPECT_GT(where.from_snapshot, 16);
    // The first plans start from main too, until a snapshot is worth its cost.
    EXPECT_GE(where.from_main, 2 + row.before);
  }
}

TEST(SnapshotProgram, RunsFromMainIfNoSnapshotIsPossible) {
  const std::vector<std::pair<std::string, std::string>> rows = {
      {"NoSuchFunction", "have a function NoSuchFunction"},
      {"NeverCalled", "it never comes there"},
      {"AfterOpening", "it has opened files before"},
      {"AfterConnecting", "it has connections to CMAP before"}};
  const auto plan =
      ParsePlan("cmapsim: 1\nfaults: [{fault: host.malloc.errno, errno: ENOMEM, nth: 1000}]\n", "");
  for (const auto& [function, obstacle] : rows) {
    SCOPED_TRACE(function);
    auto programs = ServePrograms(OptionsOf("fixtures/programs/snapshots", {}), 1, {}, function);
    ASSERT_TRUE(programs);
    for (int i = 0; i < 5; ++i) {
      const auto run = programs->front()->Run(*plan);
      ASSERT_TRUE(run) << run.error();
      EXPECT_EQ(run->ending, "exit 0");
    }
    EXPECT_NE(programs->front()->where().obstacle.find(obstacle), std::string::npos)
        << programs->front()->where().obstacle;
  }
}

TEST(ServedProgram, SurvivesHarmfulPrograms) {
  for (const auto& [script, ending] : HarmfulScripts()) {
    SCOPED_TRACE(script);
    ServedProgram shell =
        Serve("/bin/sh", {"-c", script}, {.cpu_seconds = 1, .output_bytes = 1 << 16});
    for (int i = 0; i < 2; ++i) {
      const auto run = shell.Run(Plan());
      ASSERT_TRUE(run) << run.error();
      EXPECT_EQ(run->ending, ending);
    }
  }
}

}  // namespace
}  // namespace cmapsim::tools
