/* What the checker and an exported site check beyond the steps of verifier.js: an answer's details, and passports. */
import { checkFacts } from './facts.js';
import { certified, chainId, hex, included, leafHash, opening, sha, successors, tidy, unb64, unhex, verify } from './verifier.js';

const NOTE = /^[^\n]+\n[1-9]\d*\n\S{44}\n\n(— \S+ \S+\n)+$/;
export const SALT = /^[0-9a-f]{32}$/;
const LAYERS = ['model', 'batch', 'item'];

export const utf8 = words => new TextEncoder().encode(words);

export function demand(holds, otherwise) {
  if (!holds) throw Error(otherwise);
}

// JavaScript would take "" for an empty list, and "0g" for the byte 0.
const isObject = value => value === undefined || (value !== null && typeof value === 'object' && !Array.isArray(value));
export const areLists = (...values) => values.every(value => value === undefined || Array.isArray(value));

function checkForm({ proof = {}, journey, product, sale, owner }) {
  const { item, end } = proof.state || {};
  const wellTyped = areLists(journey, proof.more, proof.entries, proof.openings) && [product?.attributes, sale, owner, end].every(isObject);
  const inHex = !end || [end.path, end.valueHash].every(hash => /^[0-9a-f]{64}$/.test(hash));
  demand(wellTyped && inHex && (!item || Number.isInteger(item.index)), 'a field has the wrong form');
}

function pathOf(base64) {
  demand(typeof base64 === 'string', 'a path is not in base64');
  const raw = unb64(base64);
  return Array.from({ length: Math.ceil(raw.length / 32) }, (_, at) => raw.slice(at * 32, at * 32 + 32));
}

/** The validators that follow from the expected genesis, and the checkpoints that they signed. */
export async function signersOf({ genesis, succession }, pinned, fallback) {
  demand((await chainId(genesis)) === pinned, `genesis: this is chain ${await chainId(genesis)}`);
  demand(areLists(succession?.changes, succession?.epochs), 'the succession has the wrong form');
  const sets = [...(await successors(genesis, succession, fallback)).values()].reverse();
  const notes = Object.create(null);
  const signers = { genesis, succession, pinned, fallback, notes, signed, leafOf };

  async function signed(note) {
    demand(NOTE.test(note), 'a checkpoint is no signed note');
    if (notes[note]?.set) return notes[note];
    for (const set of sets) {
      const found = { ...(await certified(note, { ...genesis, validators: set }, fallback)), note, set, validators: set.length };
      if (!found.sound) continue;
      if (!(signers.newest?.size >= found.size)) signers.newest = found;
      return (notes[note] = found);
    }
    throw Error('no quorum of this chain signed its checkpoint');
  }

  async function leafOf({ checkpoint, inclusion, index, leaf }) {
    const { size, root } = await signed(checkpoint);
    const fits = Number.isInteger(index) && (await included(await leafHash(utf8(leaf)), index, size, pathOf(inclusion), root));
    demand(fits, 'its leaf is not in the log that was signed');
    return JSON.parse(leaf);
  }

  return signers;
}

async function checkDetails(answer, gtin) {
  const { proof, sale, owner } = answer;
  const { ref, index, value } = proof.state.item;
  demand(SALT.test(proof.salt) && answer.gtin === (gtin || answer.gtin), 'code: the answer has another salt or GTIN');
  demand(answer.item === `${ref}/${index}` && proof.item === answer.item, `code: it is item ${ref}/${index}`);
  demand(!owner || !!owner.stolen === !!value.f?.includes('stolen'), 'shown: the flag stolen is wrong');
  const commitments = new Map(proof.entries.map(entry => [entry.index, JSON.parse(entry.leaf).body.place?.open]));
  const cities = new Map();
  for (const one of proof.openings || []) {
    const commitment = await opening(one.salt, one.value);
    demand(SALT.test(one.salt) && [...commitments.values()].includes(commitment), 'places: an opening fits no entry');
    cities.set(commitment, one.value.city);
  }
  for (const step of answer.journey) {
    demand(step.city === (cities.get(commitments.get(step.entry)) || ''), `places: entry ${step.entry} has another city`);
  }
  for (const place of [...answer.journey, ...(sale ? [sale] : [])]) {
    demand(place.country === place.region.split('-')[0], 'entries: a region is in another country');
  }
}

/** What each step of the verifier shows. */
const CLAIMS = {
  code: 'the code belongs to its batch',
  brand: 'the batch is of the named brand',
  state: "the item's state is that of the block",
  age: 'the block is recent',
  absent: 'the chain has no such batch',
  journey: 'the journey is complete',
  entries: 'each step is an entry of the log',
  places: 'cities and days are those that were recorded',
  sheet: "the product's words are the brand's",
  shown: 'the verdict, sale and owner follow from the record',
  facts: 'the values and files are those that were recorded for the item',
  block: 'the block is the last of the signed log',
  signed: 'enough validators signed the log',
  genesis: 'this is the expected chain',
};
const sentence = ({ id, result }) => `${id}: the proof ${result === 'no' ? 'contradicts' : 'does not show'} that ${CLAIMS[id]}`;

