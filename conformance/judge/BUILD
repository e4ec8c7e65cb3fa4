# This directory decides whether a trace keeps the clauses. It has a model of its own, in model/,
# and uses none of the logic of the service.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "judge",
    as_one = True,
    deps = [
        "//conformance/spec",
        "@system//:fmt",
    ],
)

cc_component_tests(
    # A test looks for ids of clauses that the sources write as strings.
    data = glob(
        ["**/*.cc"],
        exclude = ["**/*_test.cc"],
    ),
    others = {
        # Runs every case of the files, each as a test.
        "judge_cases_test": {"data": glob(["cases/*.yaml"])},
        "parts_test": {"deps": ["//conformance/generate"]},
    },
    deps = [":judge"],
)
