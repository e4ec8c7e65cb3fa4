#include "testing/fuzz/inputs/input.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "sim/plan/fairness/fair_faults.h"
#include "sim/service/cmap/rules.h"
#include "testing/fuzz/inputs/cluster_keys.h"
#include "testing/fuzz/inputs/input_faults.h"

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
  // Format 1 does not have these.
  kCopy,
  kReload,
  kAllocation,  // two for the occurrence
  kCluster,     // from format 3 on: see cluster_actions.h
};
using enum Action;

// The lower five bits of an action's first byte are the index into these tables, one per format.
constexpr std::array<Action, 32> kFormat1Actions = {
    kSet,       kSet,        kSet,        kSet,        kSet,    kSet,    kSet,      kSet,
    kSet,       kSetAnyType, kSetAnyType, kSetAnyType, kNewKey, kNewKey, kDelete,   kDelete,
    kDelete,    kDelete,     kRepeat,     kOutage,     kOutage, kPause,  kSignal,   kSignal,
    kOfService, kOfService,  kOfService,  kErrno,      kAtCall, kAtCall, kSchedule, kSetting};
constexpr std::array<Action, 32> kFormat2Actions = {
    kSet,        kSet,    kSet,    kSet,    kSet,        kSet,        kSet,       kSetAnyType,
    kSetAnyType, kNewKey, kNewKey, kDelete, kDelete,     kCopy,       kCopy,      kReload,
    kRepeat,     kRepeat, kOutage, kOutage, kPause,      kSignal,     kOfService, kOfService,
    kOfService,  kErrno,  kAtCall, kAtCall, kAllocation, kAllocation, kSchedule,  kSetting};
constexpr std::array<Action, 32> kFormat3Actions = [] {
  std::array actions = kFormat2Actions;
  actions[6] = kCluster;
  return actions;
}();
constexpr std::array kVerbs = {kSet, kSetAnyType, kNewKey, kDelete, kCopy, kReload};  // by KeyVerb
// The upper three bits of the first byte choose the time since the previous action.
constexpr std::array<Nanos, 8> kFormat1Gaps = {
    0, 0, 100 * kMicrosecond, kMillisecond, 100 * kMillisecond, kSecond, 3 * kSecond, 10 * kSecond};
constexpr std::array<Nanos, 8> kFormat2Gaps = {
    kBeforeStart, kBeforeStart,       0,       100 * kMicrosecond,
    kMillisecond, 100 * kMillisecond, kSecond, 10 * kSecond};
constexpr std::array<Nanos, 16> kLengthsMs = {1,      10,     100,    300,    500,  1000,
                                              1500,   2500,   3000,   4000,   6000, 9000,
                                              15'000, 25'000, 40'000, 130'000};
