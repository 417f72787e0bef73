/* A part of the service worker: tells the server when the browser has replaced its push subscription. */
/* global registration */
const BATCHES_MAX = 100;

const resultOf = request =>
  new Promise((done, failed) => Object.assign(request, { onsuccess: () => done(request.result), onerror: () => failed(request.error) }));

async function inStore(work) {
  const opening = indexedDB.open('jitrace-app');
  opening.onupgradeneeded = () => opening.result.createObjectStore('kept');
  const database = await resultOf(opening);
  return resultOf(work(database.transaction('kept', 'readwrite').objectStore('kept'))).finally(() => database.close());
}

async function askServer(path, body) {
  const answer = await fetch('/api/v1/owner-messages/' + path, {
    method: body ? 'POST' : 'GET',
    body: body && JSON.stringify(body),
    credentials: 'omit',
    headers: { 'Content-Type': 'application/json', 'X-JiTrace': 'app' },
  });
  if (!answer.ok) throw new Error(`${path} answered ${answer.status}`);
  return answer;
}

async function subscribeAgain() {
  const { key } = await (await askServer('push-key')).json();
  return registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key });
}

/** The stored address changes last, so that the app's next start repeats a renewal that failed. */
async function renewPush() {
  const earlier = await inStore(kept => kept.get('push'));
  const subscription = (await registration.pushManager?.getSubscription()) ?? (earlier && (await subscribeAgain()));
  if (!subscription) return;
  const { endpoint, keys } = subscription.toJSON();
  const renewed = [endpoint, keys.p256dh, keys.auth].join(' ');
  const codes = earlier && earlier !== renewed ? Object.keys((await inStore(kept => kept.get('items'))) ?? {}) : [];
  const batches = [...new Set(codes.map(code => code.slice(0, 5)))];
  while (batches.length) await askServer('push-renewals', { batches: batches.splice(0, BATCHES_MAX), earlier, renewed });
  await inStore(kept => kept.put(renewed, 'push'));
}

addEventListener('pushsubscriptionchange', event => event.waitUntil(renewPush()));
addEventListener('message', event => event.data === 'push' && event.waitUntil(renewPush()));
