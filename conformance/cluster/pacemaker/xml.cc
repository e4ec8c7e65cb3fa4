#include "conformance/cluster/pacemaker/xml.h"

#include <expat.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <iterator>
#include <memory>

// expat salts its hash tables with this (tools/bazel/system.BUILD).
// NOLINTNEXTLINE: the linker chooses the name
extern "C" void __wrap_arc4random_buf(void* bytes, size_t size) {
  if (getentropy(bytes, size) != 0) std::memset(bytes, 1, size);
}

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr size_t kDeepestElement = 100;
constexpr size_t kMostElements = 200'000;

// expat 2.9 deprecates this function, but older versions lack its successor.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
int CurrentLine(XML_Parser parser) { return static_cast<int>(XML_GetCurrentLineNumber(parser)); }
#pragma GCC diagnostic pop

struct XmlReader {
  const std::unique_ptr<XML_ParserStruct, decltype(&XML_ParserFree)> owner = {
      XML_ParserCreate(nullptr), &XML_ParserFree};
  XML_Parser parser = owner.get();
  std::vector<XmlElement> open = {XmlElement()};
  std::string refusal = {};
  size_t elements = 0;

  void Refuse(std::string why) {
    refusal = std::move(why);
    XML_StopParser(parser, XML_FALSE);
  }
};

void BeginElement(void* data, const char* name, const char** attributes) {
  auto& reader = *static_cast<XmlReader*>(data);
  if (reader.open.size() > kDeepestElement)
    reader.Refuse("elements are nested more than 100 levels deep");
  if (++reader.elements > kMostElements) reader.Refuse("the file has more than 200000 elements");
  XmlElement& element = reader.open.emplace_back(XmlElement{name});
  element.line = CurrentLine(reader.parser);
  for (; *attributes != nullptr; attributes += 2)
    element.attributes.emplace_back(attributes[0], attributes[1]);
}

void EndElement(void* data, const char* /*name*/) {
  std::vector<XmlElement>& open = static_cast<XmlReader*>(data)->open;
  open[open.size() - 2].children.push_back(std::move(open.back()));
  open.pop_back();
}

void RefuseDoctype(void* data, const char*, const char*, const char*, int) {
  static_cast<XmlReader*>(data)->Refuse("a DOCTYPE is not allowed");
}

bool ReadElements(std::string_view text, XML_StartElementHandler begin, XML_EndElementHandler end,
                  XmlReader& reader) {
  XML_SetUserData(reader.parser, &reader);
  XML_SetElementHandler(reader.parser, begin, end);
  XML_SetStartDoctypeDeclHandler(reader.parser, &RefuseDoctype);
  return XML_Parse(reader.parser, text.data(), static_cast<int>(text.size()), 1) == XML_STATUS_OK;
}

void AppendElement(const XmlElement& element, int& line, std::string& text) {
  for (; line < element.line; ++line) text += '\n';
  text += "<" + element.name;
  for (const auto& [name, value] : element.attributes) {
    text += " " + name + "=\"";
    for (const char c : value) {
      const bool is_special = std::string_view("<>&\"\t\n\r").find(c) != std::string_view::npos;
      text += is_special ? fmt::format("&#{};", static_cast<int>(c)) : std::string(1, c);
    }
    text += '"';
  }
  text += '>';
  for (const XmlElement& child : element.children) AppendElement(child, line, text);
  text += "</" + element.name + ">";
}

}  // namespace

std::string XmlElement::Get(std::string_view attribute) const {
  for (const auto& [key, value] : attributes) {
    if (key == attribute) return value;
  }
  return {};
}

void XmlElement::Set(std::string_view attribute, std::string value) {
  Remove(attribute);
  attributes.emplace_back(attribute, std::move(value));
}

void XmlElement::Remove(std::string_view attribute) {
  std::erase_if(attributes, [&](const auto& one) { return one.first == attribute; });
}

const XmlElement* XmlElement::Child(std::string_view child) const {
  const auto found = std::ranges::find(children, child, &XmlElement::name);
  return found == children.end() ? nullptr : &*found;
}

XmlElement& XmlElement::NeededChild(const std::string& child) {
  const auto found = std::ranges::find(children, child, &XmlElement::name);
  return found != children.end() ? *found : children.emplace_back(XmlElement{child});
}

void XmlElement::SetPair(const std::string& kind, const std::string& id, const std::string& key,
                         const std::string& value) {
  for (XmlElement& set : children) {
    if (set.name == kind)
      std::erase_if(set.children, [&](const XmlElement& pair) { return pair.Get("name") == key; });
  }
  if (value.empty()) return;
  children.push_back(
      {kind, {{"id", id}}, {{"nvpair", {{"id", id + "-pair"}, {"name", key}, {"value", value}}}}});
}

std::vector<const XmlElement*> XmlElement::All(std::string_view wanted, std::string_view attribute,
                                               std::string_view value) const {
  std::vector<const XmlElement*> found;
  for (const XmlElement& child : children) {
    if (child.name == wanted && child.Get(attribute) == value) found.push_back(&child);
    std::ranges::copy(child.All(wanted, attribute, value), std::back_inserter(found));
  }
  return found;
}

ErrorOr<XmlElement> ParseXml(std::string_view text, const std::string& file) {
  XmlReader reader;
  if (ReadElements(text, &BeginElement, &EndElement, reader))
    return std::move(reader.open.front().children.front());
  if (reader.refusal.empty()) reader.refusal = XML_ErrorString(XML_GetErrorCode(reader.parser));
  return Error(
      fmt::format("{}:{}: invalid CIB XML: {}", file, CurrentLine(reader.parser), reader.refusal));
}

std::optional<XmlElement> ParseXmlRoot(std::string_view text) {
  const auto begin_and_stop = [](void* data, const char* name, const char** attributes) {
    BeginElement(data, name, attributes);
    XML_StopParser(static_cast<XmlReader*>(data)->parser, XML_FALSE);
  };
  XmlReader reader;
  ReadElements(text, begin_and_stop, nullptr, reader);
  if (reader.elements == 0) return std::nullopt;
  return std::move(reader.open.back());
}

std::string FormatXml(const XmlElement& root) {
  std::string text;
  int line = 1;
  AppendElement(root, line, text);
  return text + "\n";
}

}  // namespace cluster
}  // namespace cmapsim
