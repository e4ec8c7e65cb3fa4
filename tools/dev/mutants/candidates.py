"""Finds every place at which a source file can be changed, with clang's parser.

    for mutant in candidates(root, 'sim/service/cmap/store.cc', []):
        print(mutant['id'], mutant['before'], mutant['after'])

A mutant has whole lines of the source, before and after one change. So it stays valid when other lines
change or move. If its own lines change, comments included, the mutant is lost.
Its `place` says the same in offsets, for sources whose text the project does not keep.

Only this module needs Debian's package python3-clang-14.
"""

import hashlib
import pathlib
import re
from typing import Any

from build import places
from clang.cindex import Cursor, CursorKind, Index  # type: ignore[import]

# The replacements of each operator: a likely typing error, and the opposite.
BINARY = {
    '<': ['<=', '>='], '<=': ['<', '>'], '>': ['>=', '<='], '>=': ['>', '<'],
    '==': ['!='], '!=': ['=='], '&&': ['||'], '||': ['&&'],
    '+': ['-'], '-': ['+'], '*': ['+'], '/': ['*'], '%': ['/'],
    '&': ['|'], '|': ['&'], '<<': ['>>'], '>>': ['<<'],
    '+=': ['-='], '-=': ['+='], '*=': ['+='], '&=': ['|='], '|=': ['&='],
}
UNARY = {'!': '', '-': '', '~': '', '++': '--', '--': '++'}

FUNCTIONS = {
    CursorKind.FUNCTION_DECL, CursorKind.CXX_METHOD, CursorKind.CONSTRUCTOR,
    CursorKind.DESTRUCTOR, CursorKind.FUNCTION_TEMPLATE,
}
# Statements that a program can lack and still compile. Later lines need a declaration.
DELETABLE = {
    CursorKind.CALL_EXPR, CursorKind.BINARY_OPERATOR, CursorKind.COMPOUND_ASSIGNMENT_OPERATOR,
    CursorKind.UNARY_OPERATOR, CursorKind.UNEXPOSED_EXPR, CursorKind.CONDITIONAL_OPERATOR,
    CursorKind.IF_STMT, CursorKind.WHILE_STMT, CursorKind.FOR_STMT, CursorKind.CXX_FOR_RANGE_STMT,
    CursorKind.BREAK_STMT, CursorKind.CONTINUE_STMT,
}
CONDITIONAL = {CursorKind.IF_STMT, CursorKind.WHILE_STMT, CursorKind.CONDITIONAL_OPERATOR}


class File:
    """One source file and the changes that were found in it."""

    def __init__(self, root: pathlib.Path, path: str) -> None:
        self.path = path
        self.name = str(root / path)
        self.bytes = (root / path).read_bytes()
        self.found: list[dict[str, Any]] = []

    def text(self, begin: int, end: int) -> str:
        return self.bytes[begin:end].decode()

    def change(self, function: str, kind: str, begin: int, end: int, replacement: str) -> None:
        first = self.bytes.rfind(b'\n', 0, begin) + 1
        last = self.bytes.find(b'\n', end)
        before = self.text(first, last)
        after = self.text(first, begin) + replacement + self.text(end, last)
        if 'assert(' in before:  # assertions are not in every build
            return
        nth = places(self.bytes.decode(), before).index(len(self.bytes[:first].decode()))
        name = '\0'.join([self.path, function, kind, before, after, str(nth)])
        digest = hashlib.sha256(name.encode()).hexdigest()[:8]
        short = self.path.rsplit('/', 1)[-1].rsplit('.', 1)[0]
        self.found.append({
            'id': f'{short}.{function or "constants"}.{kind}.{digest}', 'file': self.path,
            'nth': nth, 'before': before, 'after': after,
            'place': {'function': function, 'kind': kind, 'begin': begin, 'end': end,
                      'to': '' if kind == 'condition' else replacement},
        })


def extent(cursor: Cursor) -> tuple[int, int]:
    return cursor.extent.start.offset, cursor.extent.end.offset


def visit_expression(source: File, cursor: Cursor, children: list[Cursor], function: str) -> None:
    begin, end = extent(cursor)
    if cursor.kind in (CursorKind.BINARY_OPERATOR, CursorKind.COMPOUND_ASSIGNMENT_OPERATOR):
        if len(children) == 2:
            at, to = extent(children[0])[1], extent(children[1])[0]
            sign = source.text(at, to)
            for other in BINARY.get(sign.strip(), []):
                source.change(function, 'operator', at, to, sign.replace(sign.strip(), other))
    elif cursor.kind == CursorKind.UNARY_OPERATOR:
        match = re.match(r'\+\+|--|[!~-]', source.text(begin, end))
        if match and match[0] in UNARY:
            source.change(function, 'operator', begin, begin + len(match[0]), UNARY[match[0]])
    elif cursor.kind == CursorKind.INTEGER_LITERAL:
        match = re.fullmatch(r'(0x[0-9A-Fa-f]+|0|[1-9]\d*)([uUlL]*)', source.text(begin, end))
        if match:
            source.change(function, 'constant', begin, end, str(int(match[1], 0) + 1) + match[2])
    elif cursor.kind == CursorKind.CXX_BOOL_LITERAL_EXPR:
        opposite = {'true': 'false', 'false': 'true'}.get(source.text(begin, end))
        if opposite:
            source.change(function, 'constant', begin, end, opposite)


def visit(source: File, cursor: Cursor, function: str) -> None:
    """Walks the tree below `cursor`, and records all possible changes."""
    if cursor.kind in FUNCTIONS:
        function = cursor.spelling.split('<')[0]
    children = list(cursor.get_children())
    visit_expression(source, cursor, children, function)
    if cursor.kind in CONDITIONAL and children:
        begin, end = extent(children[0])
        if children[0].kind != CursorKind.VAR_DECL and end > begin:
            text = source.text(begin, end)
            if ' = ' not in text:  # a declaration, whose name the branches use
                source.change(function, 'condition', begin, end, f'!({text})')
    for child in children:
        if str(child.location.file) != source.name:  # a table that is included here
            continue
        begin, end = extent(child)
        if cursor.kind == CursorKind.COMPOUND_STMT and child.kind in DELETABLE:
            behind = source.text(end, end + 1) == ';'
            source.change(function, 'deletion', begin, end, '' if behind else ';')
        visit(source, child, function)


def candidates(root: pathlib.Path, path: str, arguments: list[str]) -> list[dict[str, Any]]:
    """The mutants of one source file, in the order of their places."""
    source = File(root, path)
    language = ['-x', 'c'] if path.endswith('.c') else ['-std=c++20', '-x', 'c++']
    unit = Index.create().parse(source.name, args=[*language, f'-I{root}', *arguments])
    errors = [str(d) for d in unit.diagnostics if d.severity >= 3]
    if errors:
        raise SystemExit(f'{path}: clang cannot parse it: {errors[0]}')
    for cursor in unit.cursor.get_children():
        if str(cursor.location.file) == source.name:
            visit(source, cursor, '')
    unique: dict[str, dict[str, Any]] = {}
    for mutant in source.found:
        unique.setdefault(mutant['id'], mutant)
    return list(unique.values())
