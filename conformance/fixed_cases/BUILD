# This directory has the cases that are not generated. An error code needs a plan in
# fixtures/plans/errors that reaches it, or a reason in error_codes.yaml.

load("//conformance/spec:embed.bzl", "embed_texts")
load("//tools/bazel:component.bzl", "NO_SANITIZER", "SIMULATED", "cc_component", "cc_component_tests")

exports_files(["error_codes.yaml"])

# Files that the component has in itself, by their names in its code.
TEXTS = {
    "kDispatchRecordTexts": "//fixtures/expectations:dispatch_matrix_corosync_3_1_7.csv",
    "kErrorCodeTexts": "error_codes.yaml",
    "kExpectationPlanTexts": "//fixtures/plans:expectations",
    "kRecordingTexts": "//fixtures/plans:recordings",
    "kScenarioPlanTexts": "//fixtures/plans:scenarios",
    "kTaskPlanTexts": "//fixtures/plans:tasks",
}

[embed_texts(
    name = symbol,
    srcs = [files],
    symbol = symbol,
) for symbol, files in TEXTS.items()]

cc_component(
    name = "fixed_cases",
    srcs = [":" + symbol for symbol in TEXTS],
    as_one = True,
    deps = [
        "//conformance/generate",
        "//conformance/judge",
        "//conformance/targets",
    ],
)

cc_component_tests(
    data = SIMULATED,
    others = {"simulated_tests": {
        "srcs": [
            "defects_test.cc",
            "errors_test.cc",
        ],
        "data": SIMULATED,
        "tags": NO_SANITIZER,
    }},
    deps = [":fixed_cases"],
)
