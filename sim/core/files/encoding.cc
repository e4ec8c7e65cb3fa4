#include "sim/core/files/encoding.h"

#include <iconv.h>

#include <algorithm>
#include <cstdint>
#include <locale>

namespace cmapsim {
inline namespace core {
namespace {

ErrorOr<std::string> FromUtf16(std::string_view bytes) {
  const auto refusal = Error("is UTF-16 and cannot be converted; save it as UTF-8");
  iconv_t converter = iconv_open("UTF-8", "UTF-16");
  if (reinterpret_cast<intptr_t>(converter) == -1) return refusal;
  std::string text(2 * bytes.size(), '\0');
  char* from = const_cast<char*>(bytes.data());
  char* to = text.data();
  size_t unread = bytes.size();
  size_t unused = text.size();
  iconv(converter, &from, &unread, &to, &unused);
  iconv_close(converter);
  if (unread > 0) return refusal;
  text.resize(text.size() - unused);
  return text;
}

// Returns the size of the first character of `text`. 0: XML 1.0 does not allow it.
size_t XmlCharacterSize(std::string_view text) {
  const auto character = FirstCharacterOf(text);
  if (!character) return 0;
  const char32_t code = character->code;
  const bool is_control = code < ' ' && code != '\t' && code != '\n' && code != '\r';
  return is_control || code == 0xFFFE || code == 0xFFFF ? 0 : character->size;
}

}  // namespace

ErrorOr<std::string> DecodeText(std::string_view bytes) {
  const bool is_utf16 = bytes.starts_with("\xff\xfe") || bytes.starts_with("\xfe\xff");
  if (bytes.starts_with("\xef\xbb\xbf")) bytes.remove_prefix(3);
  ErrorOr<std::string> text = is_utf16 ? FromUtf16(bytes) : std::string(bytes);
  if (!text) return text;
  for (size_t at = text->find('\r'); at != text->npos; at = text->find('\r', at + 1)) {
    if ((*text)[at + 1] != '\n') (*text)[at] = '\n';
  }
  return text;
}

std::optional<Utf8Character> FirstCharacterOf(std::string_view text) {
  static const auto& utf8 =
      std::use_facet<std::codecvt<char32_t, char8_t, std::mbstate_t>>(std::locale::classic());
  const auto* const begin = reinterpret_cast<const char8_t*>(text.data());
  const char8_t* end = begin;
  char32_t code = 0;
  char32_t* written = &code;
  std::mbstate_t state = {};
  utf8.in(state, begin, begin + text.size(), end, &code, &code + 1, written);
  // Before version 13, libstdc++ accepts surrogates.
  if (written == &code || (code >= 0xD800 && code <= 0xDFFF)) return std::nullopt;
  return Utf8Character{code, static_cast<size_t>(end - begin)};
}

std::string WithValidCharacters(std::string_view text) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string out;
  while (!text.empty()) {
    const size_t size = XmlCharacterSize(text);
    const auto byte = static_cast<unsigned char>(text.front());
    if (size == 0) out += {'\\', 'x', kDigits[byte >> 4], kDigits[byte & 15]};
    out += text.substr(0, size);
    text.remove_prefix(std::max<size_t>(size, 1));
  }
  return out;
}

}  // namespace core
}  // namespace cmapsim
