// The elements and attributes of an XML file, which is all that a CIB has.
//
//   ParseXml("<a x='1'/>", "a.xml")->Get("x") == "1"
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace cluster {

struct XmlElement {
  std::string name;
  std::vector<std::pair<std::string, std::string>> attributes = {};
  std::vector<XmlElement> children = {};
  int line = 0;

  // Empty: the element has no such attribute.
  [[nodiscard]] std::string Get(std::string_view attribute) const;
  void Set(std::string_view attribute, std::string value);
  void Remove(std::string_view attribute);
  // The first child with this name, or null.
  [[nodiscard]] const XmlElement* Child(std::string_view child) const;
  // The first child with this name, which is added if it is missing.
  XmlElement& NeededChild(const std::string& child);
  // Replaces the nvpair in the sets of this kind by one in a new set. An empty value only removes.
  void SetPair(const std::string& kind, const std::string& id, const std::string& key,
               const std::string& value);

  // The descendants with this name, and with this value of the attribute if one is given.
  [[nodiscard]] std::vector<const XmlElement*> All(std::string_view wanted,
                                                   std::string_view attribute = {},
                                                   std::string_view value = {}) const;

  // Visits this element and its descendants, in the order of the file.
  template <typename Visit>
  void ForEach(const Visit& visit) {
    visit(*this);
    for (XmlElement& child : children) child.ForEach(visit);
  }
};

// Returns the root element. An error names `file` and the line, and quotes nothing of the text.
[[nodiscard]] ErrorOr<XmlElement> ParseXml(std::string_view text, const std::string& file);
// Returns the root element without children, even if the text is damaged after its start tag.
[[nodiscard]] std::optional<XmlElement> ParseXmlRoot(std::string_view text);
// Writes XML with each element on its original line, so that messages of tools fit the user's file.
[[nodiscard]] std::string FormatXml(const XmlElement& root);

}  // namespace cluster
}  // namespace cmapsim
