#include "conformance/spec/situations.h"

#include <algorithm>
#include <array>
#include <optional>

#include "conformance/spec/embedded.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/operations.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace spec {

extern const EmbeddedTexts kErrorPlanTexts;
extern const EmbeddedTexts kRecordedPlanTexts;

namespace {

constexpr SituationRow kRows[] = {
#define CMAPSIM_SITUATION(constant, id, parameter, clauses, sentence) \
  {SituationId::constant, id, SituationParameter::parameter, clauses, sentence, false},
#define CMAPSIM_DEPARTURE(constant, id, parameter, clauses, sentence) \
  {SituationId::constant, id, SituationParameter::parameter, clauses, sentence, true},
#include "conformance/spec/situations.inc"
#undef CMAPSIM_DEPARTURE
#undef CMAPSIM_SITUATION
};

// Returns the functions that have a manual page, sorted.
std::vector<std::string> PageFunctions() {
  std::vector<std::string> functions;
  for (const OperationRow& row : kOperations) {
    const bool has_page = (row.traits & op_trait::kOfLibrary) != 0 && row.type == ValueType::kUnset;
    if (has_page) functions.push_back("cmap_" + std::string(row.name));
  }
  std::sort(functions.begin(), functions.end());
  return functions;
}

constexpr auto kPending = std::to_array<std::string_view>({"pending", "nothing"});

constexpr std::string_view kExtension = ".yaml";

std::string_view StemOf(const EmbeddedText& plan) {
  return plan.name.substr(0, plan.name.size() - kExtension.size());
}

std::string PlanSentence(std::string_view stem) {
  for (const EmbeddedText& plan : kErrorPlanTexts) {
    if (StemOf(plan) == stem) return std::string(FirstComment(plan.text));
  }
  return "the plan is " + std::string(stem);
}

constexpr size_t kCellWords = 5;

std::string CellSentence(std::string_view cell) {
  const std::vector<std::string_view> words = SplitAt(cell, '.');
  if (words.size() != kCellWords) return std::string(cell);
  return std::string(words[2]) + " call number " + std::string(words[3]) + " fails with " +
         std::string(words[4]) + (words[1] == "pending" ? " while an" : " while no") +
         " event is pending (dispatch mode " + std::string(words[0]) + ")";
}

std::optional<std::string> ErrorIfUnknownWord(std::string_view word,
                                              std::span<const std::string_view> known) {
  if (std::find(known.begin(), known.end(), word) != known.end()) return std::nullopt;
  return Quoted(word) + "; " + Suggestion(word, known);
}

std::optional<std::string> ErrorIfUnknownWord(std::string_view word,
                                              const std::vector<std::string>& known) {
  const std::vector<std::string_view> words(known.begin(), known.end());
  return ErrorIfUnknownWord(word, words);
}

std::optional<std::string> ErrorInPlanName(std::string_view stem) {
  std::vector<std::string_view> stems;
  for (const EmbeddedTexts* const plans : {&kErrorPlanTexts, &kRecordedPlanTexts}) {
    for (const EmbeddedText& plan : *plans) stems.push_back(StemOf(plan));
  }
  if (std::find(stems.begin(), stems.end(), stem) != stems.end()) return std::nullopt;
  const auto near = NearestWord(stem, stems);
  return Quoted(stem) +
         "; expected the name of a plan in fixtures/plans/errors or fixtures/plans/recorded, "
         "without .yaml" +
         (near ? "; did you mean " + Quoted(*near) + "?" : "");
}

std::optional<std::string> ErrorInCellName(std::string_view cell) {
  const std::vector<std::string_view> words = SplitAt(cell, '.');
  if (words.size() != kCellWords) {
    return Quoted(cell) +
           "; expected MODE.pending.CALL.NUMBER.ERRNO or MODE.nothing.CALL.NUMBER.ERRNO";
  }
  if (auto problem = ErrorIfUnknownWord(words[0], DispatchModeNames())) return problem;
  if (auto problem = ErrorIfUnknownWord(words[1], kPending)) return problem;
  if (auto problem = ErrorIfUnknownWord(words[2], LibcCallNames())) return problem;
  if (ParseNumber<int>(words[3]).value_or(0) < 1) {
    return Quoted(words[3]) + "; expected a positive integer";
  }
  return ErrorIfUnknownWord(words[4], ErrnoNames());
}

// Returns what is wrong with a parameter of this kind. Nothing: it is correct.
std::optional<std::string> ErrorInParameter(SituationParameter kind, std::string_view parameter) {
  switch (kind) {
    case SituationParameter::kNone:
      return std::nullopt;
    case SituationParameter::kFunction:
    case SituationParameter::kMaybeFunction:
      return ErrorIfUnknownWord(parameter, PageFunctions());
    case SituationParameter::kMode:
      return ErrorIfUnknownWord(parameter, DispatchModeNames());
    case SituationParameter::kPlan:
      return ErrorInPlanName(parameter);
    case SituationParameter::kDispatchCell:
      return ErrorInCellName(parameter);
    case SituationParameter::kFailedCall:
      if (auto problem = ErrorIfUnknownWord(TakeTo(parameter, "."), LibcCallNames()))
        return problem;
      return ErrorIfUnknownWord(parameter, ErrnoNames());
  }
  return std::nullopt;
}

tl::unexpected<std::string> UnknownIdError(std::string_view text) {
  const std::vector<std::string_view> ids = SituationIds();
  const auto near = NearestWord(text, ids);
  return Error("unknown situation " + Quoted(text) +
               (near ? "; did you mean " + Quoted(*near) + "?"
                     : "; `cmapsim explain situations` lists the valid ones"));
}

}  // namespace

