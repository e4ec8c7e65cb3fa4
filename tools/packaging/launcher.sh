#!/bin/sh
# bin/cmapsim of the archive. If the system is too old, it says so in one line, where the dynamic
# linker would print many.
program=cmapsim # module.sh makes copies for the programs behind the Bazel rules
command=$(readlink -f "$0")
command=${command%/*/*}/lib/cmapsim/tools/cmapsim
said=$("$command" --version 2>&1) && exec "${command%/*}/$program" "$@"
case $said in
  *GLIBC_*) lacks="this system has $(getconf GNU_LIBC_VERSION), but cmapsim needs glibc @GLIBC@ or later" ;;
  *GLIBCXX_* | *CXXABI_*) lacks="the installed libstdc++.so.6 is too old; cmapsim needs one with @GLIBCXX@" ;;
  *libstdc++* | *libgcc_s*) lacks='libstdc++.so.6 is missing; install the package libstdc++6 or libstdc++' ;;
  *) lacks="cannot start $command; unpack the whole archive, and run it on x86-64 Linux with glibc @GLIBC@ or later" ;;
esac
echo "cmapsim: $lacks" >&2
exit 2
