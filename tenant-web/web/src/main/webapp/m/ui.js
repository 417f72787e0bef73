/* The parts that screens are made of. Texts only ever become text nodes. */
import {isInApp} from './browser.js';

const asked = new URLSearchParams(location.search).get('lang') || navigator.language;
/** What the reader asks for. The server answers in the nearest language that it has, and a brand may have more. */
export const language = /^[\w-]{2,20}$/.test(asked) ? asked : 'en';
const words = {};

/** Must end before the first screen. Not awaited here, because Safari can run a module's importers before its top-level await ends. */
export async function loadWords() {
  const address = '/m/words?lang=' + language;
  const answer = await fetch(address).catch(() => fetch('/m/words?lang=' + (language.startsWith('zh') ? 'zh-CN' : 'en')));
  const copy = answer.clone();
  // at the first visit no worker runs yet that would keep them
  if (answer.ok) globalThis.caches?.open('jitrace-app').then(cache => cache.put(address, copy)).catch(console.warn);
  return Object.assign(words, await answer.json());
}

export const say = (key, ...values) => words['m.' + key].replace(/\{(\d)}/g, (_, at) => values[at]);
const AS_ON_LABELS = {calendar: 'gregory', numberingSystem: 'latn'};
export const day = time => new Date(time).toLocaleDateString(words.language, {dateStyle: 'long', ...AS_ON_LABELS});
export const minute = time => new Date(time).toLocaleString(words.language, {dateStyle: 'medium', timeStyle: 'short', ...AS_ON_LABELS});
export const pause = millis => new Promise(later => setTimeout(later, millis));

/** Something that the person can act on; the text m.refused.<code> says what to do. */
export class Refusal extends Error {
  constructor(code, more = {}) {
    super(code);
    Object.assign(this, more, {code});
  }
}

export function explain(trouble) {
  if (trouble instanceof Refusal && words['m.refused.' + trouble.code]) return say('refused.' + trouble.code, trouble.value);
  console.error(trouble);
  return say('refused.BROKEN');
}

export const flat = children => children.flat(Infinity).filter(Boolean);

/** h('p.soft', {lang: 'en'}, 'text', child, [children]): the attributes are optional, empty children are left out. */
export function h(selector, ...children) {
  const [name, ...classes] = selector.split('.'), element = document.createElement(name);
  element.classList.add(...classes);
  for (const [key, value] of Object.entries(children[0]?.constructor === Object ? children.shift() : {})) {
    if (key.startsWith('on')) element[key] = value;
    else if (value || value === '') element.setAttribute(key, value);
  }
  element.append(...flat(children));
  return element;
}

export function icon(name) {
  const [svg, use] = ['svg', 'use'].map(tag => document.createElementNS('http://www.w3.org/2000/svg', tag));
  use.setAttribute('href', '/static/icons.svg#i-' + name);
  svg.setAttribute('aria-hidden', 'true');
  svg.classList.add('i');
  svg.append(use);
  return svg;
}

/** Runs what a control does, once at a time, and says beside it what went wrong. */
export async function attempt(control, work) {
  if (control.ariaBusy) return;
  control.ariaBusy = 'true';
  document.querySelector('[role=alert]')?.remove();
  try {
    await work();
  } catch (trouble) {
    const alert = h('p.note.red', {role: 'alert'}, icon('warn'), explain(trouble));
    if (control.isConnected) control.after(alert);
    else document.querySelector('main').prepend(alert);
    alert.scrollIntoView({block: 'nearest'});
  } finally {
    control.ariaBusy = null;
  }
}

export const button = (key, work, style = '') =>
  h('button.btn' + style, {type: 'button', 'data-testid': key, onclick: event => attempt(event.currentTarget, work)}, say(key));
export const link = (key, href, style = '') => h('a.btn' + style, {href, 'data-testid': key}, say(key));
export const card = (key, ...children) => h('section.card', key && h('h2', say(key)), children);
export const fold = (key, ...children) => h('details.card', h('summary', {'data-testid': key}, say(key)), h('div.list', children));
export const text = (key, ...values) => h('p', say(key, ...values));
export const aside = (key, ...values) => h('p.soft.small', say(key, ...values));
export const chip = (colour, label) => h('span.chip.' + colour, label);
export const answer = (colour, headline, ...children) => h('section.say.' + colour, {'data-testid': 'answer'},
  h('h2.tag', icon({green: 'ok', red: 'x', amber: 'warn'}[colour] || 'say'), headline), children);

/** @param send gets the FormData */
export const form = (key, send, fields, style = '') => h('form.list', {onsubmit: event => {
  event.preventDefault();
  attempt(event.target, () => send(new FormData(event.target)));
}}, fields, h('button.btn' + style, {'data-testid': key}, say(key)));

export const field = (name, attributes = {}, control = 'input') => h('label', say('field.' + name),
  words[`m.field.${name}.hint`] && h('small.soft', say(`field.${name}.hint`)),
  h(control, {type: control.startsWith('input') && 'text', name, required: true, autocomplete: 'off', 'data-testid': name, ...attributes}));
export const codeField = name => field(name, {autocapitalize: 'characters', spellcheck: 'false', maxlength: 500}, 'input.code');

/** @param options [value, label, hint]; the first one is chosen */
export const choice = (name, options, type = 'radio') => h('fieldset', h('legend', say('field.' + name)), options.map(([value, label, hint], at) =>
  h('label.pick', h('input', {type, name, value: String(value), checked: !at, 'data-testid': `${name}-${value}`}), h('span', label, hint && h('small', hint)))));
export const worded = (name, values) => choice(name, values.map(value => [value, say(`field.${name}.${value}`), words[`m.field.${name}.${value}.hint`]]));

export const filePicker = (key, accept, take) => h('label.btn.plain', say(key), h('input.off', {type: 'file', accept, 'data-testid': key,
  onchange: ({target}) => target.files[0] && attempt(target.parentNode, () => take(target.files[0]).finally(() => { target.value = ''; }))}));

export async function square(content) {
  const {renderSVG} = await import('/static/uqr.js');
  return h('div.qr', h('img', {src: 'data:image/svg+xml,' + encodeURIComponent(renderSVG(content, {ecc: 'M', border: 2})), alt: say('qr'), 'data-testid': 'qr'}));
}

export function save(name, blob) {
  if (isInApp) throw new Refusal('IN_APP');
  h('a', {href: URL.createObjectURL(blob), download: name}).click();
}

/** An address to pass on, with the phone's own way of sending where it has one. */
export function sendable(url) {
  const told = h('p.soft.small', {role: 'status'});
  return [h('p.quote.small.noprint', {'data-testid': 'address'}, url), button('send', async () => {
    if (navigator.share) return navigator.share({url}).catch(trouble => trouble.name === 'AbortError' || Promise.reject(trouble));
    told.textContent = say(await navigator.clipboard?.writeText(url).then(() => true, () => false) ? 'copied' : 'not-copied');
  }, '.plain'), told];
}
