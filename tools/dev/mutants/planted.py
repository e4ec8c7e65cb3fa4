"""Finds out which clauses have a library that breaks them on purpose (fixtures/wrong).

    planted = Planted(root)
    planted.broken, planted.unbroken, planted.unreachable    # ids of clauses

Counts only clauses that a run judges directly, and not those that the register derives from others.
//fixtures/wrong:wrong_libraries_test shows that `cmapsim check` fails each library by its clauses.
"""

import fnmatch
import pathlib
import string
from collections.abc import Iterator
from typing import Any

import yaml


def load(path: pathlib.Path) -> dict[str, Any]:
    return yaml.safe_load(path.read_text())


def wrong_libraries(root: pathlib.Path) -> list[dict[str, Any]]:
    """The rows of wrong.bzl. Starlark is a subset of Python, so Python can run the file."""
    names: dict[str, Any] = {'struct': lambda **row: row}
    exec((root / 'fixtures/wrong/wrong.bzl').read_text(), names)  # pylint: disable=exec-used
    return names['WRONG_LIBRARIES']


def judged_clauses(directory: pathlib.Path) -> Iterator[str]:
    """The ids of the clauses that a run judges. conformance/spec/clause.h describes the files."""
    shared = load(directory / 'shared.yaml')
    for path in sorted(directory.glob('*.yaml')):
        for entry in load(path).get('clauses', []):
            for row in shared[entry['shared']] if 'shared' in entry else entry.get('each', [{}]):
                clause = {**entry, **row}
                words = {name[1:]: word for name, word in clause.items() if name.startswith('$')}
                if not clause.keys() & {'judged_as', 'offered', 'not_judged'}:
                    yield string.Template(clause['id']).substitute(words, page=path.stem)


class Planted:
    """The clauses of the register: with a wrong library, without one, and those that no run can reach."""

    def __init__(self, root: pathlib.Path) -> None:
        judged = list(judged_clauses(root / 'conformance/spec/clauses'))
        rows = wrong_libraries(root)
        # If a row has a glob, one of its clauses fails, but it is not known which.
        named = {clause for row in rows for clause in [row['clause'], *row['also']]}
        # For each of these, abi_test.sh changes a name in a copy of the genuine library.
        abi = {clause for clause in judged if clause.startswith('undocumented.abi.')}
        named |= abi
        plans = {'.errors.'.join(path.name.split('.')[:2])
                 for path in (root / 'fixtures/plans/errors').glob('*.yaml')}
        never = [entry['clause']
                 for entry in load(root / 'conformance/fixed_cases/error_codes.yaml')['not_reached']]
        self.libraries = len(rows) + len(abi)
        self.unreachable = [clause for clause in judged if clause not in plans
                            and any(fnmatch.fnmatch(clause, glob) for glob in never)]
        self.broken = [clause for clause in judged if clause in named]
        self.unbroken = [clause for clause in judged
                         if clause not in named and clause not in self.unreachable]
