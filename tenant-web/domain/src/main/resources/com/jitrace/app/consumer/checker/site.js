/* The page of an exported site: finds the record of the code in the address, and shows it if its proof fits. */
import { provedPassport, provedRecord, schemasOf, signersOf } from './details.js';
import { chainId, held, sitePath, tidy, wellFormed } from './verifier.js';

if (!crypto.subtle) await import('./digest.js');
const query = new URLSearchParams(location.search);
const language = (query.get('lang') || navigator.language).startsWith('zh') ? 'zh-CN' : 'en';
const { genesis, succession, brand, texts } = await (await fetch('/static/chain.json')).json();
const say = (key, ...values) => texts[language][key].replace(/\{(\d)\}/g, (_, at) => values[at]);
const pinned = await chainId(genesis);
let fallback;
const signers = () => signersOf({ genesis, succession }, pinned, () => (fallback = import('./noble-ed25519.js')));
const COLOURS = { released: 'blue', sold: 'amber', owned: 'amber', consumed: 'amber' };
const CALMEST_FIRST = ['blue', 'grey', 'amber', 'red'];

function element(name, properties, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children.flat().filter(Boolean));
  return made;
}

const paragraph = (words, className = '') => words && element('p', { className }, words);
const list = (name, lines) =>
  lines.length > 0 &&
  element(
    name,
    {},
    lines.map(line => element('li', {}, line)),
  );
const card = (title, ...children) => element('section', { className: 'card' }, element('h2', {}, title), ...children);
const verdict = (colour, headline, ...children) =>
  element('section', { className: 'verdict ' + colour }, element('h1', {}, headline), ...children);

async function record(name) {
  const response = await fetch(await sitePath(name));
  if (response.status === 404) return undefined;
  if (!response.ok) throw Error('status ' + response.status);
  // some hosts answer a missing file with the start page
  return response.headers.get('Content-Type')?.includes('html') ? undefined : response.json();
}

/** Loaded before the check, so that a broken connection is not taken for a wrong proof. */
async function schemasFor(passport = []) {
  const files = new Map();
  for (const { header } of passport) {
    const path = `/static/${JSON.parse(header).schema}.json`;
    const response = await fetch(path);
    if (!response.ok) throw Error('status ' + response.status);
    files.set(path, new Uint8Array(await response.arrayBuffer()));
  }
  return schemasOf(path => files.get(path));
}

async function notProved(error) {
  // throws if the script did not load, which says nothing about the proof
  await fallback;
  return [verdict('red', say('site-copy.not-proved'), paragraph(error.message, 'note'))];
}

/** Later layers replace the values of earlier ones. Only the passport of these goods themselves can end. */
function passportCard(layers, granularity) {
  const newest = layers.reduce((one, other) => (other.header.at > one.header.at ? other : one));
  const rows = new Map(newest.schema.fields.map(field => [field.id]));
  for (const { schema, values } of layers) {
    for (const { id, label, choices, symbol } of schema.fields.filter(field => Object.hasOwn(values, field.id))) {
      const value = choices[values[id]]?.[language] ?? values[id] + (symbol ? '\u00a0' + symbol : '');
      rows.set(id, element('div', {}, element('dt', {}, label[language]), element('dd', {}, value)));
    }
  }
  const own = layers.at(-1).header;
  const minute = new Date(newest.header.at).toISOString().slice(0, 16).replace('T', ' ') + ' UTC';
  return card(
    newest.schema.title[language],
    paragraph(say('passport.stated', newest.header.name, minute)),
    own.granularity === granularity && own.status === 'archived' && paragraph(say('passport.archived')),
    element('dl', {}, [...rows.values()]),
    paragraph(say('site-copy.passport'), 'soft'),
  );
}

function productCard(sheet) {
  const translated = sheet.translations?.find(one => one.language === language) || {};
  const name = translated.name || sheet.name;
  const pictures = (sheet.pictures || []).map(hash => element('img', { src: `/static/${hash}.jpg`, alt: name }));
  return card(
    name,
    element('p', { className: 'pictures' }, pictures),
    paragraph(translated.description || sheet.description),
    list('ul', translated.signs?.length ? translated.signs : sheet.signs || []),
  );
}

