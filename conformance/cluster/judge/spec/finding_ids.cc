#include "conformance/cluster/judge/spec/finding_ids.h"

#include <signal.h>

#include <algorithm>

#include "conformance/cluster/judge/spec/clauses.h"
#include "sim/cluster/plan/client_calls.h"
#include "sim/cluster/plan/services.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// The words that the judges put after a clause and a slash.
struct Circumstances {
  std::string_view clauses;  // for NamesClause
  std::string_view words;
};
constexpr Circumstances kCircumstances[] = {
    {"quorum.split,quorum.agreed,quorum.majority",
     "tie-breaker tie-list last-man tie-breaker-last-man tie-list-last-man"},
    {"quorum.split", "old-vote tie-votes two-node unfenced"},
    {"quorum.agreed", "wait-for-all"},
    {"quorum.votes",
     "majority minority last_man_standing never_decreases override override-tracking tie_breaker "
     "tie_loser wait_for_all two_node two_node_disabled"},
    {"quorum.stale,members.stable,members.return", "failed-list old-count join-storm"},
    {"members.prompt", "death leave merge listed-twice"},
    {"members.stable", "no-reason late-pings hasty no-link-0 endless"},
    {"members.return",
     "forming forming-alone hash-only interface-unchecked synchronising stale apart"},
    {"members.answers", "quorum_getquorate flag voters votes quorumtool"},
    {"links.traffic", "passive active rr"},
    {"links.crypto", "key"},
    {"links.status",
     "addresses after-reload cfgtool connected enabled listed-twice mixed-families reachable "
     "refused statistics"},
    {"reload.keys", "accepted ignored logging nodelist quorum refused runtime totem uidgid"},
    {"group.ghost", "of-no-member late-list node-left never-joined never-left ended"},
    {"group.absent,group.whole,group.once,group.change,group.flow", "several"},
    {"group.whole", "before-join"},
    {"group.gap,group.same",
     "nobody-got-it were-apart not-told fragments released-early old-count unknown-sender "
     "together"},
    {"group.same", "ended in-parts"},
    {"group.leave", "settled unasked still-hears"},
    {"group.change", "refused"},
    {"group.flow", "in-parts refused lost"},
    {"daemon.sanitizer,program.sanitizer", "leak"},
    {"daemon.hang", "at-stop no-answer"},
    {"daemon.spin", "client-waits no-client"},
    {"daemon.storm", "settled"},
    {"resource.once", "running promoted running/rejoined promoted/rejoined"},
    {"resource.nowhere",
     "fencing no-fence-device no-quorum unstable blocked failed-stop failed-start unnoticed"},
    {"fencing.all-off", "race"},
    {"fencing.all-off,fencing.healthy", "rejoined"},
    {"program.exit", "pacemakerd/rejoined"},
    {"command.expected", "step ends reload key"}};

// Their ids may end in a name that only a run tells: that of a function, a file or a child process.
constexpr std::string_view kOpenClauses =
    "daemon.crash,daemon.sanitizer,program.crash,program.sanitizer";
constexpr std::string_view kOfResources = "resource.place,resource.outage";

std::vector<std::string> ProcessEndingNames(bool with_statuses) {
  constexpr int kStatuses = 256;
  std::vector<std::string> ways;
  for (const std::string when : {"", "-at-stop"}) {
    for (int signal = 1; signal < NSIG; ++signal) ways.push_back(SignalName(signal) + when);
    for (int status = 0; with_statuses && status < kStatuses; ++status)
      ways.push_back("status-" + std::to_string(status) + when);
  }
  return ways;
}

std::vector<std::string> ProgramsIn(const ClusterPlan& plan) {
  std::vector<std::string> names;
  for (int node = 0; node < plan.size(); ++node) {
    for (const std::string& command : plan.ProgramsOf(node)) names.push_back(ProgramIn(command));
  }
  for (const ServiceCommand& service : kServices) names.emplace_back(service.program);
  return names;
}

// The circumstances that follow from the plan, or from other tables.
std::vector<std::string> DerivedCircumstances(std::string_view clause, const ClusterPlan& plan) {
  if (clause == "daemon.crash" || clause == "daemon.exit")
    return ProcessEndingNames(clause == "daemon.exit");
  if (clause == "program.crash" || clause == "program.exit") return ProgramsIn(plan);
  std::vector<std::string> words;
  if (NamesClause(kOfResources, clause)) {
    for (const PlannedResource& resource : plan.resources) {
      if (!resource.is_fence_device()) words.push_back(WordForId(resource.id));
    }
  } else if (clause == "daemon.growth") {
    for (const std::string quantity : {"descriptors/", "mappings/", "memory/"}) {
      for (const StepRow& row : StepRows()) words.push_back(quantity + std::string(row.name()));
    }
  } else if (clause == ClauseOfId(kOracleId)) {
    words = CallFunctions();
    for (size_t i = 0; i < plan.oracles.size(); ++i)
      words.push_back(IdOfOracle(plan, i).substr(clause.size() + 1));
  }
  return words;
}

