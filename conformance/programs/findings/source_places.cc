#include "conformance/programs/findings/source_places.h"

#include <algorithm>
#include <fstream>
#include <span>
#include <string_view>
#include <vector>

#include "conformance/programs/findings/divergence.h"
#include "conformance/programs/runs/processes.h"
#include "conformance/programs/trials/race_windows.h"
#include "sim/core/lists.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/plan/trace/line.h"
#include "sim/runtime/calls/traced_handles.h"

namespace cmapsim {
inline namespace programs {

namespace {

const ProcessStack* PointerTo(const std::optional<ProcessStack>& place) {
  return place ? &*place : nullptr;
}

// Whether the run ends at the place that is wrong, and not some time after it.
bool EndsAtPlaceOfDefect(FindingKind kind) {
  using enum FindingKind;
  return kind == kCrash || (kind >= kNoEnd && kind <= kWaits);
}

bool IsInOwnCode(const std::optional<ProcessStack>& place) {
  const CallFrame* const own = place ? place->stack.OwnFrame() : nullptr;
  return own != nullptr && !place->stack.has_left_main &&
         (!own->source.empty() || !IsInRuntime(SiteOf(BaseNameOf(own->module))));
}

struct WrongLine {
  const ProcessStack* place;
  std::string verb;
};

WrongLine PlaceOfDefect(const ProgramCause& cause) {
  using enum FindingKind;
  const RunStacks& places = cause.places;
  const FindingKind kind = cause.finding.kind;
  const bool exits = cause.run.ending.kind == EndingKind::kExit;
  // Return no stack if the place is a line of a script, because no call stack shows that.
  if (cause.finding.place.starts_with("traceback from ")) return {nullptr, ""};
  if (kind == kCrash && places.crash) return {&*places.crash, "crashes"};
  if (kind == kSpins && places.spin) return {&*places.spin, "loops"};
  if (kind == kCrash && IsInOwnCode(places.end)) return {&*places.end, "ends"};
  if (EndsAtPlaceOfDefect(kind) && kind != kCrash && !exits && places.end)
    return {&*places.end, kind == kNoEnd || kind == kWaits ? "waits" : "loops"};
  if (IsInOwnCode(places.call))
    return {&*places.call, kind == kNoEnd ? "waits" : "makes the invalid call"};
  if (IsInOwnCode(places.output)) return {&*places.output, "prints that line"};
  if (IsInOwnCode(places.next)) return {&*places.next, "makes its next call"};
  if (IsInOwnCode(places.end)) return {&*places.end, exits ? "exits" : "waits"};
  const ProcessStack* const injected = WhereInjected(cause);
  if (injected != nullptr && injected->stack.frames.empty()) return {nullptr, ""};
  if (injected != nullptr) return {injected, "continues after the call"};
  return {PointerTo(places.end), "exits"};
}

// The line of the trace at which the CMAP call around line `number` returns, or else `number`.
int64_t EndOfCallAt(std::string_view trace, int64_t number) {
  std::vector<std::string_view> open;
  for (int64_t at = 1; !trace.empty(); ++at) {
    const TraceLine line = TakeLine(trace);
    if (at <= number && (line.mark == '>' || line.mark == '!')) open.push_back(line.Word(0));
    if (at < number && (line.mark == '<' || line.mark == '~')) std::erase(open, line.Word(0));
    if (at < number) continue;
    if (open.empty() || (line.mark == '~' && line.Word(0) == open.back())) break;
    if (line.mark == '!' || (line.mark == '<' && line.Word(0) == open.back())) return at;
  }
  return number;
}

// The line of the trace in which the program makes its mistake. 0: there is no single one.
int64_t LineOfWrongCall(const ProgramCause& cause) {
  if (cause.finding.kind != FindingKind::kNoEnd) return cause.finding.line;
  // The program kept waiting after the signal that should end it. Find that wait: it is the first
  // line of the trace that is more than a second later than the injection.
  std::string_view trace = cause.run.trace;
  for (int64_t number = 1; !trace.empty(); ++number) {
    if (ParseNumber<Nanos>(TakeLine(trace).time).value_or(0) - kSecond >
        cause.run.first_injection())
      return number;
  }
  return 0;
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

std::string FormatStackSection(const std::string& title, const ProcessStack& place) {
  if (place.stack.frames.empty())
    return place.command.empty() ? "" : "\n" + title + ":\n  in " + TextOfPlace(&place) + "\n";
  std::string text = "\n" + title + ", in " + place.stack.program + " (process " +
                     std::to_string(place.process) + "):\n" + LineOfSource(place.stack.OwnFrame());
  for (const std::string& line : LinesOf(place.stack)) text += "    " + line + "\n";
  return text;
}

// The author of a script cannot change the installed programs that it runs, nor its interpreter. So
// only the command of such a child stays, and no advice on debug symbols.
void HideForeignCode(ProcessStack& place) {
  const CallFrame* const own = place.stack.OwnFrame();
  if (own != nullptr && IsInRuntime(SiteOf(BaseNameOf(own->module)))) place.stack.advice.clear();
  const bool is_installed =
      IsToolOfCorosync(place.stack.program) ||
      (own != nullptr && BeginsWithOneOf(own->module, {"/usr/bin/", "/usr/sbin/"}));
  if (place.command.empty() || !is_installed) return;
  place.stack.frames.clear();
  place.stack.advice.clear();
}

// The stack of a crash stays whole.
void HideForeignCode(RunStacks& places) {
  for (ProcessStack& fault : places.faults) HideForeignCode(fault);
  for (auto* const place :
       {&places.line, &places.end, &places.next, &places.call, &places.output}) {
    if (*place) HideForeignCode(**place);
  }
}

// A crash is one cause wherever its fault is injected (CauseKey), so its own place counts. A
// function of an interpreter would say nothing about the script.
std::string CallingFunctionOf(const ProgramCause& cause) {
  const ProcessStack* const place = cause.finding.kind == FindingKind::kCrash
                                        ? PointerTo(cause.places.crash)
                                        : WhereInjected(cause);
  const CallFrame* const own = place == nullptr ? nullptr : place->stack.OwnFrame();
  if (own == nullptr || IsInRuntime(SiteOf(BaseNameOf(own->module)))) return {};
  return ShortNameOf(own->function);
}

int64_t ConnectionsLeftBy(const ProgramOutcome& run) {
  return NumberIn(SummaryIn(run.trace, "left"), "connections").value_or(0);
}

// Names the calls that have opened the connections of a leak, or that have used a closed handle.
void AddHandlesToDetail(ProgramCause& cause, ProgramRunner& runner) {
  constexpr size_t kMostLocated = 4;  // each takes a run
  const auto located = [&](const CallOrigin& call) {
    const auto place = runner.Locate(cause.plan, {call.line}).line;
    return std::string(call.function) + (IsInOwnCode(place) ? " in " + PlaceOf(place->stack) : "");
  };
  const TracedHandles handles = HandlesIn(cause.run.trace);
  if (cause.finding.kind == FindingKind::kLeftOpen &&
      ConnectionsLeftBy(cause.run) > ConnectionsLeftBy(cause.baseline)) {
    const std::vector<OpenHandle> open = handles.record.StillOpen(HandleKind::kConnection);
    std::vector<std::string> openers;
    for (const OpenHandle& one : std::span(open).first(std::min(open.size(), kMostLocated))) {
      if (const std::string opener = located(one.opener); AddIfNew(opener, openers))
        cause.detail += "; " + NameInTrace(one.id) + " was opened by " + opener;
    }
  }
  if (const auto& use = handles.first_refused; use && cause.finding.kind != FindingKind::kMisuses) {
    cause.detail += "; " + NameInTrace(use->handle.id) +
                    " was already closed when the program called " + located(use->call);
  }
}

}  // namespace

void LocateInSource(ProgramCause& cause, ProgramRunner& runner) {
  const int64_t line = FirstOtherLine(cause.baseline, cause.run);
  if (!cause.finding.library.empty()) {
    cause.places = runner.Locate(cause.plan, {line});
    return HideForeignCode(cause.places);
  }
  cause.places = runner.Locate(cause.plan, {line, EndOfCallAt(cause.run.trace, line)});
  if (const int64_t call = LineOfWrongCall(cause); call > 0)
    cause.places.call = runner.Locate(cause.plan, {call}).line;
  if (cause.finding.earlier_line > 0) {
    const auto earlier = runner.Locate(cause.plan, {cause.finding.earlier_line}).line;
    if (IsInOwnCode(earlier)) cause.detail += ", in " + PlaceOf(earlier->stack);
  }
  AddHandlesToDetail(cause, runner);
  const std::string& output = cause.finding.shown;
  if (!output.empty() && IsListed(output, SplitLines(cause.run.output + "\n" + cause.run.errors)))
    cause.places.output = runner.Locate(cause.plan, {.line = line, .output = output}).output;
  HideForeignCode(cause.places);
  cause.calling_function = CallingFunctionOf(cause);
  // The judge wrote only a file and an offset into the detail. Replace them by the source place.
  const std::string raw = SiteOf(cause.run.where).program;
  const ProcessStack* const wrong =
      EndsAtPlaceOfDefect(cause.finding.kind) ? WhereWrong(cause) : PointerTo(cause.places.end);
  const CallFrame* const own = wrong == nullptr ? nullptr : wrong->stack.OwnFrame();
  const size_t at = cause.detail.find(raw);
  if (raw.empty() || at == std::string::npos || own == nullptr || own->function.empty()) return;
  cause.detail.replace(at, raw.size(), PlaceOf(wrong->stack));
}

const ProcessStack* WhereInjected(const ProgramCause& cause) {
  const RunStacks& places = cause.places;
  return places.faults.empty() ? PointerTo(places.line) : &places.faults.front();
}

const ProcessStack* WhereWrong(const ProgramCause& cause) { return PlaceOfDefect(cause).place; }

std::string TextOfPlace(const ProcessStack* place) {
  if (place == nullptr) return {};
  const bool is_hidden = place->stack.frames.empty() && !place->command.empty();
  return is_hidden ? "the command " + place->command : PlaceOf(place->stack);
}

std::string SentenceOnInjection(const ProgramCause& cause) {
  // The delay of a race only makes room for the other client's change, which the headline names.
  if (cause.trial.faults.empty() || IsChangeBetweenCalls(cause.trial.faults, cause.trial.steps))
    return {};
  const std::string begin = "the fault is injected into ";
  if (cause.site.function.empty()) {
    const LibcCall call = cause.trial.faults[0].call;
    return call == LibcCall::kCount ? "" : begin + std::string(LibcCallName(call));
  }
  std::string_view trace = cause.run.trace;
  std::string_view call;  // the number of the call that gets the fault
  for (bool is_injected = false; !trace.empty();) {
    const TraceLine line = TakeLine(trace);
    is_injected = is_injected || line.mark == '*';
    if (!is_injected && line.mark == '>' && cause.site.function.ends_with(line.Word(1)))
      call = line.Word(0);
    if (is_injected && line.mark == '<' && line.Word(0) == call)
      return begin + cause.site.function + ", which returns " + std::string(line.Word(1));
  }
  return begin + cause.site.function;
}

std::string SentenceOnWrongPlace(const ProgramCause& cause) {
  const auto [wrong, verb] = PlaceOfDefect(cause);
  const std::string place = TextOfPlace(wrong);
  return place.empty() ? "" : wrong->stack.program + " " + verb + " in " + place;
}

std::string SentenceOnCall(const ProgramCause& cause) {
  const ProcessStack* const injected = WhereInjected(cause);
  const std::optional<ProcessStack>& next = cause.places.next;
  const auto is_foreign = [](const ProcessStack* place) {
    if (place == nullptr) return false;
    const CallFrame* const own = place->stack.OwnFrame();
    return !place->command.empty() ||
           (own != nullptr && IsInRuntime(SiteOf(BaseNameOf(own->module))));
  };
  if (!is_foreign(injected) && !is_foreign(WhereWrong(cause)) && !is_foreign(PointerTo(next)))
    return {};
  // Find the call in which the run diverges from the baseline run, or else the next call.
  const int64_t line =
      cause.finding.line > 0 ? cause.finding.line : FirstOtherLine(cause.baseline, cause.run);
  const std::vector<Call>& calls = cause.run.history().calls;
  const auto call = std::ranges::find_if(calls, [line](const Call& one) {
    return one.end_line >= line && (one.op != Op::kDispatch || one.Failed());
  });
  // Name no call for a start with other keys, because the runs then differ before any call.
  std::string text = call == calls.end() || IsOtherStart(cause.trial)
                         ? ""
                         : "the affected call is " + TextOfCall(*call);
  for (const ProcessStack* const place : {injected, WhereWrong(cause)}) {
    if (place != nullptr && !place->command.empty())
      return text + (text.empty() ? "the affected command is " : ", in the command ") +
             place->command;
  }
  return text;
}

std::string FormatPlaces(const ProgramCause& cause) {
  std::string text;
  for (const ProcessStack& fault : cause.places.faults) {
    const std::string section = FormatStackSection("Where the fault is injected", fault);
    if (!text.ends_with(section)) text += section;
  }
  if (cause.places.faults.empty() && cause.places.line)
    text += FormatStackSection("Call stack where the run diverges from the baseline run",
                               *cause.places.line);
  const ProcessStack* const wrong = WhereWrong(cause);
  if (!TextOfPlace(wrong).empty() && wrong != WhereInjected(cause))
    text += FormatStackSection("Where the program " + PlaceOfDefect(cause).verb, *wrong);
  const std::string threads = FormatThreads(cause);
  return threads.empty() ? text : text + "\nWhat each thread is doing:\n" + threads;
}

std::string FormatThreads(const ProgramCause& cause) {
  const FindingKind kind = cause.finding.kind;
  if (kind == FindingKind::kCrash || !EndsAtPlaceOfDefect(kind)) return {};
  std::string text;
  for (const std::string& line : cause.places.threads) text += "  " + line + "\n";
  return text;
}

std::string BoundOptionsFor(const ProgramCause& cause) {
  if (cause.finding.kind == FindingKind::kHang) return " --cpu-limit=2s";
  if (cause.finding.kind == FindingKind::kFloods) return " --output-limit=1MiB";
  return cause.run.ending.kind == EndingKind::kLivelock ? " --call-limit=250000" : "";
}

std::string DebugOptionsFor(const ProgramCause& cause) {
  const FindingKind kind = cause.finding.kind;
  const ProcessStack* const wrong = WhereWrong(cause);
  const std::string process = wrong == nullptr ? "" : ",process=" + std::to_string(wrong->process);
  if (kind == FindingKind::kCrash && cause.places.crash) return " --gdb=crash";
  if (kind == FindingKind::kSpins && cause.places.spin)
    return " --gdb=" + FormatDuration(wrong->at) + process;
  if (kind == FindingKind::kHang || kind == FindingKind::kFloods) return " --gdb=end";
  if (EndsAtPlaceOfDefect(kind) && wrong == PointerTo(cause.places.end))
    return " --gdb=end" + process;
  if (cause.finding.line > 0) return " --gdb=line=" + std::to_string(cause.finding.line);
  if (!cause.places.faults.empty()) return " --gdb=fault";
  if (!cause.places.line) return " --gdb=end";
  return " --gdb=line=" + std::to_string(FirstOtherLine(cause.baseline, cause.run));
}

}  // namespace programs
}  // namespace cmapsim
