// The page in a browser. REPORT is a report of two files, of which the second has a library that runs
// callbacks twice, and ONE_TARGET a report of the first alone. PROGRAMS has two sweeps.
// Screenshots are left among the test's outputs.

import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import {after, before, test} from 'node:test';

import {Browser} from './browser.mjs';

const address = `file://${process.env.REPORT}`;
const outputs = process.env.TEST_UNDECLARED_OUTPUTS_DIR;
const FAILS = 'cmap_track_add.notify_fn';

let browser;
before(async () => { browser = await Browser.start(); });
after(() => browser?.end());

const isOpen = () => document.querySelector('dialog').open;
const isClosed = () => !document.querySelector('dialog').open;
const focused = () => document.activeElement.textContent;
const shown = () => document.querySelectorAll('.matrix tbody tr:not(.group)').length;
const step = () => document.querySelector('.event[aria-current]')?.querySelector('strong').textContent;
const said = () => document.querySelector('.step-said').textContent;

for (const width of [360, 1024, 1920]) {
  test(`${width} pixels, light and dark: all is in view, and nothing is said on the console`, async () => {
    const page = await browser.open(address, {width, height: width === 360 ? 780 : 1000});
    const save = async (part) => {
      for (const scheme of ['light', 'dark']) {
        await page.prefer({'prefers-color-scheme': scheme});
        await page.save(`${outputs}/${width}-${scheme}-${part}.png`);
      }
    };
    console.log(`${width} pixels: ready after ${await page.run(() => document.documentElement.dataset.ready)} ms`);
    assert.match(await page.run(() => document.querySelector('h1').textContent), /1 of 2 targets does not conform/);
    assert.ok(await page.run(() => document.documentElement.scrollWidth <= innerWidth), 'the page is wider than the window');
    await save('overview');
    await page.run(() => document.getElementById('clauses').scrollIntoView());
    await save('clauses');
    await page.run((id) => { location.hash = `${id}/1`; }, FAILS);
    await page.until(isOpen);
    await save('clause');
    assert.ok(await page.run(() => document.querySelector('.body').scrollWidth <= document.querySelector('.body').clientWidth),
      'a clause is wider than its window');
    assert.deepEqual(page.messages, []);
  });
}

function paste(command, expectedStatus = 0) {
  const {status, stdout, stderr} = spawnSync('bash', ['-c', command], {encoding: 'utf8', cwd: '/'});
  assert.equal(status, expectedStatus, stderr);
  return stdout;
}

test('the first screen of a phone has what was tested, what was seen, and then the promise', async () => {
  const page = await browser.open(address, {width: 390, height: 844});
  assert.match(await page.run(() => document.querySelector('.checks').innerText),
    /libcmap\.so\.4 \d.*sha256 [0-9a-f]{12}.*simulated.*callback_twice\.so/s);
  assert.match(await page.run(() => document.querySelector('.finding').innerText), /^Called twice for one change.*cmap_track_add\(3\) requires/s);
  assert.ok(await page.run(() => document.querySelector('.finding').getBoundingClientRect().bottom < innerHeight));
  await page.click('.finding');
  await page.until(isOpen);
  assert.match(paste(await page.run(() => document.querySelector('pre.command').textContent), 1), /= finished/);
});

test('a finding of a sweep has its words, its trace, and a command that repeats it', async () => {
  const page = await browser.open(`file://${process.env.PROGRAMS}`, {width: 390, height: 844});
  assert.match(await page.run(() => document.querySelector('h1').textContent), /^\d+ findings in corosync-cmapctl/);
  await page.click('.finding');
  await page.until(() => document.querySelector('.program .event.fault') !== null);
  await page.save(`${outputs}/390-program.png`);
  assert.ok(await page.run(() => document.documentElement.scrollWidth <= innerWidth), 'the page is wider than the window');
  assert.doesNotMatch(await page.run(() => document.body.innerText), /All clauses|\bundefined\b/);
  const command = await page.run(() => document.querySelector('.program .body pre.command').textContent);
  assert.notEqual(paste(command), paste('cmapsim run -- corosync-cmapctl totem.'));
  assert.deepEqual(page.messages, []);
});

