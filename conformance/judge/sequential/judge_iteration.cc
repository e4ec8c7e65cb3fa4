#include <fmt/format.h>

#include <string>

#include "conformance/judge/sequential/rules.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace judge {
namespace {

constexpr std::string_view kNoKey = "a key that is not there";

// Returns the situation that may explain why an iteration does not follow the page.
SituationId ExcusingSituation(const RunState& state, const Iterator& iterator) {
  if (iterator.asked_between && state.plan.transport == Transport::kSocket) {
    return SituationId::kRequestBetweenOverSockets;
  }
  return iterator.tree_changed ? SituationId::kKeysCameOrWent : SituationId::kUsual;
}

// Returns the keys that the iteration still has to return. They surely exist, and were neither
// added nor deleted since it began.
std::vector<std::string> KeysNotYetReturned(const MapModel& map, const Iterator& iterator) {
  std::vector<std::string> owed = map.KeysWithPrefix(iterator.prefix);
  std::erase_if(owed, [&](const std::string& key) {
    return iterator.given.contains(key) || iterator.came_or_went.contains(key) ||
           map.IsDoubtful(key);
  });
  return owed;
}

// Judges a call on an invalid or finalized iterator. Any error is correct.
void JudgeInvalidIterator(RunState& state, const Call& call, bool finalized) {
  const Step& step = *call.step;
  const std::string_view id = finalized                  ? id::cmap_iter_finalize_frees
                              : step.op == Op::kIterNext ? id::cmap_iter_next_iter_handle
                                                         : id::cmap_iter_finalize_iter_handle;
  const bool unchecked = IsUncheckedHandle(step.raw_iterator);
  const SituationId kind = finalized   ? SituationId::kFinalizedIterator
                           : unchecked ? SituationId::kUncheckedHandle
                                       : SituationId::kForeignIterator;
  if (!call.Ok()) {
    call.Conforms(id, "an error", finalized ? InFunction(step.op) : Situation());
    return call.Records(id::undocumented_invalid_iterator, call.result,
                        {kind, FunctionClauses(step.op).function});
  }
  call.Departs(id, "CS_OK",
               unchecked ? "expected an error for this invalid handle"
                         : "expected an error, because " + Situation(kind).Sentence(),
               unchecked ? SituationId::kUncheckedHandle : SituationId::kUsual);
  state.iterators.MarkPositionsUncertain(call.connection);
}

void JudgeKeyType(const RunState& state, const Call& call, const std::string& key) {
  const MapModel::Entry& entry = state.map.Find(key);
  if (!entry.value || state.map.IsDoubtful(key) || !state.under_way.empty()) return;
  const auto judge = [&](std::string_view id, std::string_view what, std::string_view expected,
                         std::string_view got) {
    if (got == expected) return call.Conforms(id, kAsDocumented);
    call.Departs(id, "another",
                 fmt::format("expected {} {} for {}, got {}", what, expected, key, got));
  };
  const std::string_view type = ValueTypeName(entry.value->type);
  const ScopedPart about(call, type);
  if (!call.step->null_type) judge(id::cmap_iter_next_type, "type", type, call.Output("type"));
  if (call.step->null_value_len) return;
  judge(id::cmap_iter_next_value_len, "length", std::to_string(entry.value->bytes.size()),
        call.Output("len"));
}

// Returns what is wrong with a returned key. Empty: nothing.
std::string_view DefectOfReturnedKey(const RunState& state, const Iterator& iterator,
                                     const std::string& key) {
  if (!state.under_way.empty()) return {};
  if (iterator.given.contains(key)) return "a key twice";
  const bool open = iterator.came_or_went.contains(key) || state.map.IsDoubtful(key);
  const bool absent = state.map.Find(key).presence == MapModel::Presence::kAbsent;
  return absent && !open ? kNoKey : "";
}

void JudgeKey(const RunState& state, const Call& call, Iterator& iterator) {
  const std::string text(call.Output("key"));
  const std::string key = ParseTraceKey(text).value_or(text);
  const SituationId excuse = ExcusingSituation(state, iterator);
  const ScopedPart about(call, "the configuration");
  if (!key.starts_with(iterator.prefix)) {
    call.DepartsWith(id::cmap_iter_init_prefix, "a key without the prefix", text, excuse);
  } else {
    call.Conforms(id::cmap_iter_init_prefix, kAsDocumented);
  }
  const std::string_view wrong = DefectOfReturnedKey(state, iterator, key);
  if (wrong.empty()) {
    call.Conforms(id::cmap_iter_next_next, kAsDocumented);
    call.ConformsOnce(id::cmap_iter_next_key_name, kAsDocumented);
  } else {
    call.DepartsWith(id::cmap_iter_next_next, wrong, text, excuse);
    if (wrong == kNoKey && excuse == SituationId::kUsual) {
      call.DepartsWith(id::cmap_iter_next_key_name, "a name of no key", text);
    }
  }
  JudgeKeyType(state, call, key);
  if (excuse == SituationId::kUsual && iterator.on && wrong.empty()) {
    call.Records(id::undocumented_iter_order, *iterator.on < key ? "ascending" : "another order");
  }
  iterator.given.insert(key);
  iterator.on = key;
}

bool IsKnownValue(const RunState& state, const Call& call) {
  return call.connection->modelled && state.map.Find(std::string(call.Output("key"))).value;
}

// Judges the returned key's value, and the cmap_get that the step has made of it. The model need
// not know that key.
void JudgeListedKey(RunState& state, const Call& call) {
  // Judge only if nothing has changed, because an iterator may return a key that is gone by now.
  const Iterator* const iterator = state.iterators.FindByStep(*call.step, call.connection);
  if (iterator == nullptr || iterator->tree_changed ||
      iterator->connections != state.ConnectionsSoFar())
    return;
  if (call.Ok() && !IsKnownValue(state, call)) JudgeFormOfListedKey(state, call);
  const std::string_view result = call.Output("get");
  const auto listed = ParseNumber<uint32_t>(call.Output("len"));
  const bool is_steady =
      !state.injected && !call.perhaps_dead && call.others.empty() && state.under_way.empty();
  if (result.empty() || !is_steady || !listed || *listed > *call.step->buffer_size) return;
  const std::string_view key = call.Output("key");
  if (result != "CS_OK") {
    return call.Departs(
        FunctionClauses(Op::kGet).returns, result,
        fmt::format("expected cmap_get to succeed, because the iteration returned the key {}",
                    key));
  }
  const std::string_view type = call.Output("get_type");
  // Do not compare the length of a string statistic, because corosync's iterator omits it.
  const bool is_text_statistic =
      !call.connection->modelled && type == ValueTypeName(ValueType::kString);
  if ((call.step->null_type || call.Output("type") == type) &&
      (is_text_statistic || call.Output("len") == call.Output("get_len"))) {
    return call.ConformsOnce(id::cmap_get_value, "as listed");
  }
  call.Departs(
      id::cmap_get_value, "another value",
      fmt::format(
          "expected type={} len={} for {}, as returned by the iteration; got type={} len={}",
          call.Output("type"), *listed, key, type, call.Output("get_len")));
}

// Judges an error of cmap_iter_next. Only CS_ERR_NO_SECTIONS after the last key is correct.
void JudgeIterationEnd(const RunState& state, const Call& call, Iterator& iterator) {
  const std::vector<std::string> owed = state.under_way.empty()
                                            ? KeysNotYetReturned(state.map, iterator)
                                            : std::vector<std::string>();
  const bool ended = call.result == "CS_ERR_NO_SECTIONS";
  if (ended && owed.size() > iterator.lost_steps) {
    const SituationId excuse = ExcusingSituation(state, iterator);
    call.DepartsWith(iterator.all_keys ? id::cmap_iter_init_all_keys : id::cmap_iter_next_next,
                     "a key left out", owed.front(), excuse);
    // The trace does not show whether cmap_iter_init or cmap_iter_next was wrong, so both are
    // blamed.
    if (!iterator.all_keys && excuse == SituationId::kUsual) {
      call.DepartsWith(id::cmap_iter_init_iterates, "a key left out", owed.front());
    }
    return;
  }
  if (!ended) {
    const bool more = !owed.empty() || state.map.MayHaveServiceKeys(iterator.prefix);
    return call.Departs(
        more ? FunctionClauses(Op::kIterNext).returns : id::cmap_iter_next_no_sections, call.result,
        more ? "expected the next key" : "expected CS_ERR_NO_SECTIONS");
  }
  call.Conforms(id::cmap_iter_next_no_sections, call.result);
  call.Conforms(iterator.all_keys ? id::cmap_iter_init_all_keys : id::cmap_iter_init_iterates,
                "each key once");
  iterator.on.reset();
}

}  // namespace

