#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "conformance/judge/sequential/rules.h"
#include "conformance/spec/part_words.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace judge {
namespace {

constexpr std::string_view kInvalidParam = "CS_ERR_INVALID_PARAM";

// Judges a call that may return any error, and records which one. CS_OK breaks `clause_id`, if that
// is not empty.
void JudgeUnspecifiedError(const Call& call, std::string_view clause_id,
                           std::string_view open_clause, const Situation& situation = {}) {
  if (call.Ok() && !clause_id.empty()) return call.Departs(clause_id, "CS_OK", "expected an error");
  if (!clause_id.empty()) call.Conforms(clause_id, "an error");
  call.Records(open_clause, call.result, situation);
}

// Returns the situation for a value about which the page says nothing.
SituationId SituationOfUndocumentedValue(const Value& value) {
  constexpr size_t kTransport = 1'000'000;
  if (value.bytes.size() > kTransport) return SituationId::kHugeValue;
  if (value.bytes.size() > kLongestValue) return SituationId::kLongValue;
  if (value.type == ValueType::kString) return SituationId::kStringWithZero;
  return FixedValueSize(value.type) == 0 ? SituationId::kUnknownType : SituationId::kWrongLength;
}

// Judges the look-up of a name that no key can have. It must fail, but the pages leave open with
// which error.
void JudgeUnusualName(const Call& call) {
  const bool long_name = call.step->key->size() > kLongestKey;
  JudgeUnspecifiedError(call, FunctionClauses(call.step->op).not_exist,
                        id::undocumented_looked_up_name,
                        long_name ? SituationId::kLongName : SituationId::kUnusualName);
}

// Judges a call with NULL in place of its key or value.
void JudgeLackingArgument(RunState& state, const Call& call) {
  const Step& step = *call.step;
  if (call.surely_dead && call.result == "CS_ERR_LIBRARY") return;
  call.Expects(FunctionClauses(step.op).unspecified, kInvalidParam, call.result);
  if (call.Ok() && step.key && ChangesKey(step.op) && call.connection->modelled) {
    state.map.Forget(*step.key);
  }
}

// Tells whether the error is about the connection, and not about the key or its value.
bool IsConnectionError(std::string_view result) {
  constexpr std::string_view kErrors[] = {"CS_ERR_LIBRARY",   "CS_ERR_BAD_HANDLE",
                                          "CS_ERR_TRY_AGAIN", "CS_ERR_INTERRUPT",
                                          "CS_ERR_NO_MEMORY", "CS_ERR_MESSAGE_ERROR"};
  return std::find(std::begin(kErrors), std::end(kErrors), result) != std::end(kErrors);
}

// Judges a change that must succeed. The clauses about lengths of names and about types are judged
// too.
void JudgeChangeThatMustSucceed(const Call& call, const MapModel::Entry& entry) {
  const Step& step = *call.step;
  const bool failed = !call.Ok() && !IsConnectionError(call.result);
  const OpEffect effect = EffectOf(step.op);
  if (effect == OpEffect::kSets && IsAtLimitOfLength(*step.key)) {
    if (call.Ok()) call.Conforms(id::cmap_set_key_limits, call.result);
    if (failed) {
      call.Departs(
          id::cmap_set_key_limits, call.result,
          fmt::format("expected CS_OK for a name of {}", Count(step.key->size(), "character")));
    }
  } else if (effect == OpEffect::kCounts && failed && entry.value) {
    call.Expects(TypeClause(step.op, entry.value->type), "CS_OK", call.result);
  }
  JudgeOk(call);
}

// --- cmap_get

// Returns the clause of the shortcut that set the value. Empty: none did.
std::string_view ShortcutThatSet(const MapModel::Entry& entry) {
  return entry.cause != nullptr ? ShortcutClause(entry.cause->op) : std::string_view();
}

bool WasIncrementedOrDecremented(const MapModel::Entry& entry) {
  return entry.cause != nullptr && EffectOf(entry.cause->op) == OpEffect::kCounts;
}
// Tells whether the client under test stored the value with cmap_set.
bool WasSetByClient(const MapModel::Entry& entry) {
  return entry.cause != nullptr && entry.cause->op == Op::kSet && entry.cause->by == Actor::kClient;
}

// Returns the clause to blame for a wrong value: that of cmap_get, or that of the call that stored
// the value.
std::string_view ClauseOfWrongValue(const MapModel::Entry& entry) {
  if (!ShortcutThatSet(entry).empty()) return ShortcutThatSet(entry);
  if (!WasIncrementedOrDecremented(entry)) return id::cmap_get_value;
  const bool up = entry.cause->op == Op::kInc;
  const bool has_wrapped =
      ValuePart(entry.value->type, entry.value->bytes).ends_with(up ? "least" : "most");
  if (has_wrapped) return up ? id::cmap_inc_overflow : id::cmap_dec_overflow;
  return up ? id::cmap_inc_increases : id::cmap_dec_decreases;
}

// cmap_get returned the stored value. Notes what this confirms about the call that stored it, about
// its type and about the connection.
void RecordValueConformity(const Call& call, const MapModel::Entry& entry) {
  constexpr std::string_view kAsStored = "as stored";
  const ValueType type = entry.value->type;
  if (call.step->null_type) return call.ConformsOnce(id::cmap_get_type_null, kAsStored);
  if (!call.step->buffer_size) return;
  call.ConformsOnce(TypeClause(Op::kGet, type), kAsStored);
  if (WasIncrementedOrDecremented(entry) || WasSetByClient(entry)) {
    call.ConformsOnce(TypeClause(entry.cause->op, type), kAsStored);
  }
  if (WasSetByClient(entry)) call.ConformsOnce(id::cmap_set_stores, kAsStored);
  if (call.connection->by_map) call.ConformsOnce(id::cmap_initialize_map_icmap, kAsStored);
}

// cmap_get returned a wrong value or an error; `outcome` says which. The trace does not show
// whether cmap_get or the call that stored the value is wrong, so both are blamed. If a key is
// missing after cmap_set, cmap_get is not blamed.
void BlameValue(const Call& call, const MapModel::Entry& entry, std::string_view outcome,
                const std::string& detail) {
  const Step& step = *call.step;
  const ValueType type = entry.value->type;
  const bool missing = outcome == "CS_ERR_NOT_EXIST";
  if (missing && call.connection->by_map)
    call.Departs(id::cmap_initialize_map_icmap, outcome, detail);
  if (!step.buffer_size && outcome == kInvalidParam) {
    call.Departs(id::cmap_get_no_value, outcome, detail);
  }
  if (step.null_type) return call.Departs(id::cmap_get_type_null, outcome, detail);
  if (WasIncrementedOrDecremented(entry))
    return call.Departs(TypeClause(entry.cause->op, type), outcome, detail);
  if (!ShortcutThatSet(entry).empty()) return;
  if (!missing || !WasSetByClient(entry)) call.Departs(TypeClause(Op::kGet, type), outcome, detail);
  if (!WasSetByClient(entry) || (outcome.starts_with("CS_") && !missing)) return;
  call.Departs(TypeClause(Op::kSet, type), outcome, detail);
  call.Departs(id::cmap_set_stores, outcome, detail);
}

// Compares the outputs of a successful cmap_get with the map.
void JudgeGetOutputs(const Call& call, const MapModel::Entry& entry) {
  const HeldValue& held = *entry.value;
  const std::string_view suspect = ClauseOfWrongValue(entry);
  if (!GetShows(*call.step, *call.outputs, held)) {
    const std::string detail =
        fmt::format("expected {}, got type={} len={} value={}", ShownByGet(*call.step, held),
                    call.Output("type"), call.Output("len"), call.Output("value"));
    BlameValue(call, entry, "another value", detail);
    return call.Departs(suspect, "another value", detail);
  }
  RecordValueConformity(call, entry);
  {
    const std::string part = ValuePart(held.type, held.bytes);
    const ScopedPart about(call, part);
    call.Conforms(id::cmap_get_value, "as stored");
  }
  if (suspect != id::cmap_get_value) {
    const ScopedPart about(call, ValueTypeName(held.type));
    call.Conforms(suspect, "as stored");
  }
  if (!call.step->buffer_size) call.Conforms(id::cmap_get_no_value, "length and type");
}

// Judges what else the library wrote: behind the value, or although it returned an error.
void JudgeStrayWrites(const Call& call) {
  const std::string_view beyond = call.Output("beyond");
  if (!beyond.empty()) {
    call.DepartsWith(id::cmap_get_length_checked, "writes behind the value",
                     fmt::format("the call wrote {} past the end of the value",
                                 Count(ParseNumber<int64_t>(beyond).value_or(0), "byte")),
                     call.step->buffer_size == 0 ? SituationId::kEmptyBuffer : SituationId::kUsual);
  } else if (call.step->buffer_size) {
    call.Conforms(id::cmap_get_length_checked, "nothing behind the value");
  }
  RecordOutputsAfterError(call);
}

void JudgeGetOfAbsent(const Call& call, const MapModel::Entry& entry) {
  const std::string& key = *call.step->key;
  // The key is absent, and the client changed it last. So its cmap_delete is judged here too.
  if (entry.cause != nullptr && entry.cause->by == Actor::kClient) {
    if (call.result == "CS_ERR_NOT_EXIST") call.ConformsOnce(id::cmap_delete_deletes, "gone");
    if (call.Ok()) {
      call.Departs(id::cmap_delete_deletes, "still there",
                   fmt::format("expected CS_ERR_NOT_EXIST for {}, which was deleted", key));
    }
  }
  JudgeAbsentKey(call);
}

void JudgeShortBuffer(const Call& call, size_t length) {
  const uint32_t size = *call.step->buffer_size;
  const SituationId situation = size == 0 ? SituationId::kEmptyBuffer : SituationId::kUsual;
  const ScopedPart about(call, BufferPart(size, length));
  if (call.result == kInvalidParam) {
    call.Conforms(FunctionClauses(Op::kGet).returns, "an error", situation);
  }
  call.Expects(id::cmap_get_short_buffer, kInvalidParam, call.result, situation);
}

// Compares the outputs of a shortcut with the map.
void JudgeTypedGet(const Call& call, const MapModel::Entry& entry) {
  const ValueType type = *TypeGotBy(call.step->op);
  const std::string_view own = ShortcutClause(call.step->op);
  const std::string_view setter = ShortcutThatSet(entry);
  if (entry.value->type != type) {
    const std::string part = TypesPart(entry.value->type, type);
    const ScopedPart about(call, part);
    return call.Expects(id::cmap_get_shortcuts_other_type, "CS_ERR_INVALID_PARAM", call.result);
  }
  // Blame both the setter and the getter, because the trace does not show which one was wrong.
  const auto blame = [&](std::string_view outcome, const std::string& detail) {
    call.Departs(own, outcome, detail);
    if (!setter.empty()) call.Departs(setter, outcome, detail);
  };
  if (!call.Ok())
    return blame(call.result, "expected CS_OK, because the key has the requested type");
  if (GetShows(*call.step, *call.outputs, *entry.value)) {
    call.Conforms(own, "as stored");
    if (type == ValueType::kString)
      call.Conforms(id::cmap_get_shortcuts_string_allocated, "a text");
    if (!setter.empty()) call.Conforms(setter, "as stored");
    return;
  }
  const std::string_view got = call.Output("value");
  const std::string detail =
      fmt::format("expected {}, got {}", ShownByGet(*call.step, *entry.value), got);
  if (got == "NULL" || got == "untouched") {
    return call.Departs(id::cmap_get_shortcuts_string_allocated, "no text", detail);
  }
  blame("another value", detail);
}

// Notes what a look-up shows of a key that the model does not know.
void LearnKey(RunState& state, const Call& call) {
  const std::string& key = *call.step->key;
  if (!state.own_keys.IsSteady(key)) return;
  // Do not record a key below "runtime." as absent, because corosync may create it later. The keys
  // of the blackbox are an exception: only clients create them.
  const bool may_appear = key.starts_with("runtime.") && !key.starts_with("runtime.blackbox.");
  if (call.result == "CS_ERR_NOT_EXIST" && state.map.IsServiceKey(key) && !state.injected &&
      !may_appear) {
    return state.map.Learn(key, std::nullopt);
  }
  const auto value = ParseValue(call.Output("value"));
  if (call.Ok() && value && ValueFits(*value) && !call.step->null_type)
    state.map.Learn(key, StoredValueOf(*value));
}

// Judges a key that corosync has set in reaction to a change. Returns whether it has that value.
bool JudgeReaction(const Call& call, std::string_view clause, const HeldValue& held) {
  if (GetShows(*call.step, *call.outputs, held)) {
    call.Conforms(clause, kAsDocumented);
    return true;
  }
  call.Departs(clause, "another value",
               fmt::format("expected {} for {}, got {}", ShownByGet(*call.step, held),
                           *call.step->key, call.Output("value")));
  return false;
}

}  // namespace

