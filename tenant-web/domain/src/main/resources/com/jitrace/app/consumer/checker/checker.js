/* The command line of jitrace-checker.mjs (docs/protect/checking.md). */
/* global process */
import { checkDossier, checkExport, createHash, siteOf } from './archives.js';
import { demand, provedAnswer, signersOf } from './details.js';
import { ending, filesAt, isAddress, NOT_PROVED, UNREADABLE, WRONG_ARGUMENTS, zipAt } from './files.js';
import { readLog, rootAt } from './log.js';
import { b64, certified, held, tidy } from './verifier.js';

const { stat } = await import('node:fs/promises');
const { parseArgs } = await import('node:util');

const USAGE = `node jitrace-checker.mjs <what> --chain <hash or address>... [option]...
  <what>    the address of an item or an installation, a saved proof or answer, a dossier, an export or a mirror
  --chain   the hash of the chain that you expect, or a site that publishes it; all must agree
  --from    for a saved answer: its installation or a mirror; for an export: where its site is served
  --code    for a saved answer or an export's site: the one code to check
  --since   for an installation or mirror: a checkpoint that you trust, as a file or SIZE:ROOT
exit code 0 proved, 1 not proved, 2 wrong arguments, 3 not readable`;
const HASH = /^[0-9a-f]{64}$/;

// Web Crypto hands each hash to another thread, which takes longer than hashing 65 bytes.
crypto.subtle.digest = async (algorithm, bytes) => createHash(algorithm.replace('-', '')).update(bytes).digest();

/** An option that was ignored would look like a check that passed. */
function allowOnly(options, ...names) {
  const other = Object.keys(options).find(name => !names.includes(name));
  if (other) throw ending(WRONG_ARGUMENTS, `--${other} does not apply here.\n${USAGE}`);
}

async function expectedChain(sources) {
  const named = new Set();
  for (const source of sources) {
    const stated = isAddress(source) ? await filesAt(new URL(source).origin).read('/.well-known/jitrace-chain.txt') : source;
    const hash = String(stated).trim().toLowerCase();
    if (!HASH.test(hash)) throw ending(isAddress(source) ? UNREADABLE : WRONG_ARGUMENTS, `${source} gives no hash of 64 hex digits`);
    console.log(`expected chain ${hash}${isAddress(source) ? ', says ' + source : ''}`);
    named.add(hash);
  }
  demand(named.size === 1, 'these are different chains');
  return [...named][0];
}

const chainOf = async files => ({
  genesis: (await files.json('/chain/genesis')).genesis,
  succession: await files.json('/chain/succession'),
});

async function printCheckpoint({ genesis, newest: { note, set, size, root } }) {
  const names = [];
  for (const validator of set) {
    if ((await certified(note, { ...genesis, validators: [validator] })).signers) names.push(validator.name);
  }
  console.log(`size ${size}, root ${b64(root)}, signed by ${names.length} of ${set.length}: ${names.sort().join(', ')}`);
}

async function printProved({ signers, proved }, unchecked) {
  await printCheckpoint(signers);
  console.log(`proved: ${proved}\nnot checked: ${unchecked}`);
}

const WARNINGS = {
  recalled: 'The brand has recalled the item. Do not use it.',
  stolen: 'Its registered owner has reported it lost or stolen. Do not buy it.',
  issued: 'The brand has not released the item for sale.',
  cancelled: 'The brand has cancelled the code.',
  destroyed: 'The item is recorded as destroyed.',
};

const DOUBT = /^(history|tag)\.|^status\.(lost|missing|expired|customer-recalled)$/;
const MAY_LACK_WARNING = /^status\.(records|warnings)-lost$/;

function printFacts({ brand, product, owner, reasons, facts = [] }, status) {
  const isDoubt = reason => (reason?.answer === 'DIFFERS' ? DOUBT : MAY_LACK_WARNING).test(reason?.id);
  const warnings = [
    WARNINGS[status],
    owner?.disputed && 'The brand disputes its registration. Do not buy it.',
    owner?.recovery && 'A new key is announced that can take it from its owner. Do not buy it.',
    Array.isArray(reasons) && reasons.some(isDoubt) && 'The server states a doubt that the chain cannot prove. Read the page of the item.',
  ];
  console.log(`issued by ${brand} for ${product.name}`.replace(/\p{Cc}/gu, ' '));
  facts.forEach(({ name, value }) => console.log(`recorded: ${name} is ${value}`.replace(/\p{Cc}/gu, ' ')));
  warnings.filter(Boolean).forEach(warning => console.log('warning: ' + warning));
  console.log(
    'not checked: The proof does not cover the lot, its dates, the certificate number, the headline,' +
      ' checks, marks, or the passport fields of an answer.',
  );
  console.log('No proof shows that this label is on the right item.');
}

async function printItem(signers, code, { facts, proved, answer }) {
  if (facts.time) await printCheckpoint(signers);
  const name = answer.proof?.serial?.name.replace(/[^!-~]/g, '?') ?? tidy(code).replace(/\W/g, '?');
  console.log(`proved: ${name} is ${proved.status || (facts.time ? 'unknown' : 'mistyped')}`);
  if (facts.time) console.log(`as of block ${facts.height}, ${new Date(facts.time).toISOString()}`);
  if (proved.status) printFacts(answer, proved.status);
}

async function onSite(files, { code, gtin }, pinned) {
  const site = await siteOf(files, pinned);
  return printItem(site.signers, code, await site.item({ code: tidy(code), gtin }));
}

