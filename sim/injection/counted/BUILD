# This directory defines the functions of the C library whose calls are counted. Each is a row of
# counted.inc.

load("//tools/bazel:component.bzl", "cc_component", "cc_library")

DEFINITIONS = [
    "descriptors.cc",
    "memory.cc",
    "paths.cc",
    "rows.cc",
    "waits.cc",
]

cc_component(
    name = "counted",
    without = DEFINITIONS,
    deps = [
        "//sim/injection",
        "//sim/world/kernel/shared",
    ],
)

# A process that links these has them in place of the C library's own. See
# //sim/injection:composed.
cc_library(
    name = "definitions",
    srcs = DEFINITIONS,
    # A program may have a malloc of its own: no call of ours is bound to ours when it is compiled.
    apart = ["memory.cc"],
    copts = [
        "-U_FORTIFY_SOURCE",
        # As in the C library, a thread can end inside a function that is declared noexcept.
        "-fno-exceptions",
    ],
    visibility = ["//visibility:public"],
    deps = [
        ":counted",
        "//sim/injection:composed",
    ],
    alwayslink = 1,
)
