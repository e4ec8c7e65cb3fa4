#include "conformance/report/page/page.h"

#include "conformance/spec/embedded.h"

namespace cmapsim {
inline namespace report {

extern const EmbeddedTexts kPageTexts;

std::string FormatPage(std::string_view data) {
  constexpr std::string_view kMark = "@DATA@";
  const std::string_view page = kPageTexts.front().text;
  const size_t at = page.find(kMark);
  std::string text(page.substr(0, at));
  text += data;
  return text.append(page.substr(at + kMark.size()));
}

}  // namespace report
}  // namespace cmapsim
