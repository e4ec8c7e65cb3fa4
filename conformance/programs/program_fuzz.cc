#include "conformance/programs/program_fuzz.h"

#include <algorithm>
#include <bit>
#include <deque>
#include <iterator>
#include <map>
#include <numeric>
#include <set>
#include <string_view>
#include <utility>

#include "conformance/programs/findings/reproduce.h"
#include "conformance/programs/judges/judge_run.h"
#include "conformance/programs/situations/further_reaction.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/trial_generator.h"
#include "sim/core/fnv.h"
#include "sim/core/lists.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

uint64_t MixHashes(uint64_t a, uint64_t b) { return FnvStep(a, std::rotl(b, 29)); }

// Returns an error as it is, and an empty text for every other result.
std::string_view ErrorResultIn(std::string_view rest) {
  const std::string_view result = FieldIn(rest, "result");
  return result.starts_with('-') ? result : std::string_view();
}

// Describes a run by numbers, so that the fuzzer can tell whether the run did something new. Each
// of these is a feature: two calls in a row with their outcomes, and how often they occurred (1, 2,
// 4, 8, ...); where a fault was injected; how the run ended; and each edge of the program's code
// that the run took, if the program was built with coverage.
std::vector<uint64_t> FeaturesOf(const ProgramOutcome& run) {
  std::map<uint64_t, uint32_t> pairs;
  uint64_t before = 0;
  for (std::string_view trace = run.trace; !trace.empty();) {
    const TraceLine line = TakeLine(trace);
    if (line.mark != '|') continue;
    const uint64_t call = Fnv(ErrorResultIn(line.rest), Fnv(line.Word(0)));
    ++pairs[MixHashes(before, call)];
    before = call;
  }
  std::vector<uint64_t> features;
  features.reserve(pairs.size() + run.injected.size() + run.edges.size() + 1);
  for (const auto& [pair, count] : pairs) {
    features.push_back(MixHashes(pair, static_cast<uint64_t>(std::bit_width(count))));
  }
  for (const std::string& place : run.injected) features.push_back(Fnv(place));
  for (const std::string& edge : run.edges) features.push_back(Fnv(edge));
  features.push_back(Fnv(run.ending.text));
  return features;
}

constexpr size_t kRound = 64;
constexpr uint64_t kFreshOneIn = 4;
constexpr int64_t kWrittenOneIn = 4;  // the share of a round for the trials of a sweep

// The data of one transport.
struct Ground {
  Ground(Baseline made, TrialGenerator of_it)
      : baseline(std::move(made)), judge(baseline), generator(std::move(of_it)) {}

  const Baseline baseline;
  ProgramJudge judge;
  const TrialGenerator generator;
  LateChangeTrials further{baseline};
};

struct Result {
  ProgramOutcome run;
  MaybeFinding finding;
  std::vector<uint64_t> features = {};
  std::string problem = {};
  std::string_view why_not_judged = {};
};

class Fuzzer {
 public:
  Fuzzer(const Plan& plan, const std::vector<ProgramRunner*>& runners,
         const ProgramFuzzOptions& options, FuzzWatch& watch)
      : given_(plan), runners_(runners), options_(options), watch_(watch), random_(options.seed) {}

