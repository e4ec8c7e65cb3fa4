// The calls of a client task that take or give values: set, get, their shortcuts, delete, inc, dec.
#include <algorithm>
#include <cstdlib>
#include <cstring>

#include "sim/core/text.h"
#include "sim/plan/client/client_call.h"
#include "sim/plan/client/client_task.h"
#include "sim/plan/client/outputs.h"

namespace cmapsim {
inline namespace client {
namespace {

constexpr std::string_view kKeysOfConnections = "stats.ipcs.service";

template <typename T>
T NumberOf(const Step& step) {
  T number{};
  if (step.value) {
    std::memcpy(&number, step.value->bytes.data(),
                std::min(sizeof number, step.value->bytes.size()));
  }
  return number;
}

}  // namespace

// A key such as stats.ipcs.service0.1234.0x55ee50758480.requests has a process id and an address.
// Neither may reach a trace, so both are replaced.
std::string_view ClientTask::TraceTextOfKey(std::string_view key) {
  scratch_.clear();
  if (key.starts_with(kKeysOfConnections)) {
    const size_t service_end = key.find('.', kKeysOfConnections.size());
    const size_t pid_end = std::min(key.find('.', service_end + 1), key.size());
    const size_t address_end = std::min(key.find('.', pid_end + 1), key.size());
    const auto pid = ParseNumber<uint64_t>(key.substr(
        std::min(service_end + 1, key.size()), pid_end - std::min(service_end + 1, pid_end)));
    const std::string_view address = key.substr(std::min(pid_end + 1, key.size()),
                                                address_end - std::min(pid_end + 1, address_end));
    const auto place =
        address.starts_with("0x") ? ParseNumber<uint64_t>(address.substr(2), 16) : std::nullopt;
    if (service_end != key.npos && pid && place) {
      AppendTraceKey(key.substr(0, service_end), scratch_);
      scratch_ += ".p" + std::to_string(process_names_.Of(*pid));
      scratch_ += ".c" + std::to_string(address_names_.Of(*place));
      key.remove_prefix(address_end);
    }
  }
  AppendTraceKey(key, scratch_);
  return scratch_;
}

TraceWriter& ClientTask::BeginCallWithKey(const Step& step, std::string_view field) {
  scratch_.clear();
  if (step.key) AppendTraceKey(*step.key, scratch_);
  return BeginCallOnConnection(step).Field(field,
                                           step.key ? std::string_view(scratch_) : kTraceNull);
}

std::string_view ClientTask::TextOf(ValueType type, std::string_view bytes) {
  scratch_.clear();
  AppendTraceValue(type, bytes, scratch_);
  return scratch_;
}

TraceWriter& ClientTask::BeginCallWithValue(const Step& step) {
  TraceWriter& call = BeginCallWithKey(step);
  return call.Field("value", step.value ? TextOf(step.value->type, step.value->bytes) : kTraceNull);
}

void ClientTask::ChangeKey(const Step& step) {
  const cmap_handle_t handle = Handle(step);
  const InputText key(outputs_, step.key);
  int64_t result = kNotOffered;
  if (step.op == Op::kSet) {
    BeginCallWithValue(step).End();
    // Pass a valid size and type even if the value is NULL.
    const size_t size = step.value ? step.value->bytes.size() : sizeof(uint8_t);
    const OutputBytes copy(outputs_, size);
    if (step.value && size > 0) std::memcpy(copy.Place(), step.value->bytes.data(), size);
    const void* data = step.value ? copy.Place() : nullptr;
    const auto type = static_cast<cmap_value_types_t>(
        step.value ? static_cast<int>(step.value->type) : static_cast<int>(CMAP_VALUETYPE_UINT8));
    result = Call(world_, api_.cmap_set, handle, key.Place(), data, size, type);
  } else {
    BeginCallWithKey(step).End();
    const auto function = step.op == Op::kDelete ? api_.cmap_delete
                          : step.op == Op::kInc  ? api_.cmap_inc
                                                 : api_.cmap_dec;
    result = Call(world_, function, handle, key.Place());
  }
  BeginReturn(step, result).End();
}

int64_t ClientTask::CallTypedAccessor(const Step& step, void* output) {
  const cmap_handle_t handle = Handle(step);
  const InputText name(outputs_, step.key);
  const char* const key = name.Place();
  const bool sets = EffectOf(step.op) == OpEffect::kSets;
  switch (RowOf(step.op).type) {
#define CMAPSIM_X(enumerator, name, type)                                               \
  case ValueType::k##enumerator:                                                        \
    return sets ? Call(world_, api_.cmap_set_##name, handle, key, NumberOf<type>(step)) \
                : Call(world_, api_.cmap_get_##name, handle, key, static_cast<type*>(output));
    CMAPSIM_NUMBERS(CMAPSIM_X)
#undef CMAPSIM_X
    case ValueType::kString: {
      const InputText text(outputs_, step.value ? &step.value->bytes : nullptr);
      return sets ? Call(world_, api_.cmap_set_string, handle, key, text.Place())
                  : Call(world_, api_.cmap_get_string, handle, key, static_cast<char**>(output));
    }
    case ValueType::kUnset:
    case ValueType::kBinary:
      break;
  }
  return kNotOffered;
}

void ClientTask::SetTyped(const Step& step) {
  BeginCallWithValue(step).End();
  BeginReturn(step, CallTypedAccessor(step, nullptr)).End();
}

void ClientTask::GetTyped(const Step& step) {
  const ValueType type = *TypeGotBy(step.op);
  if (type == ValueType::kString) return GetString(step);
  BeginCallWithKey(step).End();
  const size_t size = FixedValueSize(type);
  const OutputBytes value(outputs_, size);
  const int64_t result = CallTypedAccessor(step, step.null_output ? nullptr : value.Place());
  TraceWriter& line = BeginReturn(step, result);
  if (result == CS_OK && !step.null_output)
    line.Field("value", TextOf(type, {value.Place(), size}));
  EndReturn(line, result, {{"value", value.Touched()}});
}

void ClientTask::GetString(const Step& step) {
  BeginCallWithKey(step).End();
  const Output<char*> string(outputs_);
  const int64_t result = CallTypedAccessor(step, step.null_output ? nullptr : string.Place());
  TraceWriter& line = BeginReturn(step, result);
  char* const text = result == CS_OK && string.Touched() ? string.Get() : nullptr;
  if (result == CS_OK && !step.null_output) {
    line.Field("value", text != nullptr
                            ? TextOf(ValueType::kString, {text, strnlen(text, kMaxValueSize)})
                        : string.Touched() ? kTraceNull
                                           : "untouched");
  }
  EndReturn(line, result, {{"value", string.Touched()}});
  if (text != nullptr) std::memset(text, kOverwritten, strnlen(text, kMaxValueSize));
  FreeAsClient(text);
}

// Client code frees what the library returned, so the world's free is called.
void ClientTask::FreeAsClient(void* memory) {
  if (memory == nullptr) return;
  const InLibrary in_library(world_);
  std::free(memory);
}

// Only a connection's counters have their value in the trace. The values of a daemon's other keys
// depend on its life so far.
ClientTask::ListedValue ClientTask::GetIteratedKey(const Step& step, const std::string& name) {
  const OutputBytes value(outputs_, *step.buffer_size);
  const Output<size_t> len(outputs_, *step.buffer_size);
  const Output<uint32_t> type(outputs_);
  const InputText key(outputs_, &name);
  const int64_t result =
      Call(world_, api_.cmap_get, Handle(step), key.Place(), static_cast<void*>(value.Place()),
           len.Place(), type.Place<cmap_value_types_t>());
  ListedValue read = {result, static_cast<ValueType>(type.Get()), static_cast<int64_t>(len.Get())};
  if (result != CS_OK || len.Get() > *step.buffer_size) return read;
  if (read.type == ValueType::kString) {
    const auto text_length = static_cast<int64_t>(strnlen(value.Place(), len.Get()));
    if (text_length + 1 != read.size) read.text_length = text_length;
  } else if (name.starts_with(kKeysOfConnections) && len.Get() <= sizeof(int64_t)) {
    std::memcpy(&read.counter.emplace(0), value.Place(), len.Get());
  }
  return read;
}

void ClientTask::Get(const Step& step) {
  TraceWriter& call = BeginCallWithKey(step);
  if (step.buffer_size) call.Field("buffer", *step.buffer_size);
  if (step.value_len) call.Field("value_len", std::to_string(*step.value_len));
  if (step.null_value_len) call.Field("value_len", kTraceNull);
  if (step.null_type) call.Field("type", kTraceNull);
  call.End();
  const size_t capacity = step.buffer_size.value_or(0);
  const OutputBytes value(outputs_, capacity);
  const Output<size_t> len(outputs_, step.value_len.value_or(capacity));
  const Output<uint32_t> type(outputs_);
  const InputText key(outputs_, step.key);
  const int64_t result = Call(world_, api_.cmap_get, Handle(step), key.Place(),
                              step.buffer_size ? static_cast<void*>(value.Place()) : nullptr,
                              step.null_value_len ? nullptr : len.Place(),
                              step.null_type ? nullptr : type.Place<cmap_value_types_t>());
  TraceWriter& line = BeginReturn(step, result);
  if (result == CS_OK) {
    // Without a type, the bytes are shown as binary.
    const auto shown = step.null_type ? ValueType::kBinary : static_cast<ValueType>(type.Get());
    const size_t size = step.null_value_len ? 0 : len.Get();
    if (!step.null_type) line.Field("type", ValueTypeName(shown));
    if (!step.null_value_len) line.Field("len", static_cast<int64_t>(size));
    if (step.buffer_size && !step.null_value_len && size <= capacity) {
      line.Field("value", TextOf(shown, {value.Place(), size}));
    }
    const size_t beyond = value.CountTouchedBytesFrom(std::min(size, capacity));
    if (step.buffer_size && beyond > 0) line.Field("beyond", static_cast<int64_t>(beyond));
  }
  EndReturn(line, result,
            {{"value", value.Touched()}, {"value_len", len.Touched()}, {"type", type.Touched()}});
}

}  // namespace client
}  // namespace cmapsim
