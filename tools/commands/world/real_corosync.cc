#include "tools/commands/world/real_corosync.h"

#include <arpa/inet.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <optional>
#include <string_view>
#include <utility>

#include "sim/core/process/process.h"
#include "sim/core/shell.h"
#include "sim/core/text.h"
#include "sim/corosync/configuration_file.h"
#include "sim/init/service/corosync_state.h"
#include "sim/plan/operations.h"
#include "tools/commands/read_file.h"
#include "tools/commands/runfiles.h"
#include "tools/commands/target/build_tree.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr std::string_view kShim = "conformance/targets/service_shim.so";

// Later sections of corosync.conf change what earlier ones say.
std::string OwnSections() {
  std::string text =
      "\nsystem {\n"
      "  state_dir: /var/lib/corosync\n"
      "  move_to_root_cgroup: no\n"
      "}\n"
      "logging {\n"
      "  to_stderr: yes\n"
      "  to_logfile: no\n"
      "  to_syslog: no\n"
      "}\n"
      "resources {\n"
      "  watchdog_device: off\n"
      "}\n";
  // Root may always connect.
  if (getuid() != 0) text += "uidgid {\n  uid: " + std::to_string(getuid()) + "\n}\n";
  return text;
}

std::optional<Ip> ReadIp(const std::string& text) {
  Ip ip = {};
  if (inet_pton(AF_INET6, text.c_str(), ip.data()) == 1) return ip;
  ip[10] = ip[11] = 0xff;
  if (inet_pton(AF_INET, text.c_str(), ip.data() + 12) == 1) return ip;
  return std::nullopt;
}

template <size_t kSize>
void Put(std::string_view text, std::array<char, kSize>& to) {
  to = {};
  text.copy(to.data(), to.size() - 1);
}

// An address of a node. Names get addresses of the world's: 10.0.RING.NODE.
void AddAddress(Node& node, const std::string& text, size_t ring, size_t number) {
  if (node.addresses == kMostAddresses) return;
  const auto at = static_cast<size_t>(node.addresses++);
  if (const auto ip = ReadIp(text)) {
    node.ips[at] = *ip;
    return;
  }
  // None for the 256th node: there are too many, as the caller says.
  node.ips[at] =
      ReadIp("10.0." + std::to_string(ring) + "." + std::to_string(number)).value_or(Ip());
  Put(text, node.names[at]);
}

std::vector<Node> NodesOf(std::string_view configuration) {
  std::vector<Node> nodes;
  for (const auto& section : ConfigurationFile(configuration).Nodes()) {
    Node& node = nodes.emplace_back();
    for (const auto& [key, value] : section.settings) {
      if (key == "name") Put(value, node.name);
      if (key == "nodeid") node.id = ParseNumber<uint32_t>(value).value_or(0);
      if (key.starts_with("ring") && key.ends_with("_addr")) {
        AddAddress(node, value, static_cast<size_t>(key[4] - '0'), nodes.size());
      }
    }
  }
  if (nodes.empty()) AddAddress(nodes.emplace_back(), "10.0.0.1", 0, 1);
  for (size_t i = 0; i < nodes.size(); ++i) {
    // Without an id, corosync takes the IPv4 address.
    for (size_t part = 12, given = nodes[i].id; part < sizeof(Ip) && given == 0; ++part) {
      nodes[i].id = nodes[i].id << 8 | nodes[i].ips[0][part];
    }
    if (nodes[i].name[0] != '\0') continue;
    const std::string_view first = nodes[i].names[0].data();
    Put(first.empty() ? "node" + std::to_string(i + 1) : std::string(first), nodes[i].name);
  }
  return nodes;
}

