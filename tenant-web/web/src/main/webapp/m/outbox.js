/* Scans of a shop or warehouse on their way: scanned → kept → sent → recorded, or refused, or registered by the buyer first,
   or sold although its item is stopped.
   A scan's id is its Idempotency-Key, so it keeps the language in which it was first sent. */
import { ask } from './server.js';
import { change, read, write } from './store.js';
import { language } from './ui.js';

const SESSION = { credentials: 'same-origin' },
  SHOWN_MILLIS = 24 * 3600000;
/** A buyer may register at the counter just before the scan, and clocks differ. */
const AT_COUNTER_MILLIS = 10 * 60000;
/** Statuses after which the same request can still succeed. */
const PASSING = [401, 408, 409, 429];
const SOLD_STOPPED = ['capture.sold-stopped', 'capture.sold-recalled'];
const isFinal = trouble => trouble.status < 500 && !PASSING.includes(trouble.status);

export const scans = () => read('outbox', []);
export const changeScans = next => change('outbox', [], next);
const set = (scan, more) => changeScans(all => all.map(one => (one.id === scan.id ? { ...one, ...more } : one)));

/** The person who is signed in now; kept for times without a network. */
export async function signedIn() {
  const kept = await read('worker'),
    worker = await ask(`work?lang=${language}&known=${kept?.receiversVersion ?? ''}`, undefined, SESSION);
  // thousands of receivers are sent only when they have changed
  if (kept && kept.receiversVersion === worker.receiversVersion) worker.receivers = kept.receivers;
  await write('worker', worker);
  return worker;
}

export const codeOf = async scanned => (await import('/static/label-text.js')).labelIn(scanned);

/** When the item's owner registered it, if no recorded sale stood before that. */
async function registeredUnsold(scan) {
  const { owner, journey } = await ask('items/00000000000000/' + encodeURIComponent(await codeOf(scan.code))).catch(trouble =>
    isFinal(trouble) ? {} : Promise.reject(trouble),
  );
  const steps = owner ? journey.filter(step => ['sell', 'return', 'correct', 'renounce', 'claim'].includes(step.act)) : [];
  const [last, before] = steps.reverse();
  return last?.act === 'claim' && !['sell', 'renounce'].includes(before?.act) ? last.time : undefined;
}

/** A registration from long before the scan was not made by this buyer, and stays a refusal. */
async function refusal(scan, detail, maybeRegistered) {
  const registeredAt = maybeRegistered && scan.act === 'sales' && (await registeredUnsold(scan));
  return { state: registeredAt > scan.at - AT_COUNTER_MILLIS ? 'registered' : 'refused', detail, registeredAt };
}

/** Uploads the files of a scan, and puts their hashes into each scan that has them. Gives the scan as it is then. */
async function uploaded({ id }) {
  const present = async () => (await scans()).find(one => one.id === id);
  for (const file of (await present()).files ?? []) {
    const headers = { 'Content-Type': 'application/octet-stream' };
    const { sha256 } = await ask('partfiles', new Blob([file.content]), { ...SESSION, headers });
    const named = ({ files, body }) => ({
      files: files.filter(other => other.id !== file.id),
      body: { ...body, attributes: { ...body.attributes, [file.name]: sha256 } },
    });
    await changeScans(all => all.map(one => (one.files?.some(other => other.id === file.id) ? { ...one, ...named(one) } : one)));
  }
  return present();
}

async function submit(scan) {
  try {
    if (scan.files?.length) scan = await uploaded(scan);
    const path = scan.body.step ? 'steps' : scan.act;
    const { submissions, findings } = await ask(`${path}?lang=${scan.language}`, scan.body, {
      ...SESSION,
      headers: { 'Idempotency-Key': scan.id },
    });
    const stopped = findings?.some(finding => SOLD_STOPPED.includes(finding.code));
    await set(scan, { state: 'sent', submissions, stopped, detail: findings?.map(finding => finding.detail).join(' ') });
  } catch (trouble) {
    if (!isFinal(trouble)) throw trouble;
    // a sale that waited for days, or a wrong clock: it goes again, without its time
    await set(
      scan,
      trouble.fault === 'capture.time-window' && !scan.untimed
        ? { id: crypto.randomUUID(), body: { ...scan.body, at: undefined }, untimed: true }
        : await refusal(scan, trouble.detail, trouble.fault === 'capture.sold'),
    );
  }
}

async function follow(scan) {
  const receipts = await Promise.all(scan.submissions.map(id => ask(`submissions/${id}?lang=${scan.language}`, undefined, SESSION)));
  const refused = receipts.find(receipt => receipt.state === 'REFUSED');
  if (refused) await set(scan, await refusal(scan, refused.advice, true));
  else if (receipts.every(receipt => receipt.state === 'FINAL'))
    await set(scan, scan.stopped ? { state: 'stopped' } : { state: 'recorded', recordedAt: Date.now() });
}

/** Sends in the order of scanning, and only under the account that scanned. Throws what stops it. */
export const send = () =>
  navigator.locks.request('jitrace-outbox', async () => {
    if (!(await scans()).some(scan => ['kept', 'sent'].includes(scan.state))) return;
    const { account } = await signedIn();
    for (const [state, step] of [
      ['kept', submit],
      ['sent', follow],
    ]) {
      for (const scan of await scans()) if (scan.state === state && scan.account === account) await step(scan);
    }
    await changeScans(all => all.filter(scan => !(scan.recordedAt < Date.now() - SHOWN_MILLIS)));
  });
