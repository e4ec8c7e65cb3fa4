// libquorum and libvotequorum.

#include <algorithm>
#include <array>
#include <span>

#include "sim/cluster/init/calls/connection.h"
#include "sim/world/init/corosync_types.h"

namespace cmapsim {
inline namespace init {
namespace {

struct Voter {
  uint32_t node;
  uint32_t state;
};

// The ring of the last nodelist callback, which votequorum_qdevice_poll must pass back.
RingId last_ring = {};

std::vector<std::string> IdWords(std::span<const uint32_t> ids) {
  std::vector<uint32_t> sorted(ids.begin(), ids.end());
  std::ranges::sort(sorted);
  std::vector<std::string> words;
  words.reserve(sorted.size());
  for (const uint32_t id : sorted) words.push_back(std::to_string(id));
  return words;
}

void OnQuorate(uint64_t /*handle*/, uint32_t quorate, RingId /*ring*/, uint32_t count,
               const uint32_t* ids) {
  LastCallback() = "quorum" + Field("quorate", quorate) + Field("members", IdWords({ids, count}));
}

void OnNodes(uint64_t /*handle*/, RingId /*ring*/, uint32_t count, const uint32_t* ids,
             uint32_t joined_count, const uint32_t* joined, uint32_t left_count,
             const uint32_t* left) {
  LastCallback() = "nodelist" + Field("members", IdWords({ids, count})) +
                   Field("left", IdWords({left, left_count})) +
                   Field("joined", IdWords({joined, joined_count}));
}

void OnVoters(uint64_t /*handle*/, uint64_t /*context*/, uint32_t quorate, uint32_t count,
              const Voter* voters) {
  std::vector<uint32_t> ids;
  for (const Voter& voter : std::span(voters, count)) {
    if (voter.state == kMemberState && voter.node != 0) ids.push_back(voter.node);
  }
  LastCallback() = "quorum" + Field("quorate", quorate) + Field("members", IdWords(ids));
}

void OnExpectedVotes(uint64_t /*handle*/, uint64_t /*context*/, uint32_t votes) {
  LastCallback() = "votes" + Field("expected", votes);
}

void OnVotingNodes(uint64_t /*handle*/, uint64_t /*context*/, RingId ring, uint32_t count,
                   const uint32_t* ids) {
  last_ring = ring;
  LastCallback() = "nodelist" + Field("members", IdWords({ids, count}));
}

std::string WordsOfInfo(const VoteInfo& info) {
  constexpr std::array kStates = {"unknown", "member", "dead", "leaving"};
  constexpr std::array kFlags = {
      "two_node",        "quorate",    "wait_for_all", "last_man_standing", "auto_tie_breaker",
      "allow_downscale", "registered", "alive",        "cast_vote",         "master_wins"};
  std::vector<std::string> flags;
  for (size_t bit = 0; bit < kFlags.size(); ++bit) {
    if ((info.flags >> bit & 1) != 0) flags.emplace_back(kFlags[bit]);
  }
  std::string words = Field("state", {kStates[info.state < kStates.size() ? info.state : 0]}) +
                      Field("votes", info.votes) + Field("expected", info.highest_expected) +
                      Field("total", info.total) + Field("quorum", info.quorum) +
                      Field("flags", flags);
  return info.device_name[0] == '\0' ? words : words + Field("device", {info.device_name});
}

}  // namespace

std::string CallQuorum(const ClientCall& call) {
  static Connection quorum("libquorum.so.5", [](const CorosyncLibrary& library, uint64_t* handle) {
    struct {
      int model = 1;
      decltype(&OnQuorate) quorum = &OnQuorate;
      decltype(&OnNodes) nodelist = &OnNodes;
    } model;
    uint32_t type = 0;
    return library.Call("quorum_model_initialize", handle, model.model, &model, &type, nullptr);
  });
  const char* const name = call.function.c_str();
  if (call.function == "quorum_dispatch") {
    return quorum.Dispatch("quorum_fd_get", name, DurationOf(call));
  }
  if (call.function != "quorum_getquorate") {
    return AnswerOf(quorum.Call(name, call.arguments.empty() ? 0 : call.number(0)));
  }
  uint32_t quorate = 0;
  const cs_error_t result = quorum.Call(name, &quorate);
  return AnswerOf(result, Field("quorate", quorate));
}

std::string CallVotequorum(const ClientCall& call) {
  static Connection votes("libvotequorum.so.8", [](const auto& library, uint64_t* handle) {
    struct {
      decltype(&OnVoters) quorum = &OnVoters;
      decltype(&OnExpectedVotes) expected = &OnExpectedVotes;
      decltype(&OnVotingNodes) nodelist = &OnVotingNodes;
    } callbacks;
    return library.Call("votequorum_initialize", handle, &callbacks);
  });
  const char* const name = call.function.c_str();
  const std::string_view verb = std::string_view(name).substr(call.function.find('_') + 1);
  if (verb == "dispatch") return votes.Dispatch("votequorum_fd_get", name, DurationOf(call));
  if (verb == "getinfo") {
    VoteInfo info = {};
    const cs_error_t result = votes.Call(name, call.number(0), &info);
    return AnswerOf(result, WordsOfInfo(info));
  }
  if (verb == "trackstop") return AnswerOf(votes.Call(name));
  if (verb == "trackstart") return AnswerOf(votes.Call(name, uint64_t{0}, call.number(0)));
  if (verb == "setexpected") return AnswerOf(votes.Call(name, call.number(0)));
  if (verb == "setvotes") return AnswerOf(votes.Call(name, call.number(0), call.number(1)));
  const char* const device = call.arguments.at(0).c_str();
  if (verb == "qdevice_update")
    return AnswerOf(votes.Call(name, device, call.arguments[1].c_str()));
  if (verb == "qdevice_poll") return AnswerOf(votes.Call(name, device, call.number(1), last_ring));
  if (verb == "qdevice_master_wins") return AnswerOf(votes.Call(name, device, call.number(1)));
  return AnswerOf(votes.Call(name, device));
}

}  // namespace init
}  // namespace cmapsim
