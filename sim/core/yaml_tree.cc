#include "sim/core/yaml_tree.h"

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/mark.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <exception>
#include <sstream>
#include <utility>

#include "sim/core/files/encoding.h"
#include "sim/core/text.h"
#include "sim/core/typed_text.h"

namespace cmapsim {
inline namespace core {
namespace {

// Enough for the longest plan, and far fewer than would fill the memory.
constexpr size_t kMaxNodes = 4'000'000;

// Thrown through yaml-cpp, which also throws exceptions of its own. ReadYaml catches both.
struct Refusal {
  YAML::Mark mark;
  std::string message;
};

// In double quotes, "\xff" is the character U+00FF, which has two bytes in UTF-8. The author of the
// plan means one byte.
bool HasHighByteEscape(std::string_view source, size_t at) {
  if (at >= source.size() || source[at] != '"') return false;
  for (size_t i = at + 1; i < source.size() && source[i] != '"'; ++i) {
    if (source[i] != '\\') continue;
    ++i;
    if (i + 1 >= source.size() || source[i] != 'x') continue;
    if (ParseNumber<uint8_t>(source.substr(i + 1, 1), 16) >= 8) return true;
  }
  return false;
}

// Refuses a scalar that would be read, but as another text than its author sees.
void RefuseMisleadingScalar(const YAML::Mark& mark, bool plain, std::string_view text) {
  std::string_view rest = text;
  while (const auto character = FirstCharacterOf(rest)) rest.remove_prefix(character->size);
  if (!rest.empty()) {
    std::string byte;
    AppendEscaped(rest.substr(0, 1), byte);
    throw Refusal{mark, "this string contains the byte " + byte +
                            ", which is not valid UTF-8; save the file as UTF-8, or write " + byte +
                            " if the byte is intended"};
  }
  if (!plain) return;
  for (const std::string_view quote : {"\u201c", "\u201d", "\u201e", "\u2018", "\u2019"}) {
    if (text.starts_with(quote))
      throw Refusal{mark, "curly quotes are not allowed; use a straight quote (\" or ')"};
  }
  // Refuse an invisible character (2 or 3 bytes) only at either end: inside it may be intended.
  for (const size_t at : {size_t{0}, text.size() - 2, text.size() - 3}) {
    if (at >= text.size() || (at > 0 && at + 3 == text.size() && text[at] == '\xc2')) continue;
    const std::string_view name = HiddenCharacter(text.substr(at));
    if (name.empty()) continue;
    throw Refusal{mark, std::string(name) + (at == 0 ? " before" : " after") +
                            " this string; delete it, or replace it with an ordinary space"};
  }
}

class TreeBuilder : public YAML::EventHandler {
 public:
  TreeBuilder(std::string_view source, size_t max_depth) : source_(source), max_depth_(max_depth) {}

  YamlNode TakeRoot() { return std::move(root_); }

  void OnDocumentStart(const YAML::Mark& /*mark*/) override {}
  void OnDocumentEnd() override {}

  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    YamlNode node = MakeNode(YamlNode::Kind::kNull, mark, "", anchor);
    // Distinguish a written null from an omitted value, for which yaml-cpp marks the next token.
    const std::string_view there =
        source_.substr(std::min(static_cast<size_t>(mark.pos), source_.size()));
    for (const std::string_view word : {"null", "Null", "NULL", "~"}) {
      if (there.starts_with(word)) node.text = "null";
    }
    Append(std::move(node));
  }

  void OnAlias(const YAML::Mark& mark, YAML::anchor_t /*anchor*/) override {
    throw Refusal{mark,
                  "YAML aliases are not supported; write out the value, or add quotes if it is a "
                  "string that starts with *"};
  }

  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& value) override {
    if (HasHighByteEscape(source_, static_cast<size_t>(mark.pos))) {
      throw Refusal{mark,
                    "in double quotes, YAML turns the escapes \\x80 to \\xff into two-byte "
                    "characters; use single quotes to get a single byte"};
    }
    RefuseMisleadingScalar(mark, tag == "?", value);
    YamlNode node = MakeNode(YamlNode::Kind::kScalar, mark, tag, anchor);
    node.text = value;
    Append(std::move(node));
  }

  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value /*style*/) override {
    Open(MakeNode(YamlNode::Kind::kList, mark, tag, anchor), mark);
  }
  void OnSequenceEnd() override { Close(); }

  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value /*style*/) override {
    Open(MakeNode(YamlNode::Kind::kMap, mark, tag, anchor), mark);
  }
  void OnMapEnd() override { Close(); }

 private:
  YamlNode MakeNode(YamlNode::Kind kind, const YAML::Mark& mark, const std::string& tag,
                    YAML::anchor_t anchor) {
    if (++node_count_ > kMaxNodes)
      throw Refusal{mark, "too many YAML nodes; expected at most 4000000"};
    if (anchor != YAML::NullAnchor) {
      throw Refusal{mark,
                    "YAML anchors are not supported; a string that starts with & must be quoted"};
    }
    // yaml-cpp reports the tag "?" for a node without a tag, and "!" if that node is quoted.
    if (!tag.empty() && tag != "?" && tag != "!") {
      throw Refusal{mark,
                    "YAML tags are not supported; a string that starts with ! must be quoted"};
    }
    YamlNode node;
    node.kind = kind;
    node.line = mark.line + 1;
    node.column = mark.column + 1;
    return node;
  }

  void Open(YamlNode node, const YAML::Mark& mark) {
    if (open_.size() == max_depth_) {
      throw Refusal{mark, "lists and maps are nested too deeply; expected at most " +
                              std::to_string(max_depth_) + " levels"};
    }
    open_.push_back(std::move(node));
  }

  void Close() {
    YamlNode node = std::move(open_.back());
    open_.pop_back();
    Append(std::move(node));
  }

  void Append(YamlNode node) {
    if (open_.empty()) {
      root_ = std::move(node);
    } else {
      open_.back().children.push_back(std::move(node));
    }
  }

  const std::string_view source_;
  const size_t max_depth_;
  size_t node_count_ = 0;
  std::vector<YamlNode> open_;
  YamlNode root_;
};