// A type's byte can ask for a string or a binary value of one of these sizes.
constexpr std::array<size_t, 6> kLongValues = {64, 255, 256, 1024, 4096, 16'383};

// Unless an input asks for an early begin, a client has this time to connect.
constexpr Nanos kUsualBegin = 100 * kMillisecond;
// The time that one reading of the clock takes. libqb waits busily for the last millisecond of a
// timer, and ten readings end that wait.
constexpr Nanos kReading = 100 * kMicrosecond;

constexpr unsigned kValueTypes = 12;

// The first byte of an action from format 2 on, with the longest gap that is not above `gap_ns`.
char FirstByteOf(Action action, Nanos gap_ns) {
  const auto gap = std::ranges::upper_bound(kFormat2Gaps, gap_ns) - kFormat2Gaps.begin() - 1;
  const auto kind = std::ranges::find(kFormat3Actions, action) - kFormat3Actions.begin();
  return static_cast<char>(gap * std::ssize(kFormat3Actions) + kind);
}

// The bytes that follow the first one in an action on a key: see key_actions.h.
std::string OperandsOfKeyAction(std::string_view key, unsigned choice, unsigned form,
                                std::string_view operand) {
  operand = operand.substr(0, kLongestOperand);
  return Value::Integer(ValueType::kUInt32, HashOfKey(key)).bytes +
         std::string{static_cast<char>(choice), static_cast<char>(form),
                     static_cast<char>(operand.size())}
             .append(operand);
}

unsigned ChoiceOfType(ValueType type) { return static_cast<unsigned>(type) - 1; }

// The user's keys decide the nodes, and the local one if they name it.
ClusterShape WithoutFixedParts(ClusterShape shape, const Plan& given) {
  const auto names = [&given](std::string_view prefix) {
    const auto matches = [prefix](std::string_view key) { return key.starts_with(prefix); };
    return given.keys || std::ranges::any_of(given.added_keys, matches, &FirstKey::key) ||
           std::ranges::any_of(given.removed_keys, matches);
  };
  const bool has_local_node =
      names("nodelist.local_node_pos") || names("runtime.votequorum.") || names("runtime.members.");
  if (has_local_node) shape.local_place.reset();
  if (has_local_node || names("nodelist.") || names("quorum.two_node") ||
      names("quorum.expected_votes") || names("quorum.device.") || names("stats.knet."))
    shape.nodes = 0;
  return shape;
}

// What the last action has added to the plan, for kRepeat.
enum class Added : uint8_t { kNothing, kSet, kFault, kKeyAction, kClusterAction };

class Decoding {
 public:
  Decoding(const FuzzTarget& target, const KeyValues& first_values, const HashedKeys& hashed,
           const InputHeader& header, std::span<const uint8_t> bytes, Plan& plan)
      : target_(target),
        first_values_(first_values),
        hashed_(hashed),
        format_(header.format),
        faults_(header.faults & target.faults),
        bytes_(bytes),
        plan_(plan) {}

  InputExtras Run() {
    while (DecodeNextAction()) continue;
    if (cluster_size_ > 0) {
      key_actions_.push_back({.verb = KeyVerb::kAddNodes, .choice = cluster_size_, .operand = {}});
    }
    if (!key_actions_.empty() || shape_) {
      std::ranges::stable_sort(key_actions_, {}, &KeyAction::at_ns);
      KeyChanges changes(first_values_, plan_);
      if (shape_) changes.StartIn(*shape_);
      hashed_.Apply(key_actions_, changes);
      if (shape_ && shape_->nodes > 0) changes.MakeInitialNodesMembers();
      extras_.first_keys = std::move(changes.changed_first());
    }
    const Nanos begin_ns = target_.begin_ns + (begins_early_ ? 0 : kUsualBegin);
    for (Step& step : plan_.steps)
      step.after_ns = step.after_ns == kBeforeStart ? 0 : *step.after_ns + begin_ns;
    for (ClusterAction& action : extras_.cluster_actions)
      action.at_ns = action.at_ns == kBeforeStart ? 0 : action.at_ns + begin_ns;
    // Use shm if the service dies, because over sockets the client's descriptor does not show it.
    if (has_death_) plan_.transport = Transport::kShm;
    return std::move(extras_);
  }

  std::vector<ActionPlace> Places(size_t most) {
    only_places_ = true;
    std::vector<ActionPlace> places;
    while (places.size() < most && DecodeNextAction()) places.push_back(place_);
    return places;
  }

  std::string Translate() {
    only_places_ = translates_ = true;
    const std::string all(bytes_.begin(), bytes_.end());
    std::string translated;
    while (DecodeNextAction()) {
      const bool is_replaced = format_ == InputFormat::kFormat1 && action_ <= kDelete;
      std::string rest = all.substr(place_.begin + 1, place_.end - place_.begin - 1);
      rest.resize(place_.end - place_.begin - 1);
      if (is_replaced) rest = std::exchange(translated_operands_, {});
      // A reserved verb would get a meaning. This one has no effect either, and also ends a repeat.
      if (action_ == kCluster && !place_.verb) rest[0] = kReservedVerbByte;
      if (!is_replaced || !rest.empty()) translated += FirstByteOf(action_, gap_ns_) + rest;
    }
    return translated;
  }

 private:
  bool DecodeNextAction() {
    if (actions_++ == kMostActions || bytes_.empty()) return false;
    place_ = {.begin = place_.end, .end = place_.end};
    const uint8_t first = TakeByte();
    const size_t kind = first % kFormat1Actions.size();
    const size_t gap = first / kFormat1Actions.size();
    const bool is_format_1 = format_ == InputFormat::kFormat1;
    action_ = (is_format_1                        ? kFormat1Actions
               : format_ == InputFormat::kFormat2 ? kFormat2Actions
                                                  : kFormat3Actions)[kind];
    gap_ns_ = (is_format_1 ? kFormat1Gaps : kFormat2Gaps)[gap];
    if (const auto* verb = std::ranges::find(kVerbs, action_);
        !is_format_1 && verb != kVerbs.end()) {
      DecodeKeyAction(static_cast<KeyVerb>(verb - kVerbs.begin()), gap_ns_);
    } else if (action_ == kCluster) {
      DecodeClusterAction();
    } else {
      DecodeAction(action_, std::max<Nanos>(gap_ns_, 0));
    }
    return true;
  }

  void DecodeKeyAction(KeyVerb verb, Nanos gap_ns) {
    KeyAction& action = key_actions_.emplace_back();
    action.verb = verb;
    if (gap_ns != kBeforeStart) now_ns_ += gap_ns;
    action.at_ns = gap_ns == kBeforeStart ? kBeforeStart : now_ns_;
    added_ = Added::kKeyAction;
    if (verb == KeyVerb::kReload) return;
    action.hash = cmap::NumberOf(TakeBytes(sizeof action.hash));
    action.choice = TakeByte();
    action.form = TakeByte();
    action.operand = TakeValueOfType(ValueType::kBinary).bytes;
    place_.key = &hashed_.Find(action.hash);
  }

  void DecodeClusterAction() {
    added_ = Added::kNothing;
    const ClusterVerbRow* const row = RowOfVerbByte(TakeByte(), format_);
    place_.is_reserved = row == nullptr || !row->AppliesTo(target_.services);
    if (row == nullptr) return void(TakeValueOfType(ValueType::kBinary));
    ClusterAction action = {
        .verb = row->verb, .node = TakeByte(), .group = TakeByte(), .choice = TakeByte()};
    MessageEdit edit;
    if (row->edits) edit = {TakeByte(), static_cast<uint16_t>(TakeTwoBytes())};
    place_.fields = place_.end - place_.begin - 2;
    if (row->edits) edit.bytes = TakeValueOfType(ValueType::kBinary).bytes;
    place_.verb = row->verb;
    if (place_.is_reserved || only_places_) return;

    if (row->verb == ClusterVerb::kShape) {
      if (!shape_) shape_ = WithoutFixedParts(ShapeOf(action), target_.first);
      return;
    }
    if (row->verb == ClusterVerb::kResize)
      edit.size = (action.node | action.group << 8 | size_t{action.choice} << 16) % kResizeLimit;
    std::vector<ClusterAction>& all = extras_.cluster_actions;
    if (row->verb == ClusterVerb::kEdit || row->verb == ClusterVerb::kResize) {
      if (last_message_) all[*last_message_].edits.push_back(std::move(edit));
      return;
    }
    if (row->edits) action.edits.push_back(std::move(edit));
    const bool is_message = row->fault_kind == CMAPSIM_MESSAGES;
    now_ns_ += std::max<Nanos>(gap_ns_, 0);
    action.at_ns = gap_ns_ == kBeforeStart && !is_message ? kBeforeStart : now_ns_;
    if (row->fault_kind != 0 && (faults_ & row->fault_kind) == 0) return;
    if (row->needs_other_node && cluster_size_ == 0)
      cluster_size_ = static_cast<uint8_t>(ClusterSizeFor(action));
    has_death_ = has_death_ || row->verb == ClusterVerb::kShutdown;
    if (is_message) last_message_ = all.size();
    all.push_back(std::move(action));
    added_ = Added::kClusterAction;
  }

  void DecodeAction(Action action, Nanos gap_ns) {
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
        return RepeatLastAction(before, std::min(gap_ns, kSecond));
      case kOutage:
        return InterruptService(ServiceAction::kKill, ServiceAction::kStart, CMAPSIM_ERRORS);
      case kPause:
        return InterruptService(ServiceAction::kStop, ServiceAction::kContinue, CMAPSIM_DELAYS);
      case kSignal:
        return SendSignal();
      case kOfService:
        return AddFault(InputFaults::Get().of_service);
      case kErrno:
        return AddFault(InputFaults::Get().errnos);
      case kAtCall:
        return AddFault(InputFaults::Get().at_calls);
      case kSchedule:
        return ChangeSchedule();
      case kSetting:
        return ChangeSetting();
      case kAllocation:
        return FailAllocation();
      case kCluster:
      case kCopy:
      case kReload:
        return;
    }
  }

  // Bytes ----------------------------------------------------------------------------------------

  std::string TakeBytes(size_t size) {
    const size_t there = std::min(size, bytes_.size());
    std::string taken(bytes_.begin(), bytes_.begin() + static_cast<ptrdiff_t>(there));
    bytes_ = bytes_.subspan(there);
    taken.resize(size);
    place_.end += size;
    return taken;
  }
  uint8_t TakeByte() {
    ++place_.end;
    return bytes_.empty() ? 0 : std::exchange(bytes_, bytes_.subspan(1)).front();
  }
  unsigned TakeTwoBytes() {
    const unsigned low = TakeByte();
    return low | unsigned{TakeByte()} << 8;
  }
  size_t TakeKeyChoice() {
    return target_.keys.size() <= kMostKeysOfAByte ? TakeByte() : TakeTwoBytes();
  }
  int64_t TakeOccurrence() {
    constexpr std::array<unsigned, 4> kOccurrences = {2, 8, 32, 1024};  // early ones are likelier
    const unsigned when = TakeTwoBytes();
    return 1 + when % kOccurrences[when >> 14];
  }
  static Nanos DurationOfByte(uint8_t byte) {
    return kLengthsMs[byte % kLengthsMs.size()] * kMillisecond;
  }
  [[nodiscard]] int SignalOfByte(uint8_t byte) const {
    return target_.signals[byte % target_.signals.size()];
  }
  // Also takes the byte that ends the text.
  std::string TakeTextWhile(bool (*belongs)(uint8_t), size_t most) {
    const auto some = bytes_.first(std::min(most, bytes_.size()));
    std::string text =
        TakeBytes(static_cast<size_t>(std::ranges::find_if_not(some, belongs) - some.begin()));
    TakeByte();
    return text;
  }

  // Keys -----------------------------------------------------------------------------------------

  Value TakeValueOfType(ValueType type) {
    const size_t size =
        type == ValueType::kBinary ? TakeByte() % (kLongestOperand + 1) : FixedValueSize(type);
    place_.value = place_.end;
    if (type == ValueType::kBinary) place_.ending = ActionPlace::Ending::kLengthBefore;
    if (type != ValueType::kString) return {type, TakeBytes(size)};
    place_.ending = ActionPlace::Ending::kTerminator;
    return {type,
            TakeTextWhile([](uint8_t byte) { return byte >= kLeastTextByte; }, kLongValues.back())};
  }

  Value TakeValueOfAnyType() {
    constexpr size_t kFirstLong = 256 / kValueTypes + 1 - kLongValues.size();
    const size_t choice = TakeByte();
    Value value = TakeValueOfType(static_cast<ValueType>(1 + choice % kValueTypes));
    if (FixedValueSize(value.type) == 0 && choice / kValueTypes >= kFirstLong)
      value.bytes.resize(kLongValues[choice / kValueTypes - kFirstLong], 'x');
    return value;
  }

  void ChangeKey(Action action) {
    const size_t choice = TakeKeyChoice();
    const size_t given = target_.keys.size();
    if (given + new_keys_.size() == 0) return;
    const size_t index = choice % (given + new_keys_.size());
    const FirstKey& key = index < given ? target_.keys[index] : new_keys_[index - given];
    std::optional<Value> value;
    if (action != kDelete)
      value = action == kSet ? TakeValueOfType(key.value.type) : TakeValueOfAnyType();
    if (translates_) {
      const unsigned type = value ? ChoiceOfType(value->type) : 0;
      translated_operands_ = OperandsOfKeyAction(key.key, type + (index < given ? 0 : kOfNewKey), 0,
                                                 value ? value->bytes : "");
    }
    AddChange(key.key, std::move(value));
  }

  void AddKey() {
    const size_t choice = TakeKeyChoice();
    const std::string like =
        target_.keys.empty() ? "fuzz.a" : target_.keys[choice % target_.keys.size()].key;
    const unsigned how = TakeByte();
    std::string part = TakeTextWhile(&IsNameByte, cmap::kMaxKeyName);
    if (part.empty()) part = std::to_string(new_keys_.size());
    FirstKey key = {.key = DeriveKeyName(like, how, part), .value = TakeValueOfAnyType()};
    // Do not replace an existing key of corosync, because a client may rely on that key even if
    // `keys` does not list it.
    const bool exists = MapOfKey(key.key) != kIcmap || first_values_.contains(key.key);
    if (exists || new_keys_.size() == kMostNewKeys) return;
    if (translates_) {
      translated_operands_ = OperandsOfKeyAction(like, kValueTypes + ChoiceOfType(key.value.type),
                                                 how, part + '\0' + key.value.bytes);
    }
    AddChange(key.key, key.value);
    new_keys_.push_back(std::move(key));
  }

  void AddChange(const std::string& key, std::optional<Value> value) {
    if (plan_.steps.size() == kMostSteps || only_places_) return;
    if (value) added_ = Added::kSet;
    plan_.steps.push_back(ChangeStep(key, std::move(value), now_ns_));
  }

  void RepeatLastAction(Added what, Nanos gap_ns) {
    const unsigned byte = TakeByte();
    // Repeat a kCopy action only a few times in most inputs. Each copy may add a node, most real
    // clusters are small, and large ones slow the search down.
    const bool are_few =
        what == Added::kKeyAction && key_actions_.back().verb == KeyVerb::kCopy && byte < 0xe0;
    const unsigned times = are_few ? 2 + byte % 4 : 2U << (byte % 7);
    place_.repeats = true;
    if (only_places_) return;
    if (what == Added::kFault) {
      constexpr unsigned kMostInARow = 16;
      for (unsigned i = 1; i < std::min(times, kMostInARow) && plan_.faults.size() < kMostFaults;
           ++i)
        ++plan_.faults.emplace_back(Fault(plan_.faults.back())).nth;
    }
    for (unsigned i = 1; what == Added::kSet && i < times; ++i) {
      Step step = plan_.steps.back();
      ChangeBytes(step.value->bytes, step.value->type == ValueType::kString);
      now_ns_ += gap_ns;
      AddChange(*step.key, std::move(step.value));
    }
    for (unsigned i = 1; what == Added::kKeyAction && i < times && key_actions_.size() < kMostSteps;
         ++i) {
      KeyAction& action = key_actions_.emplace_back(KeyAction(key_actions_.back()));
      ChangeBytes(action.operand, /*is_text=*/false);
      if (action.at_ns == kBeforeStart) continue;
      now_ns_ += gap_ns;
      action.at_ns = now_ns_;
    }
    std::vector<ClusterAction>& all = extras_.cluster_actions;
    for (unsigned i = 1; what == Added::kClusterAction && i < times && all.size() < kMostSteps;
         ++i) {
      ClusterAction& action = all.emplace_back(ClusterAction(all.back()));
      ++action.node;
      if (action.at_ns != kBeforeStart) action.at_ns = now_ns_ += gap_ns;
    }
  }

  // Faults ---------------------------------------------------------------------------------------

  void InterruptService(ServiceAction begin, ServiceAction end, cmapsim_fault_kind kind) {
    // Usually the time of the next action counts from the end of the interruption. For a quarter of
    // the byte's values it counts from the beginning, so that the two can overlap.
    const bool overlaps = !bytes_.empty() && bytes_.front() >= 0xc0;
    const Nanos length_ns = DurationOfByte(TakeByte());
    if ((faults_ & kind) == 0 || plan_.steps.size() + 2 > kMostSteps) return;
    AppendStep(Op::kService, now_ns_, plan_.steps).action = begin;
    AppendStep(Op::kService, now_ns_ + length_ns, plan_.steps).action = end;
    has_death_ = has_death_ || begin == ServiceAction::kKill;
    if (!overlaps) now_ns_ += length_ns;
  }

  void SendSignal() {
    const int signal = SignalOfByte(TakeByte());
    if ((faults_ & CMAPSIM_SIGNALS) != 0 && plan_.steps.size() < kMostSteps)
      AppendStep(Op::kSignal, now_ns_, plan_.steps).signal = signal;
  }

  void AddFault(std::span<const Fault> list) {
    Fault fault = list[TakeByte() % list.size()];
    fault.nth = TakeOccurrence();
    const uint8_t last = TakeByte();
    if (fault.kind == FaultKind::kHostSignal && target_.is_main) fault.number = SignalOfByte(last);
    const FaultRow& row = RowOf(fault.kind);
    if (row.Takes(FaultField::kDelay)) fault.delay_ns = DurationOfByte(last);
    const auto kind = static_cast<unsigned>(GroupOf(row));
    if ((faults_ & kind) == 0 || plan_.faults.size() == kMostFaults) return;
    plan_.faults.push_back(fault);
    has_death_ = has_death_ || row.meaning == FaultMeaning::kRestarts;
    added_ = Added::kFault;
  }

  void FailAllocation() {
    const int64_t nth = TakeOccurrence();
    if ((faults_ & CMAPSIM_ALLOCATIONS) != 0) extras_.failing_allocations.push_back(nth);
  }

  void ChangeSchedule() {
    const unsigned how = TakeByte();
    const unsigned number = TakeTwoBytes();
    if (how % 2 == 0) {
      plan_.schedule.one_in = 2 << (how / 2 % 5);
      plan_.seed = number;
    } else {
      plan_.schedule.switches.push_back({1 + number % 1024, static_cast<int32_t>(how / 2 % 4)});
    }
  }

  void ChangeSetting() {
    const unsigned bits = TakeByte();
    plan_.transport = (bits & 1) != 0 ? Transport::kSocket : Transport::kShm;
    begins_early_ = (bits & 2) != 0;
    plan_.seed = bits >> 2;
  }

  const FuzzTarget& target_;
  const KeyValues& first_values_;
  const HashedKeys& hashed_;
  const InputFormat format_;
  const unsigned faults_;
  std::span<const uint8_t> bytes_;  // the rest
  Plan& plan_;
  InputExtras extras_;
  size_t actions_ = 0;
  // These three describe the current action.
  Action action_ = kSet;
  Nanos gap_ns_ = 0;
  ActionPlace place_;
  bool only_places_ = false;
  bool translates_ = false;
  std::string translated_operands_;  // of an action of format 1 on a key
  std::vector<KeyAction> key_actions_;
  std::vector<FirstKey> new_keys_;
  std::optional<size_t> last_message_;  // among the cluster actions
  std::optional<ClusterShape> shape_;
  uint8_t cluster_size_ = 0;  // that they need
  Nanos now_ns_ = 0;
  Added added_ = Added::kNothing;
  bool begins_early_ = false;
  bool has_death_ = false;
};

}  // namespace

