// fence_cmapsim, as FenceAgentAPI.md of the project fence-agents describes an agent.
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <map>

#include "sim/cluster/init/agents/agents.h"
#include "sim/cluster/init/cluster_state.h"
#include "sim/cluster/init/recorder.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/world/init/virtual_time.h"

namespace cmapsim {
inline namespace init {
namespace {

struct FenceParameter {
  std::string_view name;
  std::string_view usual;
  std::string_view meaning;
};
constexpr FenceParameter kFenceParameters[] = {
    {"action", "reboot", "The fencing action"},
    {"port", "", "The node to fence"},
    {"plug", "", "Alias for port"},
    {"nodename", "", "Alias for port; overrides it if both are set"},
    {"delay", "0", "Seconds before the agent begins to fence"},
    {"duration", "1", "Seconds from the request until the power is off"},
    {"host", "", "The machine that hosts the device; by default every node can reach it"},
    {"fails", "", "The actions that should fail, or \"all\""},
    {"method", "power", "The fencing method: power, storage, sbd, kdump or ping"},
    {"devices", "", "The disks for the sbd method"},
    {"ping_targets", "", "The hosts for the ping method"},
    {"ping_maxfail", "0", "How many pings may fail"},
    {"timeout", "60", "The timeout of the kdump method, in seconds"},
    {"resource", "", "The id of the device in the CIB, by which plan steps refer to it"}};

// How long an unreachable device is awaited, like the `login_timeout` of real agents.
constexpr Nanos kLoginTimeout = 5 * kSecond;

class FenceAgent {
 public:
  FenceAgent(const ClusterPlan& plan, std::span<char* const> words) : plan_(plan) {
    for (const FenceParameter& parameter : kFenceParameters)
      given_[std::string(parameter.name)] = parameter.usual;
    bool has_action = false;
    for (size_t i = 0; i < words.size(); ++i) {
      std::string word = words[i];
      if (word == "-o" || word == "-n") word = word == "-o" ? "--action" : "--port";
      if (word.find('=') == word.npos && i + 1 < words.size()) word.append("=").append(words[++i]);
      if (word.starts_with("--")) SetParameter(word.substr(2));
      has_action = has_action || !word.starts_with("--method");
    }
    const std::string input = has_action ? "" : ReadAll(STDIN_FILENO).value_or("");
    for (std::string_view lines = input; !lines.empty();) SetParameter(TakeTo(lines, "\n"));
  }

  int Run() {
    const std::string& action = given_["action"];
    if (action == "metadata") return Print(FenceMetadata(given_["method"] == "storage"));
    if (action == "validate-all") return 0;
    const bool acts = action == "reboot" || action == "off" || action == "on";
    if (!acts && action != "monitor" && action != "list" && action != "status")
      return Fail("unknown action");
    const bool has_target = acts || action == "status";
    if (has_target && FindTarget() < 0) return Fail("unknown node");
    if (acts && action != "on") Sleep(DurationParameter("delay"));
    if (const std::string why = WhyDeviceIsUnusable(); !why.empty())
      return acts ? FailToFence(why) : Fail(why);
    if (acts) return FenceTarget();
    for (int node = 0; action == "list" && node < plan_.size(); ++node) {
      if (Has(plan_.members(), node)) Print(MachineAt(node).name.data());
    }
    if (action != "status") return 0;
    const bool is_off =
        TheNetwork().nodes[static_cast<size_t>(target_)].off && StatusOfNode(target_).boots_at == 0;
    Print(is_off ? "Status: OFF" : "Status: ON");
    return is_off ? 2 : 0;
  }

 private:
  void SetParameter(std::string_view assignment) {
    const std::string name(TakeTo(assignment, "="));
    given_[name] = assignment;
  }
  Nanos DurationParameter(const std::string& name) {
    const std::string& text = given_[name];
    return ParseDuration(text).value_or(ParseDuration(text + "s").value_or(0));
  }
  int FindTarget() {
    for (const char* const name : {"nodename", "port", "plug"}) {
      if (target_ < 0) target_ = MachineNamed(given_[name]);
    }
    return target_;
  }

  static int Print(const std::string& line) { return std::puts(line.c_str()) < 0 ? 1 : 0; }
  static int Fail(const std::string& why) {
    std::fprintf(stderr, "fence_cmapsim: %s\n", why.c_str());
    return 1;
  }
  void RecordFencing(FenceEffect effect, const std::string& text) const {
    bool& is_asked = DevicesAt(target_).is_reset_asked;
    const bool is_step = Backend().OwnCommand().is_step();
    Note(Backend().OwnNode(), ev::Fence{target_, effect, is_asked || is_step, text});
    if (is_step) is_asked = effect == FenceEffect::kReboot || effect == FenceEffect::kOff;
  }
  int FailToFence(const std::string& why) {
    const std::string& id = given_["resource"];
    RecordFencing(FenceEffect::kFails, id.empty() ? why : id + ": " + why);
    return Fail(why);
  }

  int RunSbd(std::vector<std::string> words) {
    for (const std::string& disk : SplitWords(given_["devices"], ",; "))
      words.insert(words.begin(), {"-d", disk});
    words.insert(words.begin(), {"sh", "-c", "exec sbd \"$@\" >/dev/null", "sh"});
    return RunTool(words);
  }

  // Returns why the device cannot be used. Empty: it can.
  std::string WhyDeviceIsUnusable() {
    const std::string& action = given_["action"];
    const PlannedResource* const planned = plan_.FindResource(given_["resource"]);
    const PartFault fault =
        planned != nullptr ? AwaitFault(plan_, planned->id, action) : PartFault();
    Sleep(fault.delay);
    int host = MachineNamed(given_["host"]);
    if (host < 0 && !given_["host"].empty())
      return "the plan has no machine named " + given_["host"];
    if (planned != nullptr && planned->host >= 0) host = planned->host;
    if (host >= 0 && !Reaches(host)) {
      Sleep(kLoginTimeout);
      if (!Reaches(host)) return "the device does not answer";
    }
    bool fails = fault.fails;
    for (std::string_view words = given_["fails"]; !words.empty();) {
      const std::string_view word = TakeTo(words, ", ");
      fails = fails || word == "all" || word == action;
    }
    if (fails) return "the device reports an error";
    const bool looks_at_disks = given_["method"] == "sbd" && action == "monitor";
    return looks_at_disks && RunSbd({"list"}) != 0 ? "an sbd disk cannot be read" : "";
  }

  int FenceTarget() {
    const std::string& action = given_["action"];
    const std::string& method = given_["method"];
    const FenceEffect effect = action == "on"    ? FenceEffect::kOn
                               : action == "off" ? FenceEffect::kOff
                                                 : FenceEffect::kReboot;
    const bool switches_on = effect == FenceEffect::kOn;
    if (method == "storage") {
      // As with SCSI reservations, a node that has lost the storage cannot fence another one.
      if (!switches_on && StatusOfNode(Backend().OwnNode()).lacks_storage)
        return FailToFence("the fencing node's own reservation key was removed");
      StatusOfNode(target_).lacks_storage = !switches_on;
      RecordFencing(switches_on ? FenceEffect::kStorageOn : FenceEffect::kStorageOff,
                    given_["resource"]);
      return 0;
    }
    if (method == "power") return SwitchPower(effect);
    if (switches_on) return 0;
    if (method == "kdump") return AwaitDump();
    if (method == "ping") {
      const std::string& targets = given_["ping_targets"];
      const auto silent = std::ssize(SplitAt(targets, ',')) - CountHostsAnsweringPing(targets);
      if (silent <= ParseNumber<int>(given_["ping_maxfail"]).value_or(0)) return 0;
      return FailToFence("a host does not answer pings");
    }
    if (method != "sbd") return Fail("unknown method");
    RecordFencing(effect, given_["resource"]);
    const char* const message = effect == FenceEffect::kOff ? "off" : "reset";
    if (RunSbd({"message", MachineAt(target_).name.data(), message}) == 0) return 0;
    return FailToFence("sbd cannot write the message");
  }

  int SwitchPower(FenceEffect effect) {
    auto& requests = TheCluster().requests;
    // The slot is claimed atomically, because in real time the agents of a fence race run at once.
    auto* const request = std::ranges::find_if(requests, [](PowerRequest& one) {
      Nanos free = 0;
      return one.due.compare_exchange_strong(free, kNever);
    });
    if (request == requests.end()) return FailToFence("the device is busy");
    const Nanos due = WorldTime() + std::max(DurationParameter("duration"), Nanos{1});
    request->by = Backend().OwnNode();
    request->target = target_;
    request->effect = effect;
    request->due = due;
    ++TheCluster().open_requests;
    RecordFencing(effect, given_["resource"]);
    Sleep(due - WorldTime());
    while (request->due == due) Sleep(kMillisecond);
    return 0;
  }

  int AwaitDump() {
    const Nanos end = WorldTime() + DurationParameter("timeout");
    const auto dumps = [&] {
      return StatusOfNode(target_).has_crashed &&
             TheNetwork().nodes[static_cast<size_t>(target_)].off;
    };
    for (; !dumps(); Sleep(kSecond)) {
      if (WorldTime() >= end) return FailToFence("the node did not start a crash dump");
    }
    RecordFencing(FenceEffect::kNothing, given_["resource"]);
    return 0;
  }

  const ClusterPlan& plan_;
  std::map<std::string, std::string> given_;
  int target_ = -1;
};

}  // namespace

std::string FenceMetadata(bool of_storage) {
  std::string text = R"(<?xml version="1.0"?>
<resource-agent name="fence_cmapsim" shortdesc="Fence agent for simulated cmapsim nodes">
<longdesc>Powers a simulated node on or off.</longdesc>
<vendor-url/>
<parameters>
)";
  for (const FenceParameter& parameter : kFenceParameters) {
    const std::string name(parameter.name);
    text.append(R"(<parameter name=")").append(name).append(R"(" unique="0" required="0">)");
    text.append(R"(<getopt mixed="--)").append(name).append(R"(=[value]"/><content type="string")");
    if (!parameter.usual.empty()) text.append(R"( default=")").append(parameter.usual).append("\"");
    text.append(R"(/><shortdesc lang="en">)").append(parameter.meaning);
    text.append("</shortdesc></parameter>\n");
  }
  text += "</parameters>\n<actions>\n";
  // `automatic` makes pacemaker unfence a node before it starts resources there.
  text += of_storage ? R"(<action name="on" on_target="1" automatic="1"/>)"
                     : R"(<action name="on" automatic="0"/><action name="reboot"/>)";
  for (const char* const name : {"off", "status", "list", "monitor", "metadata", "validate-all"})
    text.append(R"(<action name=")").append(name).append("\"/>");
  return text + "\n</actions>\n</resource-agent>";
}

int RunFenceAgent(const ClusterPlan& plan, std::span<char* const> words) {
  return FenceAgent(plan, words).Run();
}

}  // namespace init
}  // namespace cmapsim
