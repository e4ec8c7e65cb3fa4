load("@rules_cc//cc:defs.bzl", "cc_binary")
load("//tools/bazel:precompiled.bzl", "cc_library", "cc_test")

package(default_visibility = [
    "//conformance/targets:__subpackages__",
    "//fixtures:__subpackages__",
    "//sim/host:__subpackages__",
    "//sim/server:__subpackages__",
    "//sim/world:__subpackages__",
    "//tools:__subpackages__",
])

cc_library(
    name = "endpoint",
    srcs = ["endpoint.cc"],
    hdrs = ["endpoint.h"],
    deps = [
        "//sim/cmap:types",
        "//sim/core:time",
        "//sim/plan:fault",
        "//sim/wire:message_faults",
        "//sim/wire:messages",
    ],
)

cc_library(
    name = "faults",
    srcs = ["server_faults.cc"],
    hdrs = [
        "server_faults.h",
        "surroundings.h",
    ],
    deps = [
        ":endpoint",
        "//sim/core:random",
        "//sim/core:time",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/wire:messages",
    ],
)

cc_test(
    name = "endpoint_test",
    size = "small",
    srcs = ["endpoint_test.cc"],
    deps = [
        ":endpoint",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:plan_yaml",
        "@system//:gtest_main",
    ],
)

cc_library(
    name = "channel",
    srcs = [
        "ring_channel.cc",
        "shared_file.cc",
        "socket_channel.cc",
    ],
    hdrs = [
        "channel.h",
        "shared_file.h",
    ],
    deps = [
        ":endpoint",
        "//sim/wire:framing",
        "//sim/wire:messages",
        "@system//:expected",
    ],
)

cc_library(
    name = "server",
    srcs = [
        "server.cc",
        "server_commands.cc",
        "server_connect.cc",
        "server_sending.cc",
    ],
    hdrs = ["server.h"],
    deps = [
        ":channel",
        ":endpoint",
        ":faults",
        "//sim/cmap",
        "//sim/cmap:cluster",
        "//sim/cmap:peer_step",
        "//sim/cmap:store",
        "//sim/cmap:types",
        "//sim/core:random",
        "//sim/core:real_machine",
        "//sim/core:time",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:plan_codec",
        "//sim/trace",
        "//sim/wire:answer",
        "//sim/wire:framing",
        "//sim/wire:map_link",
        "//sim/wire:message_faults",
        "//sim/wire:messages",
        "@system//:expected",
    ],
)

cc_test(
    name = "server_faults_test",
    size = "small",
    srcs = ["server_faults_test.cc"],
    deps = [
        ":faults",
        "//sim/plan:fault",
        "@system//:gtest_main",
    ],
)

cc_library(
    name = "leader",
    srcs = [
        "leader.cc",
        "other_services.cc",
        "service_process.cc",
    ],
    hdrs = [
        "leader.h",
        "other_services.h",
        "service_process.h",
    ],
    deps = [
        ":server",
        "//sim/cmap:store",
        "//sim/cmap:types",
        "//sim/core:real_machine",
        "//sim/core:scheduler",
        "//sim/core:time",
        "//sim/core:value",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:plan_codec",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "//sim/wire:framing",
        "//sim/wire:map_link",
        "@system//:expected",
    ],
)

# Takes the place of the program corosync, for scripts that start a daemon.
cc_binary(
    name = "corosync",
    srcs = ["stand_in_main.cc"],
    deps = [":stand_in"],
)

cc_library(
    name = "stand_in",
    srcs = ["stand_in.cc"],
    hdrs = ["stand_in.h"],
    deps = [
        ":server",
        "//sim/plan",
    ],
)
