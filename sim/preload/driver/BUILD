# This directory lets a program in another language make the calls of a plan.

load("//tools/bazel:component.bzl", "cc_component", "cc_interposing_library")

PRELOADED = [
    "driver_case.cc",
    "driver_process.cc",
]

# Makes the calls of libcmap through a driver: a line to it, and a line back.
cc_component(
    name = "driver",
    without = PRELOADED,
    deps = [
        "//sim/injection/counted",
        "@system//:nlohmann_json",
    ],
)

# Makes a driver in another language a worker: see driver_process.cc.
cc_interposing_library(
    name = "libcmapsim_driver.so",
    srcs = PRELOADED,
    visibility = ["//visibility:public"],
    deps = [
        ":driver",
        "//sim/preload:guest",
    ],
)
