// Divides a test program into sections, so that virtual_host_test.cc can run each on its own.
//
//   const Sections kSections = {{"Pipes", &Pipes, Needs::kHost}, {"Forks", &Forks, Needs::kWorld}};
//   int main() { kSections.Run(); }
#pragma once

#include <initializer_list>
#include <vector>

// Where a section runs, besides on Linux and in a world.
enum class Needs {
  kHost,         // on the virtual host, in both of the following ways
  kCase,         // as a case of a property
  kIdleMachine,  // as in a fuzzer of cmapsim-cc
  kWorld,
};

struct Section {
  const char* name;
  void (*run)();
  Needs needs;
};

// Those of all programs that are linked together.
inline std::vector<Section>& AllSections() {
  static std::vector<Section> all;
  return all;
}

// The virtual host has no /proc.
inline bool g_is_on_virtual_host = false;

class Sections {
 public:
  Sections(std::initializer_list<Section> own) : own_(own) {
    AllSections().insert(AllSections().end(), own);
  }
  void Run() const {
    for (const Section& section : own_) section.run();
  }

 private:
  std::vector<Section> own_;
};
