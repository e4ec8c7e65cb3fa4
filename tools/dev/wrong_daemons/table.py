"""Reads table.yaml, and makes the change of a row in the text of a C file.

    for daemon in read_table():
        wrong = changed(source, daemon.function, daemon.find, daemon.replace)
"""

import dataclasses
import hashlib
import pathlib
import re

import yaml

TABLE = pathlib.Path(__file__).absolute().with_name('table.yaml')
COMMENT_OR_LITERAL = re.compile(r'''/\*.*?\*/|//[^\n]*|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*\'''',
                                re.DOTALL)


class Problem(Exception):
    """The daemons cannot be made or checked. The text says why."""


@dataclasses.dataclass(frozen=True)
class Daemon:
    """A row of table.yaml, which explains the fields."""
    name: str
    file: str
    function: str
    find: str
    replace: str
    effect: str
    commit: str = ''
    harmless: bool = False
    package: str = 'corosync'

    @property
    def change(self) -> str:
        """A digest of the change, by which the result of an earlier row of this name is told."""
        text = '\n'.join([self.file, self.function, self.find, self.replace])
        return hashlib.sha256(text.encode()).hexdigest()[:8]

    def apply(self, source: str) -> str:
        return changed(source, self.function, self.find, self.replace)


def read_table(path: pathlib.Path = TABLE) -> list[Daemon]:
    daemons: dict[str, Daemon] = {}
    for row in yaml.safe_load(path.read_text()):
        try:
            daemon = Daemon(**row)
        except TypeError as error:
            raise Problem(f'{path}: {row.get("name", row)}: {error}') from error
        if daemons.setdefault(daemon.name, daemon) is not daemon:
            raise Problem(f'{path}: two rows have the name {daemon.name}')
    return list(daemons.values())


def without_comments(source: str) -> str:
    """The source with blanks in place of its comments, so that all else keeps its position."""
    return COMMENT_OR_LITERAL.sub(
        lambda found: ' ' * len(found[0]) if found[0].startswith('/') else found[0], source)


def changed(source: str, function: str, find: str, replace: str) -> str:
    """Replaces a text that the body of the function has exactly once, comments aside.

    A body ends with the first brace that begins a line. To count braces would fail at #ifdef.
    """
    code = without_comments(source)
    definition = rf'^(?:\w[\w \t*]*)?\b{re.escape(function)}\s*\([^;{{}}]*\)\s*(\{{.*?^\}})'
    bodies = list(re.finditer(definition, code, re.DOTALL | re.MULTILINE))
    if len(bodies) != 1:
        raise Problem(f'{function} is defined {len(bodies)} times; expected once')
    begin, end = bodies[0].span(1)
    count = code.count(find, begin, end)
    if count != 1:
        raise Problem(f'{function} has `{find}` {count} times; expected once')
    place = code.index(find, begin, end)
    return source[:place] + replace + source[place + len(find):]
