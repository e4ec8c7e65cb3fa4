#!/usr/bin/env python3
"""Prints the sentences of manual pages and C headers with their hashes, for authors of clauses.

    conformance/spec/sentences.py /usr/share/man/man3/cmap_dispatch.3.gz /usr/include/corosync/cmap.h

A clause names the sentence that it restates by its hash. The text is normalised first, so a
sentence keeps its hash if another version of the page only changes its layout. The examples are
tests: `python3 -m doctest sentences.py`.
"""

import gzip
import hashlib
import re
import sys
from collections.abc import Iterator

# A section's name, and a sentence or a paragraph in it.
Texts = Iterator[tuple[str, str]]


def sentences(paragraphs: Texts) -> list[str]:
    r"""Splits at a full stop before a space. Each run of white space becomes one space.

    >>> sentences(iter([('A', 'One is\n  first. So "totem." means ... this, e.g. here!')]))
    ['A: One is first.', 'A: So "totem." means ... this, e.g. here!']
    """
    end = r'(?<=[.!?])(?<!\..)(?<!e\.g.)(?<!i\.e.) '
    return [f'{section}: {sentence}' for section, paragraph in paragraphs
            for sentence in re.split(end, ' '.join(paragraph.split())) if sentence]


def without_escapes(roff: str) -> str:
    r"""Replaces the escapes of roff by their characters. Fonts and symbols have none.

    >>> without_escapes(r'\fBset\fR \- \f(CWa\f[P]\ value\&\(bu\e')
    'set - a value\\'
    """
    meaning = {'-': '-', ' ': ' ', '.': '.', '~': ' ', 'e': '\\', '\\': '\\'}
    return re.sub(r'\\(f\(..|f\[[^]]*]|f.|\(..|.?)', lambda m: meaning.get(m[1], ''), roff)


def page_paragraphs(roff: str) -> Texts:
    r"""A paragraph ends at an empty line, and at each request that begins an item or a block.

    >>> sentences(page_paragraphs('.SH "SEE ALSO"\n.\\" no\nOne\n.ne 18\n.BR set (3)\n\nTwo\n'
    ...                           '.TP\n.B A TAG\nThree\n.SH NOTES\nFour'))
    ['SEE ALSO: One set(3)', 'SEE ALSO: Two', 'SEE ALSO: A TAG Three', 'NOTES: Four']
    """
    section = paragraph = ''
    for line in roff.split('\n'):
        request = re.match(r'''[.'](\\"|\S*)(.*)''', line)
        name, rest = request.groups() if request else ('', '')
        words = [without_escapes(a + b) for a, b in re.findall(r'"([^"]*)"?|(\S+)', rest)]
        if not request and without_escapes(line).strip():
            paragraph += ' ' + without_escapes(line)
        elif name in ('B', 'I', 'R', 'SM', 'SB'):
            paragraph += ' ' + ' '.join(words)
        elif re.fullmatch('[BIR]{2}', name):  # alternating fonts, without spaces between them
            paragraph += ' ' + ''.join(words)
        elif name not in ('\\"', 'br', 'ne', 'ta', 'TH'):
            yield section, paragraph
            paragraph = ''
            if name in ('SH', 'SS'):
                section = ' '.join(words)
    yield section, paragraph


def declared_name(code: str) -> str:
    """The name of the macro, the function, the type or the structure.

    >>> [declared_name(code) for code in ('#define MOST 2', 'typedef void (*fn) (int a);',
    ...     'struct value { int a; };', 'typedef enum { A } kind;', 'int f(int a);', 'int g;')]
    ['MOST', 'fn', 'value', 'kind', 'f', 'g']
    """
    names = re.findall(r'(?:#define\s+|\(\*|^struct\s+)(\w+)|(\w+)\s*(?:\((?!\*)|;$)', code)
    return ''.join(names[0]) if names else ''


def header_paragraphs(header: str) -> Texts:
    r"""The section of a comment is the name that is declared after it.

    In a comment, an empty line and a tag end a paragraph. A macro's definition is one, and so is a
    declaration. Text that does not describe the library is left out: a licence in the first
    comment, conditions, includes, the include guard, and doxygen's groups.

    >>> sentences(header_paragraphs('/* Copyright. */\n#define H\nextern "C" {\n/** @{ */\n'
    ...     '/**\n * Adds\n *\n * more\n * @param a the\n *   first\n */\nint f(int\n\ta);\n}'))
    ['f: Adds', 'f: more', 'f: @param a the first', 'f: int f(int a);']
    """
    header = re.sub(r'\A\s*/\*(?:(?!\*/).)*Copyright.*?\*/', '', header, flags=re.S)
    piece = r'/\*(.*?)\*/|(#[^\n]*)|extern "C" \{|(\w(?:\{.*?\}|[^;{])*;)'
    waiting: list[str] = []
    for comment, directive, code in re.findall(piece, header.replace('\\\n', ''), flags=re.S):
        lines = re.sub(r'(?m)^[ \t]*\**[ \t]*(@([{}]|addtogroup).*)?', '', comment)
        waiting += re.split(r'\n(?=[\n@])', lines)
        code = directive if re.match(r'#define\s+\w+\s+\S', directive) else code
        if code:
            yield from ((declared_name(code), paragraph) for paragraph in [*waiting, code])
            waiting = []
    yield from (('', paragraph) for paragraph in waiting)


def main(paths: list[str]) -> None:
    if not paths:
        sys.exit('usage: sentences.py PAGE|HEADER.h...')
    for path in paths:
        try:
            with gzip.open(path) if path.endswith('.gz') else open(path, 'rb') as file:
                text = file.read().decode()
        except (OSError, EOFError) as error:
            sys.exit(f'cannot read {path}: {error}; install libcmap-dev, manual pages included')
        split = header_paragraphs if path.endswith('.h') else page_paragraphs
        for line in sentences(split(text)):
            print(hashlib.sha256(line.split(': ', 1)[1].encode()).hexdigest(), line)


if __name__ == '__main__':
    main(sys.argv[1:])
