#include "sim/core/sha256.h"

// Unlike OpenSSL's general functions, these do not look up an algorithm first. So static linking
// adds only four small objects, not all of libcrypto. The library that is preloaded into programs
// must load fast.
#define OPENSSL_API_COMPAT 10101  // OpenSSL 3 marks these functions as deprecated
#include <openssl/sha.h>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace core {

std::array<uint8_t, 32> Sha256(std::string_view bytes) {
  std::array<uint8_t, 32> digest;
  SHA256_CTX context;
  SHA256_Init(&context);
  SHA256_Update(&context, bytes.data(), bytes.size());
  SHA256_Final(digest.data(), &context);
  return digest;
}

std::string Sha256Hex(std::string_view bytes) {
  const std::array<uint8_t, 32> digest = Sha256(bytes);
  std::string text;
  text.reserve(64);
  AppendHex({reinterpret_cast<const char*>(digest.data()), digest.size()}, text);
  return text;
}

}  // namespace core
}  // namespace cmapsim
