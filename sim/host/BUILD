# This is the virtual host. It runs one process in virtual time, and sim/injection injects faults
# into its calls.
#
# Its time is in machine/, its threads in tasks/, its descriptors in files/ and
# service/, and its memory in memory/. calls/ writes the host level of a trace.

load("@rules_cc//cc:defs.bzl", plain_cc_binary = "cc_binary")
load("//tools/bazel:component.bzl", "NO_SANITIZER", "cc_binary", "cc_component_tests", "cc_library")

package(default_visibility = ["//visibility:public"])

# What any program may link. The other sources define names of the C library, or need those: a
# process that links them has them in place of the C library's own.
PLAIN = [
    "memory/arena.cc",
    "memory/stack_memory.cc",
    "process/imports.cc",
    "process/interposers.cc",
]

# The cases of a switch, from the headers of Linux.
genrule(
    name = "system_call_names",
    outs = ["system_call_names.inc"],
    cmd = "echo '#include <sys/syscall.h>' | $(CC) -dM -E - | sort | " +
          "sed -n 's/^#define __NR_\\([a-z0-9_]*\\) \\([0-9]*\\)$$/case \\2: return \"\\1\";/p' >$@",
    toolchains = ["@bazel_tools//tools/cpp:current_cc_toolchain"],
)

cc_library(
    name = "host",
    srcs = PLAIN,
    hdrs = glob(["**/*.h"]),
    # Each program links only some of them.
    apart = PLAIN,
    textual_hdrs = glob(["**/*.inc"]) + ["system_call_names.inc"],
    deps = [
        "//sim/injection/counted",
        "//sim/runtime/functions",
        "//sim/service/server",
        "@system//:dw",
    ],
)

# For a process whose allocator stays its own, or a sanitizer's.
cc_library(
    name = "without_allocation",
    srcs = glob(
        ["**/*.cc"],
        exclude = PLAIN + [
            "**/*_test.cc",
            "calls/allocation.cc",
            "calls/copies.cc",
            "process/called_imports.cc",
            "process/imports_test_library.cc",
            "process/worker.cc",
        ],
    ),
    as_one = True,
    # See //sim/injection:composed.
    copts = ["-U_FORTIFY_SOURCE"],
    deps = [
        ":host",
        "//sim/injection:composed",
    ],
    alwayslink = 1,
)

# A library may have a malloc of its own: no call of ours is bound to ours when it is compiled.
cc_library(
    name = "virtual_host",
    srcs = [
        "calls/allocation.cc",
        "calls/copies.cc",
    ],
    copts = [
        "-U_FORTIFY_SOURCE",
        # Otherwise the compiler may turn the memmove in our memcpy into a memcpy.
        "-fno-builtin-memmove",
    ],
    deps = [":without_allocation"],
    alwayslink = 1,
)

# One process for each target. It must link neither libcmap nor libqb.
cc_binary(
    name = "worker",
    srcs = [
        "process/called_imports.cc",
        "process/worker.cc",
    ],
    # For plans that need a world.
    data = ["//sim/preload:guest_worker"],
    linkopts = ["-rdynamic"],
    deps = [":virtual_host"],
)

plain_cc_binary(
    name = "imports_test_library.so",
    testonly = 1,
    srcs = ["process/imports_test_library.cc"],
    # Its imports are what is tested: a sanitizer would add its own.
    copts = ["-fno-sanitize=all"],
    linkopts = ["-fno-sanitize=all"],
    linkshared = 1,
)

cc_component_tests(
    data = [
        ":imports_test_library.so",
        "@system//:libcmap",
    ],
    others = {"virtual_host_tests": {
        "srcs": glob(
            ["**/*_test.cc"],
            exclude = [
                "memory/arena_test.cc",
                "process/imports_test.cc",
            ],
        ),
        "deps": [
            ":virtual_host",
            "//sim/injection/counted",
        ],
        # Exported, as in the worker: only so does a definition interpose.
        "linkopts": ["-rdynamic"],
        "tags": NO_SANITIZER,
    }},
    deps = [":host"],
)
