/* Keeps the app's files for times without a network. Answers about items never pass through here: an old one must not look new. */
importScripts('/m/push-renewal.js');

const CACHE = 'jitrace-app', NETWORK_MILLIS_MAX = 4000;
const FILES = ['', 'app.css', 'icon.svg', 'words?lang=en', 'words?lang=zh-CN',
  ...['app', 'ui', 'store', 'server', 'keys', 'keeper', 'shelf', 'owned', 'scanner', 'place', 'outbox', 'pack-fields', 'receivers', 'recalls'].map(name => name + '.js'),
  ...['home', 'claim', 'dispute', 'dispute-form', 'hidden-code', 'items', 'give', 'take', 'share', 'key', 'recover', 'check', 'work'].map(name => `screens/${name}.js`),
  ...['browser', 'older-browsers', 'open-matters', 'standing', 'push', 'care', 'trips'].map(name => name + '.js'),
  ...['item', 'messages', 'restore', 'sheet', 'first-key', 'key-move', 'visit', 'drive'].map(name => `screens/${name}.js`),
].map(file => '/m/' + file).concat('/static/verifier.js', '/static/icons.svg', '/static/label-text.js');
/** A megabyte, so it is kept only for those who work with the app. */
const READER = ['/m/code-reader.js', '/static/code-reader.js', '/static/zxing-reader.js', '/static/zxing-reader.wasm'];

addEventListener('install', event => event.waitUntil(caches.open(CACHE).then(cache => cache.addAll(FILES)).then(() => skipWaiting())));
addEventListener('activate', event => event.waitUntil(clients.claim()));

async function newest(address) {
  const cache = await caches.open(CACHE), kept = await cache.match(address, {ignoreVary: true});
  const fetched = fetch(address, {cache: 'no-cache'}).then(async answer => {
    if (answer.ok) await cache.put(address, answer.clone());
    return answer.ok || !kept ? answer : kept;
  });
  return kept ? Promise.race([fetched.catch(() => kept), new Promise(late => setTimeout(late, NETWORK_MILLIS_MAX, kept))]) : fetched;
}

addEventListener('message', event => event.data === 'reader' && event.waitUntil(Promise.allSettled(READER.map(newest))));

// A message that the server sent twice has the same tag, so it is shown once.
addEventListener('push', event => {
  const {title, body, tag, link} = event.data.json();
  event.waitUntil(registration.showNotification(title, {body, tag, data: link, icon: '/m/icon.svg'}));
});

addEventListener('notificationclick', event => {
  event.notification.close();
  event.waitUntil(clients.openWindow(event.notification.data));
});

addEventListener('fetch', event => {
  const {pathname, search} = new URL(event.request.url);
  if (/^\/(m|static)\//.test(pathname)) event.respondWith(newest(pathname === '/m/' ? pathname : pathname + search));
});
