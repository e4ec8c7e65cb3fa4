#include "testing/fuzz/inputs/mutator.h"

#include <algorithm>
#include <cstring>
#include <vector>

#include "sim/core/random.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

class Mutation {
 public:
  Mutation(const InputDecoder& decoder, InputFormat format, unsigned seed, MutateBytes mutate_bytes,
           const ComparedOperands& operands)
      : decoder_(decoder),
        format_(format),
        random_(seed),
        mutate_bytes_(mutate_bytes),
        words_(operands.words),
        sizes_(operands.sizes) {}

  size_t Run(std::span<uint8_t> buffer, size_t size) {
    const bool is_blind = size > 0 && random_.Below(8) == 0;
    if (is_blind) size = mutate_bytes_(buffer.data(), size, buffer.size());
    pieces_ = SplitIntoActions(buffer.first(size));
    if (!is_blind) ChangeActions();
    size = 0;
    for (const Piece& piece : pieces_) {
      if (size > 0 && size + piece.bytes.size() > buffer.size()) continue;
      const size_t taken = std::min(piece.bytes.size(), buffer.size() - size);
      std::copy_n(piece.bytes.begin(), taken, buffer.subspan(size).begin());
      size += taken;
    }
    return size;
  }

 private:
  using Ending = ActionPlace::Ending;
  // One whole action.
  struct Piece {
    std::string bytes;
    size_t value;  // where it begins; 0: there is none
    Ending ending;
    bool repeats;
    const FirstKey* key;
    size_t fields;  // of a cluster action
    std::optional<ClusterVerb> verb;

    void SetKey(const FirstKey& other) {
      key = &other;
      const uint32_t hash = HashOfKey(other.key);
      std::memcpy(&bytes[1], &hash, sizeof hash);
    }
    void SetValue(std::string other) {
      if (ending == Ending::kFixed) other.resize(bytes.size() - value);
      if (ending == Ending::kLengthBefore) bytes[value - 1] = static_cast<char>(other.size());
      if (ending == Ending::kTerminator) {
        std::erase_if(other, [](uint8_t byte) { return byte < kLeastTextByte; });
        other += '\0';
      }
      bytes.replace(value, bytes.npos, other);
    }
  };

  [[nodiscard]] std::vector<Piece> SplitIntoActions(std::span<const uint8_t> input,
                                                    size_t most = kMostActions) const {
    std::vector<Piece> pieces;
    for (const ActionPlace& place : decoder_.PlacesIn(input, format_, most)) {
      if (place.is_reserved) continue;
      Piece& piece = pieces.emplace_back(
          Piece{{input.data() + place.begin, input.data() + std::min(place.end, input.size())},
                place.value == 0 ? 0 : place.value - place.begin,
                place.ending,
                place.repeats,
                place.key,
                place.fields,
                place.verb});
      piece.bytes.resize(place.end - place.begin);
      if (place.key != nullptr) piece.SetKey(*place.key);
    }
    return pieces;
  }

  auto RandomPiece() {
    return pieces_.begin() + static_cast<ptrdiff_t>(random_.Below(pieces_.size()));
  }
  auto RandomInsertPosition() {
    return pieces_.begin() + static_cast<ptrdiff_t>(random_.Below(pieces_.size() + 1));
  }

  void ChangeActions() {
    // In half of the mutations, drop the actions that repeat another action. They use most of the
    // run time, and a corpus accumulates them because they raise the coverage counters.
    if (random_.Below(2) == 0)
      std::erase_if(pieces_, [](const Piece& each) { return each.repeats; });
    if (pieces_.empty()) return InsertActions();
    auto piece = RandomPiece();
    if (!sizes_.empty() && random_.Below(4) == 0 && ResizeMessage(piece)) return;
    const uint64_t choice = random_.Below(16);
    for (int tries = 0; choice < 6 && tries < 4; ++tries, piece = RandomPiece()) {
      if (piece->fields > 0 && (piece->value == 0 || choice < 3)) return ChangeField(*piece);
      if (piece->value != 0) return ChangeValue(*piece);
    }
    if (choice == 6) return ChangeField(*piece);
    if (choice == 7) return void(pieces_.insert(RandomInsertPosition(), Piece(*piece)));
    if (choice >= 8 && choice < 11 && pieces_.size() > 1) {
      pieces_.erase(piece,
                    piece + 1 + static_cast<ptrdiff_t>(random_.Below(pieces_.end() - piece)));
      if (!pieces_.empty()) return;
    }
    InsertActions();
  }

