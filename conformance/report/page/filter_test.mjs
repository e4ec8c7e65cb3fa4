import assert from 'node:assert/strict';
import {test} from 'node:test';

import {functionOf, modesOf, NO_FILTER, select} from './filter.mjs';
import {columnTitle} from './names.mjs';
import {causesOf, headline} from './overview.mjs';
import {changeOf, worstOf} from './verdicts.mjs';

const cell = (documented, compatible = documented, more = {}) => ({documented, compatible, detail: '', ...more});
const target = (file, name = 'libcmap, simulated, shm', more = {}) =>
  ({file, name, compatible: true, status: 0, outcome: 'conforms', causes: [], ...more});
const OLD_AND_NEW = [target('old.json'), target('new.json')];

test('a filter leaves what fits all its fields', () => {
  const clauses = [
    {id: 'cmap_get.value', text: 'The value comes back', cells: [cell('pass'), cell('fail')]},
    {id: 'cmap.h.cmap_get.gets', text: 'A value', cells: [cell('expected fail', 'pass'), cell('expected fail', 'pass')]},
    {id: 'cmap_dispatch.one', place: 'CS_DISPATCH_ONE', cells: [cell('pass'), null]},
  ];
  const ids = (filter) => select(clauses, OLD_AND_NEW, {...NO_FILTER, ...filter}).map((clause) => clause.id);
  assert.equal(ids({}).length, 3);
  assert.deepEqual(ids({function: 'cmap_get'}), ['cmap_get.value', 'cmap.h.cmap_get.gets']);
  assert.deepEqual(ids({function: 'cmap_get', verdict: 'look'}), ['cmap_get.value']);
  assert.deepEqual(ids({verdict: 'expected fail'}), ['cmap.h.cmap_get.gets']);
  assert.deepEqual(ids({mode: 'ONE'}), ['cmap_dispatch.one']);
  assert.deepEqual(ids({changed: true}), ['cmap_get.value']);
  assert.deepEqual(ids({search: ' VALUE back '}), ['cmap_get.value']);
  assert.deepEqual(ids({search: 'nothing like it'}), []);
});

test('a mode is not taken for another that begins like it', () => {
  assert.deepEqual(modesOf({id: 'cmap_dispatch.one_nonblocking', place: 'CS_DISPATCH_ONE_NONBLOCKING', cells: []}), ['ONE_NONBLOCKING']);
  assert.deepEqual(modesOf({id: 'x.y', cells: [{met: [{id: 'dispatch_cell(ALL.pending.poll.1.EINTR)'}]}]}), ['ALL']);
  assert.equal(functionOf('undocumented.dispatch_errno'), 'undocumented');
});

test('a change is one of what the target does, not of which cases were generated', () => {
  const change = (...cells) => changeOf({cells}, OLD_AND_NEW);
  assert.deepEqual(change(cell('pass'), cell('fail')), {from: 0, to: 1});
  assert.equal(change(cell('pass'), cell('not reached')), null);
  assert.equal(change(null, cell('pass')), null);
  // Two targets of two files: only the same ones are compared.
  const other = [target('old.json', 'a'), target('new.json', 'b')];
  assert.equal(changeOf({cells: [cell('pass'), cell('fail')]}, other), null);
});

test('a target that does not claim to be compatible is not blamed for it', () => {
  assert.equal(worstOf(cell('pass', 'fail'), {compatible: false}), 'pass');
  assert.equal(worstOf(cell('pass', 'fail'), {compatible: true}), 'fail');
});

test('the headline says the worst first', () => {
  const ofTargets = (targets) => headline({targets: targets.map((one) => ({files: [], ...one})), programs: []}).text;
  const text = (...statuses) => ofTargets(statuses.map((status, i) => target(`${i}.json`, 'a', {status})));
  assert.equal(text(0), 'The library conforms');
  assert.equal(ofTargets([target('a', 'a', {files: [{role: 'corosync'}]})]), 'The corosync build conforms');
  assert.equal(text(0, 0), 'All 2 targets conform');
  assert.equal(text(0, 1, 2), '1 of 3 targets does not conform');
  assert.equal(text(1, 1), 'All 2 targets do not conform');
  const of = (outcome, more) => ofTargets([target('a', 'a', {outcome, ...more})]);
  assert.equal(of('no difference in 300 cases; 48 clauses need more evidence'), 'No difference in 300 cases');
  assert.equal(of('nothing was judged (--clause=cmap_overview.name): it is a title'), 'Nothing was judged');
  assert.equal(of('not complete: 1 clause failed until the check ended: c', {status: 2, causes: [{}]}), 'The library does not conform');
});

test('one cause in several targets is one finding', () => {
  const cause = (also) => ({causes: [{clause: 'c', cases: 1, of: 2, also}]});
  const [one, ...others] = causesOf([target('a', 'a', cause(['x'])), target('b', 'b', cause(['x', 'y']))]);
  assert.equal(others.length, 0);
  assert.deepEqual([one.columns, [...one.also]], [[0, 1], ['x', 'y']]);
});

test('a file is named as shortly as it can be told from the others', () => {
  const titles = (...files) => files.map((file, column) => columnTitle(files.map((path) => target(path)), column));
  assert.deepEqual(titles('a/result.json'), ['simulated, shm']);
  assert.deepEqual(titles('/x/old/result.json', '/x/new/result.json', 'other.json'),
    ['old/result.json: simulated, shm', 'new/result.json: simulated, shm', 'other.json: simulated, shm']);
  assert.equal(titles('result.json', 'new/result.json')[0], 'result.json: simulated, shm');
});
