/* Checks the step values and files that an answer shows (docs/spec/proof.md). It relies on the steps of verifier.js, so run those too. */
const UNPACKING = ['unpack', 'ship', 'sell', 'cancel', 'destroy', 'claim', 'assemble'];
const UNIT_LEVELS_MAX = 5;

const isInRanges = (ranges, index) =>
  ranges.split(',').some(range => {
    const [first, last = first] = range.split('-').map(Number);
    return first <= index && index <= last;
  });

/** Whether an entry names the item, or a unit that the item was in at that time. */
function concernsItem(entry, entries, { ref, index }) {
  const names = ({ body }) => (body.items ?? []).some(some => some.b === ref && isInRanges(some.r, index));
  if (names(entry)) return true;
  const earlier = entries.filter(one => one.index < entry.index).sort((a, b) => b.index - a.index);
  let packing = earlier.find(one => ['pack', ...UNPACKING].includes(one.t) && (names(one) || one.body.item === `${ref}/${index}`));
  for (let level = 0; packing?.t === 'pack' && level < UNIT_LEVELS_MAX; level++) {
    const { unit } = packing.body;
    if (entry.body.unit === unit) return true;
    packing = earlier.find(one => one.body.units?.includes(unit));
  }
  return false;
}

/**
 * @param verifier the functions of verifier.js
 * @return "ok", "no", or "none" while the proof lacks the entry of a fact
 */
export async function checkFacts({ hex, included, leafHash, sha, unb64 }, { facts = [], proof = {} }) {
  const bytes = words => new TextEncoder().encode(words);
  const documents = new Map();

  async function isOfBrand(note) {
    const batch = proof.batches.find(one => one.index === note.index - note.i - 1 && one.checkpoint === note.checkpoint);
    const [, size, root] = note.checkpoint.split('\n');
    const raw = unb64(batch.inclusion);
    const path = Array.from({ length: raw.length / 32 }, (_, at) => raw.slice(at * 32, at * 32 + 32));
    const { t, author } = JSON.parse(batch.leaf);
    const inLog = await included(await leafHash(bytes(batch.leaf)), batch.index, Number(size), path, unb64(root));
    return inLog && t === 'batch' && author === proof.state.value.brand;
  }

  function isAttached({ name, value }, note) {
    const { t, kind, sha256, items, lot } = documents.get(note.body.doc);
    const { item } = proof.state;
    const [ref, range] = items?.split('/') ?? [];
    const isOfItem = items ? ref === item.ref && isInRanges(range, item.index) : Boolean(lot) && lot === item.value.lot;
    return note.t === 'note' && t === 'file' && name === 'file.' + kind && sha256 === value && isOfItem && isOfBrand(note);
  }

  function isRecorded({ name, value }, entry, entries) {
    const { t, sealed } = documents.get(entry.body.doc);
    const isIt = one =>
      one?.value === value && one.name.startsWith('x.') && name === `last.${one.step.replace(/^x\./, '')}${one.name.slice(1)}`;
    return t === 'step' && sealed.some(hash => isIt(documents.get(hash))) && concernsItem(entry, entries, proof.state.item);
  }

  try {
    if (![facts, proof.documents ?? [], proof.batches ?? []].every(Array.isArray)) return 'no';
    if (!facts.length) return 'ok';
    for (const text of proof.documents) documents.set(hex(await sha(bytes(text))), JSON.parse(text));
    const entries = proof.entries.map(({ index, leaf, checkpoint }) => ({ ...JSON.parse(leaf), index, checkpoint }));
    let result = 'ok';
    for (const fact of facts) {
      const entry = entries.find(one => one.index === fact.entry);
      if (!entry) result = 'none';
      else if (!(await (fact.name.startsWith('file.') ? isAttached(fact, entry) : isRecorded(fact, entry, entries)))) return 'no';
    }
    return result;
  } catch {
    return 'no';
  }
}
