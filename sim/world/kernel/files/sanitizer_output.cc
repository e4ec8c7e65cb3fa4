#include "sim/world/kernel/files/sanitizer_output.h"

#include <cerrno>
#include <cstdint>
#include <string_view>

#include "sim/core/match/sanitizer_report.h"
#include "sim/core/text.h"
#include "sim/world/kernel/proc/text.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/stops.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// A line of /proc/PID/maps.
struct MapsLine {
  uint64_t begin = 0;
  uint64_t end = 0;
  bool is_constant = false;  // readable, not writable, and private
  uint64_t device = 0;
  uint64_t inode = 0;

  [[nodiscard]] bool Has(uint64_t address) const { return begin <= address && address < end; }
};

MapsLine code_of_sanitizer;
MapsLine code_of_other;  // the last code that was found to belong to no sanitizer
int report_fd = -1;

void ForEachMapsLine(const auto& take) {
  ReadLines(Path("/proc/thread-self/maps"), [&](std::string_view lines) {
    while (!lines.empty()) {
      std::string_view text = TakeTo(lines, "\n");
      MapsLine line;
      line.begin = TakeNumber(text, 16);
      line.end = TakeNumber(text, 16);
      const std::string_view rights = TakeTo(text, " ");
      line.is_constant = rights.starts_with("r-") && rights.ends_with('p');
      TakeTo(text, " ");  // the offset
      line.device = TakeNumber(text, 16) << 32;
      line.device |= TakeNumber(text, 16);
      line.inode = TakeNumber(text, 10);
      take(line);
    }
  });
}

// A runtime may be linked into a stripped program, so it is recognised by one of its constants.
bool IsCodeOfSanitizer(uint64_t address) {
  constexpr std::string_view kConstantOfEachRuntime = "SanitizerTool";
  if (code_of_sanitizer.Has(address)) return true;
  if (code_of_other.Has(address)) return false;
  MapsLine code;
  ForEachMapsLine([&](const MapsLine& line) {
    if (line.Has(address)) code = line;
  });
  // The maps cannot be read if the process has no free descriptor. Do not lose a report then.
  if (!code.Has(address)) return true;
  bool is_found = false;
  ForEachMapsLine([&](const MapsLine& line) {
    if (is_found || !line.is_constant || line.inode == 0) return;
    if (line.inode != code.inode || line.device != code.device) return;
    const std::string_view bytes(reinterpret_cast<const char*>(line.begin), line.end - line.begin);
    is_found = bytes.find(kConstantOfEachRuntime) != bytes.npos;
  });
  (is_found ? code_of_sanitizer : code_of_other) = code;
  return is_found;
}

// Fills at most half of the notes, to leave space for the call stacks at the end.
void AppendSanitizerNote(std::string_view bytes) {
  ProgramState& state = TheProgram();
  if (state.notes_size + bytes.size() > state.notes.size() / 2) return;
  state.Note(kSanitizerNote);
  for (const char& byte : bytes) state.Note({byte == '\n' ? &kNewlineInSanitizerNote : &byte, 1});
  state.Note("\n");
}

}  // namespace

void NoteSanitizerOutput(const Call& call, long result) {
  constexpr size_t kLongestPlace = 4200;  // a path with its line and column
  // The program may have closed standard error, or reused its number.
  const bool is_lost = result < 0 && result != -EFAULT && result != -EINTR;
  if ((result <= 0 && !is_lost) || call.arguments[1] < kPage || Me().runs_init) return;
  const std::string_view bytes(call.Pointer<const char>(1),
                               is_lost ? call.arguments[2] : static_cast<size_t>(result));
  const auto caller = static_cast<uint64_t>(Own().registers[REG_RIP]);
  std::string_view head = bytes.substr(0, kLongestPlace);
  head = head.substr(0, head.find('\n'));
  const bool begins = BeginsSanitizerReport(head) && IsCodeOfSanitizer(caller);
  if (begins) report_fd = call.Int(0);
  // On other descriptors, a sanitizer talks to its symbolizer and tests pointers.
  const bool continues = call.Int(0) == report_fd && code_of_sanitizer.Has(caller);
  if ((begins || continues) && Me().of_program) AppendSanitizerNote(bytes);
  // A search checks for leaks at the end of each run (sim/preload/facts/leak_check.h).
  if (begins && !(TheProgram().takes_notes && BeginsLeakReport(head))) StopAtSanitizerReport();
}

}  // namespace kernel
}  // namespace cmapsim
