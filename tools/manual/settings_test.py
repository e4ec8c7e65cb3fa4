"""Tests docs/development/settings.md against the installed manual pages, plans and clauses.

    python3 tools/manual/settings_test.py PLAN...

The arguments are the plans that `check --cluster` runs.
"""

import dataclasses
import gzip
import pathlib
import re
import sys
from collections.abc import Iterator

TABLE = pathlib.Path('docs/development/settings.md')
CLAUSES = pathlib.Path('docs/clusters/reference/cluster-plans.md')
MANUAL = pathlib.Path('/usr/share/man')

Setting = tuple[str, str]  # a section, or `CMAP` for a key, and a name

# No page lists these.
UNDOCUMENTED = {('uidgid', 'uid'), ('uidgid', 'gid')}
# Where the sections are that the pages call by their last name.
NESTED = {'logger_subsys': 'logging.logger_subsys', 'nodelist': 'nodelist.node',
          'node': 'nodelist.node'}
# Only the daemon writes the keys with these prefixes. Any other key of cmap_keys(7) needs a row.
READ_ONLY = ('config.', 'internal_configuration.', 'nodelist.', 'runtime.config.',
             'runtime.services.', 'runtime.totem.', 'stats.ipcs.', 'stats.knet.',
             'stats.schedmiss.', 'stats.srp.')


@dataclasses.dataclass(frozen=True)
class Row:
    section: str
    names: list[str]
    evidence: list[str]  # plans and clauses
    explanation: str


def read_rows() -> Iterator[Row]:
    for line in TABLE.read_text().partition('---|\n')[2].splitlines():
        section, names, evidence, explanation = line.split('|')[1:-1]
        yield Row(section.strip(' `'), names.split('`')[1::2], evidence.split('`')[1::2],
                  explanation.strip())


def read_page(name: str) -> str:
    path = MANUAL / f'man{name[-1]}' / f'{name}.gz'
    if not path.exists():
        sys.exit(f'FAILED {path} is missing; run: tools/setup tests')
    return gzip.decompress(path.read_bytes()).decode()


def settings_of_corosync_conf() -> Iterator[Setting]:
    section = 'totem.interface'  # The page begins with it, and introduces each later one.
    pattern = r'^Within the\s+\.B (\w+)|^\.TP\s+(\w+)(?: \(.*\))? *$'
    for opened, name in re.findall(pattern, read_page('corosync.conf.5'), re.MULTILINE):
        if opened:
            section = NESTED.get(opened, opened)
        else:
            yield section, name


def settings_of_votequorum() -> Iterator[Setting]:
    """Those of its headings and of its examples."""
    page = read_page('votequorum.5')
    for name in re.findall(r'^\.B (\w+):', page, re.MULTILINE):
        yield 'quorum', name
    for section, body in re.findall(r'(\w+) \{([^{}]*)\}', page):
        for name in re.findall(r'(\w+):', body):
            yield NESTED.get(section, section), name.replace('ring0', 'ringX')


def writable_keys() -> Iterator[Setting]:
    for key in re.findall(r'^\.TP\s+(\S+)', read_page('cmap_keys.7'), re.MULTILINE):
        if not key.startswith(READ_ONLY):
            yield 'CMAP', key


def check_settings(rows: list[Row]) -> Iterator[str]:
    documented = {*settings_of_corosync_conf(), *settings_of_votequorum(), *writable_keys(),
                  *UNDOCUMENTED}
    listed = [(row.section, name) for row in rows for name in row.names]
    for setting in sorted(documented.union(listed)):
        section, name = setting
        if setting not in documented:
            yield f'{name} of {section} is in no manual page'
        elif listed.count(setting) != 1:
            yield f'{name} of {section} has {listed.count(setting)} rows instead of one'


def mentions(plan: pathlib.Path, name: str) -> bool:
    pattern = re.escape(name).replace(r'\*', r'\w+').replace('ringX', r'ring\d')
    return re.search(rf'\b{pattern}\b', plan.read_text()) is not None


def check_row(row: Row, plans: dict[str, pathlib.Path], clauses: list[str]) -> Iterator[str]:
    if not row.evidence and not row.explanation:
        yield f'the row of {row.names[0]} has neither a test nor an explanation'
    for word in row.evidence:
        if word not in plans and word not in clauses:
            yield f'{word} is neither a plan of `check --cluster` nor a clause'
    named = [plans[word] for word in row.evidence if word in plans]
    for plan in named:
        if not any(mentions(plan, name) for name in row.names):
            yield f'{plan} does not mention {" or ".join(row.names)}'
    for name in row.names:
        if named and not any(mentions(plan, name) for plan in named):
            yield f'no plan in the row of {name} mentions it'


def main() -> int:
    plans = {path.name: path for path in map(pathlib.Path, sys.argv[1:])}
    if not plans:
        sys.exit(__doc__)
    clauses = re.findall(r'^\| `(\S+)`', CLAUSES.read_text().partition('## Clauses')[2], re.MULTILINE)
    rows = list(read_rows())
    problems = list(check_settings(rows))
    for row in rows:
        problems += check_row(row, plans, clauses)
    for problem in problems:
        print(f'FAILED {TABLE}: {problem}', file=sys.stderr)
    return 1 if problems else 0


if __name__ == '__main__':
    sys.exit(main())
