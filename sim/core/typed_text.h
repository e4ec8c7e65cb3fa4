// Reads what people type or paste, and says why a text has no meaning and what its right form is.
//
//   ParseTruth("Yes") == true
//   ValueProblem("uint8:256")   // "does not fit its type; expected a whole number from 0 to 255"
//   FindTypingMistakeNear("a:\n\tb: 1\n", 2)->message   // "a tab before the text; ..."
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace cmapsim {
inline namespace core {

// Parses a boolean: yes, true and on, or no, false and off, in upper or lower case.
[[nodiscard]] std::optional<bool> ParseTruth(std::string_view text);

// Says why ParseValue rejects `text`, in words that follow the quoted text in a message.
[[nodiscard]] std::string ValueProblem(std::string_view text);

// A key and its value as a user should write them, for a message. Long ones are cut.
struct PastedKey {
  std::string key;
  std::string value;
};
// Reads "totem.token (u32) = 3000", which may stand in a list or behind the name of a field.
[[nodiscard]] std::optional<PastedKey> ReadCmapctlLine(std::string_view line);

// The position and description of a typing mistake in YAML text.
struct TypingMistake {
  int line;    // from 1
  int column;  // from 1, in bytes
  std::string message;
};

// Looks for the cause of an error that the YAML parser reported in `line`: a tab, a value that
// lacks quotes, text of corosync-cmapctl or corosync.conf. A parser notices these late, so the
// lines just before are looked at too. Returns nothing if there is no such cause.
[[nodiscard]] std::optional<TypingMistake> FindTypingMistakeNear(std::string_view text, int line);

// Names the first character of `text` if it looks blank or is invisible, but YAML takes it for a
// letter; otherwise returns "". Web pages and chats put such characters into text.
[[nodiscard]] std::string_view HiddenCharacter(std::string_view text);

}  // namespace core
}  // namespace cmapsim
