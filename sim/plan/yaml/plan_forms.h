// The syntax of the values in a plan's text. Each struct here is a *form*, the syntax of one kind
// of value: its Read parses a YAML node, and its Text formats the value.
//
//   form::Timeout().Read(node) == -1        form::Timeout().Text(-1) == "forever"
//   VisitField(StepField::kKey, step, [&](auto& member, const auto& form) { ... });
//
// The reader, the writer and the generators (plan_generators.cc) get a field's member and form from
// VisitField, so none of them lists the fields. Read throws a Mistake (plan_nodes.h).
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/plan/plan_fields.h"
#include "sim/plan/yaml/plan_nodes.h"

namespace cmapsim {
inline namespace plan {
namespace form {

// Marks a field without a form, such as a CMAP value or a list. The reader, the writer and the
// generators each have an overload for the member's type.
struct Own {};

// An integer from `least` to `greatest`.
template <typename T>
struct Number {
  Number() = default;
  Number(T from, T to) : least(from), greatest(to) {}
  T Read(const YamlNode& node) const { return ReadNumber<T>(node, least, greatest); }
  static std::string Text(T number) { return std::to_string(number); }

  T least = std::numeric_limits<T>::min();
  T greatest = std::numeric_limits<T>::max();
};

// A raw handle, written in hexadecimal.
struct Handle : Number<uint64_t> {
  static std::string Text(uint64_t handle);
};

// One of `words`, which stand for the numbers from `first` on.
struct Word {
  constexpr Word(std::string_view called, std::span<const std::string_view> known, int32_t from = 0,
                 std::string_view described = {})
      : what(called), words(known), first(from), expected(described) {}
  // Also takes any number.
  [[nodiscard]] Word OrNumber() const;
  int32_t Read(const YamlNode& node) const;
  template <typename T>
  std::string Text(T value) const {
    const auto number = static_cast<int64_t>(value);
    const auto index = static_cast<size_t>(number - first);
    return index < words.size() ? std::string(words[index]) : std::to_string(number);
  }

  std::string_view what;  // for messages, as is `expected`
  std::span<const std::string_view> words;
  int32_t first;
  std::string_view expected;  // empty: the words
  bool or_number = false;
};

inline constexpr std::string_view kActors[] = {"client", "peer", "service"};
inline constexpr std::string_view kMaps[] = {"ICMAP", "STATS"};
inline constexpr Word kKnownMap("map", kMaps);
// The form of a signal's name.
inline Word Signal() {
  return {"signal", SignalNames(), 1, "the name of a signal, such as SIGUSR1"};
}
// The form of the name of a function of the C library.
inline Word Call() {
  return {"call", LibcCallNames(), 0, "the name of a C library function, such as poll"};
}

// The form of the name of a function of one of corosync's libraries.
Word Function();

// A boolean.
struct Truth {
  static bool Read(const YamlNode& node) { return ReadBool(node); }
  static std::string Text(bool truth) { return truth ? "true" : "false"; }
};

// `output: null` and the like: the field says only that NULL is passed.
struct Null : Truth {
  static bool Read(const YamlNode& node);
  static std::string Text(bool) { return "null"; }
};

// The status of a member: true for `joined`, false for `left`.
struct Joined : Truth {
  static bool Read(const YamlNode& node);
  static std::string Text(bool joined) { return joined ? "joined" : "left"; }
};

struct Duration {
  static Nanos Read(const YamlNode& node) { return ReadDuration(node); }
  static std::string Text(Nanos duration_ns) { return FormatDuration(duration_ns); }
};

// The timeout of a poll; -1 for `forever`.
struct Timeout {
  static Nanos Read(const YamlNode& node);
  static std::string Text(Nanos wait_ns) {
    return wait_ns < 0 ? "forever" : FormatDuration(wait_ns);
  }
};

// How far a clock jumps: a duration, with or without a minus before it.
struct Jump {
  static Nanos Read(const YamlNode& node);
  static std::string Text(Nanos jump_ns);
};

// The name of a CMAP key, with \xNN for special bytes.
struct Key {
  static std::string Read(const YamlNode& node) { return ReadKey(node); }
  static std::string Text(std::string_view key);
};

// Text of at most `longest` bytes, none of them zero.
struct Name {
  std::string Read(const YamlNode& node) const;
  static std::string Text(std::string_view name) { return Key::Text(name); }

  size_t longest;
};

// At most `longest` bytes of any value, with \xNN for special ones.
struct Bytes {
  std::string Read(const YamlNode& node) const;
  static std::string Text(std::string_view bytes) { return Key::Text(bytes); }

  size_t longest;
};

// Lists of node ids, such as [[2], [1, 3]]. A single list may stand alone: [2, 3].
struct Partitions {
  static plan::Partitions Read(const YamlNode& node);
  static std::string Text(const plan::Partitions& partitions);
};

// A glob for the names of keys.
struct Pattern {
  static KeyPattern Read(const YamlNode& node);
  static std::string Text(const KeyPattern& pattern);
};

// The mask of cmap_track_add: a list such as [add, prefix], or any number.
struct TrackMask {
  static int32_t Read(const YamlNode& node);
  static std::string Text(int32_t mask);
};

// A list of the events of poll(2).
struct Revents {
  static int32_t Read(const YamlNode& node);
  static std::string Text(int32_t revents);
};

struct Errno {
  static int32_t Read(const YamlNode& node);
  static std::string Text(int32_t error) { return ErrnoName(error); }
};

// The name of a cs_error_t, or any number.
struct ErrorCode {
  static int32_t Read(const YamlNode& node);
  static std::string Text(int32_t error);
};

// A form that also accepts `null`, and reads it as std::nullopt.
template <typename Form>
struct OrNull : Form {
  explicit OrNull(Form form) : Form(form) {}
  auto Read(const YamlNode& node) const {
    return IsNull(node) ? std::nullopt : std::optional(Form::Read(node));
  }
};

// Calls `visit` with the member of `step` that holds this field, and with the field's form. S is
// Step, const or not.
template <typename S, typename Visit>
void VisitField(StepField field, S& step, Visit visit) {
  switch (field) {
#define CMAPSIM_FIELD(enumerator, name, member, form, written, help) \
  case StepField::enumerator:                                        \
    return visit(member, form);
#include "sim/plan/step_fields.inc"
#undef CMAPSIM_FIELD
  }
}

// Calls `visit` with the member of `fault` that holds this field, and with the field's form.
template <typename F, typename Visit>
void VisitField(FaultField field, F& fault, Visit visit) {
  switch (field) {
    case FaultField::kFunction:
      return visit(fault.function, Function());
    case FaultField::kKey:
      return visit(fault.key, Pattern());
    case FaultField::kErrno:
      return visit(fault.number, Errno());
    case FaultField::kError:
      return visit(fault.number, ErrorCode());
    case FaultField::kRevents:
      return visit(fault.number, Revents());
    case FaultField::kSize:
      return visit(fault.size, Number<int64_t>(0, kMaxBufferSize));
    case FaultField::kNumber:
      return visit(fault.size, Number<int64_t>(INT32_MIN, INT32_MAX));
    case FaultField::kSignal:
      return visit(fault.number, Signal());
    case FaultField::kJump:
      return visit(fault.delay_ns, Jump());
    case FaultField::kDelay:
    case FaultField::kFor:
      return visit(fault.delay_ns, Duration());
    case FaultField::kCall:
      return visit(fault.call, Call());
  }
}

}  // namespace form

using form::VisitField;

}  // namespace plan
}  // namespace cmapsim
