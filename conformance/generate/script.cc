#include "conformance/generate/script.h"

#include <array>
#include <utility>

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

constexpr std::string_view kEndingKey = "stop.now";

const std::array<std::string, kKeyCount> kKeys = {
    "test.a", "test.b", "test.a.b", "test.c", "test.b/c:d_e-F", "test." + std::string(250, 'k')};

constexpr std::array<ValueType, kTypeCount> kTypes = {
    ValueType::kUInt8,  ValueType::kInt8,   ValueType::kUInt16, ValueType::kInt16,
    ValueType::kUInt32, ValueType::kInt32,  ValueType::kUInt64, ValueType::kInt64,
    ValueType::kString, ValueType::kBinary, ValueType::kFloat,  ValueType::kDouble};

constexpr std::array<size_t, kSizeCount> kSizes = {
    3, 1, 0, 17, 255, 4096, kLongestValue - 1, kLongestValue};

constexpr size_t kDelayCount = 11;
constexpr std::array<Nanos, kDelayCount> kDelays = {
    kMillisecond, kMicrosecond, 1,    250 * kMicrosecond, 50 * kMillisecond, kSecond,
    90 * kSecond, kHour,        kDay, 3 * kDay + 1,       kLongestDelay};
constexpr std::array<Nanos, kDelayCount> kLiveDelays = {
    kMillisecond,     kMicrosecond,     100 * kMicrosecond, 250 * kMicrosecond,
    3 * kMillisecond, 2 * kMillisecond, kMillisecond,       500 * kMicrosecond,
    kMillisecond,     3 * kMillisecond, kMillisecond};

// corosync 3.1.7 accepts a handle whose upper half is all ones without comparing it.
constexpr uint64_t kUpperHalf = uint64_t{UINT32_MAX} << 32;

}  // namespace

ValueType TypeOf(uint32_t choice) { return kTypes[choice % kTypes.size()]; }

Value MakeValue(uint32_t type_choice, uint32_t size_choice, uint32_t number) {
  const ValueType type = TypeOf(type_choice);
  const size_t width = FixedValueSize(type);
  if (width == 0) {
    const size_t size = kSizes[size_choice % kSizes.size()];
    const bool text = type == ValueType::kString;
    const auto fill = static_cast<char>(text ? 'a' + number % 26 : number % 256);
    return {type, std::string(size, fill)};
  }
  constexpr std::array<uint64_t, 4> kLimits = {1, 0, ~uint64_t{0}, ~uint64_t{0} >> 1};
  uint64_t bits = number + 1;
  if (size_choice >= 4) bits = kLimits[size_choice % 4] >> (size_choice == 7 ? 64 - 8 * width : 0);
  std::string bytes(width, '\0');
  for (size_t i = 0; i < width; ++i) bytes[i] = static_cast<char>(bits >> (8 * i));
  return {type, std::move(bytes)};
}

Script::Script(const GenerateOptions& options, int32_t mode, Choices choices)
    : Choices(std::move(choices)), options_(options), mode_(mode) {
  plan_.transport = options.transport;
}

const std::string& Script::AnyKey(uint32_t keys) { return kKeys[Below(keys)]; }

Value Script::AnyValue(uint32_t sizes) {
  const uint32_t type = Below(kTypeCount);
  return MakeValue(type, Below(sizes), NextNumber());
}

Nanos Script::AnyDelay(Nanos longest) {
  const uint32_t choice = Below(kDelayCount);
  // Live runs use short delays. In a world only delays of a day or more stay long, because each
  // long delay costs the seconds in which the daemon's timers still run.
  const bool short_one = live() && !(options_.in_world && kDelays[choice] >= kDay);
  return std::min((short_one ? kLiveDelays : kDelays)[choice], longest);
}

std::optional<uint64_t> Script::BadHandle() {
  const uint64_t any = Any64();
  return Pick<std::optional<uint64_t>>(
      {std::nullopt, 1, UINT64_MAX, kUpperHalf, any & ~kUpperHalf, any & kUpperHalf, any, any});
}

uint64_t Script::BadNumber() {
  const uint64_t any = Any64();
  return Pick<uint64_t>({0, 1, UINT64_MAX, kUpperHalf, any});
}

Step& Script::Add(Step step) {
  if (step.op == Op::kSleep && step.by == Actor::kClient) {
    last_ns_ = std::max<Nanos>(0, last_ns_ - step.duration_ns);
  }
  if (step.op == Op::kIterInit) iterates_ = true;
  return plan_.steps.emplace_back(std::move(step));
}

void Script::AddTimes(size_t times, const Step& step) {
  for (size_t i = 0; i < times; ++i) Add(step);
}

void Script::AddFault(FaultKind kind, int64_t nth, Nanos delay_ns) {
  plan_.faults.push_back({.kind = kind, .nth = nth, .delay_ns = delay_ns});
}

void Script::Inject(AimedFault aim) {
  aim.step = plan_.steps.size() - 1;
  aims_.push_back(aim);
}

void Script::Connect(int32_t connection) {
  Add(Initialize(connection));
  connections_.push_back(connection);
}

void Script::ConnectTo(int32_t map, int32_t connection) {
  Add(InitializeMap(map, connection));
  connections_.push_back(connection);
}

Step& Script::Track(std::string_view key, int32_t track, int32_t connection) {
  latest_tracker_ = plan_.steps.size();
  return Add(TrackAdd(trackers_++, std::string(key), track, connection));
}

