load("//conformance/spec:embed.bzl", "embed_texts")
load("//tools/bazel:precompiled.bzl", "cc_library", "cc_room", "cc_test")

package(default_visibility = [
    "//conformance/cluster:__subpackages__",
    "//conformance/fixed:__subpackages__",
    "//conformance/generate:__subpackages__",
    "//conformance/judge:__subpackages__",
    "//conformance/report:__subpackages__",
    "//conformance/search:__subpackages__",
    "//conformance/spec:__subpackages__",
    "//conformance/sweep:__subpackages__",
    "//docs:__subpackages__",
    "//fixtures:__subpackages__",
    "//tools:__subpackages__",
])

cc_room(
    name = "spec",
    srcs = glob(
        ["**/*.cc"],
        exclude = ["**/*_test.cc"],
    ) + [
        ":error_plan_texts",
        ":expectation_texts",
    ],
    hdrs = glob(
        ["**/*.h"],
        exclude = ["embedded.h"],
    ),
    textual_hdrs = ["situations.inc"],
    deps = [
        ":embedded",
        "//conformance/spec/clauses:texts",
        "//sim/core:error_or",
        "//sim/core:glob",
        "//sim/core:sha256",
        "//sim/core:text",
        "//sim/core:typed_text",
        "//sim/core:value",
        "//sim/core:words",
        "//sim/core:yaml_tree",
        "//sim/plan",
        "//sim/plan:host_calls",
        "//sim/plan:operations",
    ],
)

cc_test(
    name = "situations_test",
    size = "small",
    srcs = ["situations_test.cc"],
    deps = [
        ":spec",
        "//sim/plan:fault",
        "@system//:gtest_main",
    ],
)

# --- What the pages promise, and what is known of corosync -----------------

cc_library(
    name = "embedded",
    hdrs = ["embedded.h"],
    deps = ["//sim/core:error_or"],
)

embed_texts(
    name = "expectation_texts",
    srcs = ["//fixtures/expectations:corosync.yaml"],
    symbol = "kExpectationTexts",
)

cc_test(
    name = "manual_page_test",
    size = "small",
    srcs = ["manual_page_test.cc"],
    deps = [
        ":spec",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "c_header_test",
    size = "small",
    srcs = ["c_header_test.cc"],
    deps = [
        ":spec",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "host_call_errnos_test",
    size = "small",
    srcs = [
        "host_call_errnos_test.cc",
        "unlisted_errnos.inc",
    ],
    data = ["@system//:libc_man_pages"],
    deps = [
        ":spec",
        "//sim/plan:host_calls",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "expectations_test",
    size = "small",
    srcs = ["expectations_test.cc"],
    data = ["//fixtures/stored:expectations-with-sentences.yaml"],
    deps = [
        ":spec",
        "@system//:gtest_main",
    ],
)

embed_texts(
    name = "error_plan_texts",
    srcs = ["//fixtures/plans:errors"],
    symbol = "kErrorPlanTexts",
)