  // Gives the message one of the compared sizes. Returns false if the action has no message.
  bool ResizeMessage(std::vector<Piece>::iterator piece) {
    using enum ClusterVerb;
    const auto is_one_of = [piece](std::initializer_list<ClusterVerb> verbs) {
      return std::ranges::count(verbs, piece->verb) > 0;
    };
    if (format_ < InputFormat::kFormat4 ||
        !is_one_of({kCopy, kEditedCopy, kOwnMessage, kEdit, kResize}))
      return false;
    // The compiler may have turned `size >= 8` into `size > 7`.
    constexpr std::array<int32_t, 4> kOffsets = {0, 0, 1, -1};
    const uint32_t size = sizes_[random_.Below(sizes_.size())] +
                          static_cast<uint32_t>(kOffsets[random_.Below(kOffsets.size())]);
    const std::array<uint8_t, 5> bytes = {
        AsClusterAction(0), ByteOfVerb(kResize), static_cast<uint8_t>(size),
        static_cast<uint8_t>(size >> 8), static_cast<uint8_t>(size >> 16)};
    const auto at = piece->verb == kResize ? pieces_.erase(piece) : piece + 1;
    pieces_.insert(at, SplitIntoActions(bytes).front());
    return true;
  }

  // The result is empty if the action has no effect.
  std::vector<Piece> DrawAction(bool is_of_cluster) {
    std::vector<Piece> drawn;
    do {
      std::array<uint64_t, 2> words = {random_.Next(), random_.Next()};
      const std::span bytes(reinterpret_cast<uint8_t*>(&words), sizeof words);
      if (is_of_cluster) bytes[0] = AsClusterAction(bytes[0]);
      drawn = SplitIntoActions(bytes, 1);
      // A random size would mostly be huge. ResizeMessage adds these actions.
      if (!drawn.empty() && drawn.front().verb == ClusterVerb::kResize) drawn.clear();
    } while (is_of_cluster && drawn.empty());
    return drawn;
  }

  void InsertActions() {
    // Cluster actions have only one of the 32 kinds, so draw more of them.
    const bool has_cluster = format_ >= InputFormat::kFormat3 && decoder_.target().services.any();
    const uint64_t one_in = decoder_.target().services.cpg ? 2 : 4;
    for (uint64_t count = 1 + random_.Below(5); count > 0; --count) {
      std::vector<Piece> drawn = DrawAction(has_cluster && random_.Below(one_in) == 0);
      if (drawn.empty()) continue;
      Piece& piece = drawn.front();
      if (piece.key != nullptr) ChooseKey(piece);
      if (piece.value != 0) piece.SetValue(GenerateValue(piece.key));
      if (piece.value != 0 && piece.fields > 0 && random_.Below(2) == 0) EditHeaderOfMessage(piece);
      pieces_.insert(RandomInsertPosition(), std::move(piece));
    }
  }

  // The type of a message is usually a small number in its first bytes, which a random edit hardly
  // ever writes. For the bits of the position, see EditBytes in cluster_actions.cc.
  void EditHeaderOfMessage(Piece& piece) {
    constexpr char kOverwriteAtEvenOffset = 0x60;
    piece.bytes[piece.value - 3] = static_cast<char>(random_.Below(8));
    piece.bytes[piece.value - 2] = kOverwriteAtEvenOffset;
    piece.SetValue({static_cast<char>(random_.Below(24))});
  }

