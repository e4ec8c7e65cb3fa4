# This directory has what is loaded into the programs of a world. It counts their calls, injects
# faults and writes the trace.

load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//tools/bazel:component.bzl", "NO_SANITIZER", "cc_binary", "cc_component", "cc_interposing_library", "cc_library")

package(default_visibility = ["//visibility:public"])

# What a preloaded library offers to the program.
exports_files(["preload.lds"])

PRELOADED = [
    "preload.cc",
    "program_output.cc",
]

# Counts the calls of a process in a world. Nobody refers to the C library's names that it defines.
cc_component(
    name = "preload",
    without = PRELOADED + [
        "guest/*.cc",
        "program_calls.cc",
        "program_multicasts.cc",
        "program_symbols.cc",
    ],
    deps = [
        "//sim/injection/counted:definitions",
        "//sim/runtime/defects",
    ],
    alwayslink = 1,
)

# For a process that starts a world, and whose copy then becomes its program.
cc_library(
    name = "guest",
    srcs = glob(
        ["guest/*.cc"],
        exclude = ["guest/guest_worker.cc"],
    ),
    deps = [
        ":preload",
        "//sim/world",
    ],
    alwayslink = 1,
)

# Wraps a process's calls of corosync's libraries. Its definitions come before their own.
cc_library(
    name = "program_calls",
    srcs = [
        "program_calls.cc",
        "program_multicasts.cc",
        "program_symbols.cc",
    ],
    deps = [
        ":preload",
        "//sim/runtime/calls",
    ],
    alwayslink = 1,
)

# Each program in a world has it: see preload.cc.
cc_interposing_library(
    name = "libcmapsim_preload.so",
    srcs = PRELOADED,
    deps = [
        ":program_calls",
        "//sim/world/nesting",
    ],
)

# For a test of the refusal: the linker hides what it is to intercept, or gives it a version.
[cc_binary(
    name = name + ".so",
    testonly = 1,
    linkopts = ["-Wl,--version-script=$(location :%s.lds)" % name],
    linkshared = 1,
    deps = [
        ":program_calls",
        ":%s.lds" % name,
    ],
) for name in [
    "wrongly_linked",
    "wrongly_versioned",
]]

# Runs plans on a library that needs a world. It must link neither libcmap nor libqb.
cc_binary(
    name = "guest_worker",
    srcs = ["guest/guest_worker.cc"],
    data = [
        ":libcmapsim_preload.so",
        "//sim/service/server:corosync",
        "//sim/world/init:first_process",
        "//sim/world/kernel",
    ],
    linkopts = ["-rdynamic"],
    deps = [
        ":guest",
        "//sim/host",
    ],
)

sh_test(
    name = "needed_test",
    size = "small",
    srcs = ["needed_test.sh"],
    data = [
        ":guest_worker",
        "//conformance/targets:live_worker",
        "//conformance/targets:service_shim.so",
        "//sim/host:worker",
        "//sim/preload/driver:libcmapsim_driver.so",
        "//testing/fuzz:libcmapsim_fuzz_host.so",
        "//testing/unit:libcmapsim_cases.so",
        "//testing/unit:libcmapsim_tests.so",
        "//tools/tests:run_testing.sh",
    ],
    tags = NO_SANITIZER,
)
