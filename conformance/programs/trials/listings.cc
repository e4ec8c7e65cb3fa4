#include "conformance/programs/trials/listings.h"

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "sim/core/fnv.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr int kListingsOfAPrefix = 2;
// Among keys that differ only in digits, only this many count as new.
constexpr int kNumberedKeys = 8;
// A call with more lines of trace than this, up to the next call, is taken out of its loop.
constexpr size_t kMostLines = 64;

struct LoopCall {
  std::string_view listing;  // the name of its iterator; empty: it is in no loop
  std::string_view op;
  std::string_view key;
  std::string shape = {};  // equal for calls that are alike
  size_t lines = 0;
};

// The line without its key, value and numbers.
std::string ShapeOf(const TraceLine& line) {
  if (line.mark == '>' || line.mark == '<') {
    const std::string_view value = FieldIn(line.rest, "value");
    return std::string(line.Word(1)).append(value.substr(0, value.find(':')));
  }
  if (line.Word(0) == "service") return std::string(FieldIn(line.rest, "request"));
  return std::to_string(HashWithoutDigits(line.rest));
}

class LoopReader {
 public:
  void Read(const TraceLine& line) {
    if (line.mark == '>') BeginCall(line);
    if (calls_.empty()) return;
    if (line.mark == '<' && line.Word(1) == "CS_OK") EndCall(line);
    LoopCall& last = calls_.back();
    if (++last.lines > kMostLines) last.listing = {};
    if (!last.listing.empty()) last.shape += ShapeOf(line) + " ";
  }

  [[nodiscard]] const std::vector<LoopCall>& calls() const { return calls_; }

 private:
  void BeginCall(const TraceLine& line) {
    LoopCall call = {{}, line.Word(1), FieldIn(line.rest, "key")};
    if (const auto iterator = iterators_.find(FieldIn(line.rest, "iter"));
        iterator != iterators_.end()) {
      call.listing = *iterator;
    } else if (const auto listed = listed_.find(call.key);
               listed != listed_.end() && used_.emplace(listed->second, call.op, call.key).second) {
      call.listing = listed->second;
    }
    if (call.op.starts_with("iter_")) open_[line.Word(0)] = call;
    calls_.push_back(std::move(call));
  }

  void EndCall(const TraceLine& line) {
    const auto open = open_.extract(line.Word(0));
    if (open.empty()) return;
    const LoopCall& call = open.mapped();
    if (call.op == "iter_init" && ++listings_[HashWithoutDigits(call.key)] <= kListingsOfAPrefix) {
      iterators_.insert(FieldIn(line.rest, "iter"));
    }
    if (call.op == "iter_next" && !call.listing.empty()) {
      listed_[FieldIn(line.rest, "key")] = call.listing;
    }
  }

  std::vector<LoopCall> calls_;
  std::map<std::string_view, LoopCall> open_;            // by the call's number
  std::map<uint64_t, int> listings_;                     // by prefix
  std::set<std::string_view> iterators_;                 // of the listings that count
  std::map<std::string_view, std::string_view> listed_;  // the last listing of each key
  std::set<std::tuple<std::string_view, std::string_view, std::string_view>> used_;
};

}  // namespace

uint64_t HashWithoutDigits(std::string_view text) {
  uint64_t hash = kFnvBasis;
  for (const char c : text) {
    if (c < '0' || c > '9') hash = FnvStep(hash, static_cast<unsigned char>(c));
  }
  return hash;
}

std::vector<LoopRole> LoopRolesIn(std::string_view trace) {
  LoopReader reader;
  while (!trace.empty()) reader.Read(TakeLine(trace));
  const std::vector<LoopCall>& calls = reader.calls();
  std::vector<LoopRole> roles(calls.size());
  std::set<std::pair<std::string_view, std::string_view>> shapes;        // with their listing
  std::map<std::pair<std::string_view, std::string_view>, size_t> last;  // by listing and function
  std::map<std::tuple<std::string_view, std::string_view, uint64_t>, int> names;
  for (size_t i = 0; i < calls.size(); ++i) {
    const LoopCall& call = calls[i];
    if (call.listing.empty()) continue;
    const bool is_first = shapes.emplace(call.listing, call.shape).second;
    if (!is_first) last[{call.listing, call.op}] = i;
    const bool is_new =
        !call.key.empty() &&
        ++names[{call.listing, call.op, HashWithoutDigits(call.key)}] <= kNumberedKeys;
    roles[i] = is_first ? LoopRole::kStandsForOthers
               : is_new ? LoopRole::kHasNewKey
                        : LoopRole::kAlike;
  }
  for (const auto& [function, i] : last) roles[i] = LoopRole::kStandsForOthers;
  return roles;
}

}  // namespace programs
}  // namespace cmapsim
