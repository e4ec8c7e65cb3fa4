#include "testing/fuzz/search/triage.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <optional>
#include <utility>
#include <vector>

#include "sim/core/lists.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/shell.h"
#include "sim/core/text.h"
#include "sim/host/files/descriptors.h"
#include "sim/runtime/elf/loaded_file.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/engine/output.h"
#include "testing/fuzz/inputs/input_header.h"
#include "testing/fuzz/search/evidence.h"
#include "testing/fuzz/search/stored_inputs.h"

// NOLINTBEGIN(bugprone-reserved-identifier): the sanitizers choose the names
extern "C" [[gnu::weak]] void __sanitizer_set_death_callback(void (*callback)());
extern "C" [[gnu::weak]] void __asan_set_error_report_callback(void (*callback)(const char*));
extern "C" [[gnu::weak]] int __asan_report_present();
// NOLINTEND(bugprone-reserved-identifier)

namespace cmapsim {
inline namespace fuzz {
namespace {

struct Triage {
  // The parts of the command, as the shell reads them.
  std::string faults_variable;
  std::string before_input;
  std::string behind_input;

  std::optional<FuzzFinding> finding;
  std::string summary;  // the SUMMARY line, once it has been printed
  std::string saved_file;
  void (*save_input)() = nullptr;
  int capture = -1;
  std::vector<std::pair<int, int>> captured;  // descriptors, each with a copy of its own file
};

Triage& TheTriage() {
  static auto* const triage = new Triage;
  return *triage;
}

constinit Frames g_sanitizer_frames;
constinit bool g_is_in_first_stack = true;

std::string AssignmentOf(const char* variable) {
  const std::string value = OwnVariable(variable);
  return value.empty() ? "" : variable + ("=" + ShellWord(value)) + " ";
}

void PrintSummaryLine(std::string line) {
  std::fputs((line + "\n").c_str(), stderr);
  TheTriage().summary = std::move(line);
}

void PrintOwnSummary() {
  if (!TheTriage().summary.empty()) return;
  const FindingOrigin& origin = TheTriage().finding->origin;
  const std::string frame = FirstFrameOfUser(origin.frames);
  PrintSummaryLine("SUMMARY: cmapsim: " + origin.kind + (frame.empty() ? "" : " " + frame));
}

// A seed, or libFuzzer's empty input, is saved as it was read. Its header may be missing, or may
// describe another search.
void CorrectHeaderOfSavedFile(const FuzzFinding& finding, const std::string& path) {
  if (finding.input_with_header.empty() || finding.input_with_header == finding.input) return;
  // The file differs if a fuzz target has kept some of the bytes for itself.
  if (!IsFile(path) || ReadWhole(path) != finding.input) return;
  std::ofstream(path, std::ios::binary) << finding.input_with_header;
}

std::string CommandThatReproduces(const FuzzFinding& finding, const std::string& file) {
  const Triage& triage = TheTriage();
  const std::string bytes = ReadWhole(file).value_or(finding.input);
  const bool has_header =
      ParseInput(InputBytes(bytes), kNewestFormat).state == HeaderState::kIntact;
  std::string command = (has_header ? "" : triage.faults_variable) + triage.before_input;
  if (TheEvidence().skips_leaks) command += " -detect_leaks=0";
  for (const std::string& path : file.empty() ? TheEngine().paths : std::vector{file})
    command += " " + ShellWord(path);
  return command + triage.behind_input;
}

[[noreturn]] void EndReportAndExit(int status) {
  if (TheTriage().capture >= 0) EndReport();
  _Exit(status);
}

void SaveInputAndEndReport() {
  CaptureOutputOfEngine();
  TheTriage().save_input();
  EndReport();
}

}  // namespace

void RecordCommandOfFuzzer(std::span<char* const> words) {
  if (words.empty()) return;
  Triage& triage = TheTriage();
  triage.faults_variable = AssignmentOf("CMAPSIM_FUZZ_FAULTS");
  for (const char* const variable :
       {"ASAN_OPTIONS", "UBSAN_OPTIONS", "CMAPSIM_FUZZ_FILES", "CMAPSIM_FUZZ_PLAN"})
    triage.before_input += AssignmentOf(variable);
  triage.before_input += ShellWord(words[0]);
  for (const std::string& limit : TheEngine().limits) triage.before_input += " " + ShellWord(limit);
}

void RecordArgumentsOfProgram(std::span<char* const> arguments) {
  std::string& text = TheTriage().behind_input;
  for (const char* const word : arguments) text += (text.empty() ? " -- " : " ") + ShellWord(word);
}

void BeginFinding(FuzzFinding finding) {
  ++TheEvidence().findings;
  // AFL++ discards the report, and would take the time for the symbols as a hang.
  if (TheEngine().is_under_afl) return;
  TheTriage().finding = std::move(finding);
  TheTriage().summary.clear();
}

void CaptureOutputOfEngine() {
  Triage& triage = TheTriage();
  if (!triage.finding || !TheEngine().is_libfuzzer || triage.capture >= 0) return;
  triage.capture = memfd_create("cmapsim-report", MFD_CLOEXEC);
  if (triage.capture < 0) return;
  LoadedFile::Program().Rebind({{"_Exit", Address(&EndReportAndExit)}});
  for (const int fd : DescriptorsOfStandardError()) {
    const int copy = fcntl(fd, F_DUPFD_CLOEXEC, Descriptors::kFirst);
    if (copy >= 0 && dup2(triage.capture, fd) == fd) triage.captured.emplace_back(fd, copy);
  }
}

void ReleaseOutputOfEngine() {
  constexpr std::string_view kSaved = "; Test unit written to ";
  Triage& triage = TheTriage();
  if (triage.capture < 0) return;
  for (const auto& [fd, copy] : std::exchange(triage.captured, {})) {
    dup2(copy, fd);
    close(copy);
  }
  lseek(triage.capture, 0, SEEK_SET);
  const std::string text = ReadAll(triage.capture).value_or("");
  close(std::exchange(triage.capture, -1));
  for (const std::string& line : SplitLines(text)) {
    if (const size_t at = line.find(kSaved); at != line.npos)
      triage.saved_file = line.substr(at + kSaved.size());
    if (line.starts_with("SUMMARY: libFuzzer:")) {
      PrintOwnSummary();
    } else {
      std::fputs((line + "\n").c_str(), stderr);
    }
  }
}

void EndReport() {
  Triage& triage = TheTriage();
  if (!triage.finding) return;
  ReleaseOutputOfEngine();
  PrintOwnSummary();
  const FuzzFinding finding = *std::exchange(triage.finding, std::nullopt);
  CorrectHeaderOfSavedFile(finding, triage.saved_file);
  const std::string file =
      triage.saved_file.empty() ? TheStoredInputs().PathOf(finding.input) : triage.saved_file;
  TheEvidence().distinct_findings.Add(triage.summary, file);
  std::fputs(("Repeat it:\n  " + CommandThatReproduces(finding, file) + "\n").c_str(), stderr);
}

// A frame is a line such as "    #2 0x4f3a10 in main nodes.c:17:9".
void ReadTextOfSanitizer(std::string_view text) {
  if (text.find("ERROR: ") != text.npos) {
    g_sanitizer_frames.count = 0;
    g_is_in_first_stack = true;
  }
  while (!text.empty()) {
    std::string_view line = Trimmed(TakeTo(text, "\n"));
    const std::string_view number = TakeTo(line, " ");
    if (!number.starts_with('#') || !line.starts_with("0x")) continue;
    if (number == "#0" && g_sanitizer_frames.count > 0) g_is_in_first_stack = false;
    const auto address = ParseNumber<uintptr_t>(TakeTo(line, " ").substr(2), 16);
    // NOLINTNEXTLINE(performance-no-int-to-ptr)
    if (address && g_is_in_first_stack) g_sanitizer_frames.Add(reinterpret_cast<void*>(*address));
  }
}

// The line is "SUMMARY: TOOL: KIND FRAME", or "SUMMARY: TOOL: 8 byte(s) leaked in ...".
void PrintSummaryOfSanitizer(std::string_view line, bool is_during_input, void (*save_input)()) {
  const std::optional<FuzzFinding>& finding = TheTriage().finding;
  if (!finding) return PrintSummaryLine(std::string(line));
  if (finding->is_own) {
    PrintOwnSummary();
  } else {
    const std::string frame = FirstFrameOfUser(g_sanitizer_frames);
    std::string_view rest = line.substr(line.find(' ') + 1);
    const std::string tool(TakeTo(rest, " "));
    const std::string kind(rest.find(" leaked in ") != rest.npos ? "leak" : TakeTo(rest, " "));
    // Keep a line that names this frame already, because it also has the column.
    const std::string place(BaseNameOf(std::string_view(frame).substr(0, frame.find(" in "))));
    const bool stays = frame.empty() || line.find(place + ":") != line.npos;
    PrintSummaryLine(stays ? std::string(line) : "SUMMARY: " + tool + " " + kind + " " + frame);
  }
  const bool is_of_asan = &__asan_report_present != nullptr && __asan_report_present() != 0;
  if (save_input != nullptr && &__sanitizer_set_death_callback != nullptr) {
    // A sanitizer has only one death callback, so this one calls libFuzzer's.
    TheTriage().save_input = save_input;
    __sanitizer_set_death_callback(&SaveInputAndEndReport);
    // After a leak, libFuzzer saves the input and exits by itself.
    if (!is_during_input && !is_of_asan) CaptureOutputOfEngine();
  } else if (is_of_asan) {
    __asan_set_error_report_callback([](const char* /*report*/) { EndReport(); });
  } else {
    EndReport();
  }
}

}  // namespace fuzz
}  // namespace cmapsim
