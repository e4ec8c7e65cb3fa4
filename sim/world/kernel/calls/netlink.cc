// The answers of rtnetlink(7) about interfaces and addresses, from the world's own list.
#include <linux/if_link.h>
#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <net/if_arp.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <string_view>

#include "sim/world/kernel/calls/network_calls.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/network/udp.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// Builds the netlink messages that answer one request.
class Reply {
 public:
  Reply(NetworkSocket& socket, const nlmsghdr& request) : socket_(socket), request_(request) {}

  template <typename Body>
  void BeginMessage(int type, int flags, const Body& body) {
    begin_ = size_;
    const nlmsghdr header = {.nlmsg_len = 0,
                             .nlmsg_type = static_cast<uint16_t>(type),
                             .nlmsg_flags = static_cast<uint16_t>(flags),
                             .nlmsg_seq = request_.nlmsg_seq,
                             .nlmsg_pid = Port()};
    Put(&header, sizeof header);
    Put(&body, sizeof body);
  }
  void Attribute(int type, const void* bytes, size_t size) {
    const rtattr header = {.rta_len = static_cast<uint16_t>(sizeof header + size),
                           .rta_type = static_cast<uint16_t>(type)};
    Put(&header, sizeof header);
    Put(bytes, size);
  }
  void Attribute(int type, uint32_t value) { Attribute(type, &value, sizeof value); }
  void Attribute(int type, std::string_view text) {
    std::array<char, IFNAMSIZ> name = {};
    text.copy(name.data(), name.size() - 1);
    Attribute(type, name.data(), text.size() + 1);
  }
  void End() {
    const auto size = static_cast<uint32_t>(size_ - begin_);
    std::memcpy(bytes_.data() + begin_, &size, sizeof size);
  }
  // Queues the messages built since the last Send as one datagram.
  void Send() {
    if (size_ > 0) Answer(socket_, bytes_.data(), size_);
    size_ = 0;
  }

 private:
  [[nodiscard]] uint32_t Port() const {
    uint32_t port = 0;
    std::memcpy(&port, socket_.local.ip.data(), sizeof port);
    return port;
  }
  void Put(const void* bytes, size_t size) {
    const size_t whole = NLMSG_ALIGN(size);
    if (size_ + whole > bytes_.size()) return;
    std::memcpy(bytes_.data() + size_, bytes, size);
    std::memset(bytes_.data() + size_ + size, 0, whole - size);
    size_ += whole;
  }

  NetworkSocket& socket_;
  const nlmsghdr& request_;
  size_t begin_ = 0;
  size_t size_ = 0;
  std::array<char, 4096> bytes_;
};

void PutLinks(Reply& reply, int node, int wanted, int flags) {
  for (const int interface : {kLoopback, kOwnInterface}) {
    if (wanted != 0 && wanted != interface) continue;
    ifinfomsg body = {};
    body.ifi_type = interface == kLoopback ? ARPHRD_LOOPBACK : ARPHRD_ETHER;
    body.ifi_index = interface;
    body.ifi_flags = static_cast<unsigned>(FlagsOf(interface));
    reply.BeginMessage(RTM_NEWLINK, flags, body);
    reply.Attribute(IFLA_IFNAME, NameOfInterface(interface));
    reply.Attribute(IFLA_TXQLEN, kQueueLength);
    constexpr uint8_t kOperstateUnknown = 0;
    constexpr uint8_t kOperstateUp = 6;
    const uint8_t state = interface == kLoopback ? kOperstateUnknown : kOperstateUp;
    reply.Attribute(IFLA_OPERSTATE, &state, sizeof state);
    reply.Attribute(IFLA_MTU, static_cast<uint32_t>(MtuOf(interface)));
    std::array<char, 6> address = {};
    CopyHardwareAddress(node, interface, address.data());
    reply.Attribute(IFLA_ADDRESS, address.data(), address.size());
    address.fill(static_cast<char>(interface == kLoopback ? 0 : 0xff));
    reply.Attribute(IFLA_BROADCAST, address.data(), address.size());
    reply.End();
  }
}

