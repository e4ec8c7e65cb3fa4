#include "sim/core/match/glob.h"

#include <fnmatch.h>

#include <cwctype>
#include <utility>

namespace cmapsim {
inline namespace core {
namespace {

// Checks the syntax of a glob, and writes it again for fnmatch. There a backslash stands before
// each character of a set, so that "[." and "[=" begin nothing. And "[^" becomes "[!", which
// POSIXLY_CORRECT does not change.
class GlobSyntax {
 public:
  explicit GlobSyntax(std::string_view glob) : glob_(glob) {
    while (at_ < glob_.size() && error.empty()) {
      if (Next("[")) {
        ReadSet();
      } else {
        ReadPlain(Next("\\"));
      }
    }
  }

  std::string pattern;
  std::string error;  // the first one

 private:
  void Refuse(size_t at, const std::string& what) {
    if (error.empty()) error = "bad glob at column " + std::to_string(at + 1) + ": " + what;
  }

  [[nodiscard]] bool Next(std::string_view text) const {
    return glob_.substr(at_).starts_with(text);
  }

  unsigned char ReadPlain(bool escaped = true) {
    if (Next("\\") && ++at_ == glob_.size()) {
      Refuse(--at_, R"(trailing "\"; write "\\" for a literal backslash)");
    }
    if (escaped) pattern += '\\';
    pattern += glob_[at_];
    return static_cast<unsigned char>(glob_[at_++]);
  }

  void ReadSet() {
    const size_t begin = at_++;
    const bool negated = Next("!") || Next("^");
    if (negated) ++at_;
    pattern += negated ? "[!" : "[";
    // A "]" that comes first stands for itself.
    for (bool first = true; at_ < glob_.size() && error.empty(); first = false) {
      if (Next("]") && !first) {
        pattern += glob_[at_++];
        return;
      }
      Next("[:") ? ReadClass() : ReadRange();
    }
    Refuse(begin, R"(missing "]"; add it, or write "\[" for a literal bracket)");
  }

  // "a" or "a-c".
  void ReadRange() {
    const size_t begin = at_;
    const unsigned char low = ReadPlain();
    if (!Next("-") || at_ + 1 == glob_.size() || Next("-]")) return;
    pattern += glob_[at_++];
    if (ReadPlain() >= low) return;
    Refuse(begin, "the range " + std::string(glob_.substr(begin, at_ - begin)) +
                      " is empty; swap its first and last characters");
  }

  void ReadClass() {
    const size_t end = glob_.find(":]", at_ + 2);
    const std::string name(glob_.substr(at_ + 2, end - at_ - 2));
    if (end == glob_.npos || std::wctype(name.c_str()) == 0) {
      return Refuse(at_, R"(invalid character class; expected a class such as "[:digit:]")");
    }
    pattern.append("[:").append(name).append(":]");
    at_ = end + 2;
  }

  const std::string_view glob_;
  size_t at_ = 0;
};

}  // namespace

tl::expected<Glob, std::string> Glob::Parse(std::string_view glob) {
  GlobSyntax syntax(glob);
  if (!syntax.error.empty()) return tl::unexpected(std::move(syntax.error));
  Glob parsed;
  parsed.text_ = glob;
  parsed.pattern_ = std::move(syntax.pattern);
  return parsed;
}

Glob Glob::Checked(std::string_view glob) { return Parse(glob).value_or(Glob()); }

// Characters are bytes, because no command sets a locale.
bool Glob::Matches(std::string_view text) const {
  return fnmatch(pattern_.c_str(), std::string(text).c_str(), 0) == 0;
}

}  // namespace core
}  // namespace cmapsim
