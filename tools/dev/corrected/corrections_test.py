"""Tests that the findings agree with the table, and that only a proof passes."""

import dataclasses
import unittest

import proofs
import yaml
from corrections import (FINDINGS, ROOT, ClusterProof, CommandProof, Correction, Outcome, patch_of,
                         read_corrections, read_sections)

PASSED, FAILED, NOT_JUDGED = list(proofs.Mark)
ID, ALSO, KNOWN = 'group.ghost/ended', 'group.same/ended', 'group.leave'
RACE = ClusterProof('', '', ID)
ROW = Correction('', '', [], [RACE], departures=[['a', 'b']])


def cluster(counts: dict[str, tuple[int, int]], **more: object) -> dict:
    return {'cases': 8, 'trouble': None, 'situations': [{'clause': 'group.ghost', 'cases': 8}],
            'ids': [{'id': one, 'known': one != 'daemon.crash', 'on_baseline': {'showing': old},
                     'repeats': {'showing': new}} for one, (old, new) in counts.items()], **more}


def check(verdict: str, status: int = 0, service: str = 'corosync') -> list[dict]:
    return [{'summary': {'status': status, 'outcome': ''}, 'target': {'service': service},
             'situations': [{'clause': 'a', 'situation': 'b', 'verdict': verdict}]}]


class CorrectionsTest(unittest.TestCase):
    def test_the_page_calls_tested_what_the_table_tests(self) -> None:
        sections, page = read_sections(), FINDINGS.read_text()
        tested = [(row, proof) for row in read_corrections().values() for proof in row.proofs]
        self.assertEqual(page.count('**Tested correction:**'), len(tested))
        for row, proof in tested:
            self.assertTrue((ROOT / proof.plan).is_file())
            self.assertIn(proof.plan, sections[proof.finding]['Command'])
            for text in [f'(patch `{row.name}`)', *row.remains]:
                self.assertIn(text, sections[proof.finding]['Tested correction'])

    def test_the_expectations_name_the_patches(self) -> None:
        entries = yaml.safe_load((ROOT / 'fixtures/expectations/corosync.yaml').read_text())['expectations']
        self.assertEqual({(one['patch'], one['clause'], one['situation']) for one in entries if 'patch' in one},
                         {(name, *pair) for name, row in read_corrections().items() for pair in row.departures})

    def test_a_patch_explains_its_defect(self) -> None:
        row = dataclasses.replace(read_corrections()['libcmap-freed-string'], changes=[])
        message = ' '.join(patch_of(row, ROOT, []).split())
        for text in ('Harm: ', 'pacemaker then uses the freed memory', 'Trigger: ',
                     'Tested correction: Write `*str` only on success. Versions: '):
            self.assertIn(text, message)

    def test_only_the_patches_for_security_say_so(self) -> None:
        marked = {name for name, row in read_corrections().items()
                  if 'security' in patch_of(dataclasses.replace(row, changes=[]), ROOT, [])}
        self.assertEqual(marked,
                         {'cmap-get-length', 'stats-buffer-length', 'stats-schedmiss-length'})

    def test_a_cluster(self) -> None:
        gone = {ID: (8, 0)}
        for mark, cases in {
            PASSED: [cluster({ID: (7, 0), KNOWN: (3, 4), 'daemon.crash': (1, 0)})],
            FAILED: [cluster(gone | more) for more in (
                {ID: (8, 1)}, {ALSO: (1, 1)}, {KNOWN: (0, 8)}, {'daemon.crash': (0, 1)})],
            NOT_JUDGED: [cluster({}), cluster({ID: (6, 0)}), cluster(gone, trouble='no cluster'),
                         cluster(gone, cases_partial=1), cluster(gone, situations=[])],
        }.items():
            for results in cases:
                self.assertEqual(proofs.judge_cluster(RACE, results).mark, mark, results)

    def test_a_command(self) -> None:
        proof = CommandProof('', '', '', Outcome(0, 'a', lacks='z'), Outcome(0, 'z'))
        for genuine, corrected, mark in [('a', (0, 'az'), PASSED), ('az', (0, 'az'), NOT_JUDGED),
                                         ('a', (0, ''), FAILED), ('a', (139, 'az'), FAILED)]:
            self.assertEqual(proofs.judge_command(proof, (0, genuine), corrected).mark, mark)

    def test_the_checks(self) -> None:
        old, new = check('expected fail'), check('pass')
        for status, genuine, corrected, mark in [
                (0, old, new, PASSED), (1, old, new, FAILED), (0, old, old, FAILED),
                (0, new, new, NOT_JUDGED), (0, old, new + check('pass', 2), NOT_JUDGED),
                (0, old, check('pass', service='sim'), NOT_JUDGED)]:
            self.assertEqual(proofs.judge_check([ROW], status, genuine, corrected).mark, mark)
        self.assertEqual(proofs.ids_left([ROW], cluster({ALSO: (0, 0), KNOWN: (0, 0)})), [ALSO])
