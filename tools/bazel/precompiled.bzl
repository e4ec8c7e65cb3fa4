"""Lets g++ find the standard library's headers precompiled.

Nineteen of twenty bytes that the compiler reads are the standard library's: they are read once.

It is for g++ with the options of .bazelrc, which says --define=precompiled=on there.
Everywhere else (clang, sanitizers, coverage, -c opt, another workspace) nothing is precompiled, and
a source that does not include what it uses does not compile.
"""

# The compiler uses a precompiled header only where these are the same: they are those of .bazelrc
# and of Bazel's toolchain. Where they are not, g++ reads the copy of the header. -O1 may use what
# -O2 made, but -O0, with which tests are compiled, may not.
_OPTIONS = [
    "-std=c++20",
    "-g1",
    "-fPIC",
    "-fno-omit-frame-pointer",
    "-fstack-protector",
    "-fno-canonical-system-headers",
]

def precompiled_header(name, header, includes = [], optimize = "-O2"):
    """Precompiles a header of this package.

    The header is copied beside the result: the compiler looks for the one where it finds the
    other. The copy is read where the result does not fit.

    Args:
      name: the target, for cc_library's textual_hdrs.
      header: the header.
      includes: headers of this tree that it includes.
      optimize: the level of the sources that use it.
    """
    copy = "precompiled/" + header
    cmd = ("cp $(location {header}) $(RULEDIR)/{copy} && " +
           "$(CC) {options} -iquote . -x c++-header $(RULEDIR)/{copy} -o $(RULEDIR)/{copy}.gch")
    native.genrule(
        name = name,
        srcs = [header] + includes,
        outs = [copy, copy + ".gch"],
        cmd = cmd.format(header = header, copy = copy, options = " ".join(_OPTIONS + [optimize])),
        toolchains = ["@bazel_tools//tools/cpp:current_cc_toolchain"],
    )

def if_precompiled(value, otherwise = []):
    """A list that depends on whether headers are precompiled."""
    return select({str(Label("//tools/bazel:use_precompiled")): value, "//conditions:default": otherwise})
