load("@rules_cc//cc:defs.bzl", "cc_binary")
load("//tools/bazel:precompiled.bzl", "cc_library")

package(default_visibility = [
    "//conformance/targets:__subpackages__",
    "//sim/driver:__subpackages__",
    "//tools:__subpackages__",
])

# Makes the calls of libcmap through a driver: a line to it, and a line back.
cc_library(
    name = "remote_api",
    srcs = [
        "hello.cc",
        "remote_api.cc",
    ],
    hdrs = [
        "exchange.h",
        "hello.h",
        "remote_api.h",
    ],
    deps = [
        "//sim/client:client_task",
        "//sim/host:injector",
        "@system//:corosync_headers",
        "@system//:expected",
        "@system//:nlohmann_json",
    ],
)

# Makes a driver in another language a worker: see driver_process.cc.
cc_binary(
    name = "libcmapsim_driver.so",
    srcs = [
        "driver_case.cc",
        "driver_case.h",
        "driver_process.cc",
        "two_stacks.cc",
        "two_stacks.h",
    ],
    # The same options as for libcmapsim_preload.so: the driver must not see this C++ library.
    linkopts = [
        "-Wl,--as-needed",
        "-Wl,--exclude-libs,ALL",
        "-Wl,--version-script=$(location //sim/host:process/preload.lds)",
        "-Wl,-soname,libcmapsim_driver.so",
        "-l:libstdc++.a",
    ],
    linkshared = 1,
    deps = [
        ":remote_api",
        "//sim/client:client_task",
        "//sim/client:message_channel",
        "//sim/client:worker_protocol",
        "//sim/host:count_threads",
        "//sim/host:guest_case",
        "//sim/host:injector",
        "//sim/host:process/preload.lds",
        "//sim/host:real_calls",
        "//sim/host:world_program",
        "//sim/plan",
        "//sim/plan:plan_codec",
        "//sim/trace",
        "//sim/world:guest_world",
        "@system//:dl",
        "@system//:expected",
        "@system//:nlohmann_json",
    ],
)
