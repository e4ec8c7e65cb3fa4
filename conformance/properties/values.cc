// Tests cmap_set, cmap_get, cmap_delete, cmap_inc and cmap_dec at and around every limit of keys
// and values.

#include <map>

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

constexpr uint32_t kMebibyte = 1 << 20;
constexpr uint32_t kIntegerTypes = 8;  // the first ones

// Reads a value of `size` bytes into a buffer that fits, is shorter or longer, or is NULL. Other
// outputs may be NULL too.
void GetIntoAnyBuffer(Script& s, const std::string& key, uint32_t size) {
  const std::optional<uint32_t> buffers[] = {size,
                                             std::nullopt,
                                             size == 0 ? 0 : size - 1,
                                             size + 1,
                                             0,
                                             64,
                                             65536,
                                             kMebibyte,
                                             size / 2,
                                             size,
                                             std::nullopt,
                                             std::nullopt};
  const uint32_t buffer = s.Below(std::size(buffers));
  Step& get = s.Add(Get(key, buffers[buffer]));
  get.null_type = buffer == 9 || buffer == 11;
  get.null_value_len = (s.OneIn(8) && buffer == 8) || buffer >= 10;
}

void RoundTrip(Script& s) {
  s.Connect();
  std::map<std::string, size_t> sizes;  // the stored sizes, including the NUL of a string
  s.Repeat(1, 16, [&] {
    const std::string& key = s.AnyKey();
    Value value = s.AnyValue();
    const bool peer = s.OneIn(4);
    const Op op =
        s.Pick({Op::kSet, Op::kSet, Op::kSet, Op::kSet, Op::kGet, Op::kDelete, Op::kInc, Op::kDec});
    if (op == Op::kSet) {
      sizes[key] = value.bytes.size() + (value.type == ValueType::kString ? 1 : 0);
      s.Add(ByPeerIf(peer, Set(key, std::move(value))));
    } else if (op != Op::kGet) {
      s.Add(OnKey(op, key));
    }
    GetIntoAnyBuffer(s, key, sizes[key]);
  });
}

// Sets one key several times: to the same value, to the same bytes with another type, or to another
// length.
void SetSameKeyAgain(Script& s) {
  s.Connect();
  s.TrackAll();
  s.Repeat(1, 10, [&] {
    const ValueType type = TypeOf(s.Below(kTypeCount));
    const size_t any = s.Pick({1, 2, 4, 1, 2, 4, 8, 0});
    const size_t width = FixedValueSize(type);
    s.Add(Set("test.a", {type, std::string("abcdefgh", width == 0 ? any : width)}));
    s.Add(Get("test.a", s.OneIn(4) ? std::nullopt : std::optional<uint32_t>(64)));
  });
}

// Returns a name of any length. One of its characters may be a rare or a forbidden one.
std::string AnyName(Script& s) {
  constexpr size_t kLengths[] = {4, 3, 2, 1, 0, 254, 255, 256, 257, 300, 64, 16};
  constexpr std::string_view kAllowedAndOthers = "x._-/:09AZ !=#~\x7f\x01\xe4@`[{;,";
  const size_t choice = s.Below(40);
  const size_t length = choice < std::size(kLengths) ? kLengths[choice] : choice * 7;
  const size_t at = s.Below(300);
  const char character = s.Pick(kAllowedAndOthers);
  std::string name(length, 'x');
  for (size_t i = 0; i < length; i += 3) name[i] = static_cast<char>('a' + (i + at) % 26);
  if (length > 0) name[at % length] = character;
  return name;
}

void UseAnyKeyNames(Script& s) {
  s.Connect();
  s.Repeat(1, 8, [&] {
    const std::string name = AnyName(s);
    const uint32_t keys = s.Below(3);
    if (keys > 0) s.Add(Set(name, Small(2 + s.NextNumber())));
    // Also set the name without its last character, which must be a different key.
    if (keys > 1 && !name.empty()) s.Add(Set(name.substr(0, name.size() - 1), Small(1)));
    const Op op = s.Pick({Op::kGet, Op::kDelete, Op::kInc, Op::kDec});
    s.Add(op == Op::kGet ? Get(name, 8) : OnKey(op, name));
    s.Add(Get(name, 8));
  });
}

// Returns a value whose length is correct, nearly correct or wrong for its type, a string with a
// NUL inside, or a value of an unknown type.
Value ValueOfAnyLength(Script& s) {
  const uint32_t choice = s.Below(kTypeCount + 2);
  // Where the value has a NUL. 0: nowhere; 1: at the end; others: in the middle.
  const uint32_t zero = s.Below(4);
  ValueType type = TypeOf(choice);
  if (choice >= kTypeCount) type = static_cast<ValueType>(choice == kTypeCount ? 0 : 13 + zero);
  const size_t size = type == ValueType::kString || type == ValueType::kBinary
                          ? s.Pick({3, 0, 1, 16383, 16384, 16385, 16386, 17000, 65536, 4, 9, 255})
                          : s.Pick({1, 0, 2, 3, 4, 5, 7, 8, 9, 16, 300, 12});
  std::string bytes(size, static_cast<char>('a' + zero));
  if (zero != 0 && size > 0) bytes[zero == 1 ? size - 1 : size / 2] = '\0';
  return {type, std::move(bytes)};
}

