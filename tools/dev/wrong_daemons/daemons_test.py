"""Tests the change of a source, the table, and what is made of results."""

import dataclasses
import pathlib
import tempfile
import unittest

import results
from samples import mutant_at, read_samples, without_logging
from table import Daemon, Problem, changed, read_table

SOURCE = '''\
static int count (int limit);

static int recount (void)
{
	if (count (1)) {
		return 1;
	}
}

static int
count (
	int limit) /* a remark */
{
	print ("/* no comment");
/*
} return 1;
*/
	limit++;
	limit++;
	return 1;
}

int last (void) {
	return 2;
}
'''
WRONG = Daemon('wrong', 'a.c', 'count', 'return 1;', '', 'It is wrong.', commit='0123abcd')
HARMLESS = Daemon('harmless', 'a.c', 'count', 'no', 'a', 'None.', harmless=True)


class ChangeTest(unittest.TestCase):
    def test_changes_only_the_code_of_the_function(self) -> None:
        self.assertEqual(changed(SOURCE, 'count', 'return 1;', r'return \1;'),
                         SOURCE.replace('++;\n\treturn 1;', '++;\n\treturn \\1;'))

    def test_changes_a_string(self) -> None:
        self.assertEqual(changed(SOURCE, 'count', 'no comment', 'text'),
                         SOURCE.replace('no comment', 'text'))

    def test_indents_further_lines(self) -> None:
        self.assertEqual(changed(SOURCE, 'count', '++;\nreturn', '--;\n\nreturn'),
                         SOURCE.replace('++;\n\treturn', '--;\n\n\treturn'))

    def test_changes_a_place_outside_functions(self) -> None:
        self.assertEqual(changed(SOURCE, '', 'int last', 'long last'),
                         SOURCE.replace('int last', 'long last'))

    def test_refuses_what_is_not_there_exactly_once(self) -> None:
        for function, find, said in [('count', 'limit++', '2 times'),
                                     ('count', 'return 2', '0 times'),
                                     ('print', 'limit', 'defined 0 times')]:
            with self.subTest(find), self.assertRaisesRegex(Problem, said):
                changed(SOURCE, function, find, '')


class TableTest(unittest.TestCase):
    def test_each_row_changes_a_line_or_less(self) -> None:
        for daemon in read_table():
            with self.subTest(daemon.name):
                self.assertRegex(daemon.find, r'\A.{1,80}\Z')
                self.assertNotEqual(daemon.find, daemon.replace)
                self.assertRegex(daemon.commit, r'\A([0-9a-f]{8})?\Z')


class SampleTest(unittest.TestCase):
    BEGIN = SOURCE.index('count (1)')
    NEGATED = mutant_at(1, 'a.c', SOURCE, {'function': 'recount', 'kind': 'condition',
                                           'begin': BEGIN, 'end': BEGIN + 9, 'to': ''})

    def test_changes_its_place(self) -> None:
        self.assertEqual(self.NEGATED.apply(SOURCE), SOURCE.replace('count (1)', '!(count (1))'))

    def test_refuses_another_source(self) -> None:
        with self.assertRaisesRegex(Problem, 'line 5'):
            self.NEGATED.apply('\n' + SOURCE)

    def test_blanks_only_what_logs(self) -> None:
        self.assertEqual(without_logging('a (); log_printf (1,\n f (2)); b ();').split(),
                         ['a', '();', 'b', '();'])

    def test_keeps_no_text_of_corosync(self) -> None:
        for mutant in read_samples():
            self.assertRegex(mutant.to, r'\A\s*([-+*/<>=!&|;]*|\d+[uUlL]*)\s*\Z')

    def test_counts_harmless_mutants_and_those_without_a_cluster_apart(self) -> None:
        statuses = [results.NO_CLUSTER, results.MISSED, results.MISSED, results.DETECTED]
        mutants = [dataclasses.replace(self.NEGATED, line=i, harmless=i == 1) for i in range(5)]
        target = {'ids': [], 'cases': 1, 'trouble': None}
        line = results.sample_line(mutants, {one.name: results.result_of(one, None, status, target)
                                             for one, status in zip(mutants, statuses)})
        self.assertIn('Of 5 mutants, 1 are model-labelled as harmless, and 1 cannot form', line)
        self.assertIn('detects 1 of the other 2', line)
        self.assertIn('1 are model-labelled as harmless', results.sample_line(mutants, {}))


class ResultsTest(unittest.TestCase):
    def page(self, *checks: tuple[Daemon, int]) -> str:
        target = {'cases': 7, 'trouble': None,
                  'ids': [{'id': 'known', 'expected': True, 'fixed_plans': []},
                          {'id': 'new', 'expected': False, 'fixed_plans': ['a.yaml']}]}
        with tempfile.TemporaryDirectory() as directory:
            path = pathlib.Path(directory, 'results.jsonl')
            for daemon, status in checks:
                results.append(path, results.result_of(daemon, None, status, target))
            daemons = [WRONG, HARMLESS]
            latest = results.latest(path, daemons)
            lines = [latest[one.name].words(one) for one in daemons if one.name in latest]
            return '\n'.join(results.section(daemons, latest) + lines)

    def test_the_latest_result_counts(self) -> None:
        page = self.page((WRONG, 0), (HARMLESS, 0), (WRONG, 1))
        self.assertIn('detects 1 of 1', page)
        self.assertIn('detected by `new` in run 7, `a.yaml`', page)
        self.assertIn('1 of 1 harmless', page)

    def test_only_a_finding_is_a_detection(self) -> None:
        page = self.page((WRONG, 125), (HARMLESS, 1))
        self.assertIn('detects 0 of 1', page)
        self.assertIn('0 of 1 harmless', page)

    def test_the_page_names_no_commit_and_no_daemon(self) -> None:
        result = results.Result(WRONG.name, WRONG.change, None, results.NOT_JUDGED, None, 1, None,
                                'too small: no memory; the limit is 1: raise it', '0123abcd')
        page = '\n'.join(results.section([WRONG], {WRONG.name: result}))
        self.assertNotIn(WRONG.name, page)
        self.assertNotIn('0123abcd', page)

    def test_the_result_of_another_change_does_not_count(self) -> None:
        self.assertIn('detects 0 of 1', self.page((dataclasses.replace(WRONG, replace=';'), 1)))


unittest.main()
