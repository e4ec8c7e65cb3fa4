"""Reads table.yaml and the sections of the findings, and makes the patch of a correction.

    for correction in read_corrections().values():
        texts = changed_files(source, correction.changes)
"""

import dataclasses
import difflib
import pathlib
import re
import textwrap

import yaml
from table import Problem, changed

ROOT = pathlib.Path(__file__).absolute().parents[3]
TABLE = pathlib.Path(__file__).absolute().with_name('table.yaml')
FINDINGS = ROOT / 'docs/corosync/findings-corosync.md'
KNOWN_DEFECTS = ROOT / 'fixtures/expectations/corosync_cluster.yaml'
# The items of a finding that a patch repeats.
IN_PATCH = ('Harm', 'Trigger', 'Cause', 'Tested correction', 'Versions')
SECURITY_NOTICE = ('This defect matters for security, and upstream has not been told of it. '
                   'Send the patch to the maintainers, and not to a public list.')


@dataclasses.dataclass(frozen=True)
class Change:
    file: str
    find: str
    replace: str
    function: str = ''


@dataclasses.dataclass(frozen=True)
class Outcome:
    status: int
    has: str
    lacks: str = ''

    def fits(self, status: int, output: str) -> bool:
        return (status == self.status and self.has in output
                and not (self.lacks and self.lacks in output))


@dataclasses.dataclass(frozen=True)
class ClusterProof:
    finding: str
    plan: str
    id: str
    runs: int = 8


@dataclasses.dataclass(frozen=True)
class CommandProof:
    finding: str
    plan: str
    command: str
    genuine: Outcome
    corrected: Outcome


@dataclasses.dataclass(frozen=True)
class Correction:
    """A row of table.yaml, which explains the fields."""
    name: str
    subject: str
    changes: list[Change]
    proofs: list[ClusterProof | CommandProof]
    departures: list[list[str]] = dataclasses.field(default_factory=list)
    remains: list[str] = dataclasses.field(default_factory=list)


def proof_of(row: dict) -> ClusterProof | CommandProof:
    if 'id' in row:
        return ClusterProof(**row)
    fields: dict = row | {key: Outcome(**row[key]) for key in ('genuine', 'corrected')}
    return CommandProof(**fields)


def read_corrections(path: pathlib.Path = TABLE) -> dict[str, Correction]:
    corrections: dict[str, Correction] = {}
    sections = read_sections()
    for row in yaml.safe_load(path.read_text()):
        try:
            one = Correction(**row | {'changes': [Change(**change) for change in row['changes']],
                                      'proofs': [proof_of(proof) for proof in row['proofs']]})
        except (KeyError, TypeError) as error:
            raise Problem(f'{path}: {row.get("name", row)}: {error!r}') from error
        if not one.proofs or any(proof.finding not in sections for proof in one.proofs):
            raise Problem(f'{path}: {one.name}: expected proofs, each with a heading of {FINDINGS}')
        if corrections.setdefault(one.name, one) is not one:
            raise Problem(f'{path}: two rows have the name {one.name}')
    return corrections


def read_sections() -> dict[str, dict[str, str]]:
    """The items of each finding, such as `Harm`, by its heading."""
    sections = re.findall(r'^###+ (.*)\n\n((?:- \*\*.*\n|  .*\n)+)', FINDINGS.read_text(), re.M)
    return {heading: {label: ' '.join(text.split())
                      for label, text in re.findall(r'- \*\*(.*?):\*\*(.*(?:\n  .*)*)', items)}
            for heading, items in sections}


def matters_for_security(finding: str) -> bool:
    """Tells whether this heading is in the page's last section, which is on security."""
    return f'### {finding}\n' in FINDINGS.read_text().partition('\n## Security\n')[2]


def ids_of(proof: ClusterProof) -> set[str]:
    """With those that the same defect has in other circumstances."""
    defects = {one.get('id'): one for one in yaml.safe_load(KNOWN_DEFECTS.read_text())['defects']}
    also = defects.get(proof.id, {}).get('also', [])
    return {proof.id, *([also] if isinstance(also, str) else also)}


def changed_files(source: pathlib.Path, changes: list[Change]) -> dict[str, str]:
    texts = {change.file: (source / change.file).read_text() for change in changes}
    for one in changes:
        try:
            texts[one.file] = changed(texts[one.file], one.function, one.find, one.replace)
        except Problem as error:
            raise Problem(f'{one.file}: {error}') from error
    return texts


def plain(text: str) -> str:
    """Without the targets of links and the name of the correction, which a patch cannot use."""
    return re.sub(r'\[(.*?)\]\(.*?\)| \(patch `.*?`\)', r'\1', text)


def patch_of(correction: Correction, source: pathlib.Path, results: list[str]) -> str:
    """A mail for `git am`. `results` are paragraphs about the tests that have just run."""
    paragraphs = []
    if any(matters_for_security(proof.finding) for proof in correction.proofs):
        paragraphs.append(SECURITY_NOTICE)
    for proof in correction.proofs:
        section = read_sections()[proof.finding]
        paragraphs += [f'{proof.finding}.', *(f'{label}: {plain(section[label])}'
                                              for label in IN_PATCH if label in section)]
    paragraphs += [*results, 'A model wrote this change. To test it in a clone of cmapsim:']
    message = '\n\n'.join(textwrap.fill(one, 72, break_long_words=False, break_on_hyphens=False)
                          for one in paragraphs)
    diff = [line for file, text in changed_files(source, correction.changes).items()
            for line in difflib.unified_diff((source / file).read_text().splitlines(True),
                                             text.splitlines(True), f'a/{file}', f'b/{file}')]
    return (f'From: cmapsim <cmapsim@cmapsim.invalid>\nSubject: [PATCH] {correction.subject}\n\n'
            f'{message}\n\n    tools/dev/corrections {correction.name}\n---\n{"".join(diff)}')
