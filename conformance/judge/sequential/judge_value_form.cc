// Judges the form of values that the model does not know, such as statistics and the service's own
// keys: the length fits the type, and a string ends at its only zero. Values that the model knows
// are compared whole.
#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "conformance/judge/sequential/rules.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace judge {
namespace {

struct ValueForm {
  ValueType type;
  size_t length;
  std::optional<size_t> text_length = {};  // of a string; nothing: its bytes were not read
};

// Empty: the form is correct.
std::string_view DefectOfForm(const ValueForm& form) {
  if (form.type == ValueType::kBinary) return {};
  if (form.type != ValueType::kString) {
    const size_t size = FixedValueSize(form.type);
    if (size == 0) return "a value without a type";
    return form.length == size ? "" : "a length that does not fit the type";
  }
  if (!form.text_length || *form.text_length + 1 == form.length) return {};
  return *form.text_length == form.length ? "a string without its final zero"
                                          : "a string with bytes after its zero";
}

ValueForm FormOf(const Value& value) {
  return {value.type, value.bytes.size(), std::min(value.bytes.find('\0'), value.bytes.size())};
}

// The pages do not say what a service does with such a value.
bool PlanStoresMalformedValue(const RunState& state) {
  const auto stores = [](const Step* step) { return step->value && !ValueFits(*step->value); };
  const auto is_malformed = [](const FirstKey& first) { return !ValueFits(first.value); };
  return std::ranges::any_of(state.steps, stores) ||
         (state.plan.keys && std::ranges::any_of(*state.plan.keys, is_malformed));
}

void JudgeForm(const RunState& state, const Call& call, std::string_view clause,
               std::string_view key, const ValueForm& form) {
  const std::string_view defect = DefectOfForm(form);
  if (defect.empty() || state.injected || PlanStoresMalformedValue(state)) return;
  call.DepartsWith(
      clause, defect,
      fmt::format("{} has type={} len={}", key, ValueTypeName(form.type), form.length));
}

// Nothing: the call got NULL for the type or the length.
std::optional<ValueForm> FormInOutputs(const Call& call, std::string_view type_field,
                                       std::string_view length_field) {
  const auto length = ParseNumber<size_t>(call.Output(length_field));
  if (!length || call.step->null_type) return std::nullopt;
  return ValueForm{ParseValueType(call.Output(type_field)).value_or(ValueType::kUnset), *length};
}

}  // namespace

void JudgeFormOfGet(const RunState& state, const Call& call) {
  const auto form = call.Ok() ? FormInOutputs(call, "type", "len") : std::nullopt;
  if (!form) return;
  const auto value = ParseValue(call.Output("value"));
  JudgeForm(state, call, id::cmap_get_value, *call.step->key, value ? FormOf(*value) : *form);
}

void JudgeFormOfListedKey(const RunState& state, const Call& call) {
  const std::string_view key = call.Output("key");
  if (const auto form = FormInOutputs(call, "type", "len"))
    JudgeForm(state, call, id::cmap_iter_next_value_len, key, *form);
  if (auto form = FormInOutputs(call, "get_type", "get_len")) {
    form->text_length = ParseNumber<size_t>(call.Output("get_strlen"));
    JudgeForm(state, call, id::cmap_get_value, key, *form);
  }
}

void JudgeFormOfCallback(const RunState& state, const Call& call, const Callback& cb) {
  for (const auto& [clause, text] : {std::pair(id::cmap_track_add_callback_new_value, cb.new_text),
                                     {id::cmap_track_add_callback_old_value, cb.old_text}}) {
    const auto value = text.starts_with("invalid(") ? Value() : ParseValue(text);
    if (value && !text.starts_with("unset")) JudgeForm(state, call, clause, cb.key, FormOf(*value));
  }
}

}  // namespace judge
}  // namespace cmapsim