std::string EncryptionFor(const std::string& daemon, const std::string& libraries) {
  // `corosync -v` prints this word among its features.
  if (ReadFile(daemon).value_or("").find(" enforce_encryption") == std::string::npos) return {};
  std::string lines = "  crypto_cipher: aes256\n  crypto_hash: sha256\n";
  // corosync's default is nss, which its knet may lack.
  const std::string said = OutputOf({daemon, "-v"}, {"LD_LIBRARY_PATH=" + libraries}).value_or("");
  constexpr std::string_view kModels = "Available crypto models: ";
  const size_t at = said.find(kModels);
  if (at == said.npos) return lines;
  std::string_view rest = std::string_view(said).substr(at + kModels.size());
  std::string_view models = TakeTo(rest, "\n");
  if (models.empty() || (" " + std::string(models)).find(" nss") != std::string::npos) return lines;
  return lines.append("  crypto_model: ").append(TakeTo(models, " ")).append("\n");
}

ErrorOr<void> Write(const std::string& path, std::string_view text) {
  std::ofstream file(path, std::ios::binary);
  file << text;
  file.close();
  if (file) return {};
  return SystemError("writing " + path);
}

}  // namespace

std::string RealCorosyncOptions::Words() const {
  const auto word = [](const std::string& path) {
    return ShellWord(std::filesystem::absolute(path).lexically_normal().string());
  };
  if (build.empty()) return {};
  return " --corosync" + (build == kMachinesCorosync ? "" : "=" + word(build)) +
         (configuration.empty() ? "" : " --config=" + word(configuration));
}

std::string ConfigurationOf(const std::vector<std::string>& nodes, int rings,
                            std::string_view encryption) {
  std::string text = "totem {\n  version: 2\n  cluster_name: cmapsim\n  transport: knet\n";
  text += encryption.empty() ? "  crypto_cipher: none\n  crypto_hash: none\n" : encryption;
  text += "}\nnodelist {\n";
  for (size_t i = 0; i < nodes.size(); ++i) {
    const std::string number = std::to_string(i + 1);
    text += "  node {\n    name: " + nodes[i] + "\n    nodeid: " + number + "\n";
    for (int ring = 0; ring < rings; ++ring) {
      text += "    ring" + std::to_string(ring) + "_addr: 10.0." + std::to_string(ring) + "." +
              number + "\n";
    }
    text += "  }\n";
  }
  return text + "}\nquorum {\n  provider: corosync_votequorum\n}\n";
}

std::vector<std::string> NamesInNodelist(std::string_view configuration) {
  std::vector<std::string> names;
  for (const Node& node : NodesOf(configuration)) names.emplace_back(node.name.data());
  return names;
}

ErrorOr<RealCorosync> FindRealCorosync(const RealCorosyncOptions& options) {
  RealCorosync corosync;
  corosync.daemon_ = options.build;
  if (IsFolder(options.build)) {
    const BuildTree tree = LookIntoTree(options.build);
    if (tree.daemon.empty()) {
      return Error("--corosync=" + options.build +
                   ": there is no daemon in this folder; looked for " + PlacesOfDaemon() +
                   "; build it (make) or name the program");
    }
    corosync.daemon_ = tree.daemon;
    corosync.libraries_ = tree.folders;
  } else if (options.build == kMachinesCorosync) {
    const auto found = FindCorosync();
    if (!found) {
      return Error(
          "--corosync: there is no corosync on this machine; install the package corosync, "
          "or name a build with --corosync=BUILD");
    }
    corosync.daemon_ = *found;
  } else if (access(options.build.c_str(), X_OK) != 0) {
    return SystemError("--corosync=" + options.build);
  }
  const auto shim = FindPreload(kShim);
  if (!shim) return Error(shim.error());
  corosync.shim_ = *shim;
  corosync.encryption_ = EncryptionFor(corosync.daemon_, corosync.libraries_);
  corosync.configuration_ = ConfigurationOf({"node1"}, /*rings=*/1, corosync.encryption_);
  if (!options.configuration.empty()) {
    auto text = ReadFile(options.configuration);
    if (!text) return Error("--config=" + options.configuration + ": " + text.error());
    corosync.configuration_ = *text;
    std::fprintf(stderr,
                 "cmapsim: --config=%s: as it is, but log, state and watchdog are the world's\n",
                 options.configuration.c_str());
  }
  corosync.nodes_ = NodesOf(corosync.configuration_);
  if (corosync.nodes_.size() > kMostNodes) {
    return Error("--config=" + options.configuration + ": has " +
                 std::to_string(corosync.nodes_.size()) + " nodes; expected at most " +
                 std::to_string(kMostNodes));
  }
  corosync.configuration_ += OwnSections();
  corosync.own_.resize(corosync.nodes_.size());
  return corosync;
}

