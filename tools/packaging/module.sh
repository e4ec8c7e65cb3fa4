#!/usr/bin/env bash
# Makes a directory a Bazel module in which nothing is compiled: module.sh DIRECTORY
#
# The directory has `include` and `lib` of an installation. It gets the rules of the sources, and
# their public labels (docs/guides/bazel.md). It also serves as a repository of a WORKSPACE.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$1"

for file in MODULE.bazel WORKSPACE conformance/{,cluster/}defs.bzl tools/bazel/{for_user.bzl,merge_coverage.py,repositories.bzl,system.BUILD}; do
  install -D -m 644 "$root/$file" "$file"
done
install -m 755 "$root/tools/for_user.sh" tools/

package() { # DIRECTORY: reads its BUILD file from standard input
  mkdir -p "$1"
  cat >"$1/BUILD"
}
package conformance <<'END'
load("@rules_shell//shell:sh_test.bzl", "sh_test")

sh_test(
    name = "cmap_test",
    size = "large",
    srcs = ["//tools:cmap_test.sh"],
    data = [
        "//:files",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["external"],
    visibility = ["//visibility:public"],
)
END
package conformance/cluster </dev/null
package tools/bazel <<<'exports_files(["merge_coverage.py", "system.BUILD"])'

package . <<'END'
load("@rules_cc//cc:defs.bzl", "cc_library")

package(default_visibility = ["//:__subpackages__"])

filegroup(
    name = "files",
    srcs = glob(["lib/cmapsim/**"]),
)

cc_library(
    name = "cmapsim_test",
    srcs = ["lib/libcmapsim_test.a"],
    hdrs = glob(["include/cmapsim/*"]),
    data = ["//tools:cmapsim"],
    includes = ["include"],
    linkopts = ["-ldl"],
)

cc_library(
    name = "cmapsim_fuzz",
    srcs = [
        "lib/libcmapsim_fuzz.a",
        "lib/cmapsim/sim/fuzz/libcmapsim_fuzz_host.so",
    ],
    hdrs = glob(["include/cmapsim/*"]),
    data = ["lib/cmapsim/conformance/debug/stack_printer"],
    includes = ["include"],
    linkopts = ["-Wl,--wrap=__ubsan_handle_dynamic_type_cache_miss,--wrap=__ubsan_handle_dynamic_type_cache_miss_abort"],
)

cc_library(
    name = "cmapsim_fuzz_main",
    srcs = ["lib/libcmapsim_fuzz_main.a"],
    deps = [":cmapsim_fuzz"],
)
END

package testing <<'END'
[alias(
    name = name,
    actual = "//:cmapsim_" + library,
    visibility = ["//visibility:public"],
) for name, library in [
    ("testing", "test"),
    ("cmapsim_test", "test"),
    ("fuzz", "fuzz"),
    ("fuzz_main", "fuzz_main"),
]]
END

# Each program starts through a launcher, so that it finds its files where Bazel has copied them.
for program in lib/cmapsim/tools/*; do
  if [[ -f bin/cmapsim ]]; then # the archive's launcher, which also checks the system
    sed "s/^program=.*/program=${program##*/}/" bin/cmapsim
  else
    # shellcheck disable=SC2016 # for the launcher
    printf '#!/bin/sh\nlauncher=$(readlink -f "$0")\nexec "${launcher%%/*/*}/%s" "$@"\n' "$program"
  fi >"tools/${program##*/}.sh"
  chmod 755 "tools/${program##*/}.sh"
done
package tools <<'END'
load("@rules_shell//shell:sh_binary.bzl", "sh_binary")
load("//tools/bazel:for_user.bzl", "command_path")

package(default_visibility = ["//visibility:public"])

exports_files(["cmap_test.sh", "for_user.sh"])

command_path(name = "command_path")

[sh_binary(
    name = launcher[:-len(".sh")],
    srcs = [launcher],
    data = [
        ":command_path",
        "//:files",
    ],
) for launcher in glob(["*.sh"], exclude = ["for_user.sh"])]
END

for name in clusters expectations plans services; do
  package "fixtures/$name" <<END
FILES = glob(["**"], exclude = ["BUILD"])

exports_files(FILES)

filegroup(
    name = "$name",
    srcs = FILES,
    visibility = ["//visibility:public"],
)
END
  ln --symbolic --relative "lib/cmapsim/fixtures/$name"/* "fixtures/$name/"
done
