#include "testing/fuzz/inputs/cluster_actions.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <string_view>

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr auto kClusterVerbRows = [] {
  using enum ClusterVerb;
  constexpr auto kCpg = &UsedServices::cpg;
  return std::to_array<ClusterVerbRow>({
      {kNodeFails, nullptr, 0, true, false},
      {kPartition, nullptr, 0, true, false},
      {kNodeReturns, nullptr, 0, true, false},
      {kMerge, nullptr, 0, true, false},
      {kNodeFlaps, nullptr, 0, true, false},
      {kPeerJoins, kCpg, 0, true, false},
      {kPeerLeaves, kCpg, 0, true, false},
      {kRefusals, nullptr, CMAPSIM_ERRORS, false, false},
      {kShutdown, &UsedServices::cfg, CMAPSIM_ERRORS, false, false},
      {kCopy, kCpg, CMAPSIM_MESSAGES, true, false},
      {kEditedCopy, kCpg, CMAPSIM_MESSAGES, true, true},
      {kOwnMessage, kCpg, CMAPSIM_MESSAGES, true, true},
      {kEdit, kCpg, CMAPSIM_MESSAGES, false, true},
      {kShape, nullptr, 0, false, false},
      {kAllJoin, kCpg, 0, true, false},
      {kResize, kCpg, CMAPSIM_MESSAGES, false, false},
  });
}();

// The lower five bits of a verb's byte are the index into this table. Nothing: it is reserved.
constexpr auto kVerbsOfBytes = [] {
  using enum ClusterVerb;
  return std::array<std::optional<ClusterVerb>, 32>{
      kShape,       kShape,       kShape,       kAllJoin,   kAllJoin,    kResize,     std::nullopt,
      std::nullopt, std::nullopt, std::nullopt, kNodeFails, kNodeFails,  kPartition,  kNodeReturns,
      kMerge,       kMerge,       kNodeFlaps,   kPeerJoins, kPeerJoins,  kPeerJoins,  kPeerLeaves,
      kRefusals,    kRefusals,    kShutdown,    kCopy,      kEditedCopy, kEditedCopy, kEditedCopy,
      kEditedCopy,  kOwnMessage,  kEdit,        kEdit};
}();

// Whether the message has the number as an integer of any width and byte order, or as text.
bool ContainsNumber(std::string_view message, uint32_t number) {
  std::string bytes;
  for (uint32_t rest = number; rest != 0; rest >>= 8) bytes += static_cast<char>(rest);
  std::array<char, 8> digits;
  const std::string hex(digits.data(), std::to_chars(digits.begin(), digits.end(), number, 16).ptr);
  std::string upper_hex = hex;
  for (char& digit : upper_hex) digit = digit >= 'a' ? static_cast<char>(digit - 'a' + 'A') : digit;
  const std::array forms = {bytes, std::string(bytes.rbegin(), bytes.rend()),
                            std::to_string(number), hex, upper_hex};
  return std::ranges::any_of(forms,
                             [=](const auto& form) { return message.find(form) != message.npos; });
}

bool Identifies(std::string_view message, const MessageSender& sender) {
  const std::string_view name =
      std::string_view(sender.node_name).substr(0, sender.node_name.find('.'));
  return ContainsNumber(message, sender.node) || ContainsNumber(message, sender.pid) ||
         (!name.empty() && message.find(name) != message.npos);
}

// Replaces the aligned words with that value, in either byte order, that the bits of `mask` select.
void ReplaceWords(uint32_t old_word, uint32_t new_word, uint64_t mask, std::string& message) {
  for (size_t at = 0; at + sizeof old_word <= message.size() && mask != 0; at += sizeof old_word) {
    uint32_t word = 0;
    std::memcpy(&word, &message[at], sizeof word);
    if (word != old_word && word != __builtin_bswap32(old_word)) continue;
    word = word == old_word ? new_word : __builtin_bswap32(new_word);
    if (mask % 2 != 0) std::memcpy(&message[at], &word, sizeof word);
    mask /= 2;
  }
}

// Replaces the name in each field that has room for the new one.
void ReplaceName(std::string old_name, std::string new_name, std::string& message) {
  if (old_name.empty() || new_name.empty()) return;
  const size_t size = std::max(old_name.size(), new_name.size()) + 1;
  old_name.resize(size);
  new_name.resize(size);
  for (size_t at = message.find(old_name); at != message.npos;
       at = message.find(old_name, at + size))
    message.replace(at, size, new_name);
}