void JudgeIterInit(RunState& state, const Call& call) {
  const Step& step = *call.step;
  if (call.connection == nullptr) return JudgeInvalidHandle(state, call);
  if (step.null_output) return RecordNullOutput(call);
  const std::string prefix = step.key.value_or("");
  const bool long_prefix = prefix.size() > kLongestKey;
  const bool may_be_gone = call.Ok() || call.result == "CS_ERR_LIBRARY";
  if ((!long_prefix || may_be_gone) && JudgedWithoutService(state, call)) return;
  if (long_prefix) {
    call.Records(id::undocumented_iter_init_long_prefix, call.result);
  } else if (call.connection->modelled) {
    const bool others =
        state.map.MayHaveServiceKeys(prefix) || state.map.HasDoubtful() || !state.under_way.empty();
    if (!others && state.map.KeysWithPrefix(prefix).empty()) {
      call.Expects(id::cmap_iter_init_no_sections, "CS_ERR_NO_SECTIONS", call.result);
    } else {
      JudgeOk(call);
    }
  }
  if (!call.Ok()) return;
  const std::string_view name = call.Output("iter");
  if (state.iterators.IsTaken(call.connection, name)) {
    call.DepartsWith(
        id::cmap_iter_init_cmap_iter_handle, "the handle of another iterator",
        fmt::format("the new handle {} already belongs to an iterator that has not been finalized",
                    name));
  } else {
    call.Conforms(id::cmap_iter_init_cmap_iter_handle, "a new handle");
  }
  state.iterators.Add({.slot = step.iterator,
                       .connection = call.connection,
                       .name = name,
                       .prefix = prefix,
                       .all_keys = prefix.empty(),
                       .connections = state.ConnectionsSoFar()});
}

