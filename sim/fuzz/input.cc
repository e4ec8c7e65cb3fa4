#include "sim/fuzz/input.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "sim/cmap/rules.h"
#include "sim/fairness/fair_faults.h"
#include "sim/fuzz/input_faults.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// The comments name the bytes that follow the first one.
enum class Action : uint8_t {
  kSet,         // key, a value of the key's first type
  kSetAnyType,  // key, type, value
  kNewKey,      // a given key, how to derive the name, a part of the name, type, value
  kDelete,      // key
  kRepeat,      // how often: the action before, with other values or at the next occurrences
  kOutage,      // length: the service dies, and comes back
  kPause,       // length: the service stops, and goes on
  kSignal,      // which
  kOfService,   // position in that list of faults, two for the occurrence, length
  kErrno,       // likewise
  kAtCall,      // likewise
  kSchedule,    // a chance or a task, two for the seed or the call
  kSetting,     // bits: the socket transport, an early begin, the seed
};
using enum Action;

// By the lower five bits of the first byte.
constexpr std::array<Action, 32> kActions = {
    kSet,       kSet,        kSet,        kSet,        kSet,    kSet,    kSet,      kSet,
    kSet,       kSetAnyType, kSetAnyType, kSetAnyType, kNewKey, kNewKey, kDelete,   kDelete,
    kDelete,    kDelete,     kRepeat,     kOutage,     kOutage, kPause,  kSignal,   kSignal,
    kOfService, kOfService,  kOfService,  kErrno,      kAtCall, kAtCall, kSchedule, kSetting};
// By its upper three bits.
constexpr std::array<Nanos, 8> kGaps = {
    0, 0, 100 * kMicrosecond, kMillisecond, 100 * kMillisecond, kSecond, 3 * kSecond, 10 * kSecond};
constexpr std::array<Nanos, 16> kLengthsMs = {1,      10,     100,    300,    500,  1000,
                                              1500,   2500,   3000,   4000,   6000, 9000,
                                              15'000, 25'000, 40'000, 130'000};