test('a report of one target has nothing to compare', async () => {
  const page = await browser.open(`file://${process.env.ONE_TARGET}`);
  assert.equal(await page.run(() => document.getElementsByName('changed').length), 0);
  assert.doesNotMatch(await page.run(() => document.body.innerText), /\b(false|undefined|null)\b/);
  assert.deepEqual(page.messages, []);
});

test('by keyboard alone: search, open a cell, step through its trace, and back', async () => {
  const page = await browser.open(address);
  await page.press('/');
  await page.type('n');
  assert.ok(await page.run(shown) < 80, 'a search for one letter opens hundreds of rows');
  await page.type('otify_fn once for each');
  assert.equal(await page.run(shown), 1);
  while (!(await page.run(() => document.activeElement.closest('.matrix') !== null))) await page.press('Tab');
  await page.press('ArrowDown');
  await page.press('ArrowRight');
  assert.match(await page.run(focused), /documented fail, compatible fail/);
  await page.press('Enter');
  await page.until(isOpen);
  assert.equal(await page.run(focused), FAILS);
  while (!(await page.run(() => document.activeElement.matches('.events')))) await page.press('Tab');
  await page.press('ArrowRight');
  assert.equal(await page.run(step), 'initialize');
  await page.press('ArrowRight');
  assert.equal(await page.run(step), 'CS_OK');
  await page.press('ArrowLeft');
  assert.match(await page.run(said), /^1 of \d+, at 0: the client calls initialize/);
  await page.press('End');
  assert.match(await page.run(said), /the run ends/);
  await page.press('Escape');
  await page.until(isClosed);
  assert.match(await page.run(focused), /documented fail/, 'the focus is not where it was');
  assert.deepEqual(page.messages, []);
});

test('by mouse: filter, open a finding, and step', async () => {
  const page = await browser.open(address);
  await page.run(() => {
    const {verdict} = document.getElementById('filters').elements;
    verdict.value = 'look';
    verdict.dispatchEvent(new Event('input', {bubbles: true}));
  });
  const rows = await page.run(shown);
  assert.ok(rows > 0 && rows < 40, `${rows} clauses need a look`);
  await page.click('.finding');
  await page.until(isOpen);
  for (const text of ['cmap_track_add(3), DESCRIPTION', 'How to reproduce', 'cmapsim replay --library=', 'steps:', '#include <corosync/cmap.h>']) {
    assert.ok(await page.run((wanted) => document.querySelector('dialog').textContent.includes(wanted), text), `no ${text}`);
  }
  await page.click('[aria-label="Step forwards"]');
  await page.click('[aria-label="Step forwards"]');
  await page.click('[aria-label="Step back"]');
  assert.equal(await page.run(step), 'initialize');
  await page.click('[aria-label="Close"]');
  await page.until(isClosed);
  assert.deepEqual(page.messages, []);
});

test('a known departure has its reason, its trace and its situations', async () => {
  const page = await browser.open(`${address}#cmap_dispatch.one/0`);
  await page.until(isOpen);
  const text = await page.run(() => document.querySelector('dialog').textContent);
  for (const part of [/Known departure/, /deleted tracker/, /CS_ERR_BAD_HANDLE/, /Not reached: \d+/, /one-deleted-tracker|deleted/]) assert.match(text, part);
});

test('of the situations of a clause those that depart stand first', async () => {
  const page = await browser.open(`${address}#cmap_initialize.errors.CS_ERR_NO_MEMORY/0`);
  await page.until(isOpen);
  const verdicts = await page.run(() =>
    [...document.querySelectorAll('dialog tbody tr')].map((row) => row.cells[1].textContent));
  assert.equal(verdicts[0], '≈ expected fail');
  assert.ok(verdicts.length > 1);
  assert.ok(verdicts.slice(1).every((verdict) => verdict === '✓ pass'), `${verdicts}`);
});
