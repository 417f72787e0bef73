/* Checks dossiers, exports and their sites (docs/spec/documents.md). */
import { areLists, SALT, demand, provedPassport, provedRecord, schemasOf, signersOf } from './details.js';
import { Frontier } from './log.js';
import { commitment, hex, leafHash, opening, parsed, sitePath, unhex } from './verifier.js';

export const { createHash } = await import('node:crypto');

const DOSSIER_FILE = /^((genesis|succession|entries|records)\.json|(checkpoint|summary)\.txt|documents\/[0-9a-f]{64})$/;

/** Runs a check, and puts its place in front of a failure. */
const checkAt = (place, work) => work().catch(error => Promise.reject(error.exitCode ? error : Error(`${place}: ${error.message}`)));

async function fileHash(files, path) {
  const digest = createHash('sha256');
  for await (const piece of await files.pieces(path)) digest.update(piece);
  return digest.digest('hex');
}

export async function siteOf(files, pinned) {
  const signers = await signersOf(await files.json('/static/chain.json'), pinned);
  const schemaOf = schemasOf(files.read);
  const record = async name => {
    const bytes = await files.find(await sitePath(name));
    demand(bytes, 'no record');
    return JSON.parse(bytes);
  };
  return {
    signers,
    item: async label => provedRecord(signers, await record(label.code), label, schemaOf),
    goods: async goods => provedPassport(signers, (await record(`${goods.gtin}/${goods.lot}`)).passport, goods, schemaOf),
  };
}

async function eachLine(files, path, work) {
  let count = 0;
  for await (const line of files.lines(path)) await checkAt(`${path.slice(1)}, line ${++count}`, () => work(line));
  return count;
}

/** Returns the batch's GTIN. */
async function checkBatch(files, issue, site) {
  demand(issue, 'no entry issues this batch');
  const rows = files.lines(`/codes/${issue.batch}.csv`);
  const salts = files.lines(`/codes/${issue.batch}.salts`);
  const tree = new Frontier();
  let label;
  await rows.next();
  for await (const row of rows) {
    const [index, gtin, code] = row.split(',');
    const salt = (await salts.next()).value;
    demand(index === String(tree.size) && gtin.length === 14 && SALT.test(salt), `item ${tree.size} is missing`);
    await tree.add(await leafHash(await commitment(unhex(salt), gtin, code)));
    label = { gtin, code };
    if (site) await checkAt(code, () => site.item(label));
  }
  await salts.return();
  demand(hex(await tree.root()) === issue.root, 'these are not the codes and salts that were issued');
  return label.gtin;
}

export async function checkExport(files, site, pinned) {
  const signers = await signersOf(
    { genesis: await files.json('/proofs/genesis.json'), succession: await files.json('/proofs/succession.json') },
    pinned,
  );
  const [issues, products] = [new Map(), new Map()];
  const proof = async line => {
    const { t, body } = await signers.leafOf(parsed(line));
    if (t === 'issue') issues.set(body.batch + '.csv', body);
  };
  const entries = (await eachLine(files, '/proofs/signed.jsonl', proof)) + (await eachLine(files, '/proofs/told.jsonl', proof));
  demand(entries, 'the export has no entries');
  let [hashed, codes] = [0, 0];
  for (const folder of ['/files/', '/site/static/']) {
    for (const name of files.names(folder).filter(one => /^[0-9a-f]{64}\./.test(one))) {
      demand(name.startsWith(await fileHash(files, folder + name)), `${folder}${name} has another hash`);
      hashed++;
    }
  }
  for (const name of files.names('/codes/').filter(one => /^\w+\.csv$/.test(one))) {
    const issue = issues.get(name);
    products.set(await checkAt('codes/' + name, () => checkBatch(files, issue, site)), issue.product);
    codes += issue.count;
  }
  const proved = `${entries} entries, ${hashed} files, ${codes} codes`;
  if (!site) return { signers, proved };
  const passports = await eachLine(files, '/site-passports.txt', async line => {
    const [, gtin, lot] = line.match(/^(\d+)\/(.*)$/) || [];
    demand((await site.goods({ gtin, lot, product: products.get(gtin) })).length, 'passport: there is none');
  });
  return { signers, proved: `${proved} with their records on the site, ${passports} passports of models and lots` };
}

async function checkManifest(files, pinned) {
  const stated = String(await files.read('/manifest.sha256'));
  demand(stated === (await fileHash(files, '/manifest.json')) + '\n', 'manifest.json: its hash is not the one in manifest.sha256');
  const manifest = await files.json('/manifest.json');
  demand(manifest.type === 'pack' && manifest.version === 1, 'manifest.json: it is not of a dossier, version 1');
  demand(manifest.genesis === pinned, 'genesis: this is chain ' + manifest.genesis);
  const unlisted = new Set(files.names('/').filter(name => !/^manifest\.(json|sha256)$/.test(name)));
  for (const { name, sha256 } of manifest.files) {
    const fits = DOSSIER_FILE.test(name) && unlisted.delete(name) && (await fileHash(files, '/' + name)) === sha256;
    demand(fits, name + ': it is not the file that the manifest names');
  }
  demand(!unlisted.size, `the manifest does not name ${[...unlisted]}`);
}

export async function checkDossier(files, pinned) {
  await checkManifest(files, pinned);
  const succession = JSON.parse((await files.find('/succession.json')) || '{}');
  const signers = await signersOf({ genesis: await files.json('/genesis.json'), succession }, pinned);
  const checkpoint = String(await files.read('/checkpoint.txt'));
  const { entries } = await files.json('/entries.json');
  const { records } = await files.json('/records.json');
  const [docs, named] = [new Set(), new Set()];
  const gather = content =>
    String(content)
      .match(/(?<=")[0-9a-f]{64}(?=")/g)
      ?.forEach(hash => named.add(hash));
  demand(areLists(entries, records) && entries.length, 'it has no list of entries or records');
  for (const entry of entries) {
    docs.add((await checkAt('entry ' + entry.index, () => signers.leafOf({ ...entry, checkpoint }))).body.doc);
    gather(entry.leaf);
  }
  for (const { record, salt } of records) {
    demand(SALT.test(salt) && docs.has(await opening(salt, parsed(record))), 'records.json: no entry names a record');
    gather(record);
  }
  const documents = files.names('/documents/');
  // the loop also visits the hashes that it adds
  for (const hash of named) {
    if (!documents.includes(hash)) continue;
    demand((await fileHash(files, '/documents/' + hash)) === hash, `documents/${hash} has another hash`);
    gather(await files.read('/documents/' + hash));
  }
  for (const hash of documents) demand(named.has(hash), `documents/${hash}: no entry, record or document names it`);
  return { signers, proved: `${entries.length} entries, ${records.length} records, ${documents.length} documents in the dossier` };
}