/** The code of the item on whose bottle or box a packing line has put this one. */
async function carrierCode(hidden, code) {
  const pad = new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode('jitrace/v1/site-link\n' + code)));
  return String.fromCharCode(...hidden.match(/../g).map((byte, at) => parseInt(byte, 16) ^ pad[at]));
}

async function item(code, gtin) {
  if (!wellFormed(code)) return [verdict('grey', say('site-copy.mistyped'))];
  const { answer, passport, warning, carrier } = (await record(code)) || {};
  if (carrier) return item(await carrierCode(carrier, code), gtin);
  if (!answer) return [verdict('red', say('site-copy.unknown', brand))];
  return provedRecord(await signers(), { answer, passport }, { code, gtin }, await schemasFor(passport)).then(
    found => itemCards(answer, found, warning),
    notProved,
  );
}

/** The brand's warning is not proved, so it can make the page graver than the proved status, but never calmer. */
function itemVerdict({ facts, proved }, warning) {
  const day = new Date(facts.time).toLocaleDateString(language, { dateStyle: 'long' });
  const status = say('why.status.' + proved.status);
  const colour = COLOURS[proved.status] || 'red';
  const { headline, advice, notes = [] } = warning?.[language] || {};
  const leads = colour !== 'red' && CALMEST_FIRST.indexOf(warning?.colour) >= CALMEST_FIRST.indexOf(colour);
  return verdict(
    leads ? warning.colour : colour,
    leads ? headline : status,
    colour === 'red' && paragraph(headline, 'advice'),
    paragraph(leads || colour === 'red' ? advice : headline, 'advice'),
    notes.map(note => paragraph(note, 'advice')),
    warning && paragraph(say('site-copy.stated', proved.brand), 'note'),
    (leads || (warning && colour === 'red')) && paragraph(say('site-copy.status', status), 'note'),
    paragraph(say('site-copy.issued', proved.brand), warning ? 'note' : 'advice'),
    paragraph(say('site-copy.as-of', day), 'note'),
  );
}

function itemCards(answer, { facts, proved, layers }, warning) {
  const journey = proved.steps.map(step =>
    [texts[language]['act.' + step.act], step.day, step.city, step.region].filter(Boolean).join(' · '),
  );
  return [
    itemVerdict({ facts, proved }, warning),
    productCard(JSON.parse(answer.proof.sheet)),
    layers.length > 0 && passportCard(layers, 'item'),
    card(say('site-copy.record'), list('ol', journey), paragraph(say('site-copy.proved', pinned), 'soft')),
  ];
}

async function content() {
  const path = location.pathname.replace(/^\/passport/, '').replace(/\/$/, '');
  const { code, gtin } = query.has('code') ? { code: query.get('code') } : held(path);
  if (code) return item(tidy(code), gtin);
  const [, model, lot] = path.match(/^\/01\/(\d{8,14})(?:\/10\/([^/]+))?$/) || [];
  if (!model) return [verdict('grey', say('start.title'))];
  const goods = { gtin: model.padStart(14, '0'), lot: decodeURIComponent(lot || '') };
  const { product, passport } = (await record(`${goods.gtin}/${goods.lot}`)) || {};
  if (!passport) return [verdict('grey', say('passport.none'))];
  return provedPassport(await signers(), passport, goods, await schemasFor(passport)).then(
    layers => [verdict('grey', product), passportCard(layers, lot ? 'batch' : 'model')],
    notProved,
  );
}

const form = element(
  'form',
  { className: 'card', action: '/' },
  element('label', { htmlFor: 'code' }, say('site-copy.type')),
  element('p', {}, element('input', { id: 'code', name: 'code', type: 'text', required: true, autocomplete: 'off' })),
  element('input', { type: 'hidden', name: 'lang', value: language }),
  element('button', {}, say('start.go')),
);
const [lang, languageName] = language === 'en' ? ['zh-CN', '简体中文'] : ['en', 'English'];
query.set('lang', lang);
document.documentElement.lang = language;
document.title = brand;
document.querySelector('header').append(paragraph(brand, 'brand'), element('a', { href: '?' + query, lang }, languageName));
const shown = await content().catch(error => [verdict('grey', say('site-copy.failed'), paragraph(error.message, 'note'))]);
document.querySelector('main').replaceChildren(...shown.filter(Boolean), form);
