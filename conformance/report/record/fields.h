// Writes, reads and describes JSON by one list of fields for each type.
//
//   void Fields(auto& field, ClauseLackingEvidence& one) {
//     field("clause", one.clause);
//     field("parts", one.parts, Key::kSpare);
//   }
//   JsonWriter::Of(lacking)               // {"clause": "cmap_get.value", "parts": []}
//   JsonReader::Read(json, lacking);      // throws WrongJson
//   JsonDescriber::Of(lacking)            // its JSON Schema
//
// A value is a text, a number, a truth value, an OrNull, a Word, NamedCounts, a vector, a type with
// Fields, a ListWith, or a function that lists fields and so makes an object of them. A value that
// follows from others is given as a temporary: what is read into it is lost.
#pragma once

#include <cstdint>
#include <exception>
#include <nlohmann/json.hpp>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace report {

// Whether a JSON key must be present, for the writer, the reader and the schema.
enum class Key : uint8_t {
  kNeeded,  // the reader refuses a file without the key
  kSpare,   // the schema promises the key, but the reader does without it
  kLater,   // always written, but optional in the schema, because older files lack the key
  kIfSet,   // written unless the value is empty, 0 or false
};

// Wraps a string, so that JSON has null if it is empty.
struct OrNull {
  std::string& text;
};

// An enumerator that is written as its name.
template <typename Enum>
struct Word {
  Enum& value;
  std::span<const Enum> all;
  std::string_view (*name)(Enum);
  std::string_view what;  // for messages: "verdict"
};

// Wraps a vector whose elements get their JSON keys from `fields(field, element)`, not from Fields.
template <typename Element, typename Function>
struct ListWith {
  ListWith(std::vector<Element>& all, Function function) : elements(all), fields(function) {}
  [[nodiscard]] auto ObjectOf(Element& one) const {
    return [this, &one](auto& field) { fields(field, one); };
  }

  using value_type = Element;
  std::vector<Element>& elements;
  Function fields;
};

template <typename T>
concept IsListWith = requires(T list) {
  list.ObjectOf(list.elements.front());
};
template <typename T>
concept IsWord = requires(T word) {
  word.name(word.value);
};
template <typename T>
concept IsVector = std::is_same_v<T, std::vector<typename T::value_type>>;

// Calls `visitor` for each field of `object`, which has a Fields overload or is itself a function.
template <typename Visitor, typename T>
void VisitFields(Visitor& visitor, T& object) {
  if constexpr (std::is_invocable_v<T&, Visitor&>) {
    object(visitor);
  } else {
    Fields(visitor, object);
  }
}

// The visitor of fields that converts a value to JSON.
class JsonWriter {
 public:
  using Json = nlohmann::ordered_json;

  template <typename T>
  static Json Of(const T& value) {
    if constexpr (std::is_integral_v<T> || std::is_same_v<T, std::string>) {
      return value;
    } else if constexpr (std::is_same_v<T, OrNull>) {
      return value.text.empty() ? Json() : Json(value.text);
    } else if constexpr (IsWord<T>) {
      return value.name(value.value);
    } else if constexpr (std::is_same_v<T, NamedCounts>) {
      return Json::object_t(value.begin(), value.end());
    } else if constexpr (IsVector<T>) {
      Json list = Json::array();
      for (const auto& one : value) list.push_back(Of(one));
      return list;
    } else if constexpr (IsListWith<T>) {
      Json list = Json::array();
      for (auto& one : value.elements) list.push_back(Of(value.ObjectOf(one)));
      return list;
    } else {
      JsonWriter writer;
      // Reserve space, because a JSON object copies all its members whenever it grows.
      writer.object_.reserve(24);
      // Fields takes a mutable object, because the reader uses it too. The writer changes nothing.
      VisitFields(writer, const_cast<T&>(value));
      return std::move(writer.object_);
    }
  }

  void operator()(std::string_view name, const auto& value, Key key = Key::kNeeded) {
    Json json = Of(value);
    if (key == Key::kIfSet && !IsSet(json)) return;
    object_.emplace_back(std::string(name), std::move(json));
  }

 private:
  static bool IsSet(const Json& json) {
    if (json.is_string()) return !json.get_ref<const std::string&>().empty();
    if (json.is_number()) return json != 0;
    return json.is_boolean() ? json.get<bool>() : !json.empty();
  }

  Json::object_t object_;
};

// What JsonReader throws if a key is missing or a value is wrong.
struct WrongJson : std::exception {
  explicit WrongJson(std::string text) : problem(std::move(text)) {}
  std::string problem;  // "expected a number"
  std::string place;    // ".results[1].cases"
};

