load("//conformance/spec:embed.bzl", "embed_texts")
load("//tools/bazel:precompiled.bzl", "cc_room", "cc_test")

package(default_visibility = [
    "//conformance/programs:__subpackages__",
    "//conformance/report:__subpackages__",
    "//conformance/sweep:__subpackages__",
    "//docs:__subpackages__",
    "//fixtures:__subpackages__",
    "//tools:__subpackages__",
])

cc_room(
    name = "sweep",
    srcs = glob(
        ["*.cc"],
        exclude = ["*_test.cc"],
    ) + [
        ":known_texts",
    ],
    hdrs = glob(["*.h"]),
    deps = [
        "//conformance/generate",
        "//conformance/judge",
        "//conformance/search",
        "//conformance/spec",
        "//conformance/spec:embedded",
        "//conformance/targets:replay_command",
        "//conformance/targets:target",
        "//sim/core:error_or",
        "//sim/core:glob",
        "//sim/core:text",
        "//sim/core:time",
        "//sim/core:yaml_tree",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:host_calls",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "@system//:fmt",
        "@system//:pthread",
    ],
)

cc_test(
    name = "plan_findings_test",
    size = "medium",
    srcs = ["plan_findings_test.cc"],
    data = [
        "//fixtures/plans",
        "//fixtures/wrong:one_ok_without_callback.so",
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    linkstatic = 1,
    # The test loads a library that is not built with the sanitizer.
    tags = ["no-asan"],
    deps = [
        ":sweep",
        "//conformance/search",
        "//conformance/spec",
        "//conformance/targets:test_support",
        "@system//:gtest_main",
    ],
)

embed_texts(
    name = "known_texts",
    srcs = [
        "//fixtures/expectations:corosync_sweep.yaml",
        "//fixtures/expectations:corosync_sweep_ends.yaml",
    ],
    symbol = "kKnownFindingTexts",
)

cc_test(
    name = "known_test",
    size = "medium",
    srcs = ["known_test.cc"],
    data = [
        "//fixtures/plans",
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    # The worker has calls of threads and of memory of its own, and a sanitizer its own.
    tags = [
        "no-asan",
        "no-tsan",
    ],
    deps = [
        ":sweep",
        "//conformance/targets:test_support",
        "//sim/plan",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "sweep_test",
    size = "large",
    srcs = ["sweep_test.cc"],
    data = [
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    # The worker has calls of threads and of memory of its own, and a sanitizer its own.
    tags = [
        "no-asan",
        "no-tsan",
    ],
    deps = [
        ":sweep",
        "//conformance/generate",
        "//conformance/targets:test_support",
        "//tools/bazel:drawn",
        "@system//:gtest_main",
    ],
)