InputDecoder::InputDecoder(const FuzzTarget& target)
    : target_(target),
      first_(FirstPlanOf(target)),
      first_keys_(cmap::FirstKeysOf(first_)),
      hashed_(target.keys),
      possible_(first_, target.keys, /*real_corosync=*/false) {
  first_keys_.ForEach([this](std::string_view key, const cmap::ValueView& value) {
    first_values_.emplace(key, Value{value.type, std::string(value.bytes)});
  });
}

InputExtras InputDecoder::Decode(std::span<const uint8_t> bytes, Plan& plan,
                                 const InputUse& use) const {
  plan.seed = 0;
  plan.transport = Transport::kShm;
  plan.faults.clear();
  plan.steps.clear();
  plan.schedule = {};
  plan.clock_reading_ns = kReading;
  const auto [state, header, actions] = ParseInput(bytes, target_.format, use);
  InputExtras extras = Decoding(target_, first_values_, hashed_, header, actions, plan).Run();
  if (state != HeaderState::kMissing || !use.is_replay) {
    extras.has_impossible_changes =
        std::erase_if(plan.steps, [this](const Step& step) { return !possible_.Allows(step); }) > 0;
  }
  if (target_.has_cluster_keys && !first_.keys)
    UpdateKeysDerivedFromNodelist(first_values_, extras.first_keys);
  NumberSteps(plan);
  return extras;
}

