// cmapsim driver-test: shows the author of a driver, function by function, what is missing.
//
// A *lesson* is a short plan for a group of functions, with the answers of the genuine library.
// The conformance cases are those of `cmapsim check`.

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/targets/driver/driver_target.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/shell.h"
#include "sim/core/text.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/output.h"

namespace cmapsim {
inline namespace tools {
namespace {

// No lesson has so many lines.
constexpr size_t kMostLines = 100;

struct DriverTestOptions {
  std::vector<std::string> program;
  std::string transport = "shm";
  bool verbose = false;
};

// A test of a driver: a short plan that calls some functions, and the answers that it must get.
struct DriverLesson {
  std::string functions;  // "cmap_set, cmap_get"
  std::string steps;      // of the plan, in YAML
  std::string answers;    // the trace's returns and callbacks, one on each line
};

// The result of one DriverLesson, with the first answer that differs from the expected one.
struct LessonResult {
  enum Outcome { kAsExpected, kNotOffered, kOtherwise };
  Outcome outcome = kAsExpected;
  std::string step;      // the call that differed, as in the trace
  std::string expected;  // the expected answer
  std::string got;
};

constexpr std::string_view kHead = "cmapsim: 1\nsteps:\n- {op: initialize}\n";
constexpr std::string_view kConnected = "0 CS_OK handle=h1\n";

DriverLesson LessonAfterConnecting(std::string functions, std::string steps,
                                   const std::string& answers) {
  return {std::move(functions), std::move(steps), std::string(kConnected) + answers};
}

// The lesson for the typed functions of one type, such as cmap_set_uint8.
DriverLesson LessonOfType(const std::string& type, const std::string& value) {
  return LessonAfterConnecting("cmap_set_" + type + ", cmap_get_" + type,
                               "- {op: set_" + type + ", key: test.a, value: '" + type + ":" +
                                   value + "'}\n- {op: get_" + type + ", key: test.a}\n",
                               "1 CS_OK\n2 CS_OK value=" + type + ":" + value + "\n");
}

std::vector<DriverLesson> MakeLessons() {
  std::vector<DriverLesson> lessons = {
      LessonAfterConnecting("cmap_initialize", "", ""),
      LessonAfterConnecting("cmap_finalize", "- {op: finalize}\n", "1 CS_OK\n"),
      LessonAfterConnecting(
          "cmap_set, cmap_get",
          "- {op: set, key: test.a, value: 'uint32:7'}\n"
          "- {op: get, key: test.a, buffer: 16}\n"
          "- {op: get, key: test.none, buffer: 16}\n",
          "1 CS_OK\n2 CS_OK type=uint32 len=4 value=uint32:7\n3 CS_ERR_NOT_EXIST\n"),
      LessonAfterConnecting("cmap_delete, cmap_inc, cmap_dec",
                            "- {op: set, key: test.a, value: 'uint8:7'}\n- {op: inc, key: test.a}\n"
                            "- {op: dec, key: test.a}\n- {op: delete, key: test.a}\n"
                            "- {op: delete, key: test.a}\n",
                            "1 CS_OK\n2 CS_OK\n3 CS_OK\n4 CS_OK\n5 CS_ERR_NOT_EXIST\n"),
      LessonAfterConnecting(
          "cmap_iter_init, cmap_iter_next, cmap_iter_finalize",
          "- {op: set, key: test.a, value: 'uint8:7'}\n- {op: iter_init, key: test.}\n"
          "- {op: iter_next}\n- {op: iter_next}\n- {op: iter_finalize}\n",
          "1 CS_OK\n2 CS_OK iter=i1\n3 CS_OK key=test.a type=uint8 len=1\n"
          "4 CS_ERR_NO_SECTIONS\n5 CS_OK\n"),
      LessonAfterConnecting(
          "cmap_track_add, cmap_dispatch, cmap_track_delete",
          "- {op: track_add, key: test.a, track: [add, modify, delete]}\n"
          "- {op: set, key: test.a, value: 'uint8:7'}\n- {op: dispatch, mode: ALL}\n"
          "- {op: track_delete}\n",
          "1 CS_OK track=k1\n2 CS_OK\n"
          "1 handle=h1 track=k1 event=ADD key=test.a new=uint8:7 old=unset!data\n"
          "3 CS_OK\n4 CS_OK\n"),
      LessonAfterConnecting(
          "calls within a notification",
          "- op: track_add\n  key: test.a\n  track: [add]\n  on_callback:\n"
          "  - steps: [{op: get, key: test.a, buffer: 16}]\n"
          "- {op: set, key: test.a, value: 'uint8:7'}\n- {op: dispatch, mode: ONE}\n",
          "1 CS_OK track=k1\n3 CS_OK\n"
          "1 handle=h1 track=k1 event=ADD key=test.a new=uint8:7 old=unset!data\n"
          "2 CS_OK type=uint8 len=1 value=uint8:7\n4 CS_OK\n"),
      LessonAfterConnecting("cmap_fd_get", "- {op: fd_get}\n- {op: poll, timeout: 0}\n",
                            "1 CS_OK fd=fd1\n2 CS_OK ready=none\n"),
      LessonAfterConnecting("cmap_context_set, cmap_context_get",
                            "- {op: context_set, context: 7}\n- {op: context_get}\n",
                            "1 CS_OK\n2 CS_OK context=7\n"),
      LessonAfterConnecting("cmap_initialize_map",
                            "- {op: initialize_map, map: STATS, connection: 1}\n",
                            "1 CS_OK handle=h2\n"),
  };
  constexpr std::string_view kIntegers[] = {"int8",  "uint8",  "int16", "uint16",
                                            "int32", "uint32", "int64", "uint64"};
  for (const std::string_view type : kIntegers)
    lessons.push_back(LessonOfType(std::string(type), type == "uint64" ? "4294967296" : "100"));
  lessons.push_back(LessonOfType("float", "0x3f800000"));
  lessons.push_back(LessonOfType("double", "0x3ff0000000000000"));
  lessons.push_back(LessonOfType("string", "\"sixteen-letters!\""));
  return lessons;
}

// The lines of returns and notifications, without their times. `calls` gets the lines of calls.
std::vector<std::string_view> AnswersOf(std::string_view trace,
                                        std::vector<std::string_view>& calls) {
  std::vector<std::string_view> answers;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    const bool ends = line.mark == '=' && line.rest != EndingName(EndingKind::kFinished);
    if (line.mark == '>') calls.push_back(line.rest);
    if (line.mark == '<' || line.mark == '!' || ends) answers.push_back(line.rest);
  }
  return answers;
}

// Removes the number of the step from the beginning of the line.
std::string_view WithoutStepNumber(std::string_view line) {
  return line.substr(std::min(line.find(' ') + 1, line.size()));
}

std::string_view CallOf(std::string_view answer, std::span<const std::string_view> calls) {
  const std::string_view number = answer.substr(0, answer.find(' ') + 1);
  const auto call = std::find_if(calls.begin(), calls.end(),
                                 [&](std::string_view each) { return each.starts_with(number); });
  return call == calls.end() ? std::string_view() : call->substr(number.size());
}

// Runs the lesson's plan on the target and compares the answers. Fails if the target cannot be run.
ErrorOr<LessonResult> RunLesson(const DriverLesson& lesson, Target& target) {
  const auto plan = ParsePlan(std::string(kHead) + lesson.steps, lesson.functions);
  if (!plan) return Error(plan.error());
  const auto trace = target.Run(*plan, TraceLevel::kApi);
  if (!trace) return Error(trace.error());
  std::vector<std::string_view> calls;
  const std::vector<std::string_view> got = AnswersOf(*trace, calls);
  std::string_view expected = lesson.answers;
  for (size_t i = 0; !expected.empty() || i < got.size(); ++i) {
    const std::string_view wanted = TakeTo(expected, "\n");
    const std::string_view answer = i < got.size() ? got[i] : "nothing";
    if (answer == wanted) continue;
    return LessonResult{.outcome = answer.ends_with(" NOT_OFFERED") ? LessonResult::kNotOffered
                                                                    : LessonResult::kOtherwise,
                        .step = std::string(CallOf(wanted.empty() ? answer : wanted, calls)),
                        .expected = std::string(WithoutStepNumber(wanted)),
                        .got = std::string(WithoutStepNumber(answer))};
  }
  return LessonResult{};
}

// The lines of the last plan. Each plan begins with a connection.
std::string TranscriptOfLastPlan(const std::string& talk) {
  constexpr size_t kMark = 2;  // the length of the prefix that marks a line's sender
  const size_t begin = talk.rfind(R"({"call":"cmap_initialize",)");
  return begin == talk.npos ? talk : talk.substr(begin - kMark);
}

std::string Indented(std::string_view text) {
  if (text.ends_with('\n')) text.remove_suffix(1);
  return fmt::format("      {}", fmt::join(SplitAt(text, '\n'), "\n      "));
}

std::string DescribeLessonResult(const DriverLesson& lesson, const LessonResult& tried) {
  constexpr std::string_view kOutcomes[] = {"ok", "not offered", "WRONG"};
  std::string text = fmt::format("{:<12} {}\n", kOutcomes[tried.outcome], lesson.functions);
  if (tried.outcome != LessonResult::kOtherwise) return text;
  return text + fmt::format("    call      {}\n    expected  {}\n    got       {}\n", tried.step,
                            tried.expected, tried.got);
}

int Run(const DriverTestOptions& options) {
  if (options.program.empty()) {
    return FailWith(
        "missing driver command after --, as in: cmapsim driver-test -- python3 driver.py");
  }
  auto host = FindPreload(kDriverHost);
  if (!host) return FailWith(host.error());
  std::string command;
  for (const std::string& word : options.program)
    command += (command.empty() ? "" : " ") + ShellWord(word);
  const Transport transport = options.transport == "shm" ? Transport::kShm : Transport::kSocket;
  const auto target = DriverTarget::Open(
      {.worker = *host, .driver = command, .transport = transport}, /*talks=*/true);
  if (!target) return FailWith(target.error());
  std::string text = (*target)->introduction() + "\n";
  int outcomes[3] = {};
  for (const DriverLesson& lesson : MakeLessons()) {
    const auto tried = RunLesson(lesson, **target);
    if (!tried) return FailWith(tried.error());
    ++outcomes[tried->outcome];
    text += DescribeLessonResult(lesson, *tried);
    if (options.verbose || tried->outcome == LessonResult::kOtherwise) {
      text += Indented(TranscriptOfLastPlan((*target)->LogTail(kMostLines))) + "\n";
    }
  }
  text +=
      fmt::format("{} as expected, {} wrong, {} not offered\n", outcomes[LessonResult::kAsExpected],
                  outcomes[LessonResult::kOtherwise], outcomes[LessonResult::kNotOffered]);
  const bool tried_none =
      outcomes[LessonResult::kAsExpected] + outcomes[LessonResult::kOtherwise] == 0;
  if (tried_none) text += "nothing was judged: the driver does not offer cmap_initialize\n";
  if (auto written = WriteText(text); !written) return FailWith(written.error());
  if (tried_none) return kProblem;
  return outcomes[LessonResult::kOtherwise] > 0 ? kFinding : kConforms;
}

}  // namespace

Command AddDriverTest(CommandLine& line) {
  auto options = std::make_shared<DriverTestOptions>();
  CommandLine& test = line.AddSubcommand(
      "driver-test", "Test the driver of a language binding, one function at a time");
  test.TakeProgram(options->program);
  test.AddChoice("--transport", {"shm", "socket"}, options->transport,
                 "IPC transport of libqb (default: shm)");
  test.AddFlag("-v", options->verbose,
               "Show the messages between cmapsim and the driver for every function");
  test.SetFooter(
      "Pass the driver's command after --. To write a driver, see docs/guides/porting.md.\n\n"
      "Exit status:\n"
      "  0  every function that the driver offers answers as expected\n"
      "  1  a function gives a wrong answer\n"
      "  2  the driver cannot be started, or does not offer cmap_initialize\n\n"
      "Examples:\n"
      "  cmapsim driver-test -- python3 fixtures/drivers/driver.py\n"
      "  cmapsim check --driver='python3 fixtures/drivers/driver.py'");
  return {&test, [options] { return Run(*options); }};
}

}  // namespace tools
}  // namespace cmapsim