void SetValuesOfAnyLength(Script& s) {
  s.Connect();
  s.Repeat(1, 8, [&] {
    // Each value gets a new key, because a wrong length may leave a key in an unknown state.
    const std::string name = "test.k" + std::to_string(s.NextNumber());
    s.Add(Set(name, ValueOfAnyLength(s)));
    s.Add(Get(name, 70000));
  });
}

// Sets values that are too long for the map, and some that are too long for the transport.
void SetOversizedValue(Script& s) {
  const ValueType type = s.Pick({ValueType::kBinary, ValueType::kString});
  // The sizes avoid the range between Linux's default limit for a socket message and about 1 MiB.
  const size_t size = s.Pick({100'000U, 400'000U, kMebibyte - 700, kMebibyte, kMebibyte + 1,
                              2 * kMebibyte, 5 * kMebibyte});
  s.Connect();
  s.Add(Set("test.a", {type, std::string(size, 'l')}));
  s.Add(Set("test.b", Small(1)));
  s.Add(Get("test.b", 1));
}

// Reads a key into a buffer of more than a mebibyte.
void HugeBuffer(Script& s) {
  s.Connect();
  s.Add(Set("test.a", Value::Integer(ValueType::kUInt32, 7)));
  s.Add(Get("test.a", s.Pick({kMebibyte + 5000, 2 * kMebibyte, 16 * kMebibyte})));
}

// Uses all types in every plan. So few plans are enough to find a defect of one type.
void UseEachValueType(Script& s) {
  const uint32_t first = s.Below(kTypeCount);
  const uint32_t size = s.Below(kSizeCount);
  const uint32_t number = s.Below(300);
  s.Connect();
  for (uint32_t i = 0; i < kTypeCount; ++i) {
    const uint32_t type = (first + i) % kTypeCount;
    const std::string key = "test.t" + std::to_string(type);
    s.Add(Set(key, MakeValue(type, size, number + i)));
    s.Add(Get(key, 20000));
    if (type >= kIntegerTypes) continue;
    s.Add(OnKey(Op::kInc, key));
    s.Add(Get(key, 16));
    s.AddTimes(2, OnKey(Op::kDec, key));
    s.Add(Get(key, 16));
  }
}

// Counts up and down at and around the limits of each type, also of types that cannot be counted.
void IncrementAndDecrementAtLimits(Script& s) {
  s.Connect();
  s.TrackAll();
  s.Repeat(1, 6, [&] {
    const ValueType type = TypeOf(s.Below(kTypeCount));
    const size_t width = FixedValueSize(type);
    const Op op = s.Pick({Op::kInc, Op::kDec});
    const uint32_t times = s.Between(1, 3);
    const uint64_t all = width == 0 ? 0 : ~uint64_t{0} >> (64 - 8 * width);
    // With this initial value, the last increment or decrement wraps an unsigned type.
    const uint64_t wraps = op == Op::kInc ? all - (times - 1) : times - 1;
    const auto from = s.Pick<uint64_t>(
        {7, 0, all, all >> 1, (all >> 1) + 1, 1, all - 1, 255, 256, 65535, wraps, wraps, wraps});
    const std::string bytes = Value::Integer(ValueType::kUInt64, from).bytes;
    s.Add(Set("test.a", {type, width == 0 ? "12" : bytes.substr(0, width)}));
    s.AddTimes(times, OnKey(op, "test.a"));
    s.Add(Get("test.a", 16));
  });
}

// Tries to change read-only keys beside others, and passes NULL for key and value. In a real daemon
// the keys of its corosync.conf are read-only (cmap_keys(7)). Daemon::Configuration writes that
// file.
void ChangeReadOnlyKeysAndPassNull(Script& s) {
  const FirstKey number =
      s.live() ? FirstKey{"nodelist.node.0.nodeid", Value::Integer(ValueType::kUInt32, 1), true}
               : FirstKey{"test.a", MakeValue(0, 0, 1), true};
  const FirstKey text = s.live() ? FirstKey{"totem.cluster_name", Value::String("cmapsim"), true}
                                 : FirstKey{"test.b", MakeValue(8, 0, 2), true};
  s.plan().keys = {number, text, {"test.a.b", MakeValue(4, 0, 3)}, {"test.c", MakeValue(9, 3, 4)}};
  s.Connect();
  s.TrackAll();
  s.Repeat(1, 10, [&] {
    const std::string& generated = s.AnyKey();
    const std::string& key = generated == "test.a"   ? number.key
                             : generated == "test.b" ? text.key
                                                     : generated;
    Step step = OnKey(s.Pick({Op::kSet, Op::kSet, Op::kDelete, Op::kDelete, Op::kInc, Op::kInc,
                              Op::kDec, Op::kGet}),
                      key);
    Value value = s.AnyValue(4);
    // 0: the value is NULL; 1 to 3: the key is NULL; from 6 on: call the shortcut.
    const uint32_t way = s.Below(12);
    if (step.op == Op::kSet && way != 0) step.value = std::move(value);
    if (step.op == Op::kGet && way != 0) step.buffer_size = 64;
    if (way >= 1 && way <= 3) step.key.reset();
    s.Add(way < 6 ? std::move(step) : ByShortcut(std::move(step)));
    s.Add(Get(key, 64));
  });
}

