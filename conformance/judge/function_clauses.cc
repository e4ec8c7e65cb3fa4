#include "conformance/judge/function_clauses.h"

#include <array>
#include <vector>

#include "conformance/spec/clause.h"
#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace judge {
namespace {

struct OperationClauses {
  FunctionRow row;
  std::string_view shortcut;
  std::array<std::string_view, static_cast<size_t>(ValueType::kBinary) + 1> types;
};

OperationClauses FindClauses(Op op) {
  OperationClauses found;
  if (!IsOfLibrary(op)) return found;
  // The first operation with this page gives the function's name; its typed shortcuts come later.
  size_t first = 0;
  while (kOperations[first].page != PageOf(op)) ++first;
  const std::string function = "cmap_" + std::string(kOperations[first].name);
  const auto id = [&](const char* topic, std::string_view type = {}) -> std::string_view {
    const Clause* clause = ClauseRegister::Get().Find(function + topic + std::string(type));
    return clause != nullptr && clause->judged_as.empty() ? clause->id : std::string_view();
  };
  found.row = {.function = function,
               .returns = id(".returns"),
               .handle = SendsRequest(op) && UsesConnection(op) ? id(".handle") : "",
               .dead = NeedsService(op) ? id(".errors.CS_ERR_LIBRARY") : "",
               .unspecified = id(".unspecified"),
               .not_exist = id(".not_exist"),
               .read_only = id(".read_only")};
  found.shortcut = id(".shortcuts.", ValueTypeName(RowOf(op).type));
  for (size_t type = 1; type < found.types.size(); ++type) {
    found.types[type] = id(".types.", ValueTypeName(static_cast<ValueType>(type)));
  }
  return found;
}

const OperationClauses& ClausesOf(Op op) {
  static const std::vector<OperationClauses> all = [] {
    std::vector<OperationClauses> found(kOperations.size());
    for (size_t i = 0; i < found.size(); ++i) found[i] = FindClauses(static_cast<Op>(i));
    return found;
  }();
  return all[static_cast<size_t>(op)];
}

}  // namespace

const FunctionRow& FunctionClauses(Op op) { return ClausesOf(op).row; }

Situation InFunction(Op op) { return {SituationId::kFunction, FunctionClauses(op).function}; }

std::string_view ShortcutClause(Op op) { return ClausesOf(op).shortcut; }

std::string_view TypeClause(Op op, ValueType type) {
  return ClausesOf(op).types[static_cast<size_t>(type)];
}

std::string_view EventClause(int32_t event) {
  if (event == kTrackAdd) return "cmap_track_add.track_type.add";
  if (event == kTrackDelete) return "cmap_track_add.track_type.delete";
  return "cmap_track_add.track_type.modify";
}

std::string_view ClauseOf(const Step& step) {
  if (step.op == Op::kPoll) return "cmap_fd_get.poll";
  if (step.op != Op::kDispatch) return FunctionClauses(step.op).returns;
  if (step.mode == kDispatchOne) return "cmap_dispatch.one";
  if (step.mode == kDispatchAll) return "cmap_dispatch.all";
  if (step.mode == kDispatchBlocking) return "cmap_dispatch.blocking";
  if (step.mode == kDispatchOneNonblocking) return "cmap_dispatch.one_nonblocking";
  return "cmap_dispatch.possible_types";
}

bool IsDispatchType(int32_t mode) {
  return mode >= kDispatchOne && mode <= kDispatchOneNonblocking;
}

bool MayReturn(int32_t mode, std::string_view result, int32_t callbacks) {
  if (mode == kDispatchOne) return result == "CS_OK" && callbacks > 0;
  if (mode == kDispatchAll) return result == "CS_OK";
  if (mode != kDispatchOneNonblocking || callbacks > 1) return false;
  return result == (callbacks == 1 ? "CS_OK" : "CS_ERR_TRY_AGAIN");
}

bool MayWait(int32_t mode, int32_t callbacks) {
  return mode == kDispatchBlocking || (mode == kDispatchOne && callbacks == 0);
}

std::string DispatchOutcome(std::string_view result, int32_t callbacks) {
  return std::string(result) + (callbacks == 0   ? ", 0 callbacks"
                                : callbacks == 1 ? ", 1 callback"
                                                 : ", several callbacks");
}

std::string BreakdownOutcome(EndingKind kind, std::string_view detail) {
  std::string outcome(EndingName(kind));
  const bool told = kind == EndingKind::kCrash || kind == EndingKind::kExit;
  if (told && !detail.empty()) outcome.append(" ").append(detail.substr(0, detail.find(' ')));
  return outcome;
}

}  // namespace judge
}  // namespace cmapsim