// YAML forbids control characters. yaml-cpp 0.7 accepts some, and reads \x04 as the end of the
// text.
void RefuseControlCharacters(std::string_view text) {
  YAML::Mark mark;
  for (const char c : text) {
    const auto byte = static_cast<uint8_t>(c);
    if ((byte < ' ' && c != '\t' && c != '\n' && c != '\r') || byte == 0x7f) {
      throw Refusal{mark, "unexpected control character; write it as \\xNN"};
    }
    ++mark.column;
    if (c == '\n') {
      ++mark.line;
      mark.column = 0;
    }
  }
}

YamlNode Read(const std::string& text, size_t max_depth) {
  RefuseControlCharacters(text);
  std::istringstream stream(text);
  YAML::Parser parser(stream);
  TreeBuilder builder(text, max_depth);
  if (!parser.HandleNextDocument(builder)) {
    throw Refusal{{}, "the input is empty; expected fields of the form name: value"};
  }
  YamlNode root = builder.TakeRoot();
  // Allow a few empty documents, because a line "---" at the end of the file begins one.
  constexpr int kMostEmpty = 4;
  TreeBuilder next(text, max_depth);
  for (int empty = 0; parser.HandleNextDocument(next); ++empty) {
    const YamlNode second = next.TakeRoot();
    if (second.kind == YamlNode::Kind::kNull && empty < kMostEmpty) continue;
    YAML::Mark mark;
    mark.line = second.line - 1;
    mark.column = second.column - 1;
    throw Refusal{mark, "unexpected second YAML document; a file may contain only one"};
  }
  return root;
}

// yaml-cpp's message in the words of those who write the file.
std::string RewordParserError(const std::string& message) {
  constexpr std::string_view kIndented =
      "inconsistent indentation; the fields of a map, and the dashes of a list, must start in the "
      "same column";
  static const std::pair<std::string_view, std::string_view> kWords[] = {
      {YAML::ErrorMsg::MAP_VALUE,
       "unexpected colon; put each field on its own line, aligned with the others, and quote "
       "strings that contain \": \""},
      {YAML::ErrorMsg::END_OF_MAP_FLOW,
       "a { before this place is not closed; add the missing } or a comma between fields"},
      {YAML::ErrorMsg::END_OF_SEQ_FLOW,
       "a [ before this place is not closed; add the missing ] or a comma between items"},
      {YAML::ErrorMsg::END_OF_MAP, kIndented},
      {YAML::ErrorMsg::END_OF_SEQ, kIndented},
      {YAML::ErrorMsg::BLOCK_ENTRY, "unexpected dash; a list item must start on a new line"},
      {YAML::ErrorMsg::EOF_IN_SCALAR, "missing closing quote"},
      {YAML::ErrorMsg::UNKNOWN_ANCHOR, "a string that starts with * must be quoted"},
      {YAML::ErrorMsg::ALIAS_NOT_FOUND, "a string that starts with * must be quoted"},
      {YAML::ErrorMsg::CHAR_IN_BLOCK, "a string that starts with > or | must be quoted"},
      {YAML::ErrorMsg::UNKNOWN_TOKEN,
       "unexpected character; quote the string, or remove any Markdown code fence"}};
  for (const auto& [theirs, ours] : kWords) {
    if (message == theirs) return std::string(ours);
  }
  const bool escape = message.starts_with(YAML::ErrorMsg::INVALID_ESCAPE);
  return escape ? message + "; use single quotes for a string that contains a backslash" : message;
}

}  // namespace

tl::expected<YamlNode, std::string> ReadYaml(std::string_view text, std::string_view file_name,
                                             size_t max_depth) {
  const auto decoded = DecodeText(text);
  if (!decoded) return tl::unexpected(AtPlace(file_name, 1, 1, "the input " + decoded.error()));
  try {
    return Read(*decoded, max_depth);
  } catch (const Refusal& refusal) {
    const YAML::Mark& mark = refusal.mark;
    return tl::unexpected(AtPlace(file_name, mark.line + 1, mark.column + 1, refusal.message));
  } catch (const YAML::Exception& exception) {
    const YAML::Mark mark = exception.mark.is_null() ? YAML::Mark() : exception.mark;
    return tl::unexpected(AtCause(text, file_name, mark.line + 1, mark.column + 1,
                                  "invalid YAML: " + RewordParserError(exception.msg)));
  } catch (const std::exception& exception) {
    return tl::unexpected(
        AtPlace(file_name, 1, 1, std::string("cannot be read: ") + exception.what()));
  }
}

std::string AtCause(std::string_view text, std::string_view file_name, int line, int column,
                    std::string_view message) {
  const auto cause = FindTypingMistakeNear(DecodeText(text).value_or(""), line);
  return cause ? AtPlace(file_name, cause->line, cause->column, cause->message)
               : AtPlace(file_name, line, column, message);
}

std::string AtPlace(std::string_view file_name, int line, int column, std::string_view message) {
  const std::string place = ":" + std::to_string(line) + ":" + std::to_string(column) + ": ";
  return std::string(file_name).append(place).append(message);
}

}  // namespace core
}  // namespace cmapsim
