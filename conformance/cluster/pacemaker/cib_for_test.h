// CIBs that a test makes up.
#pragma once

#include <gtest/gtest.h>

#include <fstream>
#include <string>

namespace cmapsim {
inline namespace cluster {

// The resources begin in line 4.
inline std::string CibWith(const std::string& resources, const std::string& more = "") {
  return "<cib validate-with='pacemaker-3.9'><configuration>\n<crm_config/>\n<resources>\n" +
         resources + "</resources>" + more + "</configuration><status/></cib>";
}

// `kind`: "meta" or "instance". `pairs`: as from Pair.
inline std::string SetOf(const std::string& kind, const std::string& pairs) {
  return "<" + kind + "_attributes>" + pairs + "</" + kind + "_attributes>";
}
inline std::string Pair(const std::string& name, const std::string& value) {
  return "<nvpair id='" + name + "' name='" + name + "' value='" + value + "'/>";
}
inline std::string Primitive(const std::string& id, const std::string& inside = "",
                             const std::string& agent = "class='ocf' provider='p' type='T'") {
  return "<primitive id='" + id + "' " + agent + ">" + inside + "</primitive>";
}

// Writes a file and returns its path.
inline std::string FileWith(const std::string& name, const std::string& text) {
  std::string path = ::testing::TempDir() + name;
  std::ofstream(path) << text;
  return path;
}

}  // namespace cluster
}  // namespace cmapsim