RealCorosync RealCorosync::ForLeader(const std::string& configuration, std::vector<std::string> own,
                                     const std::vector<std::string>& hosts) const {
  RealCorosync led = *this;
  led.configuration_ = configuration + OwnSections();
  led.nodes_ = NodesOf(configuration);
  led.nodes_.resize(own.size() - hosts.size());  // a later nodelist changes the nodes of the first
  for (const std::string& host : hosts) {
    constexpr size_t kFirstHost = 200;  // of its address
    Node& node = led.nodes_.emplace_back();
    Put(host, node.name);
    AddAddress(node, host, 0, kFirstHost + led.nodes_.size());
  }
  for (Node& node : led.nodes_) node.later = true;
  led.own_ = std::move(own);
  return led;
}

ErrorOr<void> RealCorosync::PutInto(World& world, const std::string& folder) const {
  Put(daemon_, world.corosync);
  Put(libraries_, world.libraries);
  Put(shim_, CorosyncStateOf(world).shim);
  world.nodes = static_cast<int>(nodes_.size());
  std::copy(nodes_.begin(), nodes_.end(), world.node.begin());
  constexpr size_t kKeySize = 256;  // as one of corosync-keygen
  std::string key;
  while (key.size() < kKeySize) key += "cmapsim!";
  for (size_t i = 0; i < nodes_.size(); ++i) {
    const std::string etc = folder + "/" + std::to_string(i) + "/etc/corosync/";
    std::error_code error;
    std::filesystem::create_directories(etc, error);
    if (auto written = Write(etc + "corosync.conf", FileOf(i)); !written) return written;
    if (auto written = Write(etc + "authkey", key); !written) return written;
  }
  return {};
}

ErrorOr<void> RealCorosync::TakePlan(const Plan& plan, const std::string& file) {
  using enum Op;
  constexpr std::array kCan = {kGet,     kSet,    kDelete, kInc,  kDec,    kInitialize, kFinalize,
                               kService, kSignal, kInput,  kSync, kMember, kReload};
  for (const Step& step : plan.steps) {
    const std::string name =
        file + ": step " + std::to_string(step.id) + " (" + std::string(OpName(step.op)) + ")";
    if (std::ranges::count(kCan, step.op) == 0 || step.map != kIcmap) {
      return Error(
          name +
          " needs the simulated service; beside --corosync expected get, set, delete, "
          "inc, dec, initialize, finalize, service, signal, input, sync, member or reload");
    }
    for (const FirstKey& one : step.keys) {
      if (SettingOf(one.value)) continue;
      return Error(name + ": corosync.conf cannot hold the value of " + one.key +
                   "; expected an integer, or a string of one line without braces");
    }
    if (step.op == kMember && std::ranges::count(nodes_, step.node, &Node::id) == 0) {
      return Error(name + ": there is no node " + std::to_string(step.node) +
                   "; expected the nodeid of one in --config");
    }
  }
  if (plan.faults.size() > server::kMostFaults) {
    return Error(file + ": too many faults; expected at most " +
                 std::to_string(server::kMostFaults));
  }
  if (plan.transport == Transport::kSocket)
    configuration_ += "system {\n  qb_ipc_type: socket\n}\n";
  return {};
}

}  // namespace tools
}  // namespace cmapsim
