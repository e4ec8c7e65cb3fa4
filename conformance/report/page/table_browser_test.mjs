// The page of a failure table in a browser. TABLE is one with a fence race.
// Screenshots and the printed page are left among the test's outputs.

import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from './browser.mjs';

const address = `file://${process.env.TABLE}`;
const outputs = process.env.TEST_UNDECLARED_OUTPUTS_DIR;

let browser;
before(async () => { browser = await Browser.start(); });
after(() => browser?.end());

// Of the pictures of a row that are shown.
const pictures = (row) => [...document.querySelectorAll(`#row-${row} figure > svg`)]
  .map((svg) => ({width: svg.getBoundingClientRect().width, text: svg.textContent}))
  .filter(({width}) => width > 0);

for (const width of [360, 1200]) {
  test(`${width} pixels: the verdict comes first, and the page is no wider`, async () => {
    const page = await browser.open(address, {width});
    await page.save(`${outputs}/table-${width}.png`);
    assert.match(await page.run(() => document.querySelector('h1 + p').textContent), /^findings in/);
    assert.ok(await page.run(() => document.documentElement.scrollWidth <= innerWidth));
    assert.match(await page.run(() => document.querySelector('.files').textContent),
      /pacemakerd\s+\S+\s+\d+\.\d+\S*\s+[0-9a-f]{64}/);
    assert.match(await page.run(() => document.querySelector('h1').textContent), / of \w+$/);
    assert.match(await page.run(() => document.querySelector('.rows').textContent), /\(all nodes are off/);
    assert.equal(await page.run(() => document.querySelector('h2:last-of-type').textContent), 'What was tested');
    assert.deepEqual(page.messages, []);
  });
}

test('a timeline opens on the failure, and can be zoomed', async () => {
  const page = await browser.open(address, {width: 1200});
  const row = 3;  // the first node is cut off
  const [failure, ...others] = await page.run(pictures, row);
  assert.deepEqual(others, []);
  assert.match(failure.text, /cut: alpha/);
  await page.click(`label[for="view-${row}-1"]`);
  assert.equal(Math.round((await page.run(pictures, row))[0].width / failure.width), 4);
  await page.click(`label[for="view-${row}-2"]`);
  assert.notEqual((await page.run(pictures, row))[0].text, failure.text);
});

test('on paper, each picture fits, and there are no controls', async () => {
  const page = await browser.open(address, {width: 700});
  await page.click('label[for="view-3-1"]');
  await page.send('Emulation.setEmulatedMedia', {media: 'print'});
  assert.ok((await page.run(pictures, 3))[0].width <= 700);
  assert.ok(await page.run(() => document.documentElement.scrollWidth <= innerWidth));
  assert.equal(await page.run(() => document.querySelector('label').offsetWidth), 0);
  const {data} = await page.send('Page.printToPDF', {});
  writeFileSync(`${outputs}/table.pdf`, Buffer.from(data, 'base64'));
});
