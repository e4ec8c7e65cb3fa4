# This directory gives users' unit tests a world, and the cases of their properties the virtual host
# (engines/ and hosted/). leaks/ has the leak check. The adapters of frameworks are in ../include,
# and the shares of the faults in a property are in generated_faults.cc.
# Users link testing/client.c.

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
        "engines/*",
        "leaks/*",
    ]),
    apart = ["system_log.cc"],
    # As in //sim/injection: with -c opt the headers make syslog a call of __syslog_chk.
    copts = ["-U_FORTIFY_SOURCE"],
    linkopts = [
        "-Wl,--exclude-libs=libcrypto.a",  # the program may have an OpenSSL of its own
        # Each exported C++ name would cost a lookup at the start, and could replace the program's.
        "-Wl,--version-script=$(location //sim/preload:preload.lds)",
        # Without a soname, the file contains the path of the build.
        "-Wl,-soname,libcmapsim_tests.so",
    ],
    linkshared = 1,
    deps = [
        "//sim/plan/fairness",
        "//sim/plan/review",
        "//sim/preload:guest",
        "//sim/preload:preload.lds",
        "//sim/preload:program_calls",
        "//sim/runtime/report",
        "//sim/runtime/sanitizers",
        "//sim/world/stuck",
        "//testing/include:headers",
    ],
)

# The virtual host for the cases of properties: see engines/host_engine.h. It passes objects to
# libcmapsim_tests.so, so both use the shared C++ library.
cc_binary(
    name = "libcmapsim_cases.so",
    srcs = glob(["hosted/*"]) + [
        "engines/host_engine.h",
        "engines/test_engine.h",
    ],
    linkopts = [
        "-Wl,--exclude-libs=libcrypto.a",
        "-Wl,--version-script=$(location //sim/preload:preload.lds)",
        "-Wl,-soname,libcmapsim_cases.so",
    ],
    linkshared = 1,
    deps = [
        "//sim/host:without_allocation",
        "//sim/preload:preload.lds",
        "//sim/runtime/calls:hosted",
    ],
)
