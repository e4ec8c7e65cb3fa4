# This directory gives users' unit tests a world. The adapters of frameworks are in ../include, and
# the shares of the faults in a property are in generated_faults.cc. Users link testing/client.c.

load("@rules_cc//cc:defs.bzl", "cc_library")
load("//tools/bazel:component.bzl", "cc_binary")

package(default_visibility = ["//visibility:public"])

cc_library(
    name = "host_table",
    hdrs = ["host_table.h"],
    deps = ["//testing/include:headers"],
)

# Gives each test of a test program a world. `cmapsim run` preloads it: see host_table.cc.
cc_binary(
    name = "libcmapsim_tests.so",
    srcs = glob([
        "*.cc",
        "*.h",
    ]),
    apart = ["longjmp.cc"],
    # As in //sim/injection: with -c opt the headers make longjmp a call of __longjmp_chk.
    copts = ["-U_FORTIFY_SOURCE"],
    linkopts = [
        "-Wl,--exclude-libs=libcrypto.a",  # the program may have an OpenSSL of its own
        # Without a soname, the file contains the path of the build.
        "-Wl,-soname,libcmapsim_tests.so",
    ],
    linkshared = 1,
    deps = [
        "//sim/plan/fairness",
        "//sim/preload:guest",
        "//sim/preload:program_calls",
        "//sim/world/stuck",
        "//testing/include:headers",
    ],
)