void JudgeIterNext(RunState& state, const Call& call) {
  const Step& step = *call.step;
  if (call.connection == nullptr) return JudgeInvalidHandle(state, call);
  if (step.null_output) {
    if (call.Ok()) state.iterators.MarkPositionsUncertain(call.connection);
    return RecordNullOutput(call);
  }
  RecordOutputsAfterError(call);
  if (JudgedWithoutService(state, call)) return;
  JudgeListedKey(state, call);
  if (!call.connection->modelled) return JudgeOtherMap(state, call);
  Iterator* iterator = state.iterators.FindByStep(step, call.connection);
  if (iterator == nullptr || iterator->finalized) {
    return JudgeInvalidIterator(state, call, iterator != nullptr);
  }
  if (iterator->uncertain) return;
  if (!call.Ok()) return JudgeIterationEnd(state, call, *iterator);
  JudgeHandleAndConnection(call);
  call.Conforms(FunctionClauses(step.op).returns, call.result);
  JudgeKey(state, call, *iterator);
}

void MarkIteratorUncertain(RunState& state, const Call& call) {
  Iterator* const iterator = state.iterators.FindByStep(*call.step, call.connection);
  if (iterator == nullptr || call.step->op == Op::kIterInit) return;
  ++iterator->lost_steps;
  // The iterator's position is unknown now, so the service may hold any key not yet returned.
  for (const std::string& key : KeysNotYetReturned(state.map, *iterator))
    state.iterators.NoteHeldKey(key);
  if (call.step->op == Op::kIterFinalize) iterator->uncertain = true;
}

void JudgeIterFinalize(RunState& state, const Call& call) {
  if (call.connection == nullptr) return JudgeInvalidHandle(state, call);
  if (JudgedWithoutService(state, call)) return;
  Iterator* iterator = state.iterators.FindByStep(*call.step, call.connection);
  if (iterator == nullptr || iterator->finalized) {
    return JudgeInvalidIterator(state, call, iterator != nullptr);
  }
  if (!iterator->uncertain) JudgeOk(call);
  iterator->finalized = true;
}

}  // namespace judge
}  // namespace cmapsim
