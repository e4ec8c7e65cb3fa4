load("@rules_cc//cc:defs.bzl", plain_cc_binary = "cc_binary")
load("//tools/bazel:consumer.bzl", "consumer_copts")
load("//tools/bazel:joined.bzl", "joined")
load("//tools/bazel:room.bzl", "cc_binary", "cc_library", "cc_room_tests")

package(default_visibility = ["//visibility:public"])

# What those need who make a world, or read what it has left.
OUTSIDE = [
    "cluster/events.cc",
    "cluster/orders.cc",
    "guest/guest_world.cc",
    "lasting/lasting_world.cc",
    "making/new_world.cc",
    "record.cc",
    "service/configuration_file.cc",
    "service/service_trace.cc",
]

TEST_PROGRAMS = [
    "calls/calls_test_program.cc",
    "calls/network_test_program.cc",
    "without_dispatch.cc",
]

cc_library(
    name = "world",
    srcs = OUTSIDE,
    hdrs = glob(["**/*.h"]),
    textual_hdrs = ["calls/calls.inc"],
    deps = [
        "//sim/client",
        "//sim/server",
    ],
)

cc_room_tests(deps = [":world"])

# The service of a world, or the leader of a cluster.
cc_binary(
    name = "first_process",
    srcs = ["first_process.cc"] + glob(
        [
            "cluster/*.cc",
            "service/*.cc",
        ],
        exclude = OUTSIDE + ["**/*_test.cc"],
    ),
    deps = [
        ":world",
        "@system//:dl",
    ],
)

# What each process of a world begins with. It has no C library, and stands where no program is.
plain_cc_binary(
    name = "starter",
    srcs = joined(
        "starter",
        glob(
            [
                "*.cc",
                "calls/*.cc",
                "files/*.cc",
                "guest/*.cc",
                "nodes/*.cc",
                "snapshot/*.cc",
            ],
            exclude = OUTSIDE + TEST_PROGRAMS + ["first_process.cc"],
        ),
        apart = ["kernel.cc"],
    ),
    copts = consumer_copts() + [
        "-O2",
        "-U_FORTIFY_SOURCE",
        "-fno-asynchronous-unwind-tables",
        "-fno-exceptions",
        "-fno-profile-arcs",
        "-fno-rtti",
        "-fno-sanitize=all",
        "-fno-stack-protector",
        "-fno-test-coverage",
        "-fno-threadsafe-statics",
        # It runs on the stack of the program that it interrupts.
        "-mno-red-zone",
    ],
    linkopts = [
        "-fno-sanitize=all",
        "-no-pie",
        "-nostdlib",
        "-static",
        "-Wl,--no-relax",
        "-Wl,-T,$(location :starter.lds)",
    ],
    deps = [
        ":starter.lds",
        ":world",
    ],
)

[plain_cc_binary(
    name = source.rpartition("/")[2][:-3],
    testonly = 1,
    srcs = [source],
    copts = ["-fno-sanitize=all"],
    linkopts = [
        "-fno-sanitize=all",
        "-pthread",
    ],
    deps = ["@system//:seccomp"] if source == "without_dispatch.cc" else [],
) for source in TEST_PROGRAMS]