// A type's byte can ask for a string or a binary value of one of these sizes.
constexpr std::array<size_t, 6> kLongValues = {64, 255, 256, 1024, 4096, 16'383};

// Unless an input asks for an early begin, a client has this time to connect.
constexpr Nanos kUsualBegin = 100 * kMillisecond;
// Ten readings end libqb's busy wait for the last millisecond of a timer.
constexpr Nanos kReading = 100 * kMicrosecond;

// What the last action has added to the plan, for kRepeat.
enum class Added : uint8_t { kNothing, kSet, kFault };

class Decoding {
 public:
  Decoding(const FuzzTarget& target, const cmap::KeyTable& first_keys,
           std::span<const uint8_t> bytes, Plan& plan)
      : target_(target), first_keys_(first_keys), bytes_(bytes), plan_(plan) {}

  void Run() {
    for (size_t count = 0; count < kMostActions && !bytes_.empty(); ++count) {
      const uint8_t first = Byte();
      Take(kActions[first % kActions.size()], kGaps[first / kActions.size()]);
    }
    for (Step& step : plan_.steps) *step.after_ns += begins_early_ ? 0 : kUsualBegin;
    // Over sockets, libqb gives the client a descriptor that does not show the service's death.
    if (has_death_) plan_.transport = Transport::kShm;
  }

 private:
  void Take(Action action, Nanos gap_ns) {
    const bool has_time = action <= kSignal && action != kRepeat;
    if (has_time) now_ns_ += gap_ns;
    const Added before = std::exchange(added_, Added::kNothing);
    switch (action) {
      case kSet:
      case kSetAnyType:
      case kDelete:
        return ChangeKey(action);
      case kNewKey:
        return AddKey();
      case kRepeat:
        return Repeat(before, std::min(gap_ns, kSecond));
      case kOutage:
        return Interrupt(ServiceAction::kKill, ServiceAction::kStart, CMAPSIM_ERRORS);
      case kPause:
        return Interrupt(ServiceAction::kStop, ServiceAction::kContinue, CMAPSIM_DELAYS);
      case kSignal:
        return SendSignal();
      case kOfService:
        return AddFault(listed::kOfService);
      case kErrno:
        return AddFault(listed::kErrnos);
      case kAtCall:
        return AddFault(listed::kAtCalls);
      case kSchedule:
        return ChangeSchedule();
      case kSetting:
        return ChangeSetting();
    }
  }

  // Bytes ----------------------------------------------------------------------------------------

  std::string Bytes(size_t size) {
    const size_t there = std::min(size, bytes_.size());
    std::string taken(bytes_.begin(), bytes_.begin() + static_cast<ptrdiff_t>(there));
    bytes_ = bytes_.subspan(there);
    taken.resize(size);
    return taken;
  }
  uint8_t Byte() { return static_cast<uint8_t>(Bytes(1)[0]); }
  unsigned TwoBytes() {
    const unsigned low = Byte();
    return low | unsigned{Byte()} << 8;
  }
  size_t KeyChoice() { return target_.keys.size() <= kMostKeysOfAByte ? Byte() : TwoBytes(); }
  Nanos Length() { return kLengthsMs[Byte() % kLengthsMs.size()] * kMillisecond; }
  // Also takes the byte that ends the text.
  std::string TextWhile(bool (*belongs)(uint8_t), size_t most) {
    const auto some = bytes_.first(std::min(most, bytes_.size()));
    std::string text =
        Bytes(static_cast<size_t>(std::ranges::find_if_not(some, belongs) - some.begin()));
    Byte();
    return text;
  }

  // Keys -----------------------------------------------------------------------------------------

  Value ValueOf(ValueType type) {
    if (type == ValueType::kBinary) return {type, Bytes(Byte() % 64)};
    if (type != ValueType::kString) return {type, Bytes(FixedValueSize(type))};
    // If only a zero ended a string, most random strings would take the rest of the input.
    return {type, TextWhile([](uint8_t byte) { return byte >= 8; }, kLongValues.back())};
  }

  Value AnyValue() {
    constexpr size_t kTypes = 12;
    constexpr size_t kFirstLong = 256 / kTypes + 1 - kLongValues.size();
    const size_t choice = Byte();
    Value value = ValueOf(static_cast<ValueType>(1 + choice % kTypes));
    if (FixedValueSize(value.type) == 0 && choice / kTypes >= kFirstLong)
      value.bytes.resize(kLongValues[choice / kTypes - kFirstLong], 'x');
    return value;
  }

  void ChangeKey(Action action) {
    const size_t choice = KeyChoice();
    const size_t given = target_.keys.size();
    if (given + new_keys_.size() == 0) return;
    const size_t index = choice % (given + new_keys_.size());
    const FirstKey& key = index < given ? target_.keys[index] : new_keys_[index - given];
    if (action == kDelete) return AddChange(key.key, std::nullopt);
    AddChange(key.key, action == kSet ? ValueOf(key.value.type) : AnyValue());
  }

  // The name is a given one with another part, so that the client's trackers see it: app.node.1.id
  // gives app.node.1.x, app.node.x, app.node.x.id or app.node.1.idx.
  std::string NewName() {
    const size_t choice = KeyChoice();
    const std::string like =
        target_.keys.empty() ? "fuzz.a" : target_.keys[choice % target_.keys.size()].key;
    const unsigned how = Byte();
    const auto has_that_name = [](uint8_t byte) {
      return cmap::IsKeyName(std::string(cmap::kMinKeyName, static_cast<char>(byte)));
    };
    std::string part = TextWhile(has_that_name, cmap::kMaxKeyName);
    if (part.empty()) part = std::to_string(new_keys_.size());
    size_t dot = like.rfind('.');
    for (unsigned further = how % 4; further > 1 && dot != like.find('.'); --further)
      dot = like.rfind('.', dot - 1);
    const size_t begin = dot == like.npos || (how & 0x1c) == 0x1c ? like.size() : dot + 1;
    const std::string rest =
        (how & 0x20) != 0 ? like.substr(std::min(like.find('.', begin), like.size())) : "";
    std::string name = like.substr(0, begin) + part + rest;
    if (how >= 0xe0 || name.size() > cmap::kMaxKeyName) name.resize(cmap::kMaxKeyName, 'x');
    return name;
  }

  void AddKey() {
    FirstKey key = {.key = NewName(), .value = AnyValue()};
    // A client may rely on the keys of corosync that it has not listed.
    const bool exists =
        MapOfKey(key.key) != kIcmap ||
        std::ranges::count(first_keys_.entries(), key.key, &cmap::KeyTable::Entry::key) > 0;
    if (exists || new_keys_.size() == kMostNewKeys) return;
    AddChange(key.key, key.value);
    new_keys_.push_back(std::move(key));
  }

  void AddChange(const std::string& key, std::optional<Value> value) {
    if (plan_.steps.size() == kMostSteps) return;
    Step& step = AddStep(value ? Op::kSet : Op::kDelete, now_ns_);
    step.by = Actor::kService;
    step.key = key;
    step.map = MapOfKey(key);
    if (value) added_ = Added::kSet;
    step.value = std::move(value);
  }

  // Each value differs from the one before, because corosync announces only changes.
  void Repeat(Added what, Nanos gap_ns) {
    const unsigned times = 2U << (Byte() % 7);
    if (what == Added::kFault) {
      constexpr unsigned kMostInARow = 16;
      for (unsigned i = 1; i < std::min(times, kMostInARow) && plan_.faults.size() < kMostFaults;
           ++i)
        ++plan_.faults.emplace_back(Fault(plan_.faults.back())).nth;
    }
    for (unsigned i = 1; what == Added::kSet && i < times; ++i) {
      Step step = plan_.steps.back();
      std::string& bytes = step.value->bytes;
      if (bytes.empty()) bytes = "a";
      const bool is_text = step.value->type == ValueType::kString;
      char& changed = is_text ? bytes.back() : bytes.front();
      changed = static_cast<char>(is_text && changed == '\xff' ? 'a' : changed + 1);
      now_ns_ += gap_ns;
      AddChange(*step.key, std::move(step.value));
    }
  }

  // Faults ---------------------------------------------------------------------------------------

  Step& AddStep(Op op, Nanos at_ns) {
    Step& step = plan_.steps.emplace_back();
    step.op = op;
    step.after_ns = at_ns;
    return step;
  }

  void Interrupt(ServiceAction begin, ServiceAction end, cmapsim_fault_kind kind) {
    // Mostly, the time of the next action counts from the end.
    const bool overlaps = !bytes_.empty() && bytes_.front() >= 0xc0;
    const Nanos length_ns = Length();
    if ((target_.faults & kind) == 0 || plan_.steps.size() + 2 > kMostSteps) return;
    AddStep(Op::kService, now_ns_).action = begin;
    AddStep(Op::kService, now_ns_ + length_ns).action = end;
    has_death_ = has_death_ || begin == ServiceAction::kKill;
    if (!overlaps) now_ns_ += length_ns;
  }

  void SendSignal() {
    const int signal = Byte() % 4 == 3 ? kRestartingSignal : kInterruptingSignal;
    if ((target_.faults & CMAPSIM_SIGNALS) != 0 && plan_.steps.size() < kMostSteps)
      AddStep(Op::kSignal, now_ns_).signal = signal;
  }

  void AddFault(std::span<const Fault> list) {
    constexpr std::array<unsigned, 4> kOccurrences = {2, 8, 32, 1024};  // early ones are likelier
    Fault fault = list[Byte() % list.size()];
    const unsigned when = TwoBytes();
    fault.nth = 1 + when % kOccurrences[when >> 14];
    const Nanos length_ns = Length();
    const FaultRow& row = RowOf(fault.kind);
    if (row.Takes(FaultField::kDelay)) fault.delay_ns = length_ns;
    const auto kind = static_cast<unsigned>(GroupOf(row));
    if ((target_.faults & kind) == 0 || plan_.faults.size() == kMostFaults) return;
    plan_.faults.push_back(fault);
    has_death_ = has_death_ || row.meaning == FaultMeaning::kRestarts;
    added_ = Added::kFault;
  }

  void ChangeSchedule() {
    const unsigned how = Byte();
    const unsigned number = TwoBytes();
    if (how % 2 == 0) {
      plan_.schedule.one_in = 2 << (how / 2 % 5);
      plan_.seed = number;
    } else {
      plan_.schedule.switches.push_back({1 + number % 1024, static_cast<int32_t>(how / 2 % 4)});
    }
  }

  void ChangeSetting() {
    const unsigned bits = Byte();
    plan_.transport = (bits & 1) != 0 ? Transport::kSocket : Transport::kShm;
    begins_early_ = (bits & 2) != 0;
    plan_.seed = bits >> 2;
  }

  const FuzzTarget& target_;
  const cmap::KeyTable& first_keys_;
  std::span<const uint8_t> bytes_;  // the rest
  Plan& plan_;
  std::vector<FirstKey> new_keys_;
  Nanos now_ns_ = 0;
  Added added_ = Added::kNothing;
  bool begins_early_ = false;
  bool has_death_ = false;
};

cmap::KeyTable FirstKeysWith(const std::vector<FirstKey>& keys) {
  Plan plan;
  plan.added_keys = keys;
  return cmap::FirstKeysOf(plan);
}

}  // namespace

InputDecoder::InputDecoder(const FuzzTarget& target)
    : target_(target), first_keys_(FirstKeysWith(target.keys)) {}

void InputDecoder::Decode(std::span<const uint8_t> bytes, Plan& plan) const {
  plan.seed = 0;
  plan.transport = Transport::kShm;
  plan.faults.clear();
  plan.steps.clear();
  plan.schedule = {};
  plan.clock_reading_ns = kReading;
  Decoding(target_, first_keys_, bytes, plan).Run();
  NumberSteps(plan);
}

}  // namespace fuzz
}  // namespace cmapsim