// The visitor of fields that fills a value from JSON.
class JsonReader {
 public:
  template <typename T>
  static void Read(const nlohmann::json& json, T& value) {
    if constexpr (std::is_same_v<T, bool>) {
      Expect(json.is_boolean(), "true or false");
      json.get_to(value);
    } else if constexpr (std::is_integral_v<T>) {
      Expect(json.is_number_integer(), "a number");
      json.get_to(value);
    } else if constexpr (std::is_same_v<T, std::string>) {
      Expect(json.is_string(), "a string");
      json.get_to(value);
    } else if constexpr (std::is_same_v<T, OrNull>) {
      if (!json.is_null()) Read(json, value.text);
    } else if constexpr (IsWord<T>) {
      std::string word;
      Read(json, word);
      for (const auto one : value.all) {
        value.value = one;
        if (value.name(one) == word) return;
      }
      throw WrongJson(word.append(" is not a valid ").append(value.what));
    } else if constexpr (std::is_same_v<T, NamedCounts>) {
      Expect(json.is_object(), "an object");
      for (const auto& [name, count] : json.items()) {
        Expect(count.is_number_integer(), "numbers");
        value.emplace_back(name, count.template get<int64_t>());
      }
    } else if constexpr (IsVector<T>) {
      Expect(json.is_array(), "a list");
      for (size_t i = 0; i < json.size(); ++i) {
        ReadAt(json[i], value.emplace_back(), [i] { return "[" + std::to_string(i) + "]"; });
      }
    } else if constexpr (IsListWith<T>) {
      Expect(json.is_array(), "a list");
      for (size_t i = 0; i < json.size(); ++i) {
        auto object = value.ObjectOf(value.elements.emplace_back());
        ReadAt(json[i], object, [i] { return "[" + std::to_string(i) + "]"; });
      }
    } else {
      Expect(json.is_object(), "an object");
      JsonReader reader(json);
      VisitFields(reader, value);
    }
  }

  // `place` names the value within its parent.
  static void ReadAt(const nlohmann::json& json, auto& value, const auto& place) {
    try {
      Read(json, value);
    } catch (WrongJson& wrong) {
      wrong.place.insert(0, place());
      throw;
    }
  }

  void operator()(std::string_view name, auto&& value, Key key = Key::kNeeded) {
    const auto at = object_.find(name);
    if (at != object_.end()) return ReadAt(*at, value, [name] { return "." + std::string(name); });
    if (key == Key::kNeeded) throw WrongJson(std::string(name) + " is missing");
  }

 private:
  explicit JsonReader(const nlohmann::json& object) : object_(object) {}

  static void Expect(bool holds, const char* what) {
    if (!holds) throw WrongJson(std::string("expected ") + what);
  }

  const nlohmann::json& object_;
};

// The visitor of fields that makes a type's JSON Schema. The schema allows additional keys.
class JsonDescriber {
 public:
  using Json = nlohmann::ordered_json;

  template <typename T>
  static Json Of(T value) {
    if constexpr (std::is_same_v<T, bool>) {
      return {{"type", "boolean"}};
    } else if constexpr (std::is_integral_v<T>) {
      return {{"type", "integer"}, {"minimum", 0}};
    } else if constexpr (std::is_same_v<T, std::string>) {
      return {{"type", "string"}};
    } else if constexpr (std::is_same_v<T, OrNull>) {
      return {{"type", {"string", "null"}}};
    } else if constexpr (IsWord<T>) {
      Json schema;
      for (const auto one : value.all) schema["enum"].push_back(value.name(one));
      return schema;
    } else if constexpr (std::is_same_v<T, NamedCounts>) {
      return {{"type", "object"}, {"additionalProperties", Of(0)}};
    } else if constexpr (IsVector<T>) {
      return {{"type", "array"}, {"items", Of(typename T::value_type())}};
    } else if constexpr (IsListWith<T>) {
      auto one = typename T::value_type();
      return {{"type", "array"}, {"items", Of(value.ObjectOf(one))}};
    } else {
      JsonDescriber describer;
      VisitFields(describer, value);
      return std::move(describer.schema_);
    }
  }

  void operator()(std::string_view name, const auto& value, Key key = Key::kNeeded) {
    schema_["properties"][std::string(name)] = Of(value);
    if (key == Key::kNeeded || key == Key::kSpare) schema_["required"].push_back(name);
  }

 private:
  Json schema_ = {{"type", "object"}};
};

// True if the visitor is the reader. Fields then recovers members that have no key of their own.
template <typename Visitor>
inline constexpr bool kReads = std::is_same_v<Visitor, JsonReader&>;

// Formats JSON as indented text. Bytes that are not UTF-8, for example in a path, are replaced.
inline std::string TextOfFile(const JsonWriter::Json& json) {
  return json.dump(2, ' ', false, JsonWriter::Json::error_handler_t::replace) + "\n";
}

}  // namespace report
}  // namespace cmapsim
