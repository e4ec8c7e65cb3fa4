#include "conformance/fixed_cases/recorded_runs.h"

#include <algorithm>
#include <iterator>

#include "conformance/fixed_cases/breakdowns.h"
#include "conformance/spec/clause_filter.h"
#include "conformance/spec/clause_ids.h"
#include "conformance/spec/embedded.h"
#include "conformance/targets/daemon/service_offer.h"
#include "sim/core/text.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace fixed_cases {

extern const EmbeddedTexts kRecordingTexts;

namespace {

constexpr size_t kLongestRecording = 40'000;  // in bytes
constexpr int kLinesOfADigest = 100;

// Most recordings are valid for both transports. Empty: there is none.
std::string_view FindRecording(const std::string& stem, Transport transport) {
  for (const std::string& name : {stem + "." + std::string(TransportName(transport)), stem}) {
    for (const EmbeddedText& text : kRecordingTexts) {
      if (text.name == name) return text.text;
    }
  }
  return {};
}

// Tells whether a real daemon of any version, also one that has served others, must give the
// recorded run, and has what the plan needs.
bool CanRunLive(std::string_view stem, const Plan& plan, const TargetInfo& info) {
  constexpr std::string_view kLive[] = {"read-only-keys", "trackers", "tree"};
  return std::find(std::begin(kLive), std::end(kLive), stem) != std::end(kLive) &&
         WhyServiceCannotRun(plan, info.not_offered()).empty();
}

// "lines 401-500: 5f1c09a2b7d3e486", for each hundred.
std::string DigestsOf(std::string_view text) {
  constexpr size_t kDigits = 16;
  std::string digests;
  for (int last = 0; !text.empty();) {
    const std::string_view rest = text;
    const int first = last + 1;
    for (; last < first - 1 + kLinesOfADigest && !text.empty(); ++last)
      static_cast<void>(TakeLine(text));
    digests += "lines " + std::to_string(first) + "-" + std::to_string(last) + ": " +
               TraceDigest(rest.substr(0, rest.size() - text.size())).substr(0, kDigits) + "\n";
  }
  return digests;
}

void ReplaceEach(std::string_view from, std::string_view to, std::string& text) {
  for (size_t at = text.find(from); at != text.npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
}

WrittenCase RecordedCase(const WrittenPlan& plan) {
  return {.clause = id::undocumented_recorded_runs,
          .property = "recorded/" + plan.stem(),
          .plan = plan.path};
}

std::string Quoted(std::string_view line) {
  return line.empty() ? "the end of the trace" : "\"" + std::string(line) + "\"";
}

}  // namespace

std::string RecordingOf(std::string_view trace) {
  std::string text = ApiTraceWithoutTime(trace);
  // Leave out the data of unset values. The clause cmap_track_add.callback.unset_fields judges that
  // data, and a library can conform to it without doing the same as corosync.
  ReplaceEach("unset!data", "unset", text);
  // A client cannot observe whether the library makes a call itself or through libqb.
  ReplaceEach(" caller=libcmap", "", text);
  return text.size() > kLongestRecording ? DigestsOf(text) : text;
}

WrittenCase CompareWithRecording(const WrittenPlan& plan, std::string_view recording,
                                 std::string_view trace) {
  const WrittenCase one = RecordedCase(plan);
  if (trace.find(" NOT_OFFERED") != trace.npos) {
    return one.SawNothing("not offered: a function that the plan calls");
  }
  const std::string means(FirstComment(plan.text));
  const Situation situation(SituationId::kPlan, plan.stem());
  const std::string seen = RecordingOf(trace);
  // The service's statistics keep changing while the client pauses for a library's threads.
  const bool is_shifted =
      trace.find(" rest=") != trace.npos && trace.find(" sleep duration=") != trace.npos;
  int32_t step = -1;
  for (std::string_view rest = seen; !rest.empty() || !recording.empty();) {
    const TraceLine is = TakeLine(rest);
    const std::string_view was = TakeLine(recording).text;
    if (is.mark == '>' || is.mark == '<') step = ParseNumber<int32_t>(is.Word(0)).value_or(-1);
    if (is.text == was) continue;
    if (is_shifted)
      return one.SawNothing(
          "cannot compare with the recording, because the test client pauses for the library's "
          "threads, which changes the timing");
    WrittenCase other =
        one.SawUnlikeCorosync("another run",
                              "expected " + Quoted(was) + " (as in corosync 3.1.7), got " +
                                  Quoted(is.text) + "; test case: " + means,
                              situation);
    other.seen->step = step;
    return other;
  }
  return one.Saw("as corosync 3.1.7", means, situation);
}

ErrorOr<std::vector<WrittenCase>> RunRecordedPlans(Target& target,
                                                   const WrittenCaseOptions& options) {
  // Parsing these plans takes longer than many tests of cmap_test, which select none of them.
  const auto is_selected = [&options](const WrittenPlan& file) {
    return options.SelectsProperty(RecordedCase(file).property) || options.JudgesPlan(file.path);
  };
  if (std::ranges::none_of(PlansIn("recorded"), is_selected)) return std::vector<WrittenCase>();
  static const ParsedPlans plans = ParseAll(PlansIn("recorded"));
  const TargetInfo& info = target.info();
  std::vector<WrittenCase> cases;
  const ClauseFilter asked(options.clause_glob);
  BreakdownCounter breakdowns;
  for (const auto& [file, plan] : plans) {
    if (breakdowns.HasReachedLimit()) break;
    const WrittenCase one = RecordedCase(file);
    const bool is_own = asked.Needs(one.clause) && options.SelectsProperty(one.property);
    if (!is_own && !(options.JudgesPlan(file.path) && asked.CanFailIn(plan))) continue;
    if (info.live() && !CanRunLive(file.stem(), plan, info)) continue;
    if (!options.AdmitIfInShare(file.path)) {
      cases.push_back(one.Skipped(kNotAsked));
      continue;
    }
    const auto trace = target.Run(plan, TraceLevel::kApi);
    if (!trace && !target.unprepared().empty()) {
      cases.push_back(one.Unprepared(target.unprepared()));
      continue;
    }
    if (!trace) return Error(file.path + ": " + trace.error());
    if (const auto ending = EndingOf(*trace)) breakdowns.Count(ending->words);
    cases.push_back(CompareWithRecording(file, FindRecording(file.stem(), info.transport), *trace));
    options.AddFindings(file.path, plan, info.transport, *trace, cases, target.AwaitCleanUp());
  }
  return cases;
}

}  // namespace fixed_cases
}  // namespace cmapsim
