#include "conformance/spec/part_words.h"

namespace cmapsim {
inline namespace spec {
namespace {

// Tells whether the bytes are all `of`, with `last` at the end. The map holds numbers in
// little-endian order.
bool IsFilledWith(std::string_view bytes, char of, char last) {
  return !bytes.empty() && bytes.find_first_not_of(of) >= bytes.size() - 1 && bytes.back() == last;
}

std::string_view NameOfLimit(ValueType type, std::string_view held) {
  switch (type) {
    case ValueType::kUInt8:
    case ValueType::kUInt16:
    case ValueType::kUInt32:
    case ValueType::kUInt64:
      return IsFilledWith(held, '\0', '\0')       ? "least"
             : IsFilledWith(held, '\xff', '\xff') ? "most"
                                                  : "";
    case ValueType::kInt8:
    case ValueType::kInt16:
    case ValueType::kInt32:
    case ValueType::kInt64:
      return IsFilledWith(held, '\0', '\x80')     ? "least"
             : IsFilledWith(held, '\xff', '\x7f') ? "most"
                                                  : "";
    case ValueType::kString:  // with its final zero
      return held.size() == 1 ? "least" : held.size() == kLongestValue + 1 ? "most" : "";
    case ValueType::kBinary:
      return held.size() == 1 ? "least" : held.size() == kLongestValue ? "most" : "";
    default:
      return "";
  }
}

}  // namespace

std::string ValuePart(ValueType type, std::string_view held) {
  const std::string_view limit = NameOfLimit(type, held);
  if (limit.empty()) return {};
  return std::string(ValueTypeName(type)) + " " + std::string(limit);
}

std::string TypesPart(ValueType held, ValueType asked) {
  return std::string(ValueTypeName(held)) + " as " + std::string(ValueTypeName(asked));
}

std::string_view BufferPart(size_t buffer, size_t length) {
  if (buffer == 0) return "no bytes";
  return buffer + 1 == length ? "one byte too few" : "fewer";
}

}  // namespace spec
}  // namespace cmapsim
