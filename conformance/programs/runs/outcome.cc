#include "conformance/programs/runs/outcome.h"

#include <map>
#include <utility>

#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace programs {

namespace {

void ParseCallSiteNote(std::string_view line, std::vector<FirstCallAtSite>& places) {
  FirstCallAtSite place;
  place.program = TakeWord(line);
  place.call = ParseLibcCall(TakeWord(line)).value_or(LibcCall::kCount);
  for (int64_t* const number : {&place.site, &place.nth, &place.nth_of_first, &place.next_request,
                                &place.next_connection, &place.next_multicast}) {
    *number = ParseNumber<int64_t>(TakeWord(line)).value_or(0);
  }
  if (place.call != LibcCall::kCount) places.push_back(std::move(place));
}

// Reads "<30>Nov 14 22:13:20 app[102]: text" without the date and the process, which differ.
void ParseSyslogNote(std::string_view line, ProgramOutcome& outcome) {
  constexpr int kInfo = 6;
  constexpr int kWarning = 4;
  constexpr std::string_view kDate = "Nov 14 22:13:20 ";
  int priority = kInfo;
  if (line.starts_with('<')) {
    priority = ParseNumber<int>(TakeTo(line, ">").substr(1)).value_or(kInfo) % 8;
  }
  if (line.size() > kDate.size() && line[9] == ':' && line[12] == ':') {
    line.remove_prefix(kDate.size());
  }
  if (const size_t end = line.find("]: "); end != line.npos && end < line.find(' ')) {
    line.remove_prefix(end + 3);
  }
  std::string& text = priority <= kWarning ? outcome.errors : outcome.log;
  if (!text.empty() && !text.ends_with('\n')) text += '\n';
  text.append("syslog: ").append(line) += '\n';
  ++outcome.log_messages;
}

// Reads a line of WriteLeaks (sim/preload/facts/leak_check.h).
MemoryLeak ParseLeakNote(std::string_view line) {
  MemoryLeak leak;
  leak.bytes = ParseNumber<int64_t>(TakeTo(line, " ")).value_or(0);
  leak.blocks = ParseNumber<int64_t>(TakeTo(line, "\t")).value_or(0);
  while (!line.empty()) leak.frames.emplace_back(TakeTo(line, "\t"));
  return leak;
}

// "==102==WARNING: AddressSanitizer failed to allocate 0x10000000000 bytes"
bool IsWarningOfSanitizer(std::string_view line) {
  return line.starts_with("==") && TakeTo(line, "==").empty() &&
         ParseNumber<int>(TakeTo(line, "==")).has_value();
}

}  // namespace

std::string LinesOfRunFile(const std::string& name, std::string_view content) {
  const bool of_process = name.ends_with("pid") || name.ends_with("lock") ||
                          name.starts_with("/run/lock/") || name.starts_with("/run/corosync");
  return of_process ? "" : LinesOfFile(name, content);
}

std::string LinesOfFile(const std::string& name, std::string_view content) {
  if (content.find('\0') != content.npos) return {};
  std::string lines = content.empty() ? name + " is empty\n" : "";
  while (!content.empty()) lines.append(name).append(": ").append(TakeTo(content, "\n")) += '\n';
  return lines;
}

std::string OutputAndFilesOf(const ProgramOutcome& run) {
  const std::string more = run.files + run.removed + run.log;
  if (more.empty()) return run.output;
  const bool open = !run.output.empty() && !run.output.ends_with('\n');
  return run.output + (open ? "\n" : "") + more;
}

std::string AllTextOf(const ProgramOutcome& run) {
  return OutputAndFilesOf(run) + "\n" + run.errors;
}

std::string OwnErrorOutputOf(const ProgramOutcome& run) {
  std::string said;
  bool ignored = false;  // true up to the line with the name of an ignored exception
  for (std::string_view errors = run.errors; !errors.empty();) {
    const std::string_view line = TakeTo(errors, "\n");
    if (IsWarningOfSanitizer(line)) continue;
    if (line.starts_with("Exception ignored ")) {
      ignored = true;
    } else if (!ignored) {
      said.append(line).append("\n");
    } else if (!line.starts_with(' ') && !line.starts_with("Traceback ")) {
      ignored = false;
    }
  }
  return said;
}

