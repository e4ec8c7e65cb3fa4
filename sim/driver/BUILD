load("//tools/bazel:component.bzl", "cc_binary", "cc_component")

PRELOADED = [
    "driver_case.cc",
    "driver_process.cc",
]

# Makes the calls of libcmap through a driver: a line to it, and a line back.
cc_component(
    name = "driver",
    without = PRELOADED,
    deps = [
        "//sim/calls/counted",
        "@system//:nlohmann_json",
    ],
)

# Makes a driver in another language a worker: see driver_process.cc.
cc_binary(
    name = "libcmapsim_driver.so",
    srcs = PRELOADED,
    # The same options as for libcmapsim_preload.so: the driver must not see this C++ library.
    linkopts = [
        "-Wl,--exclude-libs,ALL",
        "-Wl,--version-script=$(location //sim/process:preload.lds)",
        "-Wl,-soname,libcmapsim_driver.so",
        "-l:libstdc++.a",
        "-Wl,--wrap=arc4random,--defsym=__wrap_arc4random=0",
    ],
    linkshared = 1,
    visibility = ["//visibility:public"],
    deps = [
        ":driver",
        "//sim/process:guest",
        "//sim/process:preload.lds",
    ],
)
