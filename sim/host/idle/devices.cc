// The devices of the idle machine. None of them is ever opened on Linux. null, zero, full, random
// and urandom work as usual, with the random numbers of the plan. Any other device, and a named
// pipe, is silent: it takes what is written, and never has anything to read.
#include <linux/watchdog.h>
#include <sys/sysmacros.h>

#include <cstring>
#include <memory>

#include "sim/host/calls/carry_out.h"
#include "sim/host/idle/open_files.h"

namespace cmapsim {
inline namespace host {
namespace {

// The minor numbers of Linux's memory devices.
enum MemoryDevice : uint8_t { kNull = 3, kZero = 5, kFull = 7, kRandom = 8, kUrandom = 9 };

class Device : public NamedFile {
 public:
  using NamedFile::NamedFile;

  ssize_t WriteAt(std::string_view bytes, off_t /*at*/) final { return Write(bytes); }
  off_t Seek(off_t by, int whence) final {
    return S_ISBLK(status_.st_mode) && whence == SEEK_SET ? by : 0;
  }

 protected:
  const struct stat status_ = entry_.status();
};

class UsualDevice final : public Device {
 public:
  using Device::Device;

  ssize_t Read(char* out, size_t size, bool /*peek*/) override {
    if (Is(kNull)) return 0;
    if (Is(kRandom) || Is(kUrandom)) return RandomBytes(host_, out, size);
    std::memset(out, 0, size);
    return static_cast<ssize_t>(size);
  }
  ssize_t ReadAt(char* out, size_t size, off_t /*at*/) override { return Read(out, size, false); }
  ssize_t Write(std::string_view bytes) override { return Is(kFull) ? -ENOSPC : std::ssize(bytes); }
  ssize_t Map(void* address, size_t size, int protection, int how, off_t /*at*/) override {
    if (!Is(kZero)) return -ENODEV;
    void* const made = Real().mmap(address, size, protection, how | MAP_ANONYMOUS, -1, 0);
    return made == MAP_FAILED ? -errno : reinterpret_cast<ssize_t>(made);
  }

 private:
  [[nodiscard]] bool Is(MemoryDevice which) const { return minor(status_.st_rdev) == which; }
};

class SilentDevice final : public Device {
 public:
  using Device::Device;

  // A read of a block device fails, because a real disk would never block for ever.
  ssize_t Read(char* /*out*/, size_t /*size*/, bool /*peek*/) override {
    return S_ISBLK(status_.st_mode) ? -EIO : -EAGAIN;
  }
  ssize_t ReadAt(char* /*out*/, size_t /*size*/, off_t /*at*/) override { return -EIO; }
  ssize_t Write(std::string_view bytes) override {
    // The data for a named pipe cannot be discarded, because the program itself may read it.
    return S_ISFIFO(status_.st_mode) ? host_.NeedWorld("a write to a named pipe")
                                     : std::ssize(bytes);
  }
  int Control(unsigned request, void* argument) override;
  short Readiness() override { return S_ISFIFO(status_.st_mode) && MayWrite() ? POLLOUT : 0; }
  [[nodiscard]] bool CanBePolled() const override { return true; }

 private:
  int timeout_s_ = 60;  // of a watchdog
};

// An ioctl that only passes data to the device succeeds. One that asks for data fails, because an
// invented answer could cause a false finding. Only a watchdog answers, since its answers are
// known.
int SilentDevice::Control(unsigned request, void* argument) {
  if (_IOC_TYPE(request) != WATCHDOG_IOCTL_BASE)
    return _IOC_DIR(request) == _IOC_WRITE ? 0 : -ENOTTY;
  if (request == WDIOC_KEEPALIVE || request == WDIOC_SETOPTIONS) return 0;
  if (argument == nullptr) return -EFAULT;
  auto* const number = static_cast<int*>(argument);
  if (request == WDIOC_SETTIMEOUT) {
    timeout_s_ = *number;
  } else if (request == WDIOC_GETTIMEOUT || request == WDIOC_GETTIMELEFT) {
    *number = timeout_s_;
  } else if (request == WDIOC_GETSUPPORT) {
    *static_cast<watchdog_info*>(argument) = {
        WDIOF_SETTIMEOUT | WDIOF_MAGICCLOSE | WDIOF_KEEPALIVEPING, 0, "cmapsim"};
  } else if (request == WDIOC_GETSTATUS || request == WDIOC_GETBOOTSTATUS) {
    *number = 0;
  } else {
    return -EOPNOTSUPP;
  }
  return 0;
}

}  // namespace

std::unique_ptr<PlainFile> OpenDevice(VirtualHost& host, int flags, const PathEntry& entry) {
  const struct stat& status = entry.status();
  const unsigned which =
      S_ISCHR(status.st_mode) && major(status.st_rdev) == 1 ? minor(status.st_rdev) : 0;
  if (which == kNull || which == kZero || (which >= kFull && which <= kUrandom))
    return std::make_unique<UsualDevice>(host, flags, entry);
  host.pretended().Note(Pretence::kSilentDevice);
  return std::make_unique<SilentDevice>(host, flags, entry);
}

}  // namespace host
}  // namespace cmapsim