int32_t Script::TrackAll(int32_t connection) {
  return Track("test.", kTrackAll | kTrackPrefix, connection).tracker;
}

void Script::React(int64_t nth, std::vector<Step> steps) {
  plan_.steps[latest_tracker_].on_callback.push_back({.nth = nth, .steps = std::move(steps)});
}

void Script::Iterate(int32_t iterator, std::optional<std::string> prefix, size_t nexts,
                     int32_t connection) {
  Add(IterInit(iterator, std::move(prefix), connection));
  AddTimes(nexts, IterNext(iterator, connection));
  Add(IterFinalize(iterator, connection));
}

void Script::Start() {
  Add(OfService(ServiceAction::kStart));
  keys_.clear();
}

Step Script::StepFor(const Change& change, int32_t connection) {
  const std::string& key = kKeys[change.key];
  const auto at = keys_.find(key);
  const bool exists = at != keys_.end();
  const uint32_t number = NextNumber();
  if (change.kind == 1 && exists) {
    keys_.erase(at);
    return Delete(key, connection);
  }
  if ((change.kind == 2 || change.kind == 3) && exists && IsIntegerType(at->second.type)) {
    at->second.bytes.clear();  // the new number is unknown here
    return OnKey(change.kind == 2 ? Op::kInc : Op::kDec, key, connection);
  }
  Value value = MakeValue(change.type, change.size, number);
  const bool certain = !exists || (at->second.type != value.type) ||
                       (!at->second.bytes.empty() && at->second.bytes != value.bytes);
  if (!certain) {
    const bool was_wide = at->second.type == ValueType::kUInt32;
    value = Value::Integer(was_wide ? ValueType::kUInt64 : ValueType::kUInt32, number);
  }
  keys_[key] = value;
  return Set(key, std::move(value), connection);
}

Step Script::AnyChange(const ChangeBounds& bounds) {
  // Braces fix the order of evaluation, and so the order in which the random numbers are drawn.
  const Change change = {Below(bounds.keys), Below(bounds.kinds), Below(kTypeCount),
                         Below(bounds.sizes)};
  const bool peer = bounds.by ? bounds.by == Actor::kPeer : !OneIn(2);
  return ByPeerIf(peer, StepFor(change, Between(0, bounds.connections - 1)));
}

bool Script::MayDelete(const std::string& key, bool stays_deleted) {
  return !iterates_ || ((stays_deleted || !live()) && deleted_.insert(key).second);
}

size_t Script::Changes(size_t least, size_t most, const ChangeBounds& bounds) {
  return Repeat(least, most, [&] { Add(AnyChange(bounds)); });
}

size_t Script::LaterChanges(size_t least, size_t most) {
  return Repeat(least, most, [this] {
    last_ns_ += AnyDelay();
    Add(AnyChange({.by = Actor::kPeer})).after_ns = last_ns_;
  });
}

void Script::ServiceLater(ServiceAction action, Nanos delay_ns) {
  last_ns_ += delay_ns;
  Add(OfService(action, last_ns_));
}

void Script::SleepUntilQuiet() {
  if (last_ns_ > 0) Add(Sleep(last_ns_ + kMillisecond));
}

void Script::ConnectForDispatch() {
  Connect();
  if (mode_ == kDispatchBlocking) PrepareEnding();
}

void Script::PrepareEnding() {
  // Live runs never end the dispatch by a kill, which costs a daemon. An endless wait is rare,
  // because in a live run it lasts until its time limit.
  const uint32_t choice = Below(8);
  if (choice == 0) return;
  ending_ = choice < 3 && !live() ? Ending::kKill : Ending::kFinalizeInCallback;
  if (ending_ == Ending::kFinalizeInCallback) {
    Track(kEndingKey, kTrackAll);
    React(1, {Finalize()});
  }
}

void Script::AddEnding() {
  if (ending_ == Ending::kFinalizeInCallback) {
    Step step = Set(std::string(kEndingKey), Small(1));
    const bool later = last_ns_ > 0;
    Add(ByPeer(std::move(step), later ? std::optional(last_ns_ + kMillisecond) : std::nullopt));
  } else if (ending_ == Ending::kKill) {
    ServiceLater(ServiceAction::kKill, kMillisecond);
  }
  ending_ = Ending::kNever;
}

void Script::Dispatch(size_t times) {
  if (mode_ == kDispatchBlocking) AddEnding();
  AddTimes(mode_ == kDispatchBlocking ? 1 : times, suite::Dispatch(mode_));
}

void Script::DispatchSome(size_t events, uint32_t most) {
  Dispatch(std::min<size_t>(1 + Below(most), events));
}

void Script::AddConcurrently(const std::function<void()>& body) {
  auto start_at = static_cast<ptrdiff_t>(plan_.steps.size());
  plan_.schedule.one_in = Pick({0, 2, 3, 5, 9, 20});
  body();
  for (auto& [task, steps] : std::exchange(tasks_, {})) {
    plan_.tasks.push_back({task, std::move(steps)});
    plan_.steps.insert(plan_.steps.begin() + start_at++, On(Op::kStart, 0))->task = task;
    Add(On(Op::kJoin, 0)).task = task;
  }
}

void Script::AddTo(int32_t task, Step step) {
  (task == 0 ? plan_.steps : tasks_[task]).push_back(std::move(step));
}

Plan Script::End() {
  for (const int32_t connection : connections_) {
    Add(suite::Dispatch(kDispatchAll, connection));
    Add(Finalize(connection));
  }
  NumberSteps(plan_);
  return std::move(plan_);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
