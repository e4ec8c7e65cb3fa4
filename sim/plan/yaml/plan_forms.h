// How the value of a field stands in a plan's text. Each form reads a node and writes a text.
//
//   form::Timeout().Read(node) == -1        form::Timeout().Text(-1) == "forever"
//   VisitField(StepField::kKey, step, [&](auto& member, const auto& form) { ... });
//
// Reader, writer and generators (plan_generators.cc) visit a field, so none of them lists the
// fields. Read throws a Mistake (plan_nodes.h).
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

// A value or a list. Reader, writer and generators each have a function for the member's type.
struct Own {};

template <typename T>
struct Number {
  Number() = default;
  Number(T from, T to) : least(from), greatest(to) {}
  T Read(const YamlNode& node) const { return ReadNumber<T>(node, least, greatest); }
  static std::string Text(T number) { return std::to_string(number); }

  T least = std::numeric_limits<T>::min();
  T greatest = std::numeric_limits<T>::max();
};

// Written in hexadecimal.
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
inline Word Signal() {
  return {"signal", SignalNames(), 1, "the name of a signal, such as SIGUSR1"};
}
inline Word Call() { return {"call", LibcCallNames(), 0, "the name of a call, such as poll"}; }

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

// A duration, with or without a minus before it.
struct Jump {
  static Nanos Read(const YamlNode& node);
  static std::string Text(Nanos jump_ns);
};

struct Key {
  static std::string Read(const YamlNode& node) { return ReadKey(node); }
  static std::string Text(std::string_view key);
};

// Text without zero bytes.
struct Name {
  std::string Read(const YamlNode& node) const;
  static std::string Text(std::string_view name) { return Key::Text(name); }

  size_t longest;
};

// A list of events, or any number.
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

// Reads `null` as nothing.
template <typename Form>
struct OrNull : Form {
  explicit OrNull(Form form) : Form(form) {}
  auto Read(const YamlNode& node) const {
    return IsNull(node) ? std::nullopt : std::optional(Form::Read(node));
  }
};

// Calls `visit(member, form)`. S is Step, const or not.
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

// The same for a Fault.
template <typename F, typename Visit>
void VisitField(FaultField field, F& fault, Visit visit) {
  switch (field) {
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