void PutAddresses(Reply& reply, int node, int family) {
  ForEachAddress(node, [&](const InterfaceAddress& own) {
    const bool ipv4 = IsIpv4(own.ip);
    if (family != AF_UNSPEC && family != (ipv4 ? AF_INET : AF_INET6)) return;
    const size_t begin = ipv4 ? kIpv4At : 0;
    const size_t size = own.ip.size() - begin;
    ifaddrmsg body = {};
    body.ifa_family = ipv4 ? AF_INET : AF_INET6;
    body.ifa_prefixlen = static_cast<uint8_t>(own.prefix);
    body.ifa_flags = IFA_F_PERMANENT;
    body.ifa_scope = own.interface == kLoopback ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
    body.ifa_index = static_cast<uint32_t>(own.interface);
    reply.BeginMessage(RTM_NEWADDR, NLM_F_MULTI, body);
    reply.Attribute(IFA_ADDRESS, own.ip.data() + begin, size);
    if (ipv4) {
      reply.Attribute(IFA_LOCAL, own.ip.data() + begin, size);
      if (own.interface != kLoopback) {
        reply.Attribute(IFA_BROADCAST, BroadcastOf(own).data() + begin, size);
      }
      reply.Attribute(IFA_LABEL, NameOfInterface(own.interface));
    }
    reply.Attribute(IFA_FLAGS, uint32_t{IFA_F_PERMANENT});
    reply.End();
  });
}

// The interface that a request names: by its index, or by an attribute.
int RequestedInterface(const nlmsghdr& request) {
  const auto* const body = reinterpret_cast<const ifinfomsg*>(&request + 1);
  if (request.nlmsg_len < sizeof request + sizeof *body) return 0;
  if (body->ifi_index != 0) return body->ifi_index;
  size_t left = request.nlmsg_len - sizeof request - sizeof *body;
  for (const auto* attribute = reinterpret_cast<const rtattr*>(body + 1); RTA_OK(attribute, left);
       attribute = RTA_NEXT(attribute, left)) {
    if (attribute->rta_type != IFLA_IFNAME) continue;
    const std::string_view name = reinterpret_cast<const char*>(attribute + 1);
    for (const int interface : {kLoopback, kOwnInterface}) {
      if (NameOfInterface(interface) == name) return interface;
    }
  }
  return 0;
}

void AnswerOne(NetworkSocket& socket, const nlmsghdr& request) {
  Reply reply(socket, request);
  const bool all = (request.nlmsg_flags & NLM_F_DUMP) == NLM_F_DUMP;
  const int wanted = request.nlmsg_type == RTM_GETLINK && !all ? RequestedInterface(request) : 0;
  const bool is_question = request.nlmsg_type >= RTM_BASE && (request.nlmsg_type & 3) == 2;
  if (wanted != 0 && !NameOfInterface(wanted).empty()) {
    PutLinks(reply, socket.node, wanted, 0);
  } else if (all && is_question) {
    if (request.nlmsg_type == RTM_GETLINK) PutLinks(reply, socket.node, 0, NLM_F_MULTI);
    if (request.nlmsg_type == RTM_GETADDR) {
      PutAddresses(reply, socket.node, *reinterpret_cast<const uint8_t*>(&request + 1));
    }
    reply.Send();
    reply.BeginMessage(NLMSG_DONE, NLM_F_MULTI, 0);
    reply.End();
  } else {
    const nlmsgerr error = {.error = request.nlmsg_type == RTM_GETLINK ? -ENODEV
                                     : is_question                     ? -ENETUNREACH
                                                                       : -EPERM,
                            .msg = request};
    reply.BeginMessage(NLMSG_ERROR, 0, error);
    reply.End();
  }
  reply.Send();
}

}  // namespace

long AskNetlink(NetworkSocket& socket, const char* request, size_t size) {
  while (size >= sizeof(nlmsghdr)) {
    const auto& header = *reinterpret_cast<const nlmsghdr*>(request);
    const size_t length = NLMSG_ALIGN(header.nlmsg_len);
    // Stop at an invalid header, as Linux does: iproute2 pads its requests with zeros.
    if (header.nlmsg_len < sizeof header || header.nlmsg_len > size) break;
    AnswerOne(socket, header);
    if (length >= size) break;
    request += length;
    size -= length;
  }
  return 0;
}

}  // namespace kernel
}  // namespace cmapsim