std::string_view ValueIn(std::string_view keys, std::string_view name) {
  while (!keys.empty()) {
    std::string_view line = TakeLine(keys).text;
    if (TakeWord(line) == name) return line;
  }
  return {};
}

std::vector<FirstKey> KeysAtEnd(const ProgramOutcome& run) {
  std::vector<FirstKey> all;
  for (std::string_view keys = run.keys; !keys.empty();) {
    std::string_view line = TakeLine(keys).text;
    auto key = ParseTraceKey(TakeWord(line));
    auto value = ParseValue(line);
    if (key && value) all.push_back({std::move(*key), std::move(*value)});
  }
  return all;
}

void ReadNotes(std::string_view notes, Nanos end_ns, ProgramOutcome& outcome) {
  std::map<std::string, std::string> removed;
  bool has_crashed = false;
  outcome.sanitizer_reports = SanitizerReportsIn(SanitizerOutputIn(notes));
  while (!notes.empty()) {
    std::string_view line = TakeTo(notes, "\n");
    const std::string_view word = TakeWord(line);
    if (word == "blocks") {
      outcome.blocks = ParseNumber<int64_t>(line).value_or(0);
    } else if (word == "leaked") {
      outcome.leaks.push_back(ParseLeakNote(line));
    } else if (word == "lacks-votequorum") {
      outcome.lacks_votequorum = true;
    } else if (word == "corosync-failed") {
      outcome.corosync_failed = line;
    } else if (word == "logged") {
      ParseSyslogNote(line, outcome);
    } else if (word == "told") {
      AddIfNew(std::string(line), outcome.told);
    } else if (word == "lacks") {
      outcome.lacking_call = line;
    } else if (word == "allocator") {
      const std::string program(TakeWord(line));
      outcome.own_allocators.push_back({program, line == "first"});
    } else if (word == "systemd") {
      outcome.seeks_systemd = true;
    } else if (word == "misused") {
      const bool is_closed = TakeWord(line) == "closed";
      const std::string call(TakeWord(line));
      outcome.misuses.push_back({is_closed, call, std::string(line)});
    } else if (word == "defect") {
      const size_t row = ParseNumber<size_t>(line).value_or(SIZE_MAX);
      if (row < LibraryDefects().size())
        outcome.library_defects.push_back(LibraryDefects()[row].id);
    } else if (word == "tracks") {
      const int32_t mask = ParseNumber<int32_t>(TakeWord(line)).value_or(0);
      outcome.tracked.push_back({ParseTraceKey(line).value_or(""), mask});
    } else if (word == "listens") {
      outcome.listens = true;
    } else if (word == "place") {
      ParseCallSiteNote(line, outcome.places);
    } else if (word == "removed") {
      const Nanos at_ns = ParseNumber<Nanos>(TakeWord(line)).value_or(0);
      const std::string name = ParseTraceKey(TakeWord(line)).value_or("");
      if (end_ns >= 0 && at_ns >= end_ns) removed[name] = ParseTraceKey(line).value_or("");
    } else if (word == "struck") {
      outcome.injected.emplace_back(line);
    } else if (word == "crashed" || word == "ended") {
      // A later note must not replace the stack of a crash, which says more than the place at
      // which the first process finally waits.
      if (!std::exchange(has_crashed, has_crashed || word == "crashed")) outcome.where = line;
    } else if (word == "aborted") {
      outcome.reason_of_abort = line;
    } else if (word == "waited") {
      outcome.waited.emplace_back(line);
    } else if (word == "succeeded") {
      outcome.hit_process_succeeds = true;
    } else if (word == "wrote") {
      if (auto path = ParseTraceKey(line)) outcome.wrote.push_back(std::move(*path));
    } else if (word == "edges") {
      while (!line.empty()) outcome.edges.emplace_back(TakeWord(line));
    } else if (word == "handler") {
      // Ignore handlers of signals such as SIGSEGV, which runtimes install only to report a crash.
      const auto signal = ParseSignal(line);
      if (signal && !IsSignalOfDefect(*signal)) outcome.handled.push_back(*signal);
    }
  }
  for (const auto& [name, content] : removed) outcome.removed += LinesOfRunFile(name, content);
}

}  // namespace programs
}  // namespace cmapsim