/** An adopted serial stands for the code of the item to which the product's brand has bound it. */
async function boundCode(signers, answer, { code, gtin }) {
  demand(!answer.possibleRecalls, 'serial: it can be guessed, so it proves nothing');
  const { serial, state, entries } = answer.proof || {};
  if (serial === undefined) return code;
  const { t, body } = await signers.leafOf(entries.find(entry => entry.index === serial.entry));
  const { item, value: batch } = state;
  const leaf = await sha([0], utf8('jitrace/v1/serial\n'), unhex(serial.salt), utf8(`${item.ref}/${item.index} ${serial.name}`));
  const anchored =
    !['MISTYPED', 'UNKNOWN'].includes(answer.state) && t === 'lot' && body.product === batch.product && SALT.test(serial.salt);
  demand(
    anchored && (await included(leaf, item.index, batch.count, pathOf(serial.path), unhex(body.lotCommit))),
    'serial: it is not bound to this item',
  );
  return [code, `(01)${gtin}(21)${code}`].includes(serial.name) ? answer.code : code;
}

/** Throws unless the answer is proved; `now` is left out for a saved one. */
export async function provedAnswer(signers, answer, label) {
  checkForm(answer);
  const { gtin, now } = label;
  const code = await boundCode(signers, answer, label);
  const { state, more = [], entries = [] } = answer.proof || {};
  for (const one of state ? [state, ...more, ...entries] : []) await signers.signed(one.checkpoint);
  const found = await verify(answer, { ...signers, code, gtin, now, state: answer.state }, signers.notes);
  found.steps.push({ id: 'facts', result: await checkFacts({ hex, included, leafHash, sha, unb64 }, answer) });
  // buyers may erase their city and day
  const excused = step => step.result === 'none' && step.id === 'places' && !answer.sale?.city;
  const faults = found.steps.filter(step => step.result !== 'ok' && !excused(step));
  demand(!faults.length, faults.map(sentence).join('; '));
  demand(answer.state === 'MISTYPED' || (answer.code ?? tidy(code)) === tidy(code), 'code: the answer is about another one');
  if (found.proved.status) await checkDetails(answer, gtin);
  return { ...found, answer };
}

/**
 * The header, public values and schema of each layer of a site's passport (docs/spec/passports.md); throws unless they are proved.
 * @param schemaOf gives the checked schema with a hash
 */
export async function provedPassport(signers, layers, { gtin, lot, item, product }, schemaOf) {
  demand(areLists(layers), 'passport: it is no list');
  const proved = [];
  for (const { header: text, entry, index, size, path, salt, values: stated } of layers) {
    const header = JSON.parse(text);
    const anchor = (await signers.leafOf(entry)).body;
    const placed = Number.isInteger(index) && Number.isInteger(size);
    demand(
      placed && (await included(await leafHash(utf8(text)), index, size, pathOf(path), unhex(anchor.lotCommit))),
      'passport: its header is not on the chain',
    );
    const level = LAYERS.indexOf(header.granularity);
    const ofTheseGoods = header.gtin === gtin && header.of === ['', lot, item][level] && anchor.product === (product ?? anchor.product);
    demand(ofTheseGoods && level > LAYERS.indexOf(proved.at(-1)?.header.granularity), 'passport: it is of other goods');
    const values = JSON.parse(stated);
    demand(SALT.test(salt) && (await opening(salt, values)) === header.groups.PUBLIC, 'passport: the brand stated other values');
    proved.push({ header, values, schema: await schemaOf(header.schema) });
  }
  return proved;
}

/** @param read gives the bytes at a path of the site */
export function schemasOf(read) {
  const known = new Map();
  return async hash => {
    if (!known.has(hash)) {
      demand(/^[0-9a-f]{64}$/.test(hash), 'passport: it names no schema');
      const bytes = await read(`/static/${hash}.json`);
      demand(hex(await sha(bytes)) === hash, 'passport: its schema was changed');
      known.set(hash, JSON.parse(new TextDecoder().decode(bytes)));
    }
    return known.get(hash);
  };
}

/** Throws unless a site's record of a code is proved, with its passport. */
export async function provedRecord(signers, { answer, passport = [] }, label, schemaOf) {
  const found = await provedAnswer(signers, answer, label);
  demand(found.proved.status, 'code: its record is not of an issued item');
  const goods = { gtin: answer.gtin, lot: answer.lot?.label, item: answer.item, product: answer.proof.state.value.product };
  return { ...found, layers: await provedPassport(signers, passport, goods, schemaOf) };
}
