# This directory sweeps libraries. judge_plan.h judges each run by conformance/judge/baseline, and
# then by the clauses.

load("//conformance/spec:embed.bzl", "embed_texts")
load("//tools/bazel:component.bzl", "NO_SANITIZER", "SIMULATED", "cc_component", "cc_component_tests")
load("//tools/bazel:parts.bzl", "test_in_parts")

embed_texts(
    name = "known_texts",
    srcs = [
        "//fixtures/expectations:corosync_sweep.yaml",
        "//fixtures/expectations:corosync_sweep_ends.yaml",
    ],
    symbol = "kKnownFindingTexts",
)

cc_component(
    name = "sweep",
    srcs = [":known_texts"],
    as_one = True,
    deps = ["//conformance/search"],
)

cc_component_tests(
    data = SIMULATED + ["//fixtures/wrong:one_ok_without_callback.so"],
    others = {"sweep_test_program": {
        "srcs": ["sweep_test.cc"],
        "data": SIMULATED,
        "tags": ["manual"],
    }},
    tags = NO_SANITIZER,
    deps = [":sweep"],
)

test_in_parts(
    name = "sweep_test",
    program = ":sweep_test_program",
    sizes = [
        "large",
        "enormous",
    ],
    tags = NO_SANITIZER,
)