async function atAddress(url, options, pinned) {
  const label = held(url.pathname);
  if (!label.code) return inLog(filesAt(url.href), options, pinned);
  allowOnly(options);
  const server = filesAt(url.origin);
  if (await server.find('/static/chain.json')) return onSite(server, label, pinned);
  const answer = await server.json(url.pathname + '?format=json');
  const signers = await signersOf(await chainOf(server), pinned);
  const found = await provedAnswer(signers, answer, { ...label, now: Date.now() });
  for (const { name, value, address } of (answer.facts ?? []).filter(fact => fact.address !== undefined)) {
    demand(/^\/media\/\w+\/\d+\/\w+\.\w+$/.test(address), `facts: ${name} has no address on this server`);
    const content = await server.read(address);
    demand(createHash('sha256').update(content).digest('hex') === value, `facts: ${name} is not the file that was recorded`);
  }
  return printItem(signers, label.code, found);
}

async function inSavedFile(saved, options, pinned) {
  allowOnly(options, 'from', 'code');
  if (!saved.answer && !options.from)
    throw ending(WRONG_ARGUMENTS, 'This answer does not contain the genesis. Add --from with the address of its installation.');
  const signers = await signersOf(saved.answer ? saved : await chainOf(filesAt(options.from)), pinned);
  const code = options.code ?? saved.code;
  return printItem(signers, code, await provedAnswer(signers, saved.answer || saved, { code, gtin: saved.gtin }));
}

async function trustedCheckpoint(since) {
  const typed = since.match(/^([1-9]\d{0,14}):(\S{43}=)$/);
  const evidence = typed ? since : String(await filesAt(since).read(''));
  const [, size, root] = typed || evidence.match(/^.+\r?\n([1-9]\d{0,14})\r?\n(\S{43}=)/) || [];
  if (!root) throw ending(WRONG_ARGUMENTS, `${since} is no checkpoint. Save /chain/checkpoint, or give SIZE:ROOT.`);
  return { size: Number(size), root, evidence };
}

async function inLog(files, options, pinned) {
  allowOnly(options, 'since');
  const trusted = options.since === undefined ? { size: 0 } : await trustedCheckpoint(options.since);
  // first, so that the succession reaches its validators
  const note = String(await files.read('/chain/checkpoint'));
  const signers = await signersOf(await chainOf(files), pinned);
  const checkpoint = await signers.signed(note);
  let closed = false;
  // a closed chain shows a stranger no entries, but its hash tiles are enough to compare two checkpoints
  const earlier = await readLog(files, checkpoint, trusted.size).catch(error => {
    closed = error.forbidden && trusted.size > 0;
    return closed ? rootAt(files, checkpoint, trusted.size) : Promise.reject(error);
  });
  if (trusted.size && earlier !== trusted.root) {
    console.log(`${trusted.evidence}\n${note}`);
    throw Error('two histories. Keep both checkpoints above, and send them to every validator.');
  }
  const proved = `the signed log adds ${checkpoint.size - trusted.size} leaves to size ${trusted.size}`;
  await printProved({ signers, proved }, "authors' signatures and the rules");
  if (closed) console.log('not checked: the entries, because the chain is closed');
}

async function inExport(files, options, pinned) {
  allowOnly(options, 'from', 'code');
  const siteFiles = options.from ? filesAt(options.from) : files.below('/site');
  if (options.code !== undefined) return onSite(siteFiles, options, pinned);
  const site = (options.from || files.names('/site/').length) && (await siteOf(siteFiles, pinned));
  return printProved(await checkExport(files, site, pinned), 'tables, links, hidden codes, scripts, and that nothing was left out');
}

async function main() {
  const single = { type: 'string' };
  const { positionals, values } = parseArgs({
    options: { chain: { ...single, multiple: true }, from: single, code: single, since: single },
    allowPositionals: true,
  });
  const { chain, ...options } = values;
  if (positionals.length !== 1 || !chain) throw ending(WRONG_ARGUMENTS, USAGE);
  const [what] = positionals;
  const pinned = await expectedChain(chain);
  if (isAddress(what)) return atAddress(new URL(what), options, pinned);
  const isFolder = (await stat(what)).isDirectory();
  if (!isFolder && !/\.zip$/i.test(what)) return inSavedFile(await filesAt(what).json(''), options, pinned);
  const files = isFolder ? filesAt(what) : zipAt(what);
  if (!isFolder && (await files.find('/manifest.json'))) {
    allowOnly(options);
    return printProved(await checkDossier(files, pinned), 'which item it is of, and that nothing was left out');
  }
  if (isFolder && (await files.find('/chain/checkpoint'))) return inLog(files, options, pinned);
  if (await files.find('/proofs/genesis.json')) return inExport(files, options, pinned);
  throw ending(WRONG_ARGUMENTS, "This is no export and no mirror. Give a dossier as its ZIP, and a node's folder to chain.jar verify.");
}

await main().catch(error => {
  const failure = String(error.code).startsWith('ERR_PARSE_ARGS') ? ending(WRONG_ARGUMENTS, USAGE) : error;
  const brokeOff = failure.syscall || failure.cause || failure.name === 'TimeoutError';
  process.exitCode = failure.exitCode || (brokeOff ? UNREADABLE : NOT_PROVED);
  if (process.exitCode === WRONG_ARGUMENTS) return console.log(failure.message);
  const why = failure instanceof TypeError && !brokeOff ? `a field is missing or malformed (${failure.message})` : failure.message;
  // messages quote what was checked, which must not write a result of its own on the terminal
  console.log(`${process.exitCode === UNREADABLE ? 'unreadable' : 'not proved'}: ${why.replace(/\p{Cc}/gu, ' ')}`);
});
