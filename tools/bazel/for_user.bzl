"""Makes a test whose printed commands run in the user's workspace: see tools/for_user.sh."""

# The attributes that test_for_user needs.
FOR_USER = {
    "_command": attr.label(default = Label("//tools:cmapsim"), executable = True, cfg = "target"),
    "_for_user": attr.label(default = Label("//tools:for_user.sh"), allow_single_file = True),
}

def quoted(text):
    return "'" + text.replace("'", "'\\''") + "'"

# The path of a built file from the root of the workspace.
def _in_workspace(file):
    return "bazel-bin" + file.path[len(file.root.path):]

def test_for_user(ctx, words, runfiles, command = None):
    """Makes a test that runs a program.

    Args:
      ctx: of a rule with the attributes FOR_USER.
      words: the program and its arguments.
      runfiles: what they need.
      command: a built file that printed commands call in place of cmapsim.
    Returns:
      the rule's providers.
    """
    launcher = ctx.actions.declare_file(ctx.label.name)
    command = command or ctx.executable._command
    words = [ctx.file._for_user.short_path, _in_workspace(launcher) + ".runfiles", _in_workspace(command)] + words
    ctx.actions.write(
        launcher,
        "#!/bin/sh\nexec %s \"$@\"\n" % " ".join([quoted(word) for word in words]),
        is_executable = True,
    )
    runfiles = runfiles.merge(ctx.runfiles(files = [ctx.file._for_user, command]))
    runfiles = runfiles.merge(ctx.attr._command[DefaultInfo].default_runfiles)
    return [DefaultInfo(executable = launcher, runfiles = runfiles)]
