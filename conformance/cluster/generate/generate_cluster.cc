#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bit>
#include <initializer_list>
#include <span>
#include <string>
#include <tuple>
#include <utility>

#include "conformance/cluster/generate/reloads.h"
#include "conformance/cluster/generate/variations.h"
#include "conformance/cluster/pacemaker/failures.h"
#include "sim/core/lists.h"
#include "sim/core/random.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Defects hide where one fault meets the change of membership that another has caused, and where
// messages are under way. So most episodes inject a second fault at a phase of that change.
//
// Each random choice is a statement of its own: C++ leaves the order of arguments open.
class Generator {
 public:
  Generator(uint64_t seed, const GeneratorOptions& options)
      : random_(options.base ? options.base_seed : seed), seed_(seed), options_(options) {}

  ClusterPlan Generate() {
    if (options_.base) {
      plan_ = *options_.base;
      timing_ = options_.timing;
      wait_ = kSecond;
      given_ = plan_.steps.size();
    } else {
      GenerateCluster();
    }
    plan_.seed = 1 + random_.Below(1'000'000);
    all_ = plan_.members();
    const bool has_own_jitter = plan_.jitter != 0;
    // Add jitter, or daemons can get into cycles that would not last on any real network.
    if (plan_.jitter == 0) plan_.jitter = plan_.latency * Pick({1, 5, 5, 10, 20}) / 10;
    if (options_.base) {
      ChooseDatagramOrdering(has_own_jitter);
      if (!plan_.cib.empty())
        return WithGeneratedFailures(std::move(plan_), seed_, options_.left_out);
      random_ = Random(seed_);
    }
    if (opening_ != nullptr) (this->*opening_)();
    // Most openings get no further faults, because some clauses are judged only by the final state,
    // which those faults would change.
    if (opening_ == nullptr || Chance(35)) {
      for (int64_t left = Pick({1, 2, 2, 3}); left > 0 && !HasManySteps(); --left)
        PlayEpisodeWithFault();
      if (Chance(85)) Add({.verb = Verb::kHeal});
    }
    // With oracles, restart dead nodes less often, because an oracle can check a program without
    // its corosync only if corosync stays down.
    if (dead_ != 0 && Chance(plan_.oracles.empty() ? 50 : 20)) StartNodes(dead_);
    if (options_.base) return std::move(plan_);
    ChooseDatagramOrdering(has_own_jitter);
    if (!udpu_ && opening_ != &Generator::StartWithOtherCrypto && Chance(35)) GenerateEncryption();
    const bool has_weighted_votes = !has_options_ && Chance(20);
    const bool relists = !has_options_ && plan_.size() > 2 && !HasManySteps() && Chance(15);
    if (has_weighted_votes) GenerateVotes();
    if (relists) ChangeNodelist();
    GenerateCalls(random_.Next(), !has_options_ && !has_weighted_votes && !relists, plan_);
    return std::move(plan_);
  }

 private:
  using Episode = void (Generator::*)();

  // Most plans keep datagrams in order: few real links reorder them, and on those a cluster need
  // not recover.
  void ChooseDatagramOrdering(bool has_own_jitter) {
    if (!has_own_jitter && Chance(85)) plan_.ordered = true;
  }
  // Many short runs find more than few long ones.
  [[nodiscard]] bool HasManySteps() const {
    return (plan_.steps.size() - given_) * plan_.nodes.size() > 40;
  }
  bool Chance(uint64_t percent) { return random_.Below(100) < percent; }
  template <typename T>
  T Pick(std::initializer_list<T> choices) {
    return choices.begin()[random_.Below(choices.size())];
  }
  // Returns a multiple of `unit`, so that plans are easy to read.
  Nanos RandomTime(Nanos least, Nanos most, Nanos unit = kMillisecond) {
    const auto steps = static_cast<uint64_t>((most - least) / unit) + 1;
    return (least / unit + static_cast<Nanos>(random_.Below(steps))) * unit;
  }
  NodeSet RandomNodes(NodeSet among, int count) {
    NodeSet chosen = 0;
    for (; count > 0 && among != 0; --count) {
      const std::vector<int> nodes = NodesIn(among);
      chosen |= Only(nodes[random_.Below(nodes.size())]);
      among &= ~chosen;
    }
    return chosen;
  }
  NodeSet RandomNode() { return RandomNodes(all_, 1); }
  // Chooses at least one node, and never all of them unless there is only one.
  NodeSet RandomPartition() {
    const auto most = static_cast<uint64_t>(std::max(std::popcount(all_) - 1, 1));
    return RandomNodes(all_, Chance(40) ? 1 : 1 + static_cast<int>(random_.Below(most)));
  }