// All ids of the glob's clauses that are known before a run.
std::set<std::string> KnownIds(const std::string& glob, const ClusterPlan& plan) {
  std::set<std::string> ids;
  for (const ClusterClause& clause : ClausesMatching(glob)) {
    std::vector<std::string> words = DerivedCircumstances(clause.id, plan);
    for (auto [clauses, more] : kCircumstances) {
      while (NamesClause(clauses, clause.id) && !more.empty())
        words.emplace_back(TakeTo(more, " "));
    }
    ids.emplace(clause.id);
    for (const std::string& word : words) {
      ids.insert(std::string(clause.id) + "/" + word);
      ids.insert(std::string(clause.id) + "/" + word.substr(0, word.find('/')));
    }
  }
  return ids;
}

bool MatchesAny(const std::string& glob, const std::set<std::string>& ids) {
  return std::ranges::any_of(ids, [&](const std::string& id) { return MatchesId(glob, id); });
}

bool SelectsOneOf(const std::string& glob, std::string_view clauses) {
  return std::ranges::any_of(ClausesMatching(glob), [&](const ClusterClause& clause) {
    return NamesClause(clauses, clause.id);
  });
}

// Whether a run may give an id that the glob matches, though none of the `known` ones does.
bool MayMatchLater(const std::string& glob, const std::set<std::string>& known) {
  // In the id of a crash, only the function after the signal is unknown before a run, so the part
  // up to it must match a known id. The id of a failed assertion has no signal.
  if (glob.starts_with("daemon.crash/SIG"))
    return MatchesAny(glob.substr(0, glob.find('/', ClauseOfId(glob).size() + 1)), known);
  return SelectsOneOf(glob, kOpenClauses);
}

}  // namespace

std::string ProgramIn(std::string_view command) {
  for (const std::string& word : SplitWords(command, " \t\n;&|()")) {
    if (word == "exec" || word.find('=') != word.npos) continue;
    return WordForId(BaseNameOf(word));
  }
  return "sh";
}

ErrorOr<void> CheckIdGlob(const std::string& glob, const ClusterPlan* plan) {
  if (auto checked = CheckClauseGlob(glob); !checked) return checked;
  const std::set<std::string> known = KnownIds(glob, plan != nullptr ? *plan : ClusterPlan());
  if (MatchesAny(glob, known)) return {};
  // In the clause of oracles, an id with three parts can only be that of an oracle.
  const bool has_name =
      ClauseOfId(glob) == ClauseOfId(kOracleId) && std::ranges::count(glob, '/') > 1;
  const bool selects_oracles = has_name || glob.find("/oracle") != glob.npos;
  const bool selects_resources = SelectsOneOf(glob, kOfResources);
  if (plan == nullptr &&
      (selects_oracles || selects_resources || SelectsOneOf(glob, "program.exit")))
    return {};
  if (!selects_oracles && MayMatchLater(glob, known)) return {};
  const char* const why = selects_oracles     ? ": the plan has no such oracle"
                          : selects_resources ? ": the CIB has no such primitive"
                                              : "";
  std::vector<std::string_view> ids(known.begin(), known.end());
  // For an oracle or a resource, suggest only ids of that kind. If the plan has none, nothing is
  // suggested.
  std::erase_if(ids, [&](std::string_view id) {
    return selects_oracles ? !id.starts_with(kOracleId) : selects_resources && id == ClauseOfId(id);
  });
  return Error("unknown id " + Quoted(glob) + why +
               (ids.empty() ? "" : "; " + Suggestion(glob, ids)));
}

void AddIdsOfRun(const ClusterTrace& trace, std::set<std::string>& ids) {
  for (const ev::Finding& finding : trace.All<ev::Finding>()) ids.insert(finding.id);
  for (const ev::Allowed& allowed : trace.All<ev::Allowed>()) ids.insert(allowed.id);
}

std::vector<std::string> NotesOnUnmatched(const std::string& clause, const ClusterPlan& plan,
                                          const std::set<std::string>& seen) {
  std::vector<std::string> notes;
  const auto check = [&](const std::string& given, const std::string& glob) {
    if (MatchesAny(glob, seen) || MatchesAny(glob, KnownIds(glob, plan))) return;
    std::string& note = notes.emplace_back(given + glob);
    note += " matched no finding, so its last component may be misspelt";
    const std::vector<std::string_view> ids(seen.begin(), seen.end());
    if (const auto nearest = NearestWord(glob, ids))
      note += "; did you mean " + Quoted(*nearest) + "?";
  };
  check("--clause=", clause);
  for (const ClusterGlob& glob : plan.allow) {
    if (!glob.selects_rows) check("allow: ", glob.text);
  }
  return notes;
}

}  // namespace cluster
}  // namespace cmapsim