void ValuesServiceGone(Script& s) {
  s.Connect(0);
  s.Add(Set("test.a", Small(2)));
  s.Kill();
  bool again = false;
  s.Repeat(1, 6, [&] {
    if (s.OneIn(8) && !again) {
      s.Start();
      s.Connect(1);
      again = true;
    }
    const Op op = s.Pick({Op::kSet, Op::kGet, Op::kDelete, Op::kInc, Op::kDec});
    Step step = OnKey(op, s.AnyKey());
    if (s.OneIn(2) && again) step.connection = 1;
    if (op == Op::kSet) step.value = s.AnyValue(1);
    s.Add(ByShortcut(std::move(step)));
  });
}

// Adds the clauses of the first `count` types, such as "cmap_set.types.int8", to `more`.
Clauses ClausesOfEachType(std::string_view page, uint32_t count, Clauses more) {
  for (uint32_t i = 1; i <= count; ++i) {
    more.push_back(std::string(page) + ".types." +
                   std::string(ValueTypeName(static_cast<ValueType>(i))));
  }
  return more;
}

}  // namespace

void AddValueProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "values");
  add("round-trip",
      "cmap_get returns the stored type, length and bytes, and respects the buffer size",
      {id::cmap_set_returns, id::cmap_set_stores, id::cmap_set_handle, id::cmap_get_returns,
       id::cmap_get_value, id::cmap_get_no_value, id::cmap_get_type_null,
       id::cmap_get_length_checked, id::cmap_get_short_buffer, id::cmap_get_not_exist,
       id::cmap_get_handle, id::cmap_delete_returns, id::cmap_delete_deletes,
       id::cmap_delete_handle, id::cmap_inc_increases, id::cmap_dec_decreases,
       id::undocumented_outputs_after_error},
      &RoundTrip);
  add("each-type",
      "a value of each type is set and read back, and integers are also incremented and "
      "decremented",
      ClausesOfEachType(
          "cmap_set", kTypeCount,
          ClausesOfEachType("cmap_get", kTypeCount,
                            ClausesOfEachType("cmap_inc", kIntegerTypes,
                                              ClausesOfEachType("cmap_dec", kIntegerTypes, {})))),
      &UseEachValueType);
  add("again",
      "a key is overwritten with the same value, or with a value of a different type or length",
      {id::cmap_set_returns, id::cmap_get_value}, &SetSameKeyAgain);
  add("names",
      "the client uses key names of 0 to 300 characters, and names with invalid characters",
      {id::cmap_set_key_length, id::cmap_set_key_limits, id::cmap_set_key_characters,
       id::cmap_get_value, id::cmap_get_not_exist, id::cmap_delete_not_exist,
       id::cmap_inc_not_exist, id::cmap_dec_not_exist, id::undocumented_looked_up_name,
       id::undocumented_set_key_characters},
      &UseAnyKeyNames);
  add("lengths", "cmap_set is called with valid and invalid value lengths for each type",
      {id::cmap_set_returns, id::cmap_get_value, id::undocumented_set_value_length},
      &SetValuesOfAnyLength);
  add("large", "cmap_set is called with values that are too large for the map or the transport",
      {id::undocumented_set_value_length}, &SetOversizedValue);
  add("huge-buffer", "cmap_get is called with a buffer larger than 1 MiB", {id::cmap_get_returns},
      &HugeBuffer, false);
  add("counting",
      "cmap_inc and cmap_dec are applied to the minimum and maximum values of every type",
      {id::cmap_inc_returns, id::cmap_inc_handle, id::cmap_dec_returns, id::cmap_dec_handle,
       id::cmap_inc_increases, id::cmap_dec_decreases, id::cmap_inc_overflow, id::cmap_dec_overflow,
       id::cmap_inc_types, id::cmap_dec_types, id::undocumented_adjust_not_an_integer},
      &IncrementAndDecrementAtLimits);
  add("read-only",
      "the client tries to change read-only keys, and passes NULL as the key or the value",
      {id::cmap_set_read_only, id::cmap_delete_read_only, id::cmap_inc_read_only,
       id::cmap_dec_read_only, id::cmap_set_unspecified, id::cmap_get_unspecified,
       id::cmap_delete_unspecified, id::cmap_inc_unspecified, id::cmap_dec_unspecified},
      &ChangeReadOnlyKeysAndPassNull);
  add("service-gone", "the client reads and changes keys after the service was killed or restarted",
      {id::cmap_set_errors_CS_ERR_LIBRARY, id::cmap_get_errors_CS_ERR_LIBRARY,
       id::cmap_delete_errors_CS_ERR_LIBRARY, id::cmap_inc_errors_CS_ERR_LIBRARY,
       id::cmap_dec_errors_CS_ERR_LIBRARY},
      &ValuesServiceGone);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