  std::string GenerateQuorum(int nodes) {
    if (nodes == 2 && Chance(50)) return "  two_node: 1\n";
    if (Chance(nodes > 3 ? 35 : 70)) return {};
    const bool breaks_ties = Chance(55);
    const bool stands = Chance(35);
    std::string text;
    if (breaks_ties) {
      text += "  auto_tie_breaker: 1\n";
      const std::string which = Pick({"", "", "highest", "2 1", "1 2 3"});
      if (!which.empty()) text += "  auto_tie_breaker_node: " + which + "\n";
    }
    if (stands) text += "  last_man_standing: 1\n  last_man_standing_window: 2000\n";
    // last_man_standing needs wait_for_all, and so does a tie breaker with an odd number of nodes.
    if (stands || (breaks_ties && nodes % 2 == 1) || Chance(breaks_ties ? 20 : 70)) {
      text += "  wait_for_all: 1\n";
    }
    if (Chance(10)) text += "  allow_downscale: 1\n";
    return text;
  }

  // About two fifths of the plans begin with an opening: an episode that needs a stable cluster. It
  // is chosen first, so that the cluster can be generated to suit it.
  void GenerateOpening() {
    const uint64_t percent = random_.Below(100);
    if (percent < 16) {
      opening_ = &Generator::Reconfigure;
      reloaded_ = kSettingsWithFault[random_.Below(std::size(kSettingsWithFault))];
    } else if (percent < 28) {
      opening_ = &Generator::UseGroups;
    } else if (percent < 33) {
      opening_ = &Generator::CutLink;
    } else if (percent < 35) {
      opening_ = &Generator::StartWithOtherCrypto;
    } else if (percent < 39) {
      opening_ = &Generator::PartitionAndMerge;
    } else if (percent < 43) {
      opening_ = &Generator::SendLongMessages;
    }
  }

  void GenerateLinks() {
    plan_.rings = Pick({2, 2, 3});
    const std::string mode =
        opening_ == &Generator::Reconfigure ? "" : Pick({"", "passive", "active", "rr"});
    if (!mode.empty()) SetInitialKey("totem.link_mode", mode);
    for (int link = 0; link < plan_.rings; ++link) {
      if (Chance(65))
        SetInitialKey(fmt::format("totem.interface.{}.knet_link_priority", link),
                      Pick({"1", "5", "5", "10"}));
    }
  }

  // Sets a key in the corosync.conf with which the nodes begin. An empty value removes it.
  void SetInitialKey(std::string_view key, const std::string& value) {
    ConfigurationFile file(plan_.corosync);
    value.empty() ? file.Delete(key) : file.Set(key, value);
    plan_.corosync = file.Text();
  }

