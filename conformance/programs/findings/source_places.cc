#include "conformance/programs/findings/source_places.h"

#include <algorithm>
#include <fstream>

#include "conformance/programs/findings/divergence.h"
#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace programs {

namespace {

const ProcessPlace* PointerTo(const std::optional<ProcessPlace>& place) {
  return place ? &*place : nullptr;
}

// Whether the run ends at the place that is wrong, and not some time after it.
bool EndsWhereWrong(FindingKind kind) {
  using enum FindingKind;
  return kind == kCrash || (kind >= kNoEnd && kind <= kWaits);
}

std::string VerbFor(const ProgramCause& cause) {
  if (cause.finding.kind == FindingKind::kCrash) return "crashes";
  if (cause.finding.kind == FindingKind::kSpins || cause.finding.kind == FindingKind::kHang)
    return "loops";
  const std::string& ending = cause.run.ending;
  return ending.starts_with("exit") ? "exits" : "is last";
}

std::string LineOfSource(const CallFrame* frame) {
  constexpr size_t kWidth = 160;
  if (frame == nullptr || !IsFile(frame->source)) return {};
  std::ifstream file(frame->source);
  std::string line;
  for (int number = 0; number < frame->line; ++number) {
    if (!std::getline(file, line)) return {};
  }
  return "  " + frame->source + ":" + std::to_string(frame->line) + ": " +
         line.substr(std::min(line.find_first_not_of(" \t"), line.size()), kWidth) + "\n";
}

std::string Section(const std::string& title, const ProcessPlace& place) {
  if (place.stack.frames.empty()) return {};
  std::string text = "\n" + title + ", in " + place.stack.program + " (process " +
                     std::to_string(place.process) + "):\n" + LineOfSource(place.stack.OwnFrame());
  for (const std::string& line : LinesOf(place.stack)) text += "    " + line + "\n";
  return text;
}

}  // namespace

void LocateInSource(ProgramCause& cause, ProgramRunner& runner) {
  cause.places = runner.Locate(cause.plan, FirstOtherLine(cause.baseline, cause.run));
  // The judge knows only files and offsets.
  const std::string raw = SiteOf(cause.run.where).program;
  const ProcessPlace* const wrong = WhereWrong(cause);
  const CallFrame* const own = wrong == nullptr ? nullptr : wrong->stack.OwnFrame();
  const size_t at = cause.detail.find(raw);
  if (raw.empty() || at == std::string::npos || own == nullptr || own->function.empty()) return;
  cause.detail.replace(at, raw.size(), PlaceOf(wrong->stack));
}

const ProcessPlace* WhereInjected(const ProgramCause& cause) {
  const RunPlaces& places = cause.places;
  return places.faults.empty() ? PointerTo(places.line) : &places.faults.front();
}

const ProcessPlace* WhereWrong(const ProgramCause& cause) {
  const RunPlaces& places = cause.places;
  if (cause.finding.kind == FindingKind::kCrash && places.crash) return &*places.crash;
  if (cause.finding.kind == FindingKind::kSpins && places.spin) return &*places.spin;
  return PointerTo(places.end);
}

std::string TextOfPlace(const ProcessPlace* place) {
  return place == nullptr ? "" : PlaceOf(place->stack);
}

std::string SentenceOnWrongPlace(const ProgramCause& cause) {
  const ProcessPlace* const wrong = WhereWrong(cause);
  const std::string place = TextOfPlace(wrong);
  return place.empty() ? "" : wrong->stack.program + " " + VerbFor(cause) + " in " + place;
}

std::string FormatPlaces(const ProgramCause& cause) {
  std::string text;
  for (const ProcessPlace& fault : cause.places.faults)
    text += Section("Where the fault is injected", fault);
  if (cause.places.faults.empty() && cause.places.line)
    text += Section("Where the program is when the run leaves the baseline", *cause.places.line);
  const ProcessPlace* const wrong = WhereWrong(cause);
  // The stack of one that has returned from main says nothing.
  if (TextOfPlace(wrong).empty()) return text;
  return text + Section("Where it " + VerbFor(cause), *wrong);
}

std::string DebugOptionsFor(const ProgramCause& cause) {
  const FindingKind kind = cause.finding.kind;
  const ProcessPlace* const wrong = WhereWrong(cause);
  const std::string process = wrong == nullptr ? "" : ",process=" + std::to_string(wrong->process);
  if (kind == FindingKind::kCrash && cause.places.crash) return " --gdb=crash";
  if (kind == FindingKind::kSpins && cause.places.spin)
    return " --gdb=" + FormatDuration(wrong->at) + process;
  if (kind == FindingKind::kHang) return " --gdb=end --cpu-limit=2s";
  if (kind == FindingKind::kFloods) return " --gdb=end --output-limit=1MiB";
  if (EndsWhereWrong(kind)) return " --gdb=end" + process;
  if (!cause.places.faults.empty()) return " --gdb=fault";
  if (!cause.places.line) return " --gdb=end";
  return " --gdb=line=" + std::to_string(FirstOtherLine(cause.baseline, cause.run));
}

}  // namespace programs
}  // namespace cmapsim