  void ChooseKey(Piece& piece) {
    const std::vector<FirstKey>& keys = decoder_.target().keys;
    if (!keys.empty()) piece.SetKey(keys[random_.Below(keys.size())]);
  }

  // The value may be shorter than the key's type, because the missing bytes of a number are zeros.
  std::string GenerateValue(const FirstKey* key) {
    if (key != nullptr && !key->value.bytes.empty() && random_.Below(4) == 0)
      return key->value.bytes.substr(0, kLongestOperand);
    if (!words_.empty() && random_.Below(4) == 0)
      return std::string(words_[random_.Below(words_.size())]);
    const uint64_t choice = random_.Below(8);
    if (choice == 0) return {};
    if (choice == 1) return std::string(1 << random_.Below(4), '\xff');
    if (choice == 2) return {static_cast<char>(1 + random_.Below(16))};
    std::string text(1 + random_.Below(12), '\0');
    for (char& each : text)
      each = static_cast<char>(choice == 3 ? random_.Next() : ' ' + random_.Below(95));
    return text;
  }

  void ChangeField(Piece& piece) {
    if (piece.verb == ClusterVerb::kResize) {
      piece.bytes[2] = static_cast<char>(random_.Next());  // the lowest byte of the size
      return;
    }
    constexpr unsigned kTimeBits = 0xe0;
    size_t at = random_.Below(piece.key != nullptr ? piece.value - 1
                              : piece.fields > 0   ? 1 + piece.fields
                              : piece.value != 0   ? 1
                                                   : piece.bytes.size());
    if (piece.fields > 0 && at > 0) ++at;  // the verb stays
    if (piece.key != nullptr && at > 0 && at <= sizeof(uint32_t)) return ChooseKey(piece);
    piece.bytes[at] =
        static_cast<char>(piece.bytes[at] ^ (random_.Next() & (at == 0 ? kTimeBits : 0xff)));
  }

  void ChangeValue(Piece& piece) {
    std::string value = piece.bytes.substr(piece.value);
    const size_t fixed = piece.ending == Ending::kFixed ? value.size()
                         : piece.key != nullptr         ? FixedValueSize(piece.key->value.type)
                                                        : 0;
    if (piece.ending == Ending::kTerminator) value.pop_back();
    const size_t size = fixed != 0 ? fixed : std::max<size_t>(value.size(), 1);
    value.resize(fixed != 0 ? fixed : std::max(size, kLongestOperand));
    value.resize(mutate_bytes_(reinterpret_cast<uint8_t*>(value.data()), size, value.size()));
    piece.SetValue(std::move(value));
  }

  const InputDecoder& decoder_;
  const InputFormat format_;
  Random random_;
  const MutateBytes mutate_bytes_;
  const std::span<const std::string_view> words_;
  const std::span<const uint32_t> sizes_;
  std::vector<Piece> pieces_;
};

}  // namespace

size_t Mutate(const InputDecoder& decoder, std::span<uint8_t> buffer, size_t size, unsigned seed,
              MutateBytes mutate_bytes, const InputUse& use, const ComparedOperands& operands) {
  size = std::min(size, buffer.size());
  const ParsedInput input = ParseInput(buffer.first(size), decoder.target().format, use);
  InputFormat format = input.header.format;
  size_t begin = size - input.actions.size();
  if (!use.is_replay && buffer.size() > kHeaderSize) {
    const std::string newest =
        FormatHeader(use.header) + decoder.InNewestFormat(input.actions, format);
    size = newest.copy(reinterpret_cast<char*>(buffer.data()), buffer.size());
    format = kNewestFormat;
    begin = kHeaderSize;
  }
  if (begin == buffer.size()) return size;
  return begin + Mutation(decoder, format, seed, mutate_bytes, operands)
                     .Run(buffer.subspan(begin), size - begin);
}

}  // namespace fuzz
}  // namespace cmapsim
