// Calls each function with each of its parameters at each boundary: NULL, the least and the
// greatest value, names and values as long as can be, and one byte more. The table of operations
// (operations.h) names the functions. So no boundary depends on chance.

#include <limits>
#include <string_view>

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

constexpr int32_t kOtherConnection = 5;  // the slot of a connection that only one call needs
constexpr uint32_t kBuffer = 20'000;
constexpr std::string_view kSteady = "stats.srp.commit_token_lost";  // stays 0 on one node
constexpr size_t kLengths[] = {0, 1, 2, 3, 254, 255, 256, 257, 1000};

// Returns `size` bytes that tell whether some are lost, repeated or in another order.
std::string Letters(size_t size) {
  constexpr std::string_view kLetters =
      "nopqrstuvwxyzabcdefghijklmNOPQRSTUVWXYZABCDEFGHIJKLM9876543210_-";
  std::string text(size, '\0');
  for (size_t i = 0; i < size; ++i) {
    text[i] = kLetters[(i + i / kLetters.size()) % kLetters.size()];
  }
  return text;
}

// The same with all bytes, also NUL.
std::string Bytes(size_t size) {
  std::string bytes(size, '\0');
  for (size_t i = 0; i < size; ++i) bytes[i] = static_cast<char>(i + i / 256);
  return bytes;
}

// --- Values

template <typename T>
Value ValueOfNumber(ValueType type, T number) {
  return {type, std::string(reinterpret_cast<const char*>(&number), sizeof(number))};
}

template <typename T>
std::vector<Value> LimitsOf(ValueType type) {
  using Limits = std::numeric_limits<T>;
  std::vector<Value> values;
  for (const T number : {Limits::lowest(), Limits::max(), T{0}, T{1}, static_cast<T>(-1)}) {
    values.push_back(ValueOfNumber(type, number));
  }
  if constexpr (!Limits::is_integer) {
    for (const T number : {-T{0}, Limits::infinity(), -Limits::infinity(), Limits::quiet_NaN(),
                           Limits::min(), Limits::denorm_min()}) {
      values.push_back(ValueOfNumber(type, number));
    }
  }
  return values;
}

// The map keeps a string with its NUL.
std::vector<Value> BoundaryTexts(ValueType type) {
  const size_t longest = kLongestValue - (type == ValueType::kString ? 1 : 0);
  std::vector<Value> values;
  for (const size_t size : {size_t{0}, size_t{1}, longest - 1, longest, longest + 1}) {
    values.push_back({type, type == ValueType::kString ? Letters(size) : Bytes(size)});
  }
  return values;
}

std::vector<Value> BoundariesOf(ValueType type) {
  switch (type) {
    case ValueType::kInt8:
      return LimitsOf<int8_t>(type);
    case ValueType::kUInt8:
      return LimitsOf<uint8_t>(type);
    case ValueType::kInt16:
      return LimitsOf<int16_t>(type);
    case ValueType::kUInt16:
      return LimitsOf<uint16_t>(type);
    case ValueType::kInt32:
      return LimitsOf<int32_t>(type);
    case ValueType::kUInt32:
      return LimitsOf<uint32_t>(type);
    case ValueType::kInt64:
      return LimitsOf<int64_t>(type);
    case ValueType::kUInt64:
      return LimitsOf<uint64_t>(type);
    case ValueType::kFloat:
      return LimitsOf<float>(type);
    case ValueType::kDouble:
      return LimitsOf<double>(type);
    case ValueType::kString:
    case ValueType::kBinary:
      return BoundaryTexts(type);
    case ValueType::kUnset:
      break;
  }
  return {};
}

Value UsualValueOf(ValueType type) {
  const size_t size = FixedValueSize(type);
  return {type, Letters(size == 0 ? 3 : size)};
}

// Sets the value, sets it again, and then ones that differ only in the last byte and only in the
// first. The second call changes nothing. Reads each value by cmap_get and by the function for its
// type.
void SetAndGet(Script& s, Op op, const Value& value) {
  const std::string key = "test.v";
  std::vector<Value> values = {value, value};
  if (!value.bytes.empty()) {
    values.push_back(value);
    values.back().bytes.back() ^= 1;
    values.push_back(value);
    values.back().bytes.back() ^= 1;
    values.back().bytes.front() ^= 2;
  }
  for (Value& one : values) {
    const ValueType type = one.type;
    Step set = Set(key, std::move(one));
    set.op = op;
    s.Add(std::move(set));
    s.Add(Get(key, kBuffer));
    if (type != ValueType::kBinary) s.Add(GetTyped(type, key));
  }
  s.Add(Dispatch(kDispatchAll));
}

// Sets values whose bytes are the same, and only the type or the length is another.
void SetSimilarValues(Script& s) {
  const auto set = [&s](ValueType type, size_t size) {
    s.Add(Set("test.alike", {type, Letters(size)}));
    s.Add(Get("test.alike", kBuffer));
  };
  for (const size_t size : {1, 2, 4, 8}) {
    for (uint32_t i = 0; i < kTypeCount; ++i) {
      const size_t fixed = FixedValueSize(TypeOf(i));
      if (fixed == 0 || fixed == size) set(TypeOf(i), size);
    }
  }
  for (const ValueType type : {ValueType::kString, ValueType::kBinary}) {
    for (const size_t size : {1, 2, 4, 2}) set(type, size);
  }
  s.Add(Dispatch(kDispatchAll));
}

