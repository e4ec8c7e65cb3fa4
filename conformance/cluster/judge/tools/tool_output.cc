#include "conformance/cluster/judge/tools/tool_output.h"

#include <fmt/format.h>

#include <array>

#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr char kNotCalm[] = "the membership or quorum changed while the tool was running";

}  // namespace

bool ToolOutput::TakeEvent(const ClusterEvent& event) {
  using enum EventKind;
  if (const auto* const peer = event.If<ev::Peer>()) {
    peers_[peer->id] = *peer;
    is_calm_ = true;
  }
  if (IsListed(event.kind, std::array{kPhase, kQuorum, kEnd, kKill})) is_calm_ = false;
  if (const auto* const change = event.If<ev::KeyChange>()) {
    const auto& [key, before, after] = *change;
    if (after.empty() && (key.starts_with("nodelist.node.") || key == "quorum.provider"))
      lost_key_ = key;
  }
  if (IsOfService(event.If<ev::Output>(), tool_)) {
    std::string& line = lines_.emplace_back();
    for (const std::string& word : SplitWords(event.As<ev::Output>().line, " \t"))
      AddListed(line, word, " ");
  }
  if (!IsOfService(event.If<ev::Runs>(), tool_) && !IsOfService(event.If<ev::Status>(), tool_))
    return false;
  at_ = {event.at, event.node};
  runs_ = event.kind == kRuns;
  has_begun_ = true;
  // Do not judge the output after a problem of the run, such as that the tool is missing.
  if (runs_ || verdicts_.problem()) return false;
  if (!is_calm_) LeaveOut(kNotCalm);
  if (!lost_key_.empty())
    LeaveOut("a rejected reload deleted " + lost_key_, NotJudgedReason::kAsked);
  return is_calm_ && lost_key_.empty();
}

void ToolOutput::Finish(Nanos now, bool is_wanted) {
  if (is_wanted && !has_begun_) {
    at_ = {now};
    LeaveOut("no daemon was stable at the end of the run", NotJudgedReason::kAsked);
  }
  if (!runs_) return;
  is_calm_ ? verdicts_.Find(at_, id_, name_ + " does not finish", 0, lines_) : LeaveOut(kNotCalm);
}

void ToolOutput::LeaveOut(const std::string& why, NotJudgedReason reason) {
  verdicts_.LeaveOut(at_, reason, std::string(ClauseOfId(id_)), name_, why);
}

void ToolOutput::Expect(const std::string& what, std::string_view shown, std::string_view wanted) {
  if (shown == wanted) return;
  verdicts_.Find(
      at_, id_, fmt::format(R"({} reports "{}" for {}; expected "{}")", name_, shown, what, wanted),
      0, lines_);
}

std::string_view ToolOutput::After(std::string_view begin) const {
  for (const std::string_view line : lines_) {
    if (line.starts_with(begin)) return line.substr(begin.size());
  }
  return {};
}

}  // namespace cluster
}  // namespace cmapsim
