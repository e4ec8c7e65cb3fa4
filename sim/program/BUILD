load("//tools/bazel:room.bzl", "NO_SANITIZER", "cc_library", "cc_room", "cc_room_tests")

package(default_visibility = ["//visibility:public"])

PRELOADED = [
    "*.cc",
    "calls/*.cc",
    "snapshot/*.cc",
]

# What is behind the door of the virtual host (sim/host/machine/program.h).
cc_room(
    name = "program",
    without = PRELOADED,
    deps = ["//sim/host:virtual_host"],
)

# For //sim/host:libcmapsim_preload.so. It defines main's caller, and more names of the C library.
cc_library(
    name = "preload",
    srcs = glob(PRELOADED),
    deps = [
        ":program",
        "//sim/process:program_calls",
    ],
    alwayslink = 1,
)

# What the command says to that library.
cc_library(
    name = "run_server",
    hdrs = ["snapshot/run_server.h"],
)

cc_room_tests(
    tags = NO_SANITIZER,
    deps = [":program"],
)
