// Keeps a brand's own key in a file, and signs an order of codes only if it is the one that you name. See ../protect/own-key.md.
import { Buffer } from 'node:buffer';
import { createPrivateKey, createPublicKey, generateKeyPairSync, sign } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import process from 'node:process';

const TAG = 'jitrace/v1/countersign\n';
const SIGNATURE_MILLIS_MAX = 25 * 60 * 60 * 1000;
const { JITRACE_URL, JITRACE_API_KEY } = process.env;
const [file, command, batch, product, count] = process.argv.slice(2);
const privateKey = () => createPrivateKey(readFileSync(file));
const signatureOf = text => sign(null, Buffer.from(text), privateKey()).toString('base64');

function stop(why) {
  console.error(why);
  process.exit(1);
}

async function call(path, body) {
  const answer = await fetch(`${JITRACE_URL}/api/v1/${path}`, {
    method: body ? 'POST' : 'GET',
    headers: { Authorization: `Bearer ${JITRACE_API_KEY}`, 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
    redirect: 'error',
  });
  return answer.ok ? answer.json() : stop(await answer.text());
}

function isMyOrder({ message }) {
  const { entries, notAfter } = JSON.parse(message.slice(TAG.length));
  const [{ t, body }] = entries;
  const isOneIssue = message.startsWith(TAG) && entries.length === 1 && t === 'issue' && notAfter < Date.now() + SIGNATURE_MILLIS_MAX;
  return isOneIssue && body.batch === batch && body.product === product && body.count === Number(count);
}

if (JITRACE_URL && command === 'register') {
  if (!existsSync(file)) {
    writeFileSync(file, generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 });
  }
  const publicKey = Buffer.from(createPublicKey(privateKey()).export({ format: 'jwk' }).x, 'base64url').toString('base64');
  const { brand } = await call('own-key');
  console.log(publicKey, await call('own-key', { publicKey, proof: signatureOf(`jitrace/v1/possession\n${brand}`) }));
} else if (JITRACE_URL && command === 'sign' && count) {
  const { id, notAfter, message } = (await call('signing-requests')).find(isMyOrder) ?? stop('No such order is waiting.');
  console.log(await call(`signing-requests/${id}/signature`, { notAfter, signature: signatureOf(message) }));
} else {
  stop('Set JITRACE_URL and JITRACE_API_KEY, then: own-key.mjs KEY.pem register | own-key.mjs KEY.pem sign BATCH PRODUCT COUNT');
}