  void GenerateCluster() {
    GenerateOpening();
    plan_.tools = options_.has_tools;
    const ClusterRequirement needs = reloaded_.needs;
    const bool has_links = needs == ClusterRequirement::kLinks || opening_ == &Generator::CutLink;
    const bool needs_knet = has_links || needs == ClusterRequirement::kKnet ||
                            opening_ == &Generator::StartWithOtherCrypto;
    const int nodes = needs == ClusterRequirement::kTwoNodes ? 2
                      : opening_ != nullptr
                          ? Pick({2, 3, 3, needs_knet ? 2 : 4})
                          : Pick({2, 2, 3, 3, 3, 3, 3, 3, 4, 4, 4, 4, 4, 5, 5, 6});
    for (int i = 1; i <= nodes; ++i) {
      plan_.nodes.push_back({"node" + std::to_string(i)});
      if (options_.has_other && Chance(40)) plan_.nodes.back().build = 1;
    }
    // udpu is preferred: a run costs about a third of one with knet, and most of corosync is the
    // same with both.
    udpu_ = Chance(opening_ != nullptr ? 85 : 70) && options_.has_udpu && !needs_knet;
    std::string totem = "  config_version: 2\n";
    if (udpu_) totem += "  transport: udpu\n";
    // The next two choices make a run much cheaper. 1000 was the default before corosync 3.1.
    if (Chance(85)) totem += "  token: 1000\n  token_coefficient: 100\n";
    if (Chance(60)) totem += "  seqno_unchanged_const: 5\n";
    if (Chance(15)) totem += "  fail_recv_const: 50\n";
    if (Chance(10)) totem += fmt::format("  window_size: {}\n", Pick({20, 300}));
    if (Chance(10)) totem += fmt::format("  max_messages: {}\n", Pick({2, 25}));
    plan_.corosync = "totem {\n" + totem + "}\n";
    if (has_links || (!udpu_ && Chance(10))) GenerateLinks();
    const bool reloads_quorum =
        needs == ClusterRequirement::kPlainQuorum || needs == ClusterRequirement::kTwoNodes;
    const std::string quorum = reloads_quorum ? "" : GenerateQuorum(nodes);
    has_options_ = reloads_quorum || !quorum.empty();
    if (!quorum.empty()) plan_.corosync += "quorum {\n" + quorum + "}\n";
    plan_.latency = Pick({200, 500, 1000, 2000, 5000, has_links ? 1000 : 20'000}) * kMicrosecond;
    if (Chance(15)) plan_.talk = ProbeTraffic::kMuch;
    if (Chance(10)) plan_.turns = 20'000;
    timing_ = RulesOf(plan_, plan_.corosync).timing;
    wait_ = RandomTime(0, 2 * kSecond);
  }

  void GenerateEncryption() {
    const std::string_view cipher =
        Pick({options_.needs_cipher ? "aes192" : "none", "aes128", "aes256"});
    const std::string_view hash = Pick({"sha1", "sha256", "sha512"});
    plan_.corosync +=
        fmt::format("totem {{\n  crypto_cipher: {}\n  crypto_hash: {}\n}}\n", cipher, hash);
  }

  // Appends a second nodelist, whose entries add their votes to the nodes of the first one.
  void GenerateVotes() {
    plan_.corosync += "nodelist {\n";
    for (int i = 0; i < plan_.size(); ++i) {
      plan_.corosync += fmt::format("  node {{\n    quorum_votes: {}\n  }}\n", Pick({1, 1, 2, 3}));
    }
    plan_.corosync += "}\n";
  }

  Episode GenerateEpisode() {
    if (has_options_ && Chance(50)) return &Generator::MovePartition;
    if (options_.base && Chance(30))
      return Pick({&Generator::KillCorosync, &Generator::KillProgram});
    return Pick({&Generator::Partition,
                 &Generator::Partition,
                 &Generator::Partition,
                 &Generator::MovePartition,
                 &Generator::CutUnevenly,
                 &Generator::CutUnevenly,
                 &Generator::DegradeLinks,
                 &Generator::DegradeLinks,
                 &Generator::LoseMessagesAndNode,
                 &Generator::LoseMessagesAndNode,
                 &Generator::AddFreezesOrPauses,
                 &Generator::AddFreezesOrPauses,
                 &Generator::AddFreezesOrPauses,
                 &Generator::Restart,
                 &Generator::Restart,
                 &Generator::Restart,
                 &Generator::RestartWithOldConfigVersion,
                 &Generator::RestartWithOldConfigVersion,
                 &Generator::TakeInterfaceDown,
                 &Generator::Reload,
                 &Generator::SetClockAndRejoin});
  }

  void Add(ClusterStep step) {
    if (plan_.talk == ProbeTraffic::kNone && step.has(StepRow::kNeedsTalk)) return;
    if (IsListed(step.verb, options_.left_out)) {
      when_ = Phase::kNone;
      at_ = 0;
      return;
    }
    // The parser stores "all links" as 0. Do the same, so that the plan equals its parsed text.
    if (step.changes_links() && step.nodes == plan_.all() && step.others == 0) step.nodes = 0;
    step.wait = std::exchange(wait_, 0);
    step.when = std::exchange(when_, Phase::kNone);
    step.at = std::exchange(at_, 0);
    plan_.steps.push_back(std::move(step));
  }
  void Wait(Nanos duration) { wait_ += duration; }
  // The time that the token needs for a turn.
  Nanos TokenRotationTime() { return (plan_.latency + plan_.jitter) * std::popcount(all_); }
  void WaitBriefly() { Wait(RandomTime(0, 2 * TokenRotationTime(), 10 * kMicrosecond)); }
  // Waits until all nodes have noticed the last fault.
  void WaitLong() { Wait(RandomTime(timing_.detect * 5 / 4, timing_.detect * 3 / 2)); }
  // The duration of a fault. It is mostly close to a timeout, so that the two race.
  Nanos FaultDuration() {
    const Nanos near = Pick({timing_.token, timing_.detect, timing_.detect * 3 / 2});
    if (Chance(25)) return RandomTime(kMillisecond, 2 * timing_.detect);
    return RandomTime(near - timing_.token / 8, near + timing_.token / 4);
  }

  void MaybeSendMessages() {
    if (!joins_.empty()) ChangeGroups(Pick({0, 1, 2}));
    if (!Chance(35)) return;
    if (Chance(4)) {  // more messages than the daemon's queue holds
      Add({.verb = Verb::kSay, .nodes = RandomNode(), .messages = 250, .message_bytes = 20'000});
      return WaitBriefly();
    }
    const int64_t size = Pick({0, 0, 0, 100, 20'000, 20'000, 200'000, 1'200'000});
    const int64_t count = size > 100'000 ? 1 : size > 1000 ? Pick({3, 12}) : Pick({10, 60, 200});
    const NodeSet nodes = size > 200'000 || Chance(50) ? RandomNode() : all_;
    Add({.verb = Verb::kSay, .nodes = nodes, .messages = count, .message_bytes = size});
    WaitBriefly();
  }

  void StartNodes(NodeSet nodes) {
    ClusterStep step = {.verb = Verb::kStart, .nodes = nodes};
    if ((nodes & outdated_) != 0) step.sections = "totem {\nconfig_version: 2\n}\n";
    if (options_.has_other) step.build = Pick({0, 1});
    Add(std::move(step));
    dead_ &= ~nodes;
    outdated_ &= ~nodes;
  }
  void EndNodes(Verb verb, NodeSet nodes) {
    Add({.verb = verb, .nodes = nodes});
    dead_ |= nodes;
  }
  void FreezeOrPause(NodeSet nodes, Nanos duration) {
    Add({.verb = Pick({Verb::kFreeze, Verb::kFreeze, Verb::kPause}),
         .nodes = nodes,
         .duration = duration});
  }

  // Call this after a step that changes the membership. With a chance of `percent`, it injects
  // another fault at a phase of that change, mostly on a node of `near`. Returns whether it did.
  bool MaybeInjectFault(NodeSet near, uint64_t percent) {
    using enum Phase;
    if (!Chance(percent)) return false;
    when_ = Pick({kGather, kCommit, kRecovery, kRecovery, kMembership, kMembership, kSync, kCmap,
                  kCmap, kCmap, kCpg, kCpg, kQuorum, kVotequorum});
    const NodeSet victim = Chance(60) ? RandomNodes(near, 1) : RandomPartition();
    if (Chance(50)) at_ = victim;
    wait_ = 0;
    if (Chance(70)) WaitBriefly();
    const int64_t blow = Pick({0, 0, 0, 1, 1, 1, 2, 2, 3, 4, 5});
    if (blow == 0) Add({.verb = Verb::kCut, .nodes = victim});
    if (blow == 1) FreezeOrPause(victim, FaultDuration());
    if (blow == 2) EndNodes(Verb::kKill, victim);
    if (blow == 3) EndNodes(Verb::kStop, victim);
    if (blow == 4) Add({.verb = Verb::kRejoin, .nodes = victim});
    if (blow == 5) Add({.verb = Verb::kHeal});
    Wait(FaultDuration());
    if (blow != 0 || Chance(30)) return true;
    Add({.verb = Verb::kHeal});
    if (!MaybeInjectFault(victim, 25)) Wait(FaultDuration());
    return true;
  }

  void Heal(NodeSet near) {
    Add({.verb = Verb::kHeal});
    if (!MaybeInjectFault(near, 65)) Wait(FaultDuration());
  }

  void Partition() {
    const NodeSet part = RandomPartition();
    Add({.verb = Verb::kCut, .nodes = part});
    if (!MaybeInjectFault(all_, 25)) Wait(FaultDuration());
    if (Chance(20)) Add({.verb = Verb::kRejoin, .nodes = RandomNode()});
    Heal(part);
  }

  void MovePartition() {
    for (int64_t left = Pick({2, 3, 3, 4}); left > 0; --left) {
      const NodeSet part =
          Chance(50) ? RandomNodes(all_, std::max(std::popcount(all_) / 2, 1)) : RandomPartition();
      Add({.verb = Verb::kCut, .nodes = part});
      if (std::popcount(all_ & ~part) > 1 && Chance(25)) {
        const NodeSet third = RandomNodes(all_ & ~part, 1);
        Add({.verb = Verb::kCut, .nodes = third, .others = all_ & ~third});
      }
      WaitLong();
      if (Chance(40)) Wait(3 * kSecond);  // outlasts last_man_standing_window
      if (Chance(12)) Restart();
    }
  }

  void CutUnevenly() {
    const NodeSet one = RandomNode();
    const NodeSet others = Chance(50) ? RandomNodes(all_ & ~one, 1) : all_ & ~one;
    const bool inwards = Chance(50);
    if (others == 0) return;
    const bool one_way = Chance(60);
    Add({.verb = Verb::kCut,
         .nodes = inwards ? one : others,
         .others = inwards ? others : one,
         .ring = plan_.rings > 1 ? Pick({-1, 0, 1}) : -1,
         .one_way = one_way});
    Wait(FaultDuration());
    if (Chance(40)) WaitLong();
    Heal(one);
  }

  void DegradeLinks() {
    const NodeSet nodes = Chance(60) ? RandomNode() : 0;
    ClusterStep step = {.verb = Pick({Verb::kLoss, Verb::kLoss, Verb::kLatency, Verb::kJitter,
                                      Verb::kMtu, Verb::kRate, Verb::kRate}),
                        .nodes = nodes};
    if (step.verb == Verb::kLoss) step.share_ppm = Pick({2, 10, 25, 50}) * 10'000;
    if (step.verb == Verb::kMtu) step.mtu_bytes = Pick({576, 1200, 1400});
    if (step.verb == Verb::kRate) step.bits_per_second = Pick({200, 1000, 5000}) * 1000;
    if (step.verb == Verb::kLatency || step.verb == Verb::kJitter)
      step.duration = Pick({60, 200, 700, 2000}) * kMillisecond;
    Add(std::move(step));
    MaybeSendMessages();
    Wait(RandomTime(0, timing_.token));
    if (Chance(60)) PlayEpisode(Pick({&Generator::Restart, &Generator::AddFreezesOrPauses}));
    Wait(FaultDuration());
    Heal(all_);
  }

  // A node disappears with messages that nobody has got. The next membership has to recover the
  // messages that others have sent after them.
  void LoseMessagesAndNode() {
    const NodeSet victim = RandomNode();
    Add({.verb = Verb::kSay,
         .nodes = all_,
         .messages = 8,
         .message_bytes = Pick({0, 20'000, 20'000})});
    Wait(RandomTime(0, TokenRotationTime(), 10 * kMicrosecond));
    Add({.verb = Verb::kLoss, .nodes = victim, .share_ppm = Pick({25, 25, 50}) * 10'000});
    Wait(RandomTime(TokenRotationTime(), 4 * TokenRotationTime(), 10 * kMicrosecond));
    if (Chance(50)) {
      EndNodes(Verb::kKill, victim);
    } else {
      Add({.verb = Verb::kCut, .nodes = victim});
    }
    WaitLong();
    Heal(victim);
  }

  void AddFreezesOrPauses() {
    const NodeSet nodes = Chance(10) ? all_ : RandomPartition();
    const Nanos duration = FaultDuration();
    FreezeOrPause(nodes, duration);
    if (Chance(30)) {
      const NodeSet more = RandomPartition();
      const Nanos later = RandomTime(0, duration);
      Wait(later);
      FreezeOrPause(more, FaultDuration());
      Wait(duration - later);
    } else {
      Wait(duration);
    }
    AddHarmlessStep(nodes);
    if (!MaybeInjectFault(all_, 60)) Wait(FaultDuration());
  }

  // Adds a harmless step that uses up the pending wait. A step waits for its phase first and then
  // for its time, so a wait before a phase needs a step of its own.
  void AddHarmlessStep(NodeSet nodes) { Add({.verb = Verb::kSay, .nodes = nodes, .messages = 3}); }

  void Restart() {
    const NodeSet nodes = RandomPartition();
    EndNodes(Pick({Verb::kKill, Verb::kKill, Verb::kStop}), nodes);
    if (!MaybeInjectFault(all_, 20)) Wait(Chance(40) ? RandomTime(0, kSecond) : FaultDuration());
    // Sometimes start the nodes cut off, so that they join the CPG group before the merge.
    const bool alone = Chance(35);
    if (alone) Add({.verb = Verb::kCut, .nodes = nodes});
    StartNodes(nodes);
    Wait(alone ? FaultDuration() : 0);
    if (alone) return Heal(nodes);
    if (!MaybeInjectFault(nodes, 50)) Wait(FaultDuration());
  }

  // Restarts the node soon, as a unit with `Restart=` does, or later or never, as a person does.
  void MaybeRestart(NodeSet node) {
    Wait(Chance(40) ? RandomTime(0, kSecond) : FaultDuration());
    if (Chance(50)) return;
    StartNodes(node);
    if (!MaybeInjectFault(node, 20)) Wait(FaultDuration());
  }

  void KillCorosync() {
    const NodeSet node = RandomNode();
    EndNodes(Verb::kKillCorosync, node);
    MaybeRestart(node);
  }

  void KillProgram() {
    const NodeSet node = RandomNode();
    const size_t programs = plan_.ProgramsOf(std::countr_zero(node)).size();
    if (programs == 0) return KillCorosync();
    const auto program = 1 + static_cast<int>(random_.Below(programs));
    Add({.verb = Verb::kKillProgram, .nodes = node, .program = program});
    MaybeRestart(node);
  }

  void RestartWithOldConfigVersion() {
    if (options_.base) return Restart();
    const NodeSet node = RandomNode();
    EndNodes(Pick({Verb::kKill, Verb::kStop}), node);
    WaitLong();
    outdated_ |= node;
    // A daemon with an older config_version exits when it meets the others. The loop starts it
    // again, as a unit with `Restart=` would.
    for (int64_t left = Pick({1, 2, 3}); left > 0; --left) {
      Add({.verb = Verb::kCut, .nodes = node});
      Add({.verb = Verb::kStart, .nodes = node, .sections = "totem {\nconfig_version: 1\n}\n"});
      Wait(RandomTime(timing_.token / 4, timing_.token));
      Add({.verb = Verb::kHeal});
      WaitLong();
    }
  }

  // Returns the values before and after a change, and puts the former into the first file.
  std::pair<std::string, std::string> GenerateSettingChange(const ReloadedSetting& setting) {
    std::array<std::string, 3> values = {"", "", kRemovedValue};
    for (size_t i = 0; i < 2; ++i)
      values[i] =
          fmt::format(fmt::runtime(setting.values[i]), plan_.size() + 1, 2 * plan_.size() - 1);
    const auto [before, after] =
        Pick<std::pair<size_t, size_t>>({{2, 0}, {0, 2}, {0, 2}, {0, 1}, {1, 0}});
    SetInitialKey(setting.key, before == 2 ? "" : values[before]);
    return {values[before], values[after]};
  }

  void AddReload(std::string_view key, const std::string& value, int others) {
    ConfigurationFile sections("");
    if (!key.empty()) sections.Set(key, value);
    for (; others > 0; --others) {
      const ReloadedSetting& other = kOtherSettings[random_.Below(std::size(kOtherSettings))];
      sections.Set(other.key, GenerateSettingChange(other).second);
    }
    Add({.verb = Verb::kReload, .sections = sections.Text()});
    timing_ = RulesOf(plan_, plan_.corosync).timing;
  }

  // Reloads a setting, and then injects the fault that shows its effect. It waits in between,
  // because the judges know which value is in force only when all nodes have had it for a while.
  void Reconfigure() {
    const auto [before, after] = GenerateSettingChange(reloaded_);
    AddReload(reloaded_.key, after, Pick({0, 0, 1, 3}));
    WaitLong();
    if (Chance(25)) {
      AddReload(reloaded_.key, before, 0);
      WaitLong();
    }
    using enum RevealingFault;
    const RevealingFault fault = reloaded_.fault;
    if (fault == kRestart) MaybeSendMessages();
    if (fault == kDeath || fault == kRestart) EndNodes(Verb::kKill, RandomNode());
    if (fault == kPartition) Add({.verb = Verb::kCut, .nodes = RandomPartition()});
    if (fault == kLoss) return LoseMessagesAndNode();
    if (fault == kOneWayCut) return CutUnevenly();
    if (fault == kLinkCut) return Chance(50) ? CutLink() : void();
    WaitLong();
    if (fault == kRestart) StartNodes(dead_);
  }

  // Restarts a node with another cipher or hash. It must stay alone until it starts once more with
  // the right settings.
  void StartWithOtherCrypto() {
    const bool is_cipher = Chance(60);
    const std::string key = is_cipher ? "totem.crypto_cipher" : "totem.crypto_hash";
    const std::string right = is_cipher ? "aes256" : "sha256";
    const std::string other = is_cipher ? Pick({"aes128", "aes192"}) : Pick({"sha1", "sha512"});
    SetInitialKey("totem.crypto_cipher", "aes256");
    SetInitialKey("totem.crypto_hash", "sha256");
    const NodeSet node = RandomNode();
    for (const std::string& value : {other, right}) {
      ConfigurationFile sections("");
      sections.Set(key, value);
      Add({.verb = Verb::kKill, .nodes = node});
      Add({.verb = Verb::kStart, .nodes = node, .sections = sections.Text()});
      WaitLong();
    }
  }

  // Parts that have been stable for a while meet again. Idle and busy parts have different ways to
  // find each other.
  void PartitionAndMerge() {
    Add({.verb = Verb::kCut, .nodes = RandomPartition()});
    WaitLong();
    Wait(timing_.detect);
    const int64_t messages = Pick({0, 15});
    if (messages > 0) AddHarmlessStep(all_);
    Add({.verb = Verb::kHeal});
    for (int64_t i = 0; i < messages; ++i) {
      Wait(100 * kMillisecond);
      AddHarmlessStep(all_);
    }
    WaitLong();
  }

  // libcpg sends a message of more than a megabyte in parts, and those of several senders mingle.
  void SendLongMessages() {
    // Make the network fast, to avoid a known defect: on a slow one, libcpg gives up between parts.
    plan_.latency = std::min(plan_.latency, kMillisecond);
    plan_.jitter = std::min(plan_.jitter, kMillisecond);
    const NodeSet nodes = RandomNodes(all_, Pick({2, 2, 3}));
    Add({.verb = Verb::kSay, .nodes = nodes, .messages = 1, .message_bytes = 1'200'000});
    WaitLong();
  }

  // Cuts one link of a node. The other links remain, so the membership should not change.
  void CutLink() {
    for (int64_t left = Pick({0, 1, 1, 2}); left > 0; --left) {
      const NodeSet node = RandomNode();
      const auto ring = static_cast<int>(random_.Below(static_cast<uint64_t>(plan_.rings)));
      Add({.verb = Verb::kCut, .nodes = node, .others = all_ & ~node, .ring = ring});
      Wait(RandomTime(timing_.token, 2 * timing_.token));
      if (left == 1 && Chance(60)) break;
      Add({.verb = Verb::kHeal});
      Wait(RandomTime(timing_.token, 2 * timing_.token));
    }
    AddHarmlessStep(RandomNode());
  }

  // Adds joins and leaves. To test how corosync compares group names, "app" is a prefix of "apple",
  // and the groups are joined in any order.
  void ChangeGroups(int64_t count) {
    for (; count > 0; --count) {
      ClusterStep step = {.verb = Verb::kJoin};
      if (!joins_.empty() && Chance(count > 3 ? 10 : 55)) {
        step = joins_[random_.Below(joins_.size())];
        step.verb = Verb::kLeave;
        step.nodes = Chance(70) ? RandomNodes(step.nodes, 1) : step.nodes;
        step.by_cpg_finalize = Chance(40);
      } else {
        step.nodes = Chance(60) ? all_ : RandomPartition();
        step.group = Pick({"app", "app", "apple", "db"});
        step.process = Pick({1, 1, 2});
        joins_.push_back(step);
      }
      Add(std::move(step));
      Wait(Chance(30) ? 0 : RandomTime(0, 200 * kMillisecond));
    }
  }

  // Processes come and go between clean changes of the membership.
  void UseGroups() {
    ChangeGroups(Pick({6, 8}));
    for (int64_t left = Pick({0, 1, 2, 2, 3}); left > 0; --left) {
      const bool is_apart = plan_.HasStep(Verb::kCut);
      if (dead_ != 0) {
        StartNodes(dead_);
      } else if (is_apart && Chance(70)) {
        Add({.verb = Verb::kHeal});
      } else if (Chance(65)) {
        Add({.verb = Verb::kCut, .nodes = RandomPartition()});
      } else {
        const NodeSet nodes = RandomPartition();
        EndNodes(Pick({Verb::kKill, Verb::kStop}), nodes);
      }
      WaitLong();
      ChangeGroups(Pick({0, 1, 2, 3}));
    }
    AddHarmlessStep(RandomNode());
  }

  void Reload() {
    if (!options_.base && Chance(50)) {
      AddReload({}, {}, Pick({1, 2, 4}));
      return Wait(FaultDuration());
    }
    Add({.verb = Verb::kReload,
         .sections = fmt::format("totem {{\n{}\n}}\n",
                                 Pick({"token: 1500", "token: 2000", "join: 100", "max_messages: 5",
                                       "token_retransmits_before_loss_const: 10"}))});
    if (Chance(50)) return PlayEpisode(Pick({&Generator::Partition, &Generator::Restart}));
    Wait(FaultDuration());
  }

  // This episode comes last, because the rules on time do not hold after a change of the nodelist.
  void ChangeNodelist() {
    const NodeSet node = RandomNode();
    WaitLong();
    Add({.verb = Verb::kRemove, .nodes = node});
    Wait(2 * timing_.detect);
    if (Chance(70)) Partition();
    if (Chance(30)) return;
    Add({.verb = Verb::kAdd, .nodes = node});
    if (!MaybeInjectFault(node, 30)) Wait(2 * timing_.detect);
    if (Chance(50)) Partition();
  }

  void TakeInterfaceDown() {
    Add({.verb = Verb::kDown, .nodes = RandomNode()});
    Wait(FaultDuration());
    if (Chance(50)) Heal(all_);
  }

  void SetClockAndRejoin() {
    Add({.verb = Verb::kClock,
         .nodes = RandomPartition(),
         .jump = Pick({-3600, -10, 10, 86400}) * kSecond});
    Add({.verb = Verb::kRejoin, .nodes = RandomPartition()});
    WaitBriefly();
  }

  void PlayEpisode(Episode episode) {
    MaybeSendMessages();
    (this->*episode)();
  }

  // Plays one episode. If the user has left out all kinds of faults that it would inject, it is
  // undone and another one is tried.
  void PlayEpisodeWithFault() {
    constexpr int kMostTries = 2000;
    const auto before = std::tuple(plan_.steps, wait_, dead_);
    for (int tries = 0; tries < kMostTries; ++tries) {
      PlayEpisode(GenerateEpisode());
      const auto is_fault = [](const ClusterStep& step) {
        return IsListed(step.verb, kGeneratedFaults);
      };
      const auto added = std::span(plan_.steps).subspan(std::get<0>(before).size());
      if (options_.left_out.empty() || std::ranges::any_of(added, is_fault)) return;
      std::tie(plan_.steps, wait_, dead_) = before;
    }
  }

  Random random_;
  uint64_t seed_;
  const GeneratorOptions& options_;
  ClusterPlan plan_;
  Timing timing_;
  size_t given_ = 0;  // how many steps come from the user's plan
  NodeSet all_ = 0;
  NodeSet dead_ = 0;
  NodeSet outdated_ = 0;
  Episode opening_ = nullptr;
  ReloadedSetting reloaded_ = {};   // the setting that the opening reloads
  std::vector<ClusterStep> joins_;  // the steps `join` generated so far
  bool udpu_ = false;
  bool has_options_ = false;
  // The moment of the next step.
  Nanos wait_ = 0;
  Phase when_ = Phase::kNone;
  NodeSet at_ = 0;
};

}  // namespace

ClusterPlan GenerateClusterPlan(uint64_t seed, const GeneratorOptions& options) {
  return Generator(seed, options).Generate();
}

}  // namespace cluster
}  // namespace cmapsim
