# What a preloaded library offers to programs: functions of the C library, and of C++ only
# std::random_device (sim/injection/composed/random_device.cc).
{
  global: _ZNSt13random_device9_M_getvalEv;
  local: _Z*;
};
