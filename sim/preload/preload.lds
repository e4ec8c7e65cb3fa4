# What libcmapsim_preload.so offers to programs: functions of the C library, and nothing of C++.
{
  local: _Z*;
};