void SetBoundaryValues(Script& s) {
  const uint32_t first = s.Below(kTypeCount);
  s.Connect();
  s.TrackAll();
  for (uint32_t i = 0; i < kTypeCount; ++i) {
    const ValueType type = TypeOf(i + first);
    for (const Value& value : BoundariesOf(type)) {
      SetAndGet(s, Op::kSet, value);
      if (type != ValueType::kBinary) SetAndGet(s, TypedOp(Page::kSet, type), value);
    }
  }
  SetSimilarValues(s);
}

// --- Each parameter of each function

bool TakesKey(Op op) {
  const OpEffect effect = EffectOf(op);
  return ChangesKey(op) || effect == OpEffect::kReads || effect == OpEffect::kTracks ||
         op == Op::kIterInit;
}

class Calls {
 public:
  Calls(Script& script, int32_t map)
      : script_(script), map_(map), key_(map == kIcmap ? "test.a" : kSteady) {
    script_.Add(InitializeMap(map));
    script_.Track(map == kIcmap ? "test." : "stats.none.", kTrackAll | kTrackPrefix);
  }

  void Write() {
    // The count is fixed, so that a new operation does not change the cases of a seed.
    constexpr size_t count = static_cast<size_t>(Op::kOpenFiles) + 1;
    const size_t first = script_.Below(count);
    for (size_t i = 0; i < count; ++i) {
      const auto op = static_cast<Op>((i + first) % count);
      if (IsLibraryCall(op)) WriteFunction(op);
    }
  }

 private:
  void WriteFunction(Op op) {
    if (op != Op::kFinalize) Write(UsualStep(op), key_);
    for (const uint64_t handle : {uint64_t{0}, uint64_t{1}, uint64_t{1} << 32, UINT64_MAX}) {
      if (UsesConnection(op)) script_.Add(WithHandle(UsualStep(op), handle));
      Step step = UsualStep(op);
      if (EffectOf(op) == OpEffect::kUntracks) step.raw_track = handle;
      if (op == Op::kIterNext || op == Op::kIterFinalize) step.raw_iterator = handle;
      if (step.raw_track || step.raw_iterator) script_.Add(std::move(step));
    }
    if (TakesKey(op)) WriteKeys(op);
    if (op == Op::kSet || op == Op::kSetString) {
      Step step = UsualStep(op);
      step.value.reset();
      Write(std::move(step), key_);
    }
    if (op == Op::kTrackAdd) WriteMasks();
    if (op == Op::kInitializeMap) WriteMaps();
    if (op == Op::kContextSet) WriteContexts();
    WriteNulls(op);
  }

  void WriteKeys(Op op) {
    Step step = UsualStep(op);
    step.key.reset();
    Write(std::move(step), "");
    for (const size_t length : kLengths) {
      const std::string key = Letters(length);
      Step named = UsualStep(op);
      named.key = key;
      Write(std::move(named), key);
    }
  }

  void WriteMasks() {
    std::vector<int32_t> masks = {16, -1, INT32_MIN, INT32_MAX};
    for (int32_t mask = 0; mask < 16; ++mask) masks.push_back(mask);
    for (const int32_t mask : masks) {
      for (const char* key : {"test.t", "test.", ""}) {
        Write(TrackAdd(script_.trackers(), key, mask), key);
      }
      Step everything = On(Op::kTrackAdd, 0);
      everything.tracker = script_.trackers();
      everything.track = mask;
      Write(std::move(everything), "");
    }
  }

  void WriteMaps() {
    for (const int32_t map : {0, 1, 2, 3, 255, 256, -1, INT32_MIN, INT32_MAX}) {
      script_.Add(InitializeMap(map, kOtherConnection));
      script_.Add(Get(std::string(key_), kBuffer, kOtherConnection));
      script_.Add(Finalize(kOtherConnection));
    }
  }

  void WriteContexts() {
    for (const uint64_t context : {uint64_t{0}, uint64_t{1}, uint64_t{1} << 63, UINT64_MAX}) {
      script_.Add(ContextSet(context));
      script_.Add(ContextGet());
    }
  }

  // Passes NULL for each output that may be NULL, and for all of them. Genuine libraries crash if
  // others are NULL.
  void WriteNulls(Op op) {
    const bool length = op == Op::kGet || op == Op::kIterNext;
    for (uint32_t nulls = 1; length && nulls < 8; ++nulls) {
      Step step = UsualStep(op);
      step.null_type = (nulls & 1) != 0;
      step.null_value_len = (nulls & 2) != 0;
      if ((nulls & 4) != 0) step.buffer_size.reset();
      Write(std::move(step), key_);
    }
    const bool checked = op == Op::kIterInit || op == Op::kIterNext || op == Op::kTrackAdd;
    if (checked) {
      Step step = UsualStep(op);
      step.null_output = true;
      script_.Add(std::move(step));
    }
    if (op == Op::kTrackAdd) {
      Step step = UsualStep(op);
      step.null_notify = true;
      Write(std::move(step), key_);
    }
  }