std::vector<ActionPlace> InputDecoder::PlacesIn(std::span<const uint8_t> actions,
                                                InputFormat format, size_t most) const {
  Plan unused;
  return Decoding(target_, first_values_, hashed_, {format}, actions, unused).Places(most);
}

std::string InputDecoder::InNewestFormat(std::span<const uint8_t> actions,
                                         InputFormat format) const {
  if (format == kNewestFormat) return {actions.begin(), actions.end()};
  Plan unused;
  return Decoding(target_, first_values_, hashed_, {format}, actions, unused).Translate();
}

void InputDecoder::SetFirstKeys(const ChangedKeys& changed, Plan& plan) const {
  const cmap::KeyTable& fresh = cmap::FreshCorosyncKeys(first_.corosync);
  plan.keys = first_.keys;
  plan.added_keys = first_.added_keys;
  plan.removed_keys = first_.removed_keys;
  std::vector<FirstKey>& keys = plan.keys ? *plan.keys : plan.added_keys;
  std::erase_if(keys, [&changed](const FirstKey& key) { return changed.contains(key.key); });
  std::erase_if(plan.removed_keys, [&changed](const auto& key) { return changed.contains(key); });
  for (const auto& [key, value] : changed) {
    if (value) keys.push_back({key, *value, plan.keys && first_keys_.IsReadOnly(key)});
    if (!value && !plan.keys && fresh.Find(key)) plan.removed_keys.push_back(key);
  }
  // The plan of a program leaves out the keys that a fresh corosync has with the same value. The
  // plan of a fuzz target shows all of its `keys`.
  if (!target_.is_main) return;
  std::erase_if(plan.added_keys, [&fresh](const FirstKey& key) {
    const auto usual = fresh.Find(key.key);
    return usual && !key.read_only && key.value == Value{usual->type, std::string(usual->bytes)};
  });
}

cmap::KeyTable InputDecoder::FirstKeysWith(const ChangedKeys& changed) const {
  return first_keys_.With(changed);
}

uint8_t AsClusterAction(uint8_t byte) {
  return static_cast<uint8_t>(byte - byte % kFormat3Actions.size() +
                              static_cast<uint8_t>(FirstByteOf(kCluster, kBeforeStart)));
}

std::string ActionThatChanges(std::string_view key, std::optional<std::string_view> value,
                              bool is_first) {
  return FirstByteOf(value ? kSet : kDelete, is_first ? kBeforeStart : kSecond) +
         OperandsOfKeyAction(key, ChoiceOfType(ValueType::kUInt32), 0, value.value_or(""));
}

}  // namespace fuzz
}  // namespace cmapsim
