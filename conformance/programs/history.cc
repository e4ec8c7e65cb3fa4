#include "conformance/programs/history.h"

#include <algorithm>
#include <map>

#include "sim/core/text.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline programs {
namespace {

// Takes the next line about libcmap, or about a step of others, without its number. At the end the
// mark is 0.
TraceLine TakeCourse(std::string_view& trace) {
  constexpr std::string_view kMarks = "><!@";
  while (!trace.empty()) {
    TraceLine line = TakeLine(trace);
    if (kMarks.find(line.mark) == kMarks.npos) continue;
    TakeWord(line.rest);
    return line;
  }
  return {};
}

void ReadBegin(const TraceLine& line, Call& call) {
  call.name = FieldIn(line.rest, "key");
  call.key = ParseTraceKey(call.name).value_or(std::string());
  call.mask = ParseNumber<int32_t>(FieldIn(line.rest, "track")).value_or(0);
  call.given = FieldIn(line.rest, "value");
}

void ReadEnd(const TraceLine& line, Call& call) {
  call.result = line.Word(1);
  call.value = ParseValue(FieldIn(line.rest, "value"));
  if (call.op == Op::kIterNext) {
    call.key = ParseTraceKey(FieldIn(line.rest, "key")).value_or(std::string());
  }
}

History ReadHistory(std::string_view trace) {
  History history;
  std::vector<Call>& calls = history.calls;
  std::map<std::string_view, size_t> begun;  // by the call's number
  std::string_view running;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    const std::string_view first = line.Word(0);
    if (line.mark == '|' && first != "service") continue;
    const Nanos now_ns = ParseNumber<Nanos>(line.time).value_or(0);
    if (line.mark == '>') {
      running = line.Word(1);
      const auto op = ParseOp(running);
      if (!op) continue;
      begun[first] = calls.size();
      calls.emplace_back().op = *op;
      calls.back().begin_ns = now_ns;
      ReadBegin(line, calls.back());
    } else if (line.mark == '<') {
      running = {};
      const auto call = begun.find(first);
      if (call == begun.end()) continue;
      calls[call->second].end_ns = now_ns;
      ReadEnd(line, calls[call->second]);
    } else if (line.mark == '|' && !calls.empty()) {
      calls.back().request = NumberIn(line.rest, "nth").value_or(0);
      calls.back().at_ns = now_ns;
    } else if (line.mark == '!' && !FieldIn(line.rest, "event").empty()) {
      history.callbacks.push_back({now_ns, FieldIn(line.rest, "key"), FieldIn(line.rest, "new")});
    } else if (line.mark == '*') {
      history.strikes.push_back({now_ns, ParseNumber<size_t>(first).value_or(SIZE_MAX), running});
    } else if (line.mark == '@') {
      if (!calls.empty()) calls.back().changes = true;
      if (line.rest.find("CS_ERR_") != line.rest.npos) history.failed_steps.push_back(now_ns);
    }
  }
  return history;
}

}  // namespace

bool Call::Changes() const {
  const OpEffect effect = EffectOf(op);
  return effect == OpEffect::kSets || effect == OpEffect::kDeletes || effect == OpEffect::kCounts;
}

int64_t History::Heard(const std::string& key, Nanos begin_ns, Nanos end_ns) const {
  const std::string name = NameInTrace(key);
  return std::ranges::count_if(callbacks, [&](const Callback& one) {
    return one.at_ns >= begin_ns && one.at_ns < end_ns && (key.empty() || one.name == name);
  });
}

const History& LazyHistory::Of(std::string_view trace) const {
  const std::lock_guard lock(mutex_);
  if (!history_) history_ = ReadHistory(trace);
  return *history_;
}

std::string NameInTrace(std::string_view key) {
  std::string name;
  AppendTraceKey(key, name);
  return name;
}

Course CompareCourse(std::string_view trace, std::string_view usual) {
  Course course = Course::kSame;
  for (;;) {
    const TraceLine line = TakeCourse(trace);
    TraceLine other = TakeCourse(usual);
    while (line.mark != other.mark || line.rest != other.rest) {
      if (other.mark != '>' && other.mark != '<') return Course::kOther;
      course = Course::kLess;
      other = TakeCourse(usual);
    }
    if (line.mark == 0) return course;
  }
}

}  // namespace cmapsim::programs
