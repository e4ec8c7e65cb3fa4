// Tests the shortcuts, such as cmap_set_uint8 and cmap_get_string.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

constexpr uint32_t kShortcuts = 11;

ValueType ShortcutType(uint32_t choice) { return static_cast<ValueType>(1 + choice % kShortcuts); }

// Returns some value that the shortcut of this type can pass.
Value ValueOfShortcut(ValueType type) {
  return {type, type == ValueType::kString ? "x" : std::string(FixedValueSize(type), '\1')};
}

// Sets keys by shortcuts or cmap_set, and reads them by the shortcut of their type or of another.
void TypedRoundTrip(Script& s) {
  s.Connect();
  s.TrackAll();
  s.Repeat(1, 16, [&] {
    const std::string& key = s.AnyKey();
    const Value value = s.AnyValue();
    const uint32_t change = s.Below(5);
    if (change == 0) s.Add(ByShortcut(Set(key, value)));
    if (change == 1) s.Add(Set(key, value));
    if (change == 2) s.Add(Delete(key));
    const uint32_t read = s.Below(4);
    const ValueType other = ShortcutType(s.Below(kShortcuts));
    s.Add(GetTyped(read < 2 && value.type != ValueType::kBinary ? value.type : other, key));
    if (read == 1) s.Add(Get(key, 20000));
  });
}

// Returns a number whose bytes differ, or a text with bytes outside of ASCII.
Value AnyPattern(Script& s) {
  const ValueType type = ShortcutType(s.Below(kShortcuts));
  if (type == ValueType::kString) {
    std::string text(s.Pick({1, 15, 16, 17, 255, 256}), '\xc3');
    for (size_t i = 1; i < text.size(); i += 2) text[i] = '\xa9';
    return Value::String(text);
  }
  const auto bits = s.Pick<uint64_t>(
      {0, 0x0807060504030201, 0x8182838485868788, UINT64_MAX, 0x100000000, 0x8000000080008000});
  return {type, std::string(reinterpret_cast<const char*>(&bits), FixedValueSize(type))};
}

void RoundTripBytePatterns(Script& s) {
  s.Connect();
  s.TrackAll();
  s.Repeat(1, 16, [&] {
    const Value value = AnyPattern(s);
    // 0: set and get by shortcuts; 1: set by cmap_set; 2: get by cmap_get.
    const uint32_t plain = s.Below(3);
    s.Add(plain == 1 ? Set("test.a", value) : ByShortcut(Set("test.a", value)));
    s.Add(plain == 2 ? Get("test.a", 300) : GetTyped(value.type, "test.a"));
  });
}

// Reads a key of any type with the shortcuts for all types.
void GetWithEveryShortcut(Script& s) {
  const uint32_t type = s.Below(kTypeCount);
  const uint32_t size = s.Below(kSizeCount);
  s.Connect();
  s.Add(ByShortcut(Set("test.a", MakeValue(type, size, s.Below(300)))));
  const uint32_t first = s.Below(kShortcuts);
  for (uint32_t i = 0; i < kShortcuts; ++i) s.Add(GetTyped(ShortcutType(first + i), "test.a"));
}

// Passes NULL for the key and for the string, and names that no key can have.
void TypedArguments(Script& s) {
  s.Connect();
  s.Add(Set("test.a", Small(2)));
  s.Repeat(1, 6, [&] {
    const ValueType type = ShortcutType(s.Below(kShortcuts));
    const size_t length = s.Below(12);
    const auto name = s.Pick<std::string>(
        {"test.a", std::string(250 + 2 * length, 'n'), std::string(length, 'n'), "test n"});
    Step set = ByShortcut(Set(name, ValueOfShortcut(type)));
    const uint32_t null = s.Below(4);
    if (null == 2) set.key.reset();
    if (null == 3 && set.op == Op::kSetString) set.value.reset();
    if (s.Below(5) != 0) s.Add(std::move(set));
    Step& get = s.Add(GetTyped(type, name));
    if (s.OneIn(5)) get.key.reset();
  });
}

void NullOutput(Script& s) {
  const ValueType type = ShortcutType(s.Below(kShortcuts));
  s.Connect();
  s.Add(Set("test.a", ValueOfShortcut(type)));
  s.Add(GetTyped(type, "test.a")).null_output = true;
}

void TypedServiceGone(Script& s) {
  s.Connect();
  s.Kill();
  s.Repeat(1, 5, [&] {
    s.Add(s.OneIn(4) ? ByShortcut(Set("test.a", s.AnyValue(1)))
                     : GetTyped(ShortcutType(s.Below(kShortcuts)), "test.a"));
  });
}

Clauses ClausesOfEachShortcut(std::string_view page, Clauses more) {
  for (uint32_t i = 0; i < kShortcuts; ++i) {
    more.push_back(std::string(page) + ".shortcuts." + std::string(ValueTypeName(ShortcutType(i))));
  }
  return more;
}

}  // namespace

void AddTypedProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "typed");
  add("round-trip", "each typed getter returns the value that the matching typed setter stored",
      ClausesOfEachShortcut(
          "cmap_set", ClausesOfEachShortcut("cmap_get", {id::cmap_get_value, id::cmap_get_not_exist,
                                                         id::cmap_get_shortcuts_other_type})),
      &TypedRoundTrip);
  add("every-byte", "the typed setters and getters preserve every byte of a number or string",
      ClausesOfEachShortcut("cmap_set", ClausesOfEachShortcut("cmap_get", {id::cmap_set_returns,
                                                                           id::cmap_get_value})),
      &RoundTripBytePatterns);
  add("every-pair", "a key of each type is read with the typed getter of every other type",
      ClausesOfEachShortcut(
          "cmap_get", {id::cmap_get_shortcuts_other_type, id::cmap_get_shortcuts_string_allocated}),
      &GetWithEveryShortcut);
  add("arguments", "typed setters and getters are called with NULL arguments and invalid key names",
      {id::cmap_set_unspecified, id::cmap_get_unspecified, id::cmap_set_key_length,
       id::undocumented_looked_up_name},
      &TypedArguments);
  add("null-output", "a typed getter is called with a NULL output pointer",
      {id::undocumented_null_output}, &NullOutput, false);
  add("service-gone", "typed setters and getters are called after the service was killed",
      {id::cmap_set_errors_CS_ERR_LIBRARY, id::cmap_get_errors_CS_ERR_LIBRARY}, &TypedServiceGone);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