void JudgeAbsentKey(const Call& call) {
  const std::string& key = *call.step->key;
  if (!KeyLengthFits(key) || !KeyCharactersFit(key)) return JudgeUnusualName(call);
  call.Expects(FunctionClauses(call.step->op).not_exist, "CS_ERR_NOT_EXIST", call.result);
}

void JudgeChange(RunState& state, const Call& call) {
  const Step& step = *call.step;
  const FunctionRow& row = FunctionClauses(step.op);
  // The handle is judged first: if an argument is NULL too, the error may be about either mistake.
  if (call.connection == nullptr) return JudgeInvalidHandle(state, call);
  if (LacksArgument(step)) return JudgeLackingArgument(state, call);
  if (!call.connection->modelled) return JudgeOtherMap(state, call);
  if (JudgedWithoutService(state, call)) return;
  DoubtKeyIfRaced(state, step);
  const RefusalReason refusal = state.map.RefusalOf(step);
  const MapModel::Entry& entry = state.map.Find(*step.key);
  switch (refusal) {
    case RefusalReason::kNone:
      JudgeChangeThatMustSucceed(call, entry);
      break;
    case RefusalReason::kReadOnly:
      call.Expects(row.read_only, "CS_ERR_ACCESS", call.result);
      break;
    case RefusalReason::kLength:
      call.Expects(id::cmap_set_key_length, "CS_ERR_NAME_TOO_LONG", call.result);
      break;
    case RefusalReason::kNotExist:
    case RefusalReason::kUnusualName:
      JudgeAbsentKey(call);
      break;
    case RefusalReason::kCharacters:
      JudgeUnspecifiedError(call, id::cmap_set_key_characters, id::undocumented_set_key_characters);
      break;
    case RefusalReason::kValue:
      JudgeUnspecifiedError(call, {}, id::undocumented_set_value_length,
                            SituationOfUndocumentedValue(*step.value));
      break;
    case RefusalReason::kNotInteger: {
      const ScopedPart about(call, ValueTypeName(entry.value->type));
      JudgeUnspecifiedError(call, step.op == Op::kInc ? id::cmap_inc_types : id::cmap_dec_types,
                            id::undocumented_adjust_not_an_integer, InFunction(step.op));
      break;
    }
    case RefusalReason::kUnknown:
    case RefusalReason::kNull:
      break;
  }
  if (!call.Ok()) return;
  ++call.connection->use.changes;
  // After a call that should have been refused, it is unknown what the map holds.
  if (refusal == RefusalReason::kReadOnly || refusal == RefusalReason::kLength ||
      refusal == RefusalReason::kNotExist) {
    return state.map.Forget(*step.key);
  }
  state.Change(step, call.outputs->at_ns);
}

