# This directory makes the reports of a check: its screen, its status, JUnit XML and `explain`.
# record/ has its record and JSON, shards/ the merge, and page/ the HTML page.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "report",
    as_one = True,
    deps = [
        "//conformance/properties",
        "//conformance/sweep",
        "@system//:nlohmann_json",
    ],
)

cc_component_tests(deps = [
    ":report",
    "@system//:expat",
])
