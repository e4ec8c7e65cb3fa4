#include "conformance/programs/runs/history.h"

#include <algorithm>
#include <map>

#include "conformance/judge/trace_lines.h"
#include "sim/core/text.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Takes the next line about libcmap, or about a step of others, without its number. At the end the
// mark is 0.
TraceLine TakeComparedLine(std::string_view& trace) {
  constexpr std::string_view kMarks = "><!@";
  while (!trace.empty()) {
    TraceLine line = TakeLine(trace);
    if (kMarks.find(line.mark) == kMarks.npos) continue;
    TakeWord(line.rest);
    return line;
  }
  return {};
}

std::string_view ObjectIn(const TraceLine& line) {
  const std::string_view iterator = FieldIn(line.rest, "iter");
  return iterator.empty() ? FieldIn(line.rest, "track") : iterator;
}

void ReadArguments(const TraceLine& line, Call& call) {
  call.name = FieldIn(line.rest, "key");
  call.key = ParseTraceKey(call.name).value_or(std::string());
  call.mask = ParseNumber<int32_t>(FieldIn(line.rest, "track")).value_or(0);
  call.given = FieldIn(line.rest, "value");
  call.handle = FieldIn(line.rest, "handle");
  if (call.op == Op::kIterFinalize || call.op == Op::kTrackDelete) call.object = ObjectIn(line);
  call.thread = FieldIn(line.rest, "task");
}

void ReadCallResult(const TraceLine& line, Call& call) {
  call.result = line.Word(1);
  if (call.handle.empty()) call.handle = FieldIn(line.rest, "handle");
  if (call.op == Op::kIterInit || call.op == Op::kTrackAdd) call.object = ObjectIn(line);
  call.value = ParseValue(FieldIn(line.rest, "value"));
  if (call.op == Op::kIterNext) {
    call.key = ParseTraceKey(FieldIn(line.rest, "key")).value_or(std::string());
  }
}

// Returns the call that has made a request. With several threads it need not be the last one.
Call& CallerOf(std::string_view request, const std::map<std::string_view, size_t>& begun,
               std::vector<Call>& calls) {
  Call* caller = nullptr;
  for (const auto& [number, index] : begun) {
    Call& call = calls[index];
    if (!OpName(call.op).starts_with(request)) continue;
    if (caller == nullptr || call.request < caller->request) caller = &call;
  }
  return caller == nullptr ? calls.back() : *caller;
}

}  // namespace

std::string TextOfCall(const Call& call) {
  return FunctionOf(call.op) + (call.key.empty() ? "" : " of " + KeyText(call.key));
}

History HistoryIn(std::string_view trace) {
  History history;
  std::vector<Call>& calls = history.calls;
  std::map<std::string_view, size_t> begun;  // by the call's number
  // The running callbacks, by thread. Those of other libraries than libcmap have no index.
  std::map<std::string_view, std::vector<std::optional<size_t>>> running;
  for (int64_t number = 1; !trace.empty(); ++number) {
    const TraceLine line = TakeLine(trace);
    const std::string_view first = line.Word(0);
    if (line.mark == '|' && first != "service") continue;
    const Nanos now_ns = ParseNumber<Nanos>(line.time).value_or(0);
    if (line.mark == '>') {
      const auto op = ParseOp(line.Word(1));
      if (!op) continue;
      begun[first] = calls.size();
      calls.emplace_back().op = *op;
      calls.back().begin_ns = now_ns;
      calls.back().line = number;
      ReadArguments(line, calls.back());
      if (const auto& own = running[calls.back().thread]; !own.empty())
        calls.back().callback = own.back();
    } else if (line.mark == '<') {
      const auto call = begun.find(first);
      if (call == begun.end()) continue;
      calls[call->second].end_ns = now_ns;
      calls[call->second].end_line = number;
      ReadCallResult(line, calls[call->second]);
      begun.erase(call);
    } else if (line.mark == '|' && !calls.empty()) {
      Call& caller = CallerOf(FieldIn(line.rest, "request"), begun, calls);
      caller.request = NumberIn(line.rest, "nth").value_or(0);
      caller.at_ns = now_ns;
      ++caller.requests;
    } else if (line.mark == '!' && !FieldIn(line.rest, "event").empty()) {
      running[FieldIn(line.rest, "task")].push_back(history.callbacks.size());
      history.callbacks.push_back({now_ns, FieldIn(line.rest, "key"), FieldIn(line.rest, "new"),
                                   FieldIn(line.rest, "track")});
    } else if (line.mark == '!') {
      running[FieldIn(line.rest, "task")].emplace_back();
    } else if (line.mark == '~') {
      auto& own = running[FieldIn(line.rest, "task")];
      if (own.empty()) continue;
      if (own.back()) history.callbacks.back().took_ns = now_ns - history.callbacks.back().at_ns;
      own.pop_back();
    } else if (line.mark == '@') {
      if (!calls.empty()) calls.back().changes = true;
      if (line.rest.find("CS_ERR_") != line.rest.npos) history.failed_steps.push_back(now_ns);
    }
  }
  return history;
}

std::vector<Injection> InjectionsIn(std::string_view trace) {
  std::vector<Injection> injections;
  TraceLine call;  // the latest line that begins or ends a call
  for (int64_t number = 1; !trace.empty(); ++number) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '>' || line.mark == '<') call = line;
    if (line.mark != '*') continue;
    injections.push_back({ParseNumber<Nanos>(line.time).value_or(0),
                          ParseNumber<size_t>(line.Word(0)).value_or(SIZE_MAX),
                          call.mark == '>' ? call.Word(1) : std::string_view(), number});
  }
  return injections;
}

int64_t History::CountCallbacks(const std::string& key, Nanos begin_ns, Nanos end_ns) const {
  const std::string name = KeyText(key);
  return std::ranges::count_if(callbacks, [&](const Callback& one) {
    return one.at_ns >= begin_ns && one.at_ns < end_ns && (key.empty() || one.name == name);
  });
}

bool History::Tracks(const std::string& key) const {
  return std::ranges::any_of(calls, [&key](const Call& call) { return call.Tracks(key); });
}

CallComparison CompareCalls(std::string_view trace, std::string_view usual) {
  CallComparison course = CallComparison::kSame;
  for (;;) {
    const TraceLine line = TakeComparedLine(trace);
    TraceLine other = TakeComparedLine(usual);
    while (line.mark != other.mark || line.rest != other.rest) {
      if (other.mark != '>' && other.mark != '<') return CallComparison::kOther;
      course = CallComparison::kLess;
      other = TakeComparedLine(usual);
    }
    if (line.mark == 0) return course;
  }
}

}  // namespace programs
}  // namespace cmapsim