std::string_view ParameterForm(SituationParameter parameter) {
  switch (parameter) {
    case SituationParameter::kNone:
      return {};
    case SituationParameter::kFunction:
    case SituationParameter::kMaybeFunction:
      return "FUNCTION";
    case SituationParameter::kMode:
      return "MODE";
    case SituationParameter::kPlan:
      return "PLAN";
    case SituationParameter::kDispatchCell:
      return "MODE.pending|nothing.CALL.NUMBER.ERRNO";
    case SituationParameter::kFailedCall:
      return "CALL.ERRNO";
  }
  return {};
}

std::span<const SituationRow> SituationTable() { return kRows; }

const SituationRow* FindSituationRow(std::string_view id) {
  const auto* const row = std::ranges::find(kRows, id, &SituationRow::id);
  return row == std::end(kRows) ? nullptr : row;
}

const SituationRow& Situation::row() const { return kRows[static_cast<size_t>(id_)]; }

bool Situation::IsFault() const {
  return row().parameter == SituationParameter::kFailedCall ||
         (id_ >= SituationId::kUnderSignal && id_ <= SituationId::kUnderDeath);
}

std::string Situation::Id() const {
  std::string text(row().id);
  if (!parameter_.empty()) text += "(" + parameter_ + ")";
  return text;
}

std::string Situation::Sentence() const {
  switch (row().parameter) {
    case SituationParameter::kMode:
      if (!parameter_.empty()) return "the dispatch mode is " + parameter_;
      break;
    case SituationParameter::kPlan:
      return PlanSentence(parameter_);
    case SituationParameter::kDispatchCell:
      return CellSentence(parameter_);
    case SituationParameter::kFailedCall:
      if (std::string_view error = parameter_; !error.empty()) {
        const std::string call(TakeTo(error, "."));
        return call + " failed with " + std::string(error);
      }
      break;
    default:
      break;
  }
  if (parameter_.empty() || row().sentence.empty()) return parameter_ + std::string(row().sentence);
  return std::string(row().sentence) + " (" + parameter_ + ")";
}

ErrorOr<Situation> ParseSituation(std::string_view text) {
  const size_t open = std::min(text.find('('), text.size());
  const std::string_view id = text.substr(0, open);
  const SituationRow* const row = FindSituationRow(id);
  if (row == nullptr) return UnknownIdError(id);
  const bool given = open < text.size();
  if (!given && row->MayBeBare()) return Situation(row->situation);
  if (!given) {
    return Error("situation " + Quoted(id) + " needs a parameter: " + std::string(id) + "(" +
                 std::string(ParameterForm(row->parameter)) + ")");
  }
  if (row->parameter == SituationParameter::kNone) {
    return Error("situation " + Quoted(id) + " takes no parameter");
  }
  if (!text.ends_with(')')) {
    return Error("situation " + Quoted(text) + ": missing \")\" at the end");
  }
  const std::string_view parameter = text.substr(open + 1, text.size() - open - 2);
  if (const auto problem = ErrorInParameter(row->parameter, parameter)) {
    return Error("situation " + Quoted(id) + " has an invalid parameter " + *problem);
  }
  return Situation(row->situation, std::string(parameter));
}

std::vector<std::string_view> SituationIds() {
  std::vector<std::string_view> ids;
  for (const SituationRow& row : kRows) ids.push_back(row.id);
  return ids;
}

}  // namespace spec
}  // namespace cmapsim
