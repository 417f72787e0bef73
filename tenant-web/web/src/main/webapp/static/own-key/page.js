// The page of a brand's own key: makes, restores and forgets the key, and signs what the page shows.
import { fromSheet, newSecret, toSheet } from '/m/keys.js';
import { forget, keyOf, store, storedSecrets } from './keys.js';
import { readMessage } from './reading.js';

if (!crypto.subtle) throw new Error('the page is not served over HTTPS');

const DRAFT = 'own-key-draft';
const byId = id => document.getElementById(id);
const all = selector => [...document.querySelectorAll(selector)];
const { brand } = byId('own-key').dataset;
const words = JSON.parse(byId('own-key').dataset.words);
const say = key => words[`ownkey.script.${key}`];
const act = name => words[`may.${name}`] ?? name;
const keyInForce = () => byId('own-key').dataset.key;

function element(tag, ...children) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

function fail(error) {
  all('dialog[open]').forEach(dialog => dialog.close());
  byId('key-failure').hidden = false;
  console.error(error);
}

/** Returns the request as it was shown, or nothing if it must not be signed. */
function showRequest(card, secrets) {
  const message = card.querySelector('[data-message]').textContent;
  const place = card.querySelector('[data-reading]');
  try {
    const reading = readMessage(message, { brand, say, act, secrets, publicKey: keyInForce(), names: JSON.parse(card.dataset.names) });
    const row = ([name, value]) => element('div', element('dt', say(name)), element('dd', value));
    const list = facts => Object.assign(element('dl', ...Object.entries(facts).map(row)), { className: 'facts' });
    place.replaceChildren(...reading.entries.flatMap(({ title, facts }) => [element('h3', say(title)), list(facts)]));
    return { ...reading, card, message };
  } catch (error) {
    place.textContent = `${say('unreadable')} (${error.message})`;
  }
}

async function sign(requests, secret) {
  const key = await keyOf(brand, secret);
  const signed = async ({ card, notAfter, message }) => `${card.dataset.submission}:${notAfter}:${await key.sign(message)}`;
  byId('signing').elements.signatures.value = (await Promise.all(requests.map(signed))).join(' ');
  byId('signing').requestSubmit(byId('signing:send'));
}

async function show() {
  const secrets = await storedSecrets(brand);
  const secret = secrets[keyInForce()];
  const offer = (button, chosen) => Object.assign(button, { hidden: !secret, onclick: () => sign(chosen, secret).catch(fail) });
  all('[data-if-key]').forEach(part => (part.hidden = part.dataset.ifKey !== (secret ? 'here' : 'away')));
  const requests = all('[data-submission]').flatMap(card => showRequest(card, secrets) ?? []);
  requests.forEach(request => offer(request.card.querySelector('[data-signs]'), [request]));
  // A change of the key is never signed in passing.
  const ordinary = requests.filter(request => !request.changesKey);
  if (ordinary.length > 1) offer(document.querySelector('[data-signs=all]'), ordinary);
}

function refuse(field, key) {
  field.setCustomValidity(say(key));
  field.reportValidity();
  field.addEventListener('input', () => field.setCustomValidity(''), { once: true });
}

/** The form is sent only after the backup code was typed and the key is stored. */
function offerNewKey(shownCode, secret) {
  const form = shownCode.closest('form');
  const typed = form.querySelector('[data-typed-code]');
  const button = form.querySelector('[type=submit]');
  const send = async () => {
    if (fromSheet(typed.value) !== secret) return refuse(typed, 'code-differs');
    const key = await keyOf(brand, secret);
    await store(brand, key.publicKey, secret);
    sessionStorage.setItem(DRAFT, secret);
    form.elements.publicKey.value = key.publicKey;
    form.elements.proof.value = await key.sign(`jitrace/v1/possession\n${brand}`);
    form.requestSubmit(button);
  };
  button.addEventListener('click', event => {
    event.preventDefault();
    send().catch(fail);
  });
  shownCode.textContent = toSheet(secret).replace(/...(?=.)/g, '$& ');
}

function handleInBrowser(form, work) {
  form.addEventListener('submit', event => {
    event.preventDefault();
    work(form.closest('dialog')).then(show).catch(fail);
  });
}

handleInBrowser(byId('restoring'), async dialog => {
  const typed = byId('restore-typed');
  const secret = fromSheet(typed.value);
  if (!secret) return refuse(typed, 'code-mistyped');
  if ((await keyOf(brand, secret)).publicKey !== keyInForce()) return refuse(typed, 'code-of-other');
  await store(brand, keyInForce(), secret);
  typed.value = '';
  dialog.close();
});
handleInBrowser(byId('forgetting'), dialog => forget(brand).then(() => dialog.close()));

// A form that comes back refused keeps the code that the person has written down.
const draft = (document.querySelector('dialog[open]') && sessionStorage.getItem(DRAFT)) || newSecret();
sessionStorage.removeItem(DRAFT);
all('[data-backup-code]').forEach(shownCode => offerNewKey(shownCode, draft));
document.addEventListener('renewed', () => show().catch(fail));
show().catch(fail);
