"""Makes generated changes to a small tree, and prints each result: file_operations.py TREE SEEDS

With a third word it only makes the tree. On Linux and in a layer the lines must be the same.
"""

import errno
import os
import random
import stat
import sys
from collections.abc import Callable

NAMES = "abc"
STEPS = 120


def make_tree(top: str) -> None:
    for directory in ("a/a", "a/b", "b/c"):
        os.makedirs(f"{top}/{directory}")
    for name in ("c", "a/c", "a/a/a", "a/a/b", "b/a"):
        write(f"{top}/{name}", os.O_CREAT, name)
    os.symlink("../a/a", f"{top}/b/b")
    os.symlink("missing", f"{top}/a/a/c")


def write(path: str, flags: int, text: str) -> None:
    fd = os.open(path, os.O_WRONLY | flags, 0o644)
    os.write(fd, text.encode())
    os.close(fd)


def change_mode_of_opened(path: str) -> None:
    fd = os.open(path, os.O_RDONLY)
    os.fchmod(fd, 0o750)
    os.close(fd)


def described(directory: int) -> str:
    parts = []
    for name in sorted(os.listdir(directory)):
        status = os.stat(name, dir_fd=directory, follow_symlinks=False)
        if stat.S_ISLNK(status.st_mode):
            parts.append(f"{name}->{os.readlink(name, dir_fd=directory)}")
            continue
        fd = os.open(name, os.O_RDONLY, dir_fd=directory)
        content = described(fd) if stat.S_ISDIR(status.st_mode) else os.read(fd, 99).decode()
        os.close(fd)
        parts.append(f"{name}:{status.st_mode:o}({content})")
    return " ".join(parts)


OPERATIONS: dict[str, Callable[[str, str], object]] = {
    "replace": lambda one, _: write(one, os.O_CREAT | os.O_TRUNC, "new"),
    "append": lambda one, _: write(one, os.O_APPEND, "+"),
    "create": lambda one, _: write(one, os.O_CREAT | os.O_EXCL, "first"),
    "truncate": lambda one, _: os.truncate(one, 1),
    "chmod": lambda one, _: os.chmod(one, 0o700),
    "fchmod": lambda one, _: change_mode_of_opened(one),
    "unlink": lambda one, _: os.unlink(one),
    "rmdir": lambda one, _: os.rmdir(one),
    "mkdir": lambda one, _: os.mkdir(one),
    "rename": os.rename,
    "link": lambda one, other: os.link(one, other, follow_symlinks=False),
    "symlink": lambda one, other: os.symlink(other, one),
}


def main() -> None:
    os.umask(0o022)
    for seed in range(int(sys.argv[2])):
        top = f"{sys.argv[1]}/{seed}"
        if len(sys.argv) > 3:
            make_tree(top)
            continue
        os.chdir(top)
        directory = os.open(".", os.O_RDONLY)
        numbers = random.Random(seed)
        for _ in range(STEPS):
            name = numbers.choice(list(OPERATIONS))
            one, other = ("/".join(numbers.choices(NAMES, k=numbers.randint(1, 3))) for _ in "12")
            try:
                OPERATIONS[name](one, other)
                result = described(directory)
            except OSError as error:
                # Of several reasons, Linux may name another one.
                result = "fails" if name in ("rename", "link") else errno.errorcode[error.errno or 0]
            print(seed, name, one, other, result)


main()