  ErrorOr<ProgramFuzzReport> Run() {
    for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
      if (TransportFor(transport) != transport) continue;
      if (auto made = PrepareTransport(transport); !made) return Error(made.error());
    }
    report_.baseline = grounds_.at(given_.transport).baseline;
    for (ProgramFinding& finding : FindingsOfBaseline(report_.baseline)) {
      Result result = {.run = report_.baseline.run, .finding = std::move(finding)};
      RecordFinding({{}, given_.transport}, result);
    }
    std::vector<FuzzCase> round = GenerateRound();
    do {
      RunRound(round);
      round = GenerateRound();
    } while (!round.empty() && report_.problem.empty() && !watch_.Enough(report_.state));
    static_cast<SortedCauses&>(report_) = SortOut(report_.share.causes);
    return std::move(report_);
  }

 private:
  // A real corosync serves only the plan's transport.
  [[nodiscard]] Transport TransportFor(Transport wanted) const {
    return options_.baseline.real_corosync ? given_.transport : wanted;
  }

  ErrorOr<void> PrepareTransport(Transport transport) {
    Plan plan = given_;
    plan.transport = transport;
    auto baseline = MakeBaseline(plan, *runners_.front(), options_.baseline);
    if (!baseline) return Error(baseline.error());
    const auto counts = CountOccurrences(*baseline, *runners_.front());
    if (!counts) return Error(counts.error());
    const QuietRun quiet = {
        .end_ns = baseline->run.end_ns,
        .calls = std::accumulate(counts->calls.begin(), counts->calls.end(), int64_t{0}),
        .threads = 1 + counts->calls[static_cast<size_t>(LibcCall::pthread_create)]};
    std::vector<Trial> pieces = TrialsOf(*baseline, *counts, options_.unfair);
    RemoveHostFaultsInTools(*baseline, pieces);
    if (transport == given_.transport) {
      // The trials of a sweep run too, except those with nothing but faults, which the generator
      // makes often enough.
      std::ranges::copy_if(pieces, std::back_inserter(written_),
                           [](const Trial& trial) { return trial.faults.size() != trial.size(); });
      std::ranges::move(TrialsOfSituations(*baseline), std::back_inserter(written_));
      std::ranges::stable_sort(written_, {}, &UrgencyOf);
    }
    TrialGenerator generator(std::move(pieces), quiet, ChangeGenerator(*baseline));
    grounds_.try_emplace(transport, std::move(*baseline), std::move(generator));
    return {};
  }

  // A program that has gone on after a fault must still react (further_reaction.h).
  void AskForFurtherReactions() {
    for (auto& [run, trial] : grounds_.at(given_.transport).further.Take()) {
      if (ways_.insert(run.way).second) written_.push_back(std::move(trial));
    }
  }

  std::vector<FuzzCase> GenerateRound() {
    std::vector<FuzzCase> round;
    const int64_t left = options_.runs == 0 ? kRound : options_.runs - report_.state.runs;
    // Run the given corpus first. Split it into rounds too, so that --runs and --for bound it.
    for (auto i = static_cast<size_t>(report_.state.runs);
         i < options_.corpus.size() && std::cmp_less(round.size(), std::min<int64_t>(kRound, left));
         ++i) {
      round.push_back({options_.corpus[i].trial, TransportFor(options_.corpus[i].transport)});
    }
    if (!round.empty()) return round;
    AskForFurtherReactions();
    for (int64_t i = 0; i < std::min<int64_t>(kRound, left); ++i) {
      if (i % kWrittenOneIn == 0 && !written_.empty()) {
        round.push_back({std::move(written_.front()), given_.transport, /*is_written=*/true});
        written_.pop_front();
        continue;
      }
      if (corpus_.empty() || random_.Below(kFreshOneIn) == 0) {
        const Transport transport =
            TransportFor(random_.Below(4) == 0 ? Transport::kSocket : Transport::kShm);
        round.push_back({grounds_.at(transport).generator.Fresh(random_), transport});
        continue;
      }
      FuzzCase next = corpus_[random_.Below(corpus_.size())];
      next.trial = grounds_.at(next.transport).generator.Mutated(std::move(next.trial), random_);
      round.push_back(std::move(next));
    }
    return round;
  }

  void RunRound(const std::vector<FuzzCase>& round) {
    std::vector<Result> results(round.size());
    InThreads(round.size(), runners_.size(),
              [&](size_t job, size_t i) { results[i] = RunCase(round[i], i, *runners_[job]); });
    for (size_t i = 0; i < round.size() && report_.problem.empty(); ++i)
      RecordResult(round[i], results[i]);
  }

  Result RunCase(const FuzzCase& one, size_t index, ProgramRunner& runner) {
    Ground& ground = grounds_.at(one.transport);
    Result result;
    auto run = runner.Run(PlanOf(ground.baseline, one.trial));
    if (!run) {
      result.problem = run.error();
      return result;
    }
    result.finding = ground.judge.Find(one.trial, *run, runner);
    // A trial of a sweep must not be mutated. It gets no features, so it stays out of the corpus.
    if (!one.is_written) result.features = FeaturesOf(*run);
    const bool is_one_fault =
        one.trial.size() == 1 && one.trial.faults.size() == 1 && run->injections().size() == 1;
    if (is_one_fault && !result.finding && !ground.baseline.daemon &&
        one.transport == given_.transport)
      ground.further.Add(index, one.trial, *run);
    if (result.finding) {
      result.run = std::move(*run);
    } else {
      result.why_not_judged = ground.judge.WhyNotJudged(one.trial, *run, runner);
    }
    return result;
  }

  void RecordResult(const FuzzCase& one, Result& result) {
    report_.problem = result.problem;
    if (!report_.problem.empty()) return;
    FuzzState& state = report_.state;
    ++state.runs;
    features_.insert(result.features.begin(), result.features.end());
    if (features_.size() > state.features) {
      state.last_new = state.runs;
      state.corpus = corpus_.size() + 1;
      state.features = features_.size();
      corpus_.push_back(one);
      watch_.Keep(one);
    }
    if (result.finding) return RecordFinding(one, result);
    if (result.why_not_judged.empty()) return;
    AddIfNew(std::string(result.why_not_judged), report_.baseline.told);
    ++state.not_judged;
  }

  void RecordFinding(const FuzzCase& one, Result& result) {
    // Drop a known cause before shrinking it, because most findings occur many times.
    if (!met_.insert(CauseKey(*result.finding, result.run, one.trial)).second) return;
    ProgramCause cause;
    cause.SetExample(std::move(*result.finding), std::move(result.run), one.trial);
    Plan given = given_;
    given.transport = one.transport;
    Confirm(cause, grounds_.at(one.transport).baseline,
            {*runners_.front(), options_.baseline, given});
    if (cause.finding.library.empty() && !cause.repeated) {
      report_.baseline.told.push_back(NoteOnUnrepeatedCause(cause));
      return;
    }
    cause.key = CauseKey(cause.finding, cause.run, cause.trial);
    if (!causes_.insert(cause.key).second) return;
    cause.AddRun(static_cast<size_t>(report_.state.runs), cause.trial, cause.run);
    if (cause.finding.library.empty()) ++report_.state.findings[cause.finding.kind];
    report_.share.causes.push_back(std::move(cause));
  }

  const Plan& given_;
  std::vector<ProgramRunner*> runners_;
  const ProgramFuzzOptions& options_;
  FuzzWatch& watch_;
  Random random_;
  std::map<Transport, Ground> grounds_;
  std::deque<Trial> written_;   // trials of a sweep that have not run yet
  std::set<std::string> ways_;  // in which the program has gone on after a fault
  std::vector<FuzzCase> corpus_;
  std::set<uint64_t> features_;
  std::set<std::string> met_;     // keys of findings before shrinking
  std::set<std::string> causes_;  // keys of findings after shrinking
  ProgramFuzzReport report_;
};

}  // namespace

ErrorOr<ProgramFuzzReport> FuzzProgram(const Plan& plan, const std::vector<ProgramRunner*>& runners,
                                       const ProgramFuzzOptions& options, FuzzWatch& watch) {
  return Fuzzer(plan, runners, options, watch).Run();
}

}  // namespace programs
}  // namespace cmapsim
