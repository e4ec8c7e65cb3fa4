// Shell globs, which fnmatch(3) matches without flags. Every option that takes a glob uses this
// class.
//
//   const auto glob = Glob::Parse("cmap_[gs]et.*");   // the error names the column
//   glob->Matches("cmap_get.value")                   // true
//
// `*` matches any text and `?` any character. `[abc]`, `[a-c]` and `[[:digit:]]` match one
// character of a set; `[!a]` and `[^a]` match one that is not in the set. After a backslash the
// next character stands for itself, in sets too. Characters are bytes. `*` also matches '/' and a
// leading '.'.
//
// If a set is not closed or a range is empty, fnmatch(3) guesses or matches nothing. Here this is
// an error.
#pragma once

#include <string>
#include <string_view>
#include <tl/expected.hpp>

namespace cmapsim {
inline namespace core {

class Glob {
 public:
  // The error reads "bad glob at column 6: ..."; the caller writes the option and the glob before
  // it. Columns begin with 1.
  [[nodiscard]] static tl::expected<Glob, std::string> Parse(std::string_view glob);
  // For a glob that Parse has already accepted. A glob with bad syntax matches only "".
  [[nodiscard]] static Glob Checked(std::string_view glob);

  [[nodiscard]] bool Matches(std::string_view text) const;
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  std::string text_;
  std::string pattern_;  // for fnmatch
};

}  // namespace core
}  // namespace cmapsim
