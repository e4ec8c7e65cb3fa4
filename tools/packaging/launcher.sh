#!/bin/sh
# bin/cmapsim of the archive. If the system is too old, it says so in one line, where the dynamic
# linker would print many.
program=cmapsim # module.sh makes copies for the programs behind the Bazel rules
command=$(readlink -f "$0")
command=${command%/*/*}/lib/cmapsim/tools/cmapsim
said=$("$command" --version 2>&1) && exec "${command%/*}/$program" "$@"
case $said in
  *GLIBC_*) lacks="this system has $(getconf GNU_LIBC_VERSION); expected glibc @GLIBC@ or later" ;;
  *GLIBCXX_* | *CXXABI_*) lacks="the libstdc++.so.6 of this system is too old; expected one with @GLIBCXX@" ;;
  *libstdc++* | *libgcc_s*) lacks='this system lacks libstdc++.so.6; install the package libstdc++6 or libstdc++' ;;
  *) lacks="$command does not start; expected the whole archive, on Linux for x86-64 with glibc @GLIBC@ or later" ;;
esac
echo "cmapsim: $lacks" >&2
exit 2
