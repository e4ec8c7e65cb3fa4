#include "conformance/fixed/recorded_runs.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "conformance/fixed/breakdowns.h"
#include "conformance/spec/embedded.h"
#include "conformance/targets/daemon/service_offer.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/trace/ending.h"
#include "sim/trace/line.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline fixed {

extern const EmbeddedTexts kRecordedPlanTexts;
extern const EmbeddedTexts kRecordingTexts;

namespace {

constexpr std::string_view kRecordedFolder = "fixtures/plans/recorded/";
constexpr std::string_view kPlanExtension = ".yaml";
constexpr size_t kLongestRecording = 40'000;  // in bytes
constexpr int kLinesOfADigest = 100;

std::string_view RecordedStem(std::string_view name) {
  return name.substr(0, name.size() - kPlanExtension.size());
}

// Returns null if there is no recording.
const EmbeddedText* FindRecording(std::string_view name) {
  const auto at = std::find_if(kRecordingTexts.begin(), kRecordingTexts.end(),
                               [name](const EmbeddedText& text) { return text.name == name; });
  return at == kRecordingTexts.end() ? nullptr : &*at;
}

// Most recordings are valid for both transports.
std::string_view FindRecordingOf(std::string_view stem, Transport transport) {
  const std::string name(stem);
  const EmbeddedText* found = FindRecording(name + "." + std::string(TransportName(transport)));
  if (found == nullptr) found = FindRecording(name);
  return found == nullptr ? std::string_view() : found->text;
}

// Returns "tree" for "fixtures/plans/recorded/tree.yaml".
std::string_view StemOfPath(std::string_view path) {
  return RecordedStem(path.substr(kRecordedFolder.size()));
}

std::vector<RecordedPlan> ReadPlans(Transport transport) {
  std::vector<RecordedPlan> plans;
  for (const EmbeddedText& text : kRecordedPlanTexts) {
    RecordedPlan recorded;
    recorded.path = std::string(kRecordedFolder) + std::string(text.name);
    recorded.means = FirstComment(text.text);
    recorded.plan = Embedded(ParsePlan(text.text, recorded.path));
    recorded.recording = FindRecordingOf(RecordedStem(text.name), transport);
    plans.push_back(std::move(recorded));
  }
  return plans;
}

// Tells whether a real daemon of any version, also one that has served others, must give the
// recorded run, and has what the plan needs.
bool CanRunLive(std::string_view stem, const Plan& plan, const TargetInfo& info) {
  constexpr std::string_view kLive[] = {"read-only-keys", "trackers", "tree"};
  return std::find(std::begin(kLive), std::end(kLive), stem) != std::end(kLive) &&
         WhyBeyond(plan, info.not_offered).empty();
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

std::string Quoted(std::string_view line) {
  return line.empty() ? "the end" : "\"" + std::string(line) + "\"";
}

}  // namespace

std::string RecordingOf(std::string_view trace) {
  std::string text = ApiTraceWithoutTime(trace);
  // Leave out the data of unset values. The clause cmap_track_add.callback.unset_fields judges
  // them, and a library can keep it without doing the same as corosync.
  constexpr std::string_view kData = "unset!data";
  for (size_t at = text.find(kData); at != text.npos; at = text.find(kData, at)) {
    text.erase(at + kData.find('!'), kData.size() - kData.find('!'));
  }
  return text.size() > kLongestRecording ? DigestsOf(text) : text;
}

const std::vector<RecordedPlan>& RecordedPlans(Transport transport) {
  static const std::vector<RecordedPlan> shm = ReadPlans(Transport::kShm);
  static const std::vector<RecordedPlan> socket = [] {
    std::vector<RecordedPlan> plans = shm;
    for (RecordedPlan& plan : plans) {
      plan.recording = FindRecordingOf(StemOfPath(plan.path), Transport::kSocket);
    }
    return plans;
  }();
  return transport == Transport::kShm ? shm : socket;
}

FixedCase CompareWithRecording(const RecordedPlan& plan, std::string_view trace) {
  const std::string stem(StemOfPath(plan.path));
  FixedCase compared;
  compared.clause = kRecordedRunsClause;
  compared.property = "recorded/" + stem;
  compared.plan = plan.path;
  compared.detail = plan.means;
  const std::string seen = RecordingOf(trace);
  if (trace.find(" NOT_OFFERED") != trace.npos) {
    compared.detail = "not offered: a function that the plan calls";
    return compared;
  }
  compared.seen = Observation{.clause = kRecordedRunsClause,
                              .situation = {SituationId::kPlan, stem},
                              .outcome = "as corosync 3.1.7",
                              .conformity = Conformity::kConforms,
                              .step = -1,
                              .detail = {}};
  std::string_view is = seen;
  std::string_view was = plan.recording;
  while (!is.empty() || !was.empty()) {
    const std::string_view is_line = TakeLine(is).text;
    const std::string_view was_line = TakeLine(was).text;
    if (is_line == was_line) continue;
    compared.unlike_corosync = true;
    compared.seen->outcome = "another run";
    compared.detail = "expected " + Quoted(was_line) + " as corosync 3.1.7, got " +
                      Quoted(is_line) + ": " + plan.means;
    compared.seen->detail = compared.detail;
    break;
  }
  return compared;
}

ErrorOr<std::vector<FixedCase>> RunRecordedPlans(Target& target) {
  std::vector<FixedCase> cases;
  Breakdowns breakdowns;
  for (const RecordedPlan& recorded : RecordedPlans(target.info().transport)) {
    if (breakdowns.Enough()) break;
    const TargetInfo& info = target.info();
    if (info.live() && !CanRunLive(StemOfPath(recorded.path), recorded.plan, info)) continue;
    const auto trace = target.Run(recorded.plan, TraceLevel::kApi);
    if (!trace) return Error(recorded.path + ": " + trace.error());
    if (const auto ending = EndingOf(*trace)) breakdowns.Count(ending->words);
    cases.push_back(CompareWithRecording(recorded, *trace));
  }
  return cases;
}

}  // namespace cmapsim::fixed
