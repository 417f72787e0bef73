/* Scan or type a code; the answer is the item's own page. */
import {fromSheet, hiddenCode} from '../keys.js';
import {scanner} from '../scanner.js';
import {isTakerReady, keepFilled, needsOwner, rows} from '../standing.js';
import {change, read, write} from '../store.js';
import {answer, aside, button, card, codeField, form, h, language, minute, Refusal, say} from '../ui.js';

const CHECKED_MAX = 10;
const pageOf = scanned => `/verify?lang=${language}&code=${encodeURIComponent(scanned)}`;

/** Throws for text that must not be sent to the server. */
export function refuseSecrets(scanned) {
  if (!/^\d+$/.test(scanned) && hiddenCode(scanned)) throw new Refusal('HIDDEN_SCANNED');
  if (fromSheet(scanned)) throw new Refusal('SHEET_SCANNED');
}

async function open(screen, scanned) {
  const url = /^https?:\/\//i.test(scanned) && h('a', {href: scanned});
  if (url.origin === location.origin && url.pathname === '/m/') return screen.go(url.hash || '#home');
  if (url.origin === location.origin && url.pathname.startsWith('/own/')) return location.assign(url.pathname);
  if (url && /^\/h\/\w{33}$/.test(url.pathname)) return location.assign(`${url.pathname}?lang=${language}`);
  if (url && !/\/(01|c)\//i.test(url.pathname)) throw new Refusal('FOREIGN', {value: url.host});
  refuseSecrets(scanned);
  await change('checked', [], all => [{scanned, at: Date.now()}, ...all.filter(one => one.scanned !== scanned)].slice(0, CHECKED_MAX));
  if (navigator.onLine) return location.assign(pageOf(scanned));
  await screen.again();
  throw new Refusal('KEPT');
}

const warnings = all => all.some(needsOwner)
  && [answer(all.filter(needsOwner).every(isTakerReady) ? 'amber' : 'red', say('home.warnings')), rows(all.filter(needsOwner))];

export async function home(screen) {
  const checked = await read('checked', []);
  const box = h('div.list', {hidden: true, 'data-testid': 'warnings'});
  screen.show(box,
    card('scan.point', scanner(scanned => open(screen, scanned), ''), aside('scan.private')),
    card('', form('scan.check', data => open(screen, data.get('code').trim()), codeField('code'), '.plain')),
    checked.length && card('scan.checked', checked.map(({scanned, at}) =>
      h('a.row', {href: pageOf(scanned)}, h('span', h('b.code', scanned.split('/').pop()), h('small', minute(at))))),
    button('scan.clear', () => write('checked', []).then(screen.again), '.plain')),
    h('a.text', {href: '#check', 'data-testid': 'check'}, say('check')), h('a.text', {href: '#work', 'data-testid': 'work'}, say('work')),
    h('a.text', {href: `/legal/?lang=${language}`}, say('legal')));
  await keepFilled(screen, box, warnings);
}
