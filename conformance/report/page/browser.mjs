// A headless Chromium to drive the page with, over a pipe: no port, and no library.
//
//   const browser = await Browser.start();
//   const page = await browser.open('file:///tmp/report.html', {width: 1024});
//   await page.run(() => document.title);
//   await page.press('Tab');
//   await browser.end();

import {spawn} from 'node:child_process';
import {writeFileSync} from 'node:fs';

const CHROMIUM = process.env.CHROMIUM ?? 'chromium-headless-shell';

// Keys that are no letters: their code for the browser.
const KEYS = {Tab: 9, Enter: 13, Escape: 27, End: 35, Home: 36, ArrowLeft: 37, ArrowUp: 38, ArrowRight: 39, ArrowDown: 40};

export class Browser {
  static async start() {
    const browser = new Browser();
    await browser.send('Browser.getVersion');
    return browser;
  }

  constructor() {
    // Root has no sandbox, and containers have a small /dev/shm.
    this.process = spawn(CHROMIUM,
      ['--remote-debugging-pipe', '--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage',
        '--hide-scrollbars', '--force-color-profile=srgb', `--user-data-dir=${process.env.TEST_TMPDIR ?? '/tmp'}/chromium`],
      {stdio: ['ignore', 'ignore', 'pipe', 'pipe', 'pipe']});
    this.said = '';
    this.waiting = new Map();
    this.listeners = new Set();
    this.last = 0;
    this.process.stderr.on('data', (text) => { this.said += text; });
    this.process.on('error', (error) => this.fail(error));
    this.process.on('exit', (status) => this.fail(new Error(`${CHROMIUM} ended with ${status}:\n${this.said}`)));
    // Ignore a failed write to a browser that has ended, because the handler of 'exit' reports that.
    this.process.stdio[3].on('error', () => {});
    this.read(this.process.stdio[4]);
  }

  fail(error) {
    this.error = error;
    for (const {reject} of this.waiting.values()) reject(error);
    this.waiting.clear();
  }

  read(pipe) {
    let rest = '';
    pipe.setEncoding('utf8');
    pipe.on('data', (text) => {
      const messages = (rest + text).split('\0');
      rest = messages.pop();
      for (const message of messages) this.handleMessage(JSON.parse(message));
    });
  }

  handleMessage(message) {
    if (message.id === undefined) return this.listeners.forEach((listener) => listener(message));
    const {resolve, reject} = this.waiting.get(message.id);
    this.waiting.delete(message.id);
    return message.error ? reject(new Error(message.error.message)) : resolve(message.result);
  }

  send(method, params = {}, sessionId = undefined) {
    if (this.error) return Promise.reject(this.error);
    const id = ++this.last;
    this.process.stdio[3].write(`${JSON.stringify({id, method, params, sessionId})}\0`);
    return new Promise((resolve, reject) => this.waiting.set(id, {resolve, reject}));
  }

  async open(url, {width = 1024, height = 900} = {}) {
    const {targetId} = await this.send('Target.createTarget', {url: 'about:blank'});
    const {sessionId} = await this.send('Target.attachToTarget', {targetId, flatten: true});
    const page = new Page(this, sessionId);
    await page.send('Page.enable');
    await page.send('Runtime.enable');
    await page.send('Log.enable');
    await page.send('Emulation.setDeviceMetricsOverride', {width, height, deviceScaleFactor: 1, mobile: false});
    const loaded = page.once('Page.loadEventFired');
    await page.send('Page.navigate', {url});
    await loaded;
    return page;
  }

  async end() {
    if (this.error) return;
    const ended = new Promise((resolve) => this.process.once('exit', resolve));
    this.send('Browser.close').catch(() => {});  // the browser may exit before it answers
    await ended;
  }
}

class Page {
  constructor(browser, session) {
    this.browser = browser;
    this.session = session;
    this.messages = [];  // of the console, and errors
    browser.listeners.add(({sessionId, method, params}) => {
      if (sessionId !== session) return;
      if (['Runtime.consoleAPICalled', 'Runtime.exceptionThrown', 'Log.entryAdded'].includes(method)) {
        this.messages.push(JSON.stringify(params));
      }
    });
  }

  send(method, params) {
    return this.browser.send(method, params, this.session);
  }

  once(wanted) {
    return new Promise((resolve) => {
      const listener = ({sessionId, method, params}) => {
        if (sessionId !== this.session || method !== wanted) return;
        this.browser.listeners.delete(listener);
        resolve(params);
      };
      this.browser.listeners.add(listener);
    });
  }

  // What the page's style asks for, such as {'prefers-color-scheme': 'dark'}.
  async prefer(media) {
    await this.send('Emulation.setEmulatedMedia', {features: Object.entries(media).map(([name, value]) => ({name, value}))});
  }

  // The value of a function that runs in the page, with these arguments.
  async run(work, ...values) {
    const expression = `(${work})(...${JSON.stringify(values)})`;
    const {result, exceptionDetails} = await this.send('Runtime.evaluate', {expression, returnByValue: true, awaitPromise: true});
    if (exceptionDetails) throw new Error(exceptionDetails.exception?.description ?? exceptionDetails.text);
    return result.value;
  }

  // Waits until the function is true in the page. What never is true ends with the test's own limit.
  async until(condition, ...values) {
    await this.run(`async (...values) => {
      while (!(${condition})(...values)) await new Promise((next) => requestAnimationFrame(next));
    }`, ...values);
  }

  async click(selector) {
    const [x, y] = await this.run((wanted) => {
      const element = document.querySelector(wanted);
      element.scrollIntoView({block: 'center'});
      const {left, top, width, height} = element.getBoundingClientRect();
      return [left + width / 2, top + height / 2];
    }, selector);
    for (const type of ['mousePressed', 'mouseReleased']) {
      await this.send('Input.dispatchMouseEvent', {type, x, y, button: 'left', clickCount: 1});
    }
  }

  async press(key, times = 1) {
    const text = key.length === 1 ? key : key === 'Enter' ? '\r' : undefined;
    const event = {key, text, windowsVirtualKeyCode: KEYS[key] ?? key.toUpperCase().charCodeAt(0)};
    for (let i = 0; i < times; ++i) {
      await this.send('Input.dispatchKeyEvent', {type: text ? 'keyDown' : 'rawKeyDown', ...event});
      await this.send('Input.dispatchKeyEvent', {type: 'keyUp', ...event});
    }
  }

  async type(text) {
    for (const key of text) await this.press(key);
  }

  async save(path) {
    const {data} = await this.send('Page.captureScreenshot', {format: 'png'});
    writeFileSync(path, Buffer.from(data, 'base64'));
  }
}
