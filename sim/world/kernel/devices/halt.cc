#include "sim/world/kernel/devices/halt.h"

#include <linux/reboot.h>

#include <cerrno>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

[[noreturn]] void HaltNode(ShutdownRequest halt) {
  NodeDevices& devices = DevicesAt(Me().node);
  devices.halt = halt;
  devices.halter = Me().program;
  if (Me().command.is_step()) devices.is_reset_asked = true;
  MachineAt(Me().node).frozen_until = TheClock().now + kHour;
  for (;;) Wait(kNothing, kNever);
}

}  // namespace

void TriggerSysrq(char key) {
  if (key == 'b') HaltNode(ShutdownRequest::kRestart);
  if (key == 'c') HaltNode(ShutdownRequest::kCrash);
  if (key == 'o') HaltNode(ShutdownRequest::kPowerOff);
}

long Reboot(Call& call) {
  TheProgram().reboots = true;
  const bool is_root =
      (TheConfig().simulates_users ? Me().user.effective : Syscall(SYS_geteuid)) == 0;
  if (!TheConfig().can_halt || !is_root) return -EPERM;
  if (static_cast<uint32_t>(call.arguments[0]) != LINUX_REBOOT_MAGIC1) return -EINVAL;
  switch (static_cast<uint32_t>(call.arguments[2])) {
    case LINUX_REBOOT_CMD_CAD_OFF:
    case LINUX_REBOOT_CMD_CAD_ON:
      return 0;
    case LINUX_REBOOT_CMD_RESTART:
    case LINUX_REBOOT_CMD_RESTART2:
      HaltNode(ShutdownRequest::kRestart);
    case LINUX_REBOOT_CMD_HALT:
    case LINUX_REBOOT_CMD_POWER_OFF:
      HaltNode(ShutdownRequest::kPowerOff);
    default:
      return -EINVAL;
  }
}

}  // namespace kernel
}  // namespace cmapsim
