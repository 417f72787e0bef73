/* Keeps the owner's secret: {shelf, secret?, passkey?, sheet?, sheetDue?, former?, joining?}. With a passkey the secret is not stored; each signature asks for it. */
import {hex} from '/static/verifier.js';
import {isInApp} from './browser.js';
import {newSecret, random, utf8} from './keys.js';
import {readShelf, shelfOf, writeShelf} from './shelf.js';
import {change, read} from './store.js';
import {day, Refusal, say} from './ui.js';

const PRF = {prf: {eval: {first: utf8('jitrace/v1/owner')}}}, ALGORITHMS = [-8, -7, -257];
const refused = () => Promise.reject(new Refusal('PASSKEY'));

export const keeper = () => read('keeper');
export const amendKeeper = more => change('keeper', {}, kept => ({...kept, ...more}));

/** A passkey belongs to a name; an address in digits has none. */
export const hasPasskeys = async () => !isInApp && !/^[\d.]+$|:/.test(location.hostname)
  && !!(await globalThis.PublicKeyCredential?.getClientCapabilities?.())?.['extension:prf'];

function answerOf(credential) {
  const answer = credential.getClientExtensionResults().prf?.results?.first;
  return answer && {passkey: credential.rawId, secret: hex(new Uint8Array(answer, 0, 16))};
}

async function askPasskey(id) {
  const publicKey = {challenge: random(32), userVerification: 'required', extensions: PRF, allowCredentials: id ? [{type: 'public-key', id}] : []};
  return answerOf(await navigator.credentials.get({publicKey}).catch(refused)) || refused();
}

async function makePasskey() {
  const name = say('passkey.name', day(Date.now()));
  const made = await navigator.credentials.create({publicKey: {
    challenge: random(32), rp: {name: 'JiTrace'}, user: {id: random(16), name, displayName: name}, extensions: PRF,
    pubKeyCredParams: ALGORITHMS.map(alg => ({type: 'public-key', alg})), authenticatorSelection: {residentKey: 'required', userVerification: 'required'},
  }}).catch(refused);
  return answerOf(made) || askPasskey(made.rawId);
}

/** A passkey that came after the secret has that secret on its own shelf. */
async function openPasskey(id) {
  const {passkey, secret} = await askPasskey(id);
  return {passkey, secret: (await readShelf(await shelfOf(secret))).secret || secret};
}

/** Makes this the phone's secret, unless the phone has used another one: that might be the only copy. The refusal has the secret. */
async function adopt({secret, ...ways}) {
  const shelf = await shelfOf(secret);
  const fresh = {shelf, secret: ways.passkey ? undefined : secret}, hasItems = Object.keys(await read('items', {})).length;
  const isUnused = kept => kept.sheetDue && !kept.former && !kept.passkey && !hasItems;
  await change('keeper', fresh, kept => kept.shelf.name === shelf.name ? {...kept, ...ways} : isUnused(kept) ? {...fresh, ...ways} : kept);
  if ((await keeper()).shelf.name !== shelf.name) throw new Refusal('OTHER_KEY', {secret});
  // not awaited, because some browsers ask the person; "My key" shows the outcome
  navigator.storage?.persist?.();
  return secret;
}

export const create = () => adopt({secret: newSecret()});

/** Earlier versions did not ask a sheet back, and an in-app browser never saved its file. */
export const hasSheet = kept => kept.sheet && (!isInApp || kept.sheetDue === false);
export const canBeRestored = kept => kept.passkey || hasSheet(kept);

/** Every passkey of this site gives some secret, also one for the console. So it must have a list, or pass the caller's test. */
export async function restoreByPasskey(ownsTheItem) {
  const opened = await openPasskey();
  if (!(await readShelf(await shelfOf(opened.secret))).items && !await ownsTheItem(opened.secret)) throw new Refusal('EMPTY_PASSKEY');
  return adopt(opened);
}

export async function restoreBySheet(secret) {
  await adopt({secret, sheet: true, sheetDue: false});
  // the phone's passkey may be what was lost
  await amendKeeper({secret});
  return secret;
}

export async function unlock() {
  const kept = await keeper();
  if (!kept) throw new Refusal('NOT_YOURS');
  const secret = kept.secret || (await openPasskey(kept.passkey)).secret;
  return (await shelfOf(secret)).name === kept.shelf.name ? secret : refused();
}

/** The secret stays on the phone too: otherwise it would depend on the server's shelf alone. */
export async function addPasskey() {
  const secret = await unlock(), made = await makePasskey();
  await writeShelf(await shelfOf(made.secret), {secret});
  await amendKeeper({passkey: made.passkey});
}

/** Begins to bring the items of another secret to this phone's. Never the other way round: a stranger's sheet would then take them all. */
export async function beginJoining(other) {
  await change('keeper', {}, kept => kept.former ? kept : {...kept, former: other, joining: true});
  if ((await keeper()).former !== other) throw new Refusal('MOVE_OPEN');
}

/** Begins a new secret. The former one stays until its items have moved. */
export async function replace() {
  const former = await unlock(), secret = newSecret(), shelf = await shelfOf(secret);
  await change('keeper', {}, kept => kept.former ? kept : {shelf, secret, former, sheetDue: true});
}
