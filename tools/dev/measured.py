"""Names the commit that a script measures, for the pages in docs/development."""

import pathlib
import subprocess


def measured_commit(root: pathlib.Path) -> str:
    """It ends in `-dirty` if files differ from the commit, and is `unknown` outside a clone."""
    try:
        return subprocess.run(['git', 'describe', '--always', '--dirty', '--exclude=*', '--abbrev=8'],
                              cwd=root, check=True, text=True, capture_output=True).stdout.strip()
    except (OSError, subprocess.CalledProcessError):
        return 'unknown'
