load("@rules_cc//cc:defs.bzl", "cc_binary")
load("//tools/bazel:precompiled.bzl", "cc_library")

package(default_visibility = [
    "//sim/testing:__subpackages__",
    "//testing:__subpackages__",
    "//tools:__subpackages__",
])

filegroup(
    name = "header_files",
    srcs = glob(["include/cmapsim/*"]),
)

# The headers that test programs include, such as <cmapsim/test.h>.
cc_library(
    name = "headers",
    hdrs = [":header_files"],
    includes = ["include"],
)

cc_library(
    name = "host_table",
    hdrs = ["host_table.h"],
    deps = [":headers"],
)

# Gives each test of a test program a world. `cmapsim run` preloads it: see host_table.cc.
cc_binary(
    name = "libcmapsim_tests.so",
    srcs = [
        "body.cc",
        "body.h",
        "crash_places.cc",
        "crash_places.h",
        "forked_body.cc",
        "forked_body.h",
        "host_table.cc",
        "longjmp.cc",
        "reports.cc",
        "reports.h",
        "test_result.cc",
        "test_result.h",
    ],
    # As in //sim/host: with -c opt the headers make longjmp a call of __longjmp_chk.
    copts = ["-U_FORTIFY_SOURCE"],
    linkopts = [
        "-Wl,--as-needed",
        # Without a soname, the file contains the path of the build.
        "-Wl,-soname,libcmapsim_tests.so",
    ],
    linkshared = 1,
    deps = [
        ":headers",
        ":host_table",
        "//sim/client:worker_protocol",
        "//sim/core:time",
        "//sim/core:value",
        "//sim/host:guest_client",
        "//sim/host:injector",
        "//sim/host:process_record",
        "//sim/host:real_calls",
        "//sim/host:world_program",
        "//sim/plan",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "//sim/world:guest_world",
        "//sim/world:record",
        "@system//:dl",
    ],
)
