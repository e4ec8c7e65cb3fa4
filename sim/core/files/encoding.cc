#include "sim/core/files/encoding.h"

#include <iconv.h>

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

}  // namespace core
}  // namespace cmapsim
