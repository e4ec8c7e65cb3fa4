"""The external repositories, all of them taken from Debian's packages.

A workspace that uses cmapsim calls cmapsim_repositories() too; a repository
that it has already defined stays as it is.
"""

_SHARE = "/usr/share/bazel"

# Debian's rules_cc is newer than its Bazel 4.2.3: these files load a function
# that Bazel's own toolchain_utils.bzl got later.
_FILES_WITH_USE_CPP_TOOLCHAIN = [
    "cc/private/rules_impl/cc_flags_supplier.bzl",
    "cc/private/rules_impl/compiler_flag.bzl",
]

def _debian_rules_cc_impl(ctx):
    source = ctx.path(ctx.attr.path)
    if not source.exists:
        fail("%s is missing: install Debian's package bazel-rules-cc, or use Bazel 7.4 or later" % source)
    result = ctx.execute(["cp", "-R", "-L", "%s/." % source, "."])
    if result.return_code != 0:
        fail("copying %s: %s" % (source, result.stderr))
    for name in _FILES_WITH_USE_CPP_TOOLCHAIN:
        text = ctx.read(name)
        text = text.replace(", \"use_cpp_toolchain\")", ")")
        text = text.replace(
            "use_cpp_toolchain()",
            "[\"@bazel_tools//tools/cpp:toolchain_type\"]",
        )
        ctx.file(name, text)

_debian_rules_cc = repository_rule(
    implementation = _debian_rules_cc_impl,
    attrs = {"path": attr.string(mandatory = True)},
    local = True,
    doc = "Debian's rules_cc, made to load under Debian's Bazel.",
)

def _coverage_tools_impl(ctx):
    ctx.template("merge_coverage.py", ctx.attr._merger, executable = True)
    ctx.file("BUILD", """\
[sh_binary(
    name = name,
    srcs = ["merge_coverage.py"],
    visibility = ["//visibility:public"],
) for name in ["coverage_report_generator", "lcov_merger"]]
""")

_coverage_tools = repository_rule(
    implementation = _coverage_tools_impl,
    attrs = {"_merger": attr.label(default = Label("//tools/bazel:merge_coverage.py"))},
    doc = "Stands in for the tools of `bazel coverage`, which each cc_test names, and which Bazel would download.",
)

def _native_rules_shell_impl(ctx):
    ctx.file("BUILD")
    for rule in ["sh_binary", "sh_library", "sh_test"]:
        ctx.file("shell/%s.bzl" % rule, "%s = native.%s\n" % (rule, rule))
    ctx.file("shell/BUILD")

_native_rules_shell = repository_rule(
    implementation = _native_rules_shell_impl,
    doc = "rules_shell, which Debian does not have, for a Bazel that brings these rules along.",
)

# buildifier: disable=unnamed-macro
def cmapsim_repositories():
    """Defines every external repository that cmapsim needs."""
    existing = native.existing_rules()
    if "rules_cc" not in existing:
        _debian_rules_cc(name = "rules_cc", path = _SHARE + "/rules/cc")
    for name, path in {
        "bazel_skylib": "/tools/skylib",
        "platforms": "/platforms",
        "rules_java": "/rules/java",
        "rules_proto": "/rules/proto",
    }.items():
        if name not in existing:
            native.local_repository(name = name, path = _SHARE + path)
    if "rules_shell" not in existing:
        _native_rules_shell(name = "rules_shell")

    # To use other coverage tools, a workspace defines this repository before it calls this macro.
    if "remote_coverage_tools" not in existing:
        _coverage_tools(name = "remote_coverage_tools")
    if "system" not in existing:
        native.new_local_repository(
            name = "system",
            path = "/usr",
            build_file = "@cmapsim//tools/bazel:system.BUILD",
        )
