#!/bin/sh
# bin/cmapsim of the archive. If the system is too old, it says so in one line, where the dynamic
# linker would print many.
program=cmapsim # module.sh makes copies for the programs behind the Bazel rules
tools=$(readlink -f "$0")
tools=${tools%/*/*}/lib/cmapsim/tools
# As ldd does, for a program that links all the libraries which the others load.
said=$(LD_TRACE_LOADED_OBJECTS=1 "$tools/client_test" 2>&1) &&
  case $said in *'not found'*) false ;; esac && exec "$tools/$program" "$@"
case $said in
  *GLIBC_*) lacks="this system has $(getconf GNU_LIBC_VERSION), but cmapsim needs glibc @GLIBC@ or later" ;;
  *GLIBCXX_* | *CXXABI_*) lacks="the installed libstdc++.so.6 is too old; cmapsim needs one with @GLIBCXX@" ;;
  *'libstdc++.so.6 => not'* | *'libgcc_s.so.1 => not'*) lacks='libstdc++.so.6 is missing; install the package libstdc++6 or libstdc++' ;;
  *) lacks="cannot start $tools/$program; unpack the whole archive, and run it on x86-64 Linux with glibc @GLIBC@ or later" ;;
esac
echo "cmapsim: $lacks" >&2
exit 2
