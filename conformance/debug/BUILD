# This directory reads call stacks and cores.

load("//tools/bazel:component.bzl", "cc_binary", "cc_component")

cc_component(
    name = "debug",
    as_one = True,
    without = ["stack_printer.cc"],
    deps = [
        "//conformance/search",
        "//sim/world/stuck",
        "@system//:dw",
    ],
)

# It does not depend on :debug, so that a fuzz target needs no build of the searches.
cc_binary(
    name = "stack_printer",
    srcs = [
        "stack_printer.cc",
        "unwind.cc",
        "unwind.h",
    ],
    visibility = ["//visibility:public"],
    deps = [
        "//conformance/search:call_frames",
        "//sim/stacks",
        "//sim/world",
        "@system//:dw",
    ],
)
