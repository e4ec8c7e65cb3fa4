#include "sim/plan/plan_codec.h"

#include <array>
#include <cstring>
#include <tuple>
#include <type_traits>
#include <utility>

#include "sim/plan/corosync/library_functions.h"

// The format is a magic number and the plan. A struct is a set of bits, followed by members. Each
// bit says whether a member differs from its default, and only those are written. So most steps
// take a few bytes. Integers are native, and counts and lengths are uint32.

namespace cmapsim {
inline namespace plan {
namespace {

constexpr uint32_t kMagic = 0x35504d43;  // "CMP5"

// How deep lists may nest: more than a plan's text allows (plan.h), and little enough for any
// stack.
constexpr int kMaxDepth = 32;

// The smallest element of any list, in bytes.
constexpr size_t kSmallestElement = sizeof(uint32_t);

template <typename T, typename Of>
concept Is = std::is_same_v<std::remove_const_t<T>, Of>;
template <typename T>
concept Number = std::is_arithmetic_v<T> || std::is_enum_v<T>;

// The members of each struct, for Writer and Reader. If one is missing, this does not compile.
auto MembersOf(Is<Value> auto& value) {
  auto& [type, bytes] = value;
  return std::tie(type, bytes);
}
auto MembersOf(Is<FirstKey> auto& first) {
  auto& [key, value, read_only, map] = first;
  return std::tie(key, value, read_only, map);
}
auto MembersOf(Is<Fault> auto& fault) {
  auto& [kind, call, nth, from, one_in, number, size, delay_ns, process, optional, function, key] =
      fault;
  return std::tie(kind, call, nth, from, one_in, number, size, delay_ns, process, optional,
                  function, key);
}
auto MembersOf(Is<Reaction> auto& reaction) {
  auto& [nth, steps] = reaction;
  return std::tie(nth, steps);
}
// Leaves out the id, because NumberSteps sets it.
auto MembersOf(Is<Step> auto& step) {
  auto& [op, by, after_ns, connection, raw_handle, tracker, raw_track, iterator, raw_iterator, key,
         value, buffer_size, value_len, null_value_len, null_type, track, null_notify, null_output,
         mode, context, duration_ns, action, on_callback, task, signal, restart, orderly, user,
         group, peer, map, name, node, joined, keys, deleted, partitions, bytes, optional, id] =
      step;
  return std::tie(op, by, after_ns, connection, raw_handle, tracker, raw_track, iterator,
                  raw_iterator, key, value, buffer_size, value_len, null_value_len, null_type,
                  track, null_notify, null_output, mode, context, duration_ns, action, on_callback,
                  task, signal, restart, orderly, peer, map, name, node, joined, keys, deleted,
                  user, group, optional, partitions, bytes);
}
auto MembersOf(Is<Task> auto& task) {
  auto& [number, steps] = task;
  return std::tie(number, steps);
}
auto MembersOf(Is<Switch> auto& to) {
  auto& [at, task] = to;
  return std::tie(at, task);
}
auto MembersOf(Is<Schedule> auto& schedule) {
  auto& [one_in, switches, at_copies] = schedule;
  return std::tie(one_in, switches, at_copies);
}
auto MembersOf(Is<PlannedCluster> auto& cluster) {
  auto& [nodes, config, local_node] = cluster;
  return std::tie(nodes, config, local_node);
}
auto MembersOf(Is<Plan> auto& plan) {
  auto& [seed, transport, corosync, cluster, keys, added_keys, removed_keys, faults, steps, tasks,
         schedule, horizon_ns, clock_reading_ns, clock_jumps, watch_process, generated] = plan;
  return std::tie(seed, transport, keys, added_keys, faults, steps, tasks, schedule, horizon_ns,
                  clock_reading_ns, corosync, clock_jumps, removed_keys, watch_process, generated,
                  cluster);
}

// Calls `use(bit, member, default)` for each member.
template <typename T, typename Use>
void ForEachMember(T& whole, Use use) {
  static const std::remove_const_t<T> kDefault = {};
  const auto members = MembersOf(whole);
  const auto defaults = MembersOf(kDefault);
  [&]<size_t... I>(std::index_sequence<I...>) {
    (use(uint64_t{1} << I, std::get<I>(members), std::get<I>(defaults)), ...);
  }
  (std::make_index_sequence<std::tuple_size_v<decltype(members)>>());
}

class Writer {
 public:
  explicit Writer(std::string& out) : out_(out) {}

  template <Number T>
  void Put(const T& number) {
    out_.append(reinterpret_cast<const char*>(&number), sizeof number);
  }
  void Put(const std::string& bytes) {
    Put(static_cast<uint32_t>(bytes.size()));
    out_.append(bytes);
  }
  template <size_t size>
  void Put(const std::array<char, size>& name) {
    Put(std::string(name.data()));
  }
  // An empty optional is the default, and so is never written.
  template <typename T>
  void Put(const std::optional<T>& value) {
    Put(*value);
  }
  template <typename T>
  void Put(const std::vector<T>& list) {
    Put(static_cast<uint32_t>(list.size()));
    for (const T& element : list) Put(element);
  }
  template <typename T>
  void Put(const T& whole) {
    uint64_t bits = 0;
    ForEachMember(whole, [&bits](uint64_t bit, const auto& member, const auto& usual) {
      if (member != usual) bits |= bit;
    });
    Put(bits);
    ForEachMember(whole, [this, bits](uint64_t bit, const auto& member, const auto&) {
      if (bits & bit) this->Put(member);
    });
  }

 private:
  std::string& out_;
};

bool IsKnown(Op op) { return static_cast<size_t>(op) < kOperations.size(); }
bool IsKnown(Actor by) { return by <= Actor::kService; }
bool IsKnown(ServiceAction action) { return action <= ServiceAction::kStart; }
bool IsKnown(Transport transport) { return transport <= Transport::kSocket; }
bool IsKnown(CorosyncRelease release) {
  return static_cast<size_t>(release) < ReleaseTable().size();
}
bool IsKnown(FaultKind kind) { return static_cast<size_t>(kind) < kFaultKindCount; }
bool IsKnown(LibraryFunction function) {
  return static_cast<size_t>(function) < std::size(kLibraryFunctionNames);
}
bool IsKnown(LibcCall call) { return call <= LibcCall::kCount; }
bool IsKnown(ValueType) { return true; }  // clients may pass any number

// Reads what Writer wrote. The first mistake makes ok() false and everything after it zero, so that
// callers check once at the end.
class Reader {
 public:
  explicit Reader(std::string_view bytes) : rest_(bytes) {}

  [[nodiscard]] bool ok() const { return ok_; }
  [[nodiscard]] bool at_end() const { return rest_.empty(); }

  template <Number T>
  void Read(T& number) {
    if (rest_.size() < sizeof number) return Fail();
    if constexpr (std::is_same_v<T, bool>) {
      if (rest_.front() != 0 && rest_.front() != 1) return Fail();
    }
    std::memcpy(&number, rest_.data(), sizeof number);
    rest_.remove_prefix(sizeof number);
    if constexpr (std::is_enum_v<T>) {
      if (!IsKnown(number)) Fail();
    }
  }
  void Read(std::string& bytes) {
    const size_t size = ReadCount(1);
    bytes = rest_.substr(0, size);
    rest_.remove_prefix(size);
  }
  template <size_t size>
  void Read(std::array<char, size>& name) {
    std::string text;
    Read(text);
    text.copy(name.data(), name.size() - 1);
    if (text != name.data()) Fail();  // too long, or with a zero byte
  }
  template <typename T>
  void Read(std::optional<T>& value) {
    Read(value.emplace());
  }
  template <typename T>
  void Read(std::vector<T>& list) {
    if (++depth_ > kMaxDepth) Fail();
    const size_t count = ReadCount(kSmallestElement);
    list.reserve(count);
    for (size_t i = 0; i < count && ok_; ++i) Read(list.emplace_back());
    --depth_;
  }
  template <typename T>
  void Read(T& whole) {
    uint64_t bits = 0;
    Read(bits);
    ForEachMember(whole, [this, &bits](uint64_t bit, auto& member, const auto&) {
      if (ok_ && (bits & bit)) this->Read(member);
      bits &= ~bit;
    });
    if (bits != 0) Fail();
  }

 private:
  // Fails if the rest is too short for the count, so that a wrong count cannot cause a huge
  // allocation.
  size_t ReadCount(size_t smallest) {
    uint32_t count = 0;
    Read(count);
    if (count > rest_.size() / smallest) Fail();
    return ok_ ? count : 0;
  }
  void Fail() {
    ok_ = false;
    rest_ = {};
  }

  std::string_view rest_;
  bool ok_ = true;
  int depth_ = 0;
};

}  // namespace

void EncodePlan(const Plan& plan, std::string& out) {
  Writer writer(out);
  writer.Put(kMagic);
  writer.Put(plan);
}

std::optional<Plan> DecodePlan(std::string_view bytes) {
  Reader reader(bytes);
  uint32_t magic = 0;
  reader.Read(magic);
  if (magic != kMagic) return std::nullopt;
  Plan plan;
  reader.Read(plan);
  if (!reader.ok() || !reader.at_end()) return std::nullopt;
  NumberSteps(plan);
  return plan;
}

std::string EncodeKeys(std::vector<FirstKey> keys) {
  Plan plan;
  plan.keys = std::move(keys);
  std::string bytes;
  EncodePlan(plan, bytes);
  return bytes;
}

std::optional<std::vector<FirstKey>> DecodeKeys(std::string_view bytes) {
  return DecodePlan(bytes).value_or(Plan()).keys;
}

}  // namespace plan
}  // namespace cmapsim
