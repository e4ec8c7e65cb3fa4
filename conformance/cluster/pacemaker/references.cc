#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "conformance/cluster/pacemaker/cib.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// The limit on the bytes of all copies, including an estimate for the markup.
constexpr size_t kMostCopied = 16 << 20;
constexpr size_t kOfMarkup = 64;

class ReferenceResolver {
 public:
  explicit ReferenceResolver(const XmlElement& configuration) : original_(configuration) {
    original_.ForEach([&](const XmlElement& element) {
      if (!element.Get("id").empty()) by_id_.emplace(element.Get("id"), &element);
    });
  }

  bool Resolve(XmlElement& configuration) {
    ResolveBelow(configuration, 0);
    TagTemplates(configuration);
    return copied_ <= kMostCopied;
  }

 private:
  // The schema has nothing below this depth, so what refers to itself ends there.
  static constexpr int kDeepestReference = 8;

  void ResolveBelow(XmlElement& element, int depth) {
    for (XmlElement& child : element.children) ReplaceReference(child);
    if (element.name == "primitive") ApplyTemplate(element);
    if (depth == kDeepestReference) return;
    for (XmlElement& child : element.children) ResolveBelow(child, depth + 1);
  }

  XmlElement CopyOf(XmlElement element) {
    element.ForEach([&](XmlElement& one) {
      one.line = 0;
      ++copies_;
      copied_ += kOfMarkup + one.name.size();
      for (const auto& [name, value] : one.attributes) copied_ += name.size() + value.size();
      if (!one.Get("id").empty()) one.Set("id", "cmapsim-copy-" + std::to_string(copies_));
    });
    return element;
  }

  void ReplaceReference(XmlElement& element) {
    const bool may_refer = element.name == "nvpair" || element.name == "operations" ||
                           element.name.ends_with("_attributes");
    const auto found = by_id_.find(element.Get("id-ref"));
    if (found == by_id_.end() || found->second->name != element.name) return;
    if (!may_refer || copied_ > kMostCopied) return;
    const std::string name = element.Get("name");
    element = CopyOf(*found->second);
    if (!name.empty()) element.Set("name", name);
  }

  void ApplyTemplate(XmlElement& primitive) {
    const auto kind = by_id_.find(primitive.Get("template"));
    if (kind == by_id_.end() || kind->second->name != "template" || copied_ > kMostCopied) return;
    for (const char* const name : {"class", "provider", "type"}) {
      if (!kind->second->Get(name).empty()) primitive.Set(name, kind->second->Get(name));
    }
    primitive.Remove("template");
    of_template_[kind->first].push_back(primitive.Get("id"));
    const XmlElement own = primitive;
    for (const XmlElement& child : kind->second->children) {
      XmlElement copy = CopyOf(child);
      ReplaceReference(copy);
      // The primitive's own values override the template's. Remove the latter, because the versions
      // of pacemaker differ in which of two sets wins.
      for (const XmlElement& set : own.children) {
        if (set.name != copy.name || set.Child("rule") != nullptr) continue;
        std::erase_if(copy.children, [&](const XmlElement& pair) {
          return pair.name == "nvpair" && !set.All("nvpair", "name", pair.Get("name")).empty();
        });
      }
      InheritChild(std::move(copy), primitive);
    }
  }

  static void InheritChild(XmlElement child, XmlElement& primitive) {
    const auto own = std::ranges::find(primitive.children, "operations", &XmlElement::name);
    if (child.name != "operations" || own == primitive.children.end())
      return primitive.children.push_back(std::move(child));
    for (XmlElement& operation : child.children) {
      const auto is_it = [&](const XmlElement& other) {
        return other.Get("name") == operation.Get("name") &&
               other.Get("role") == operation.Get("role");
      };
      if (std::ranges::none_of(own->children, is_it)) own->children.push_back(std::move(operation));
    }
  }

  void TagTemplates(XmlElement& configuration) {
    for (XmlElement& section : configuration.children) {
      std::erase_if(section.children, [&](const XmlElement& child) {
        return child.name == "template" && of_template_.contains(child.Get("id"));
      });
    }
    if (of_template_.empty()) return;
    XmlElement& tags = configuration.NeededChild("tags");
    for (const auto& [id, primitives] : of_template_) {
      XmlElement& tag = tags.children.emplace_back(XmlElement{"tag", {{"id", id}}});
      for (const std::string& primitive : primitives)
        tag.children.push_back({"obj_ref", {{"id", primitive}}});
    }
  }

  XmlElement original_;
  std::map<std::string, const XmlElement*> by_id_;
  std::map<std::string, std::vector<std::string>> of_template_;
  int copies_ = 0;
  size_t copied_ = 0;
};

}  // namespace

bool ResolveReferences(XmlElement& configuration) {
  return ReferenceResolver(configuration).Resolve(configuration);
}

}  // namespace cluster
}  // namespace cmapsim
