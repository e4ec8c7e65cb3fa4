// Recognises the reports of UBSan. The kernel uses this too, so it needs no library.
#pragma once

#include <string_view>

namespace cmapsim {
inline namespace core {

// Whether the text has "PLACE: runtime error: ". PLACE is "a.c:7:3", "(/bin/app+0x12ab)" or
// "<unknown>". A program's own message may have the same words after its name or the time.
[[nodiscard]] constexpr bool HasUbsanReport(std::string_view text) {
  constexpr std::string_view kWords = ": runtime error: ";
  constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ+";
  for (size_t at = text.find(kWords); at != text.npos; at = text.find(kWords, at + 1)) {
    const std::string_view place(text.data(), at);
    const auto without = [place](std::string_view tail) {
      return std::string_view(place.data(), place.find_last_not_of(tail) + 1);
    };
    if (place.ends_with("<unknown>")) return true;
    if (place.ends_with(')') && without("0123456789abcdef)").ends_with("+0x")) return true;
    const std::string_view file = without("0123456789:");
    if (file.empty() || place.find(':', file.size()) >= at - 1) continue;
    if (kLetters.find(file.back()) == text.npos) continue;
    // Accept digits that end an extension, as in "a.f90:7", but not the hour in "2027-01-01T12:00".
    const size_t dot = file.find_last_not_of(kLetters);
    if (place[file.size()] == ':' || (dot != text.npos && file[dot] == '.')) return true;
  }
  return false;
}

}  // namespace core
}  // namespace cmapsim
