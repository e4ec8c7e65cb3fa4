#include "sim/stacks/stuck_threads.h"

#include <fcntl.h>
#include <unistd.h>

#include <map>
#include <utility>

#include "sim/core/lists.h"
#include "sim/core/machine/memory_file.h"
#include "sim/core/process/proc.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace stacks {
namespace {

// The arguments of each thread: its four texts, and one with all its numbers.
constexpr size_t kWordsOfThread = 5;

void AddWords(const StuckThread& thread, int memory, std::vector<std::string>& words) {
  std::string numbers = std::to_string(thread.pid) + " " + std::to_string(memory) + " " +
                        std::to_string(thread.stack_end);
  for (const greg_t value : thread.registers) numbers += " " + std::to_string(value);
  words.insert(words.end(), {thread.title, thread.program, thread.kernel, thread.preload, numbers});
}

std::string PrintFrames(const std::string& printer, const char* option,
                        std::vector<std::string> frames) {
  frames.insert(frames.begin(), {printer, option});
  return OutputOf(std::move(frames), {"LD_PRELOAD="}).value_or("");
}

}  // namespace

std::string TitleOfRunning(std::string_view thread, bool has_turn) {
  return std::string(thread) + (has_turn ? " is running" : " is ready to run");
}

std::string TitleOfWaiting(std::string_view thread, std::string_view call) {
  return std::string(thread).append(" is waiting in ").append(call);
}

std::string TitleOfLocking(std::string_view thread, std::string_view call,
                           std::string_view holder) {
  return TitleOfWaiting(thread, call) + " for a mutex " +
         (holder.empty()     ? "whose owner has exited"
          : holder == thread ? "that it already holds"
                             : "that " + std::string(holder) + " holds");
}

std::string TitleOfJoining(std::string_view thread, std::string_view call,
                           std::string_view joined) {
  return TitleOfWaiting(thread, call).append(" for ").append(joined).append(" to exit");
}

std::vector<std::string> LinesFromStackPrinter(const std::string& printer,
                                               std::span<const StuckThread> threads) {
  const MemoryFile output("cmapsim-stacks");
  ProcessStart start = {.words = {printer},
                        .variables = OwnVariables({"LD_PRELOAD="}),
                        .descriptors = {{output.fd(), STDOUT_FILENO}}};
  // Open the memory here, because Yama allows that only to a process itself and to its ancestors.
  std::map<pid_t, int> numbers;
  for (const StuckThread& thread : threads) {
    const auto [number, is_new] = numbers.try_emplace(thread.pid, -1);
    const int fd = is_new ? open((ProcOf(thread.pid) + "/mem").c_str(), O_RDONLY | O_CLOEXEC) : -1;
    if (fd >= 0) {
      number->second = STDERR_FILENO + static_cast<int>(start.descriptors.size());
      start.descriptors.emplace_back(fd, number->second);
    }
    AddWords(thread, number->second, start.words);
  }
  const auto child = Spawn(start);
  for (const auto& [fd, number] : std::span(start.descriptors).subspan(1)) close(fd);
  if (child) AwaitEnd(*child);
  std::vector<std::string> lines = SplitLines(output.Read());
  if (!lines.empty()) return lines;
  for (const StuckThread& thread : threads) lines.push_back(thread.title);
  lines.push_back("cannot get stack traces: " + printer + ": " +
                  (child ? "no output" : child.error()));
  return lines;
}

std::vector<std::string> DescribeFrames(const std::string& printer,
                                        std::vector<std::string> frames) {
  if (frames.empty()) return {};
  std::vector<std::string> lines = SplitLines(PrintFrames(printer, "--frames", frames));
  if (!lines.empty()) return lines;
  for (std::string_view frame : frames) {
    const std::string_view offset = TakeTo(frame, " ");
    lines.push_back(std::string("in ").append(BaseNameOf(frame)).append("+").append(offset));
  }
  return lines;
}

std::string DescribeFirstFrameOfUser(const std::string& printer, std::vector<std::string> frames) {
  return std::string(Trimmed(PrintFrames(printer, "--first-of-user", std::move(frames)), "\n"));
}

std::vector<StuckThread> StuckThreadsIn(std::span<char* const> arguments) {
  std::vector<StuckThread> threads;
  for (; arguments.size() >= kWordsOfThread; arguments = arguments.subspan(kWordsOfThread)) {
    StuckThread thread = {.title = arguments[0],
                          .program = arguments[1],
                          .kernel = arguments[2],
                          .preload = arguments[3]};
    std::string_view numbers = arguments[4];
    const auto next = [&numbers] { return ParseNumber<int64_t>(TakeTo(numbers, " ")).value_or(0); };
    thread.pid = static_cast<pid_t>(next());
    thread.memory = static_cast<int>(next());
    thread.stack_end = static_cast<uint64_t>(next());
    for (greg_t& value : thread.registers) value = next();
    threads.push_back(thread);
  }
  return threads;
}

}  // namespace stacks
}  // namespace cmapsim