void JudgeGet(RunState& state, const Call& call) {
  const Step& step = *call.step;
  if (call.connection == nullptr) return JudgeInvalidHandle(state, call);
  JudgeStrayWrites(call);
  const bool lacks_output = step.null_output || (step.buffer_size && step.null_value_len);
  // Do not judge a NULL output if the library may have nothing to write to it: if the service is
  // dead, if the key is missing, or after a fault, when it can be.
  const bool is_missing = step.key && call.result == "CS_ERR_NOT_EXIST" &&
                          state.map.Find(*step.key).presence != MapModel::Presence::kPresent;
  if (lacks_output && (call.surely_dead || is_missing || state.injected)) return;
  if (step.null_output) {
    return call.Records(id::undocumented_null_output, call.result, SituationId::kTypedGetters);
  }
  if (step.buffer_size && step.null_value_len) {
    return call.Records(id::undocumented_null_output, call.result,
                        SituationId::kBufferWithoutLength);
  }
  if (!step.key) return JudgeLackingArgument(state, call);
  if (!call.connection->modelled || !state.map.Find(*step.key).value) JudgeFormOfGet(state, call);
  if (!call.connection->modelled) return JudgeOtherMap(state, call);
  if (JudgedWithoutService(state, call)) return;
  const bool changing = std::any_of(state.under_way.begin(), state.under_way.end(),
                                    [&](const PendingStep& u) { return u.step->key == step.key; });
  if (changing || state.map.IsDoubtful(*step.key)) return;
  const MapModel::Entry& entry = state.map.Find(*step.key);
  if (entry.presence == MapModel::Presence::kAbsent) return JudgeGetOfAbsent(call, entry);
  if (!entry.value) return LearnKey(state, call);
  const size_t length = entry.value->bytes.size();
  const bool is_typed = TypeGotBy(step.op).has_value();
  if (!is_typed && step.buffer_size && *step.buffer_size < length)
    return JudgeShortBuffer(call, length);
  if (const auto clause = state.own_keys.ClauseOf(*step.key); !clause.empty() && call.Ok()) {
    if (!JudgeReaction(call, clause, *entry.value)) return;
  }
  if (is_typed) return JudgeTypedGet(call, entry);
  JudgeOk(call);
  if (call.Ok()) return JudgeGetOutputs(call, entry);
  if (IsConnectionError(call.result)) return;
  BlameValue(call, entry, call.result, "expected CS_OK, because the key exists");
}

}  // namespace judge
}  // namespace cmapsim