// `position` has 2 bits for the part of the message, 3 for the kind of edit, and 11 for an offset.
// Most edits hit the first bytes, and begin at a multiple of 2 or 4, where a header has its fields.
void EditBytes(const MessageEdit& edit, std::string& message) {
  enum Kind : uint8_t { kKeep, kKeepToo, kResize, kReplaceRest };  // the others overwrite
  constexpr std::array<size_t, 4> kReaches = {16, 64, SIZE_MAX, SIZE_MAX};
  constexpr std::array<size_t, 4> kAlignments = {4, 2, 4, 1};
  const size_t part = edit.position >> 14;
  const size_t kind = (edit.position >> 11) % 8;
  const size_t offset = edit.position % 0x800 * kAlignments[part];
  if (kind == kKeep || kind == kKeepToo) return;
  if (kind == kResize) return message.resize(offset);
  const size_t at = offset % std::min(kReaches[part], message.size() + 1);
  message.replace(at - at % kAlignments[part],
                  kind == kReplaceRest ? message.npos : edit.bytes.size(), edit.bytes);
}

}  // namespace

bool ClusterVerbRow::AppliesTo(const UsedServices& used) const {
  if (verb == ClusterVerb::kRefusals) return used.cfg || used.cpg;
  return service == nullptr ? used.any() : used.*service;
}

const ClusterVerbRow* RowOfVerbByte(uint8_t byte, InputFormat format) {
  const std::optional<ClusterVerb> verb = kVerbsOfBytes[byte % kVerbsOfBytes.size()];
  if (!verb || (*verb >= ClusterVerb::kShape && format < InputFormat::kFormat4)) return nullptr;
  return &kClusterVerbRows[static_cast<size_t>(*verb)];
}

uint8_t ByteOfVerb(ClusterVerb verb) {
  return static_cast<uint8_t>(std::ranges::find(kVerbsOfBytes, verb) - kVerbsOfBytes.begin());
}

// Most clusters are small, because large ones slow the search down. corosync supports 32 nodes.
ClusterShape ShapeOf(const ClusterAction& action) {
  constexpr std::array<uint32_t, 32> kSizes = {3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 2, 2, 2,  2,
                                               2, 2, 4, 4, 4, 4, 5, 5, 5, 5, 6, 7, 8, 9, 16, 32};
  // corosync generates an id from the IPv4 address, and can clear its highest bit.
  constexpr uint32_t kAddress = 0xc0a86401;  // 192.168.100.1
  constexpr std::array<uint32_t, 4> kFirstIds = {1, 1, kAddress, kAddress & INT32_MAX};
  return {.nodes = kSizes[action.choice % kSizes.size()],
          .first_id = kFirstIds[action.group % kFirstIds.size()],
          .local_place = action.node};
}

uint32_t ClusterSizeFor(const ClusterAction& action) {
  constexpr std::array<uint32_t, 8> kSizes = {3, 3, 3, 3, 2, 2, 4, 5};
  return kSizes[action.node / 32];
}

std::optional<PeerMessage> ComposeMessage(const ClusterAction& action,
                                          std::span<const std::string> sent,
                                          const MessageSender& program, const MessageSender& peer) {
  constexpr std::array<size_t, 8> kPaddedSizes = {0, 0, 0, 0, 64, 256, 1024, 65'536};
  std::span<const MessageEdit> edits = action.edits;
  std::string message;
  const std::string* original = nullptr;
  if (action.verb == ClusterVerb::kOwnMessage) {
    message = edits.front().bytes;
    message.resize(std::max(message.size(), kPaddedSizes[action.choice % kPaddedSizes.size()]));
    edits = edits.subspan(1);
  } else if (sent.empty()) {
    return std::nullopt;
  } else {
    original = &sent[sent.size() - 1 - action.choice % sent.size()];
    message = *original;
  }
  for (const MessageEdit& edit : edits) {
    if (edit.size) message.resize(*edit.size);
    if (edit.ids != 0) {
      ReplaceWords(program.node, peer.node, edit.ids, message);
      ReplaceWords(program.pid, peer.pid, UINT64_MAX, message);
      ReplaceName(program.node_name, peer.node_name, message);
    }
    EditBytes(edit, message);
  }
  const bool is_faithful =
      original != nullptr && message == *original && !Identifies(message, program);
  return PeerMessage{std::move(message), is_faithful};
}

}  // namespace fuzz
}  // namespace cmapsim
