// Elements from values.
//
//   h('button', {class: 'quiet', onclick: close, 'aria-label': 'Close'}, 'x')

// Children may be elements, texts, arrays of them, and null or false for nothing. Texts stay texts:
// nothing in the results becomes markup.
export function h(tag, properties, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(properties ?? {})) {
    if (value === null || value === undefined || value === false) continue;
    if (name.startsWith('on')) {
      element.addEventListener(name.slice(2), value);
    } else if (name.startsWith('--')) {
      element.style.setProperty(name, value);
    } else {
      element.setAttribute(name, value === true ? '' : value);
    }
  }
  element.append(...children.flat(Infinity).filter((child) => child !== null && child !== false && child !== undefined));
  return element;
}

// An id or a path that may be broken behind its dots, underscores and slashes.
export function breakable(id) {
  return id.split(/(?<=[._/])/).flatMap((part, i) => (i === 0 ? [part] : [h('wbr', {}), part]));
}

// "nnn… (255 times)" for a run of one character: keys at their limits are long, and say little.
export function withoutRuns(text) {
  return text.replace(/(.)\1{23,}/gs, (run, one) => `${one.repeat(3)}… (${run.length} times)`);
}

// "1 case", "2 cases"
export function countOf(number, noun) {
  return `${number} ${noun}${number === 1 ? '' : 's'}`;
}

// The text with a capital letter first, unless it begins with a name such as cmap_get.
export function sentence(text) {
  return text.replace(/^[a-z](?=[a-z]*(?:[ ,]|: |$))/, (letter) => letter.toUpperCase());
}

// Options of a command stay whole: a line may otherwise end behind their hyphens.
export function withOptions(text) {
  return text.split(/(\(?--[a-z]\S*)/).map((part, i) => (i % 2 === 0 ? part : h('span', {class: 'whole'}, part)));
}

// A text that can be copied with one key. `kind` is a class: 'command' is wrapped as terminals do.
export function copyable(text, label, kind = '') {
  const button = h('button', {type: 'button', class: 'quiet copy', 'aria-label': `Copy ${label}`}, 'Copy');
  button.addEventListener('click', async () => {
    // A page from disk may not be allowed to write to the clipboard.
    const done = await navigator.clipboard?.writeText(text).then(() => true, () => false);
    if (!done) getSelection().selectAllChildren(code);
    button.textContent = done ? 'Copied' : 'Selected';
  });
  const code = h('pre', {class: kind, tabindex: 0, 'aria-label': label}, text);
  return h('div', {class: 'code'}, code, button);
}
