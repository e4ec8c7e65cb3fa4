#include "sim/cluster/plan/client_calls.h"

#include <algorithm>
#include <utility>

#include "sim/core/text.h"
#include "sim/core/time.h"
#include "sim/core/value.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace plan {
namespace {

// Each function with its arguments. sim/cluster/init/calls carries them out.
constexpr std::string_view kCallForms[] = {"cmap_get KEY",
                                           "cmap_set KEY VALUE",
                                           "cmap_delete KEY",
                                           "corosync_cfg_local_get",
                                           "corosync_cfg_node_status_get NODEID",
                                           "corosync_cfg_get_node_addrs NODEID",
                                           "corosync_cfg_ring_status_get",
                                           "corosync_cfg_reopen_log_files",
                                           "corosync_cfg_kill_node NODEID",
                                           "corosync_cfg_try_shutdown FLAGS",
                                           "corosync_cfg_replyto_shutdown FLAGS",
                                           "corosync_cfg_trackstart",
                                           "corosync_cfg_trackstop",
                                           "corosync_cfg_dispatch DURATION",
                                           "cpg_join GROUP",
                                           "cpg_leave GROUP",
                                           "cpg_mcast_joined BYTES",
                                           "cpg_zcb_mcast_joined BYTES",
                                           "cpg_membership_get GROUP",
                                           "cpg_iteration_initialize TYPE GROUP",
                                           "cpg_local_get",
                                           "cpg_finalize",
                                           "cpg_dispatch DURATION",
                                           "quorum_getquorate",
                                           "quorum_trackstart FLAGS",
                                           "quorum_trackstop",
                                           "quorum_dispatch DURATION",
                                           "votequorum_getinfo NODEID",
                                           "votequorum_setexpected VOTES",
                                           "votequorum_setvotes NODEID VOTES",
                                           "votequorum_trackstart FLAGS",
                                           "votequorum_trackstop",
                                           "votequorum_dispatch DURATION",
                                           "votequorum_qdevice_register NAME",
                                           "votequorum_qdevice_unregister NAME",
                                           "votequorum_qdevice_update NAME NAME",
                                           "votequorum_qdevice_poll NAME VOTES",
                                           "votequorum_qdevice_master_wins NAME FLAGS",
                                           "sleep DURATION"};
constexpr std::string_view kArrow = "->";

// What the argument should have been. Empty: it is right.
std::string_view UnmetExpectationOfArgument(std::string_view kind, const std::string& word) {
  if (kind == "KEY") return word.size() < 256 ? "" : "at most 255 bytes";
  if (kind == "GROUP") return ExpectedOfGroupName(word);
  if (kind == "NAME") return word.size() < 128 ? "" : "at most 127 bytes";
  if (kind == "VALUE") return ParseValue(word) ? "" : "a value with its type, such as uint32:7";
  if (kind == "DURATION") {
    return ParseDuration(word).value_or(kDay + 1) <= kDay ? "" : "a duration from 0s to 1d";
  }
  const auto number = ParseNumber<uint32_t>(word);
  if (kind == "BYTES") return number.value_or(~0U) <= 8 << 20 ? "" : "a number up to 8388608";
  return number ? "" : "a number";
}

ErrorOr<ClientCall> ParseCall(std::vector<std::string> words) {
  const auto arrow = std::find(words.begin() + 1, words.end(), kArrow);
  ClientCall call = {words.front(), {words.begin() + 1, arrow}};
  if (arrow != words.end()) {
    call.expected.assign(arrow + 1, words.end());
    if (call.expected.empty()) {
      return Error(call.text() + ": missing result after ->; expected a result such as CS_OK");
    }
  }
  std::vector<std::string_view> names;
  for (const std::string_view form : kCallForms) {
    names.push_back(form.substr(0, form.find(' ')));
    if (names.back() != call.function) continue;
    const std::vector<std::string> kinds = SplitWords(form.substr(names.back().size()));
    if (kinds.size() != call.arguments.size()) {
      return Error(Quoted(call.text()) + " has the wrong number of arguments; expected " +
                   std::string(form));
    }
    for (size_t i = 0; i < kinds.size(); ++i) {
      const std::string_view mistake = UnmetExpectationOfArgument(kinds[i], call.arguments[i]);
      if (mistake.empty()) continue;
      return Error(call.function + ": " + Quoted(call.arguments[i]) + " is not a valid " +
                   kinds[i] + "; expected " + std::string(mistake));
    }
    return call;
  }
  return Error("unknown function " + Quoted(call.function) + "; " +
               Suggestion(call.function, names));
}

}  // namespace

std::vector<std::string> CallFunctions() {
  std::vector<std::string> functions;
  for (std::string_view form : kCallForms) functions.emplace_back(TakeTo(form, " "));
  return functions;
}

std::string_view ExpectedOfGroupName(std::string_view name) {
  if (name == "cmapsim")
    return "a different name, because this group is reserved for the `talk` traffic";
  if (name.find_first_of(" \t\r\n") != name.npos) return "a name without whitespace";
  return name.size() < 128 ? "" : "at most 127 bytes";
}

uint32_t ClientCall::number(size_t argument) const {
  return ParseNumber<uint32_t>(arguments.at(argument)).value_or(0);
}

std::string_view ClientCall::changed_key() const {
  if (function != "cmap_set" && function != "cmap_delete") return {};
  return arguments.at(0);
}

std::string ClientCall::text() const {
  std::string text = function;
  for (const std::string& argument : arguments) text.append(" ").append(argument);
  return text;
}

ErrorOr<std::vector<ClientCall>> ParseCalls(std::string_view text) {
  std::vector<ClientCall> calls;
  while (!text.empty()) {
    std::vector<std::string> words = SplitWords(TakeTo(text, ";\n"), " \t\r");
    if (words.empty()) continue;
    auto call = ParseCall(std::move(words));
    if (!call) return Error(call.error());
    calls.push_back(std::move(*call));
  }
  if (calls.empty())
    return Error("empty list of calls; expected a function such as quorum_getquorate");
  return calls;
}

std::vector<ClientCall> CallsIn(std::string_view text) {
  return ParseCalls(text).value_or(std::vector<ClientCall>());
}

bool ExpectsAnswers(std::string_view text) {
  return std::ranges::any_of(CallsIn(text), [](auto& call) { return !call.expected.empty(); });
}

std::string WithoutExpectations(std::string_view text) {
  std::string plain;
  for (const ClientCall& call : CallsIn(text)) plain += (plain.empty() ? "" : "; ") + call.text();
  return plain;
}

}  // namespace plan
}  // namespace cmapsim
