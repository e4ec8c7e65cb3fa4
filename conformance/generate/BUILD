# This directory generates plans. faults/injected_calls.cc lists the calls that get faults.
# faults/fault_points.cc and added_faults.cc choose where a generated fault goes, and
# faults/enumeration.cc lists the faults of the enumerated cases.

load("//tools/bazel:component.bzl", "NO_SANITIZER", "SIMULATED", "cc_component", "cc_component_tests")

cc_component(
    name = "generate",
    as_one = True,
    deps = [
        "//conformance/spec",
        "@system//:rapidcheck",
    ],
)

cc_component_tests(
    others = {"simulated_tests": {
        "size": "large",
        "srcs": [
            "added_faults_test.cc",
            "schedules_test.cc",
        ],
        "data": SIMULATED,
        "tags": NO_SANITIZER,
    }},
    deps = [
        "//conformance/fixed_cases",
        "//conformance/properties",
    ],
)