  [[nodiscard]] Step UsualStep(Op op) const {
    Step step = On(op, 0);
    if (TakesKey(op)) step.key = key_;
    if (EffectOf(op) == OpEffect::kSets) step.value = UsualValueOf(ValueTypeOf(op));
    if (op == Op::kGet) step.buffer_size = kBuffer;
    if (op == Op::kDispatch) step.mode = kDispatchAll;
    if (op == Op::kTrackAdd) step.track = kTrackModify;
    if (EffectOf(op) == OpEffect::kTracks || EffectOf(op) == OpEffect::kUntracks)
      step.tracker = script_.trackers();
    if (MakesConnection(op)) step.connection = kOtherConnection;
    return step;
  }

  static ValueType ValueTypeOf(Op op) {
    const ValueType type = RowOf(op).type;
    return type == ValueType::kUnset ? ValueType::kUInt8 : type;
  }

  // Adds the call with what it needs before, and what shows its effect afterwards. `name`: its key,
  // or empty.
  void Write(Step step, std::string_view name) {
    const std::string key(name);
    const Op op = step.op;
    const bool held = key.size() >= 3 && key.size() <= 255 && map_ == kIcmap;
    switch (EffectOf(op)) {
      case OpEffect::kSets:
      case OpEffect::kDeletes:
      case OpEffect::kCounts:
      case OpEffect::kReads:
        if (held) script_.Add(ByAlternatingClient(Set(key, UsualValueOf(ValueTypeOf(op)))));
        script_.Add(std::move(step));
        if (!key.empty()) script_.Add(Get(key, kBuffer));
        if (held) script_.Add(Dispatch(kDispatchAll));
        return;
      case OpEffect::kTracks:
        return WriteTracked(std::move(step), key.empty());
      case OpEffect::kUntracks:
        script_.Add(TrackAdd(step.tracker, std::string(key_), kTrackModify));
        script_.Add(std::move(step));
        return;
      case OpEffect::kIterates:
        if (op != Op::kIterInit) script_.Add(IterInit(0, std::string(key_)));
        if (held) script_.Add(ByAlternatingClient(Set(key, UsualValueOf(ValueType::kInt16))));
        script_.Add(std::move(step));
        if (op == Op::kIterFinalize) return;
        for (int i = 0; i < 2; ++i) script_.Add(IterNext(0));
        script_.Add(IterFinalize(0));
        return;
      case OpEffect::kConnects:
        script_.Add(std::move(step));
        script_.Add(Finalize(kOtherConnection));
        return;
      default:
        script_.Add(std::move(step));
    }
  }

  void WriteTracked(Step step, bool all) {
    const int32_t tracker = step.tracker;
    constexpr int32_t kComeAndGo = kTrackAdd | kTrackDelete | kTrackPrefix;
    const bool told = map_ == kStatsMap && all && (step.track & kComeAndGo) == kComeAndGo;
    script_.Add(std::move(step));
    if (map_ == kIcmap) {
      script_.Add(ByAlternatingClient(Set("test.t", UsualValueOf(ValueType::kInt32))));
      script_.Add(ByAlternatingClient(Set("test.t", UsualValueOf(ValueType::kString))));
      script_.Add(ByAlternatingClient(Set("test.t.s", UsualValueOf(ValueType::kUInt16))));
      script_.Add(ByAlternatingClient(Delete("test.t")));
      script_.Add(ByAlternatingClient(Delete("test.t.s")));
      script_.Add(Dispatch(kDispatchAll));
    }
    if (told) {
      // Open and close a connection, so that its statistics are added and deleted.
      script_.Add(Initialize(kOtherConnection));
      script_.Add(Finalize(kOtherConnection));
      script_.Add(Dispatch(kDispatchAll));
    }
    script_.Add(TrackDelete(tracker));
  }

  // Another client and the task itself make the changes in turn.
  [[nodiscard]] Step ByAlternatingClient(Step step) {
    return ByPeerIf(++changes_ % 2 != 0, std::move(step));
  }

  Script& script_;
  const int32_t map_;
  const std::string_view key_;
  uint32_t changes_ = 0;
};

template <int32_t kMap>
void PassBoundaryArguments(Script& s) {
  Calls(s, kMap).Write();
  s.Add(Finalize());
}

}  // namespace

void AddBoundaryProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "boundaries");
  add("values", "the boundary values of each type are set with cmap_set and with the typed setter",
      {id::cmap_set_returns, id::cmap_get_value}, &SetBoundaryValues)
      .table = 2;
  add("configuration", "each function is called with the boundary values of its parameters",
      {id::cmap_get_returns}, &PassBoundaryArguments<kIcmap>)
      .table = 2;
  add("statistics",
      "each function is called on the statistics map with the boundary values of its parameters",
      {id::cmap_get_returns, id::undocumented_track_add_stats_bits,
       id::undocumented_track_add_stats_prefix},
      &PassBoundaryArguments<kStatsMap>)
      .table = 2;
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
