# This directory has the properties of the conformance suite; ../README.md leads to them. They are
# written in the vocabulary of ../generate, and share its namespace.

load("//tools/bazel:component.bzl", "NO_SANITIZER", "SIMULATED", "cc_component", "cc_component_tests")

cc_component(
    name = "properties",
    as_one = True,
    deps = ["//conformance/generate"],
)

cc_component_tests(
    others = {"simulated_tests": {
        "size": "large",
        "srcs": [
            "tests/parts_test.cc",
            "tests/reach_test.cc",
        ],
        "data": SIMULATED,
        "tags": NO_SANITIZER,
    }},
    deps = [
        ":properties",
        "//conformance/fixed_cases",
    ],
)
