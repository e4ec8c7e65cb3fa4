#include "conformance/fixed_cases/error_codes.h"

#include <algorithm>
#include <utility>

#include "conformance/fixed_cases/written_plans.h"
#include "conformance/spec/embedded.h"
#include "conformance/spec/errno_codes.h"
#include "conformance/spec/yaml_fields.h"
#include "sim/core/match/glob.h"
#include "sim/core/text.h"
#include "sim/core/yaml_tree.h"
#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace fixed_cases {

extern const EmbeddedTexts kErrorCodeTexts;

namespace {

constexpr std::string_view kErrors = ".errors.";

struct Reason {
  Glob glob;
  std::string text;
};

ErrorOr<std::vector<Reason>> ReadReasons() {
  const EmbeddedText& file = kErrorCodeTexts[0];
  const YamlNode root = Embedded(ReadYaml(file.text, file.name));
  std::vector<Reason> reasons;
  FieldReader fields(root, file.name);
  for (const YamlNode* node : fields.Maps("not_reached")) {
    FieldReader row(*node, file.name);
    reasons.push_back({Embedded(Glob::Parse(row.Text("clause"))), row.Text("reason")});
    if (auto error = row.Finish()) return Error(*error);
  }
  if (auto error = fields.Finish()) return Error(*error);
  return reasons;
}

bool CanHappenInCorrectSystem(const Fault& fault) {
  const FaultRow& row = RowOf(fault.kind);
  if (row.Lies()) return false;
  if (!row.OfCall() || !row.Takes(FaultField::kErrno)) return true;
  return IsDocumentedErrno(fault.call, fault.number);
}

struct ErrorTable {
  std::vector<FunctionErrorCode> pairs;
  std::vector<std::string> idle;

  ErrorTable() {
    for (const Clause& clause : ClauseRegister::Get().clauses()) {
      const size_t at = clause.id.find(kErrors);
      if (at == std::string::npos) continue;
      pairs.push_back({&clause, clause.id.substr(0, at), clause.id.substr(at + kErrors.size())});
    }
    for (auto& [file, plan] : ParseAll(PlansIn("errors"))) Add(file, std::move(plan));
    for (const Reason& reason : Embedded(ReadReasons())) Add(reason);
  }

  void Add(const WrittenPlan& file, Plan plan) {
    const std::string stem = file.stem();
    std::string_view way = stem;
    const std::string_view function = TakeTo(way, ".");
    const std::string_view code = TakeTo(way, ".");
    const auto pair = std::ranges::find_if(pairs, [&](const FunctionErrorCode& p) {
      return p.function == function && p.code == code;
    });
    if (pair == pairs.end()) return idle.push_back(file.path);
    const bool possible = std::ranges::all_of(plan.faults, &CanHappenInCorrectSystem);
    pair->witnesses.push_back({file.path, std::string(way), std::string(FirstComment(file.text)),
                               std::move(plan), possible});
  }

  void Add(const Reason& reason) {
    bool needed = false;
    for (FunctionErrorCode& pair : pairs) {
      if (!pair.witnesses.empty() || !pair.reason.empty()) continue;
      if (!reason.glob.Matches(pair.clause->id)) continue;
      pair.reason = reason.text;
      needed = true;
    }
    if (!needed) idle.push_back(reason.glob.text());
  }
};

}  // namespace

bool ErrorWitness::AppliesTo(Transport transport) const {
  return way != TransportName(transport == Transport::kShm ? Transport::kSocket : Transport::kShm);
}

const std::vector<FunctionErrorCode>& ErrorPairs() {
  static const ErrorTable table;
  return table.pairs;
}

bool IsErrorClause(const Clause* clause) { return clause->id.find(kErrors) != std::string::npos; }

std::vector<std::string> IdleErrorEntries() { return ErrorTable().idle; }

}  // namespace fixed_cases
}  // namespace cmapsim
