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


def body_of(code: str, function: str) -> tuple[int, int]:
    """A body ends with the first brace that begins a line. To count braces would fail at #ifdef."""
    definition = rf'^(?:\w[\w \t*]*)?\b{re.escape(function)}\s*\([^;{{}}]*\)\s*(\{{.*?^\}})'
    bodies = list(re.finditer(definition, code, re.DOTALL | re.MULTILINE))
    if len(bodies) != 1:
        raise Problem(f'{function} is defined {len(bodies)} times; expected once')
    return bodies[0].span(1)


def changed(source: str, function: str, find: str, replace: str) -> str:
    """Replaces a text that the function, or else the file, has exactly once, comments aside.

    Further lines of `find` may have any indentation. Those of `replace` get that of the place.
    """
    code = without_comments(source)
    pattern = re.compile(r'\n\t*'.join(map(re.escape, find.split('\n'))))
    places = list(pattern.finditer(code, *(body_of(code, function) if function else ())))
    if len(places) != 1:
        raise Problem(f'{function or "the file"} has `{find}` {len(places)} times; expected once')
    begin, end = places[0].span()
    line = source[source.rfind('\n', 0, begin) + 1:begin]
    indentation = line.removesuffix(line.lstrip())
    return source[:begin] + re.sub(r'\n(?=.)', '\n' + indentation, replace) + source[end:]
