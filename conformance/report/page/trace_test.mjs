import assert from 'node:assert/strict';
import {test} from 'node:test';

import {diagramOf, formatTime, parseLine, stepsOf} from './trace.mjs';

const OPERATIONS = {sleep: 'client', start: 'client', service: 'service', signal: 'client'};
const kinds = (lines, plan = '') => diagramOf(lines, plan, OPERATIONS).events.map((event) => event.kind);

test('lines of the API level are taken apart', () => {
  assert.deepEqual(parseLine('86400000000000 > 3 set key=a value=uint8:1 task=2'),
    {at: 86400000000000n, mark: '>', step: 3, word: 'set', rest: 'key=a value=uint8:1', task: 2});
  assert.equal(parseLine('0 ~ 1').step, 1);
  assert.deepEqual({...parseLine('5 = deadlock task 0: join'), at: 0n},
    {at: 0n, mark: '=', step: -1, word: 'deadlock', rest: 'task 0: join', task: 0});
  for (const other of ['', '0 | poll', 'no line', '0']) assert.equal(parseLine(other), null);
});

test('steps are numbered as in the plan, reactions and tasks included', () => {
  const steps = stepsOf(`# {op: none}
steps:
  - {op: track_add, key: t, on_callback: [{steps: [{op: set, key: "a b", value: uint8:2}]}]}
  - op: delete
    by: peer
    peer: 3
    key: x
tasks:
  - {task: 1, steps: [{op: sleep, duration: 1s}]}`);
  assert.deepEqual(steps.map((step) => step.op), ['track_add', 'set', 'delete', 'sleep']);
  assert.deepEqual([steps[2].by, steps[2].peer, steps[2].key], ['peer', 3, 'x']);
  assert.equal(steps[1].key, '"a b"');
});

test('client, service and each peer have a column', () => {
  const plan = 'steps: [{op: initialize}, {op: set, by: peer, peer: 2, key: k, value: uint8:1}, {op: service, action: kill}]';
  const {actors, events} = diagramOf(['0 > 0 initialize connection=0', '0 < 0 CS_OK handle=h1', '0 @ 1 set CS_OK',
    '0 @ 2 service CS_OK', '0 > 3 sleep task=1', '0 = finished'], plan, OPERATIONS);
  assert.deepEqual(actors, ['client', 'service', 'peer 2', 'client, task 1']);
  assert.deepEqual(events.map(({from, to}) => [from, to]), [[0, 1], [1, 0], [2, 1], [1, 1], [3, 3], [0, 0]]);
  assert.equal(events[2].rest, 'k = uint8:1, CS_OK');
  assert.equal(events[3].words, 'the service: kill, CS_OK');
  assert.equal(events[1].words, 'initialize returns CS_OK to the client: handle=h1');
});

test('faults, signals, errors and callbacks are told apart', () => {
  assert.deepEqual(kinds(['0 * 0 service.process.kill nth=1', '0 > 0 dispatch', '0 ! 1 event=ADD', '0 ~ 1',
    '0 ! 2 signal=SIGUSR1', '0 ~ 2', '0 < 0 CS_ERR_LIBRARY']),
  ['fault', 'call', 'callback', 'own', 'signal', 'own', 'error']);
});

test('times have at most two units', () => {
  assert.equal(formatTime(0n), '0');
  assert.equal(formatTime(86400000000001n), '1 d 1 ns');
  assert.equal(formatTime(3725000000000n), '1 h 2 min');
});
