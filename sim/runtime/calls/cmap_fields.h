// Formats the arguments and outputs of a program's calls of libcmap for the trace (functions.inc).
// The functions named ...Text return the trace's text of a key or a value, which may be null.
#pragma once

#include <corosync/cmap.h>

#include <cstdint>
#include <cstring>
#include <string>

#include "sim/core/value.h"
#include "sim/plan/trace/trace.h"
#include "sim/runtime/calls/wrapper.h"

namespace cmapsim {
inline namespace runtime {

inline std::string KeyText(const char* key) {
  if (key == nullptr) return std::string(kTraceNull);
  std::string text;
  AppendTraceKey(key, text);
  return text;
}

inline std::string ValueText(const void* data, size_t size, cmap_value_types_t type) {
  if (data == nullptr) return std::string(kTraceNull);
  std::string text;
  AppendTraceValue(static_cast<ValueType>(type), {static_cast<const char*>(data), size}, text);
  return text;
}

std::string NumberText(const auto* number, ValueType type) {
  return ValueText(number, sizeof *number, static_cast<cmap_value_types_t>(type));
}

inline std::string StringText(const char* value) {
  return ValueText(value, value == nullptr ? 0 : std::strlen(value), CMAP_VALUETYPE_STRING);
}

// The old or new value that a tracker's callback got, or "unset" if there is none.
inline std::string NotifiedText(const cmap_notify_value& value) {
  const bool unset = static_cast<uint32_t>(value.type) == 0 && value.len == 0;
  return unset ? "unset" : ValueText(value.data, value.len, value.type);
}

// Adds the arguments of a tracker's callback to the line.
inline void AddNotification(CallLine& line, int32_t event, const char* key,
                            const cmap_notify_value& new_value,
                            const cmap_notify_value& old_value) {
  line.Field("event", event == CMAP_TRACK_ADD      ? "ADD"
                      : event == CMAP_TRACK_DELETE ? "DELETE"
                                                   : "MODIFY")
      .Field("key", KeyText(key))
      .Field("new", NotifiedText(new_value))
      .Field("old", NotifiedText(old_value));
}

// Adds to the line those outputs of cmap_get that the program has asked for.
inline void AddOutputsOfGet(CallLine& line, const void* value, const size_t* size,
                            const cmap_value_types_t* type) {
  if (size != nullptr) line.Field("len", static_cast<int64_t>(*size));
  if (value == nullptr || size == nullptr || type == nullptr) return;
  line.Field("value", ValueText(value, *size, *type));
}
// Adds to the line those outputs of cmap_iter_next that the program has asked for.
inline void AddOutputsOfIterNext(CallLine& line, const char* key, const size_t* size) {
  line.Field("key", KeyText(key));
  if (size != nullptr) line.Field("len", static_cast<int64_t>(*size));
}

}  // namespace runtime
}  // namespace cmapsim
