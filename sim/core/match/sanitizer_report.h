// Recognises the first line of a sanitizer's report. This is the only matcher for such reports. The
// kernel uses it too, so it needs no library.
#pragma once

#include <initializer_list>
#include <string_view>

namespace cmapsim {
inline namespace core {

// A world's note with the bytes of one write of a sanitizer, in which newlines are replaced.
inline constexpr std::string_view kSanitizerNote = "sanitizer ";
inline constexpr char kNewlineInSanitizerNote = '\r';

// Returns "AddressSanitizer: SEGV ..." for "==7==ERROR: AddressSanitizer: SEGV ...". Empty: the
// line begins no report, or one of UBSan, which names no tool.
[[nodiscard]] constexpr std::string_view SanitizerHeadlineIn(std::string_view line) {
  for (const std::string_view head : {"ERROR: ", "WARNING: "}) {
    const size_t at = line.find(head);
    if (at == line.npos) continue;
    const std::string_view rest = line.substr(at + head.size());
    if (rest.substr(0, rest.find(' ')).ends_with("Sanitizer:")) return rest;
  }
  return {};
}

// For a line that a sanitizer has written, with or without colours. A sanitizer opens its
// `log_path` at the first report, and exits with only a message if it cannot.
[[nodiscard]] constexpr bool BeginsSanitizerReport(std::string_view line) {
  return line.find("runtime error: ") != line.npos || !SanitizerHeadlineIn(line).empty() ||
         line.starts_with("ERROR: Can't open file: ");
}

// LeakSanitizer on its own also reports crashes, as in "LeakSanitizer: SEGV".
[[nodiscard]] constexpr bool BeginsLeakReport(std::string_view line) {
  return SanitizerHeadlineIn(line).starts_with("LeakSanitizer: detected memory leaks");
}

// For a log that a program shares with its sanitizer, such as a daemon's: whether the text has
// "PLACE: runtime error: ". PLACE is "a.c:7:3", "(/bin/app+0x12ab)" or "<unknown>". A program's own
// message may have the same words after its name or the time.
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
