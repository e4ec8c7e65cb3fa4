"""Compiles the sources of a directory or a component, or the tests of a program, as one source.

The standard library's templates are then instantiated once, which saves most of the processor time.
Names in unnamed namespaces must therefore differ within such a unit, but for those of tests.
"""

# The compiler names the sources as they are.
_JOIN = """FNR == 1 { print "#line 1 \\"" FILENAME "\\""; ++files }"""

# A test is all in an unnamed namespace, so each can get a namespace of its own.
_SEPARATE = """FILENAME ~ /_test.cc$$/ { sub(/^namespace [{]$$/, "namespace test" files " {") }"""

def joined(name, srcs, apart = [], as_one = False):
    """Joins sources by directory, and all tests of a program, which use the same templates.

    Args:
      name: the target's name.
      srcs: its sources.
      apart: sources that stay by themselves.
      as_one: joins all directories. A program then links all of them, or none.
    Returns:
      the sources to compile in place of srcs.
    """
    directories = {}
    kept = []
    for src in srcs:
        if src.endswith(".cc") and not src.startswith((":", "//")) and src not in apart:
            directory = "" if as_one or src.endswith("_test.cc") else src.rpartition("/")[0]
            directories.setdefault(directory, []).append(src)
        elif src not in apart:
            kept.append(src)
    for directory, sources in directories.items():
        if len(sources) == 1:
            kept += sources
            continue

        # .bazelrc knows tests by their names.
        end = "_test.cc" if sources[0].endswith("_test.cc") else ".cc"
        joined_source = "joined/" + "_".join([name] + directory.split("/")).rstrip("_") + end
        native.genrule(
            name = joined_source + ".joined",
            srcs = sources,
            outs = [joined_source],
            cmd = "awk '{} {} 1' $(SRCS) >$@".format(_JOIN, _SEPARATE),
        )
        kept.append(joined_source)

    # The linker takes the first copy of an inline function, and these may not be optimised.
    return kept + [src for src in srcs if src in apart]
