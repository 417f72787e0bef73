/* A person of the brand scans a seller's shelf. The visit stays on the phone until the server has it as a case. */
import {
  answer,
  aside,
  button,
  card,
  chip,
  codeField,
  field,
  filePicker,
  form,
  h,
  language,
  link,
  Refusal,
  say,
  text,
  worded,
} from '../ui.js';
import { placeForm } from '../place.js';
import { scanner } from '../scanner.js';
import { ask, expecting, unreachable } from '../server.js';
import { change, read, write } from '../store.js';
import { signedIn } from '../outbox.js';
import { refuseSecrets } from './home.js';

const SESSION = { credentials: 'same-origin' };
const CODES_MAX = 200;
const PHOTO_PIXELS_MAX = 2048;

const lookUp = (code, { region, city }) => ask('visits/scans?lang=' + language, { code, region, city }, SESSION).catch(unreachable);

const row = ({ code, found }) =>
  h(
    'li.job',
    { 'data-sign': found?.sign },
    found ? chip(found.suspect ? 'red' : 'blue', found.label) : chip('grey', say('visit.waiting')),
    h('b', found?.product || code),
    found?.shipment && h('p', found.shipment),
  );

/** A phone's photos can be larger than a case takes. */
async function smaller(file) {
  const photo = await createImageBitmap(file).catch(() => Promise.reject(new Refusal('NOT_A_PHOTO')));
  const scale = Math.min(1, PHOTO_PIXELS_MAX / Math.max(photo.width, photo.height));
  const canvas = h('canvas', { width: Math.ceil(photo.width * scale), height: Math.ceil(photo.height * scale) });
  canvas.getContext('2d').drawImage(photo, 0, 0, canvas.width, canvas.height);
  return new Promise(done => canvas.toBlob(done, 'image/jpeg', 0.9));
}

function saved(screen, key, { alert, photos = 0 }, worker) {
  async function addPhoto(file) {
    await ask(`alerts/${alert}/photos`, await smaller(file), { ...SESSION, headers: { 'Content-Type': 'image/jpeg' } });
    await write(key, { alert, photos: photos + 1 });
    await screen.again();
  }
  screen.show(
    answer('blue', say('visit.saved', alert), text('visit.photos', photos)),
    filePicker('visit.photo', 'image/*', addPhoto),
    worker.onlyVisits
      ? link('visit.dealers', '/console/dealers.xhtml', '.plain')
      : link('visit.case', '/console/case.xhtml?id=' + alert, '.plain'),
    button('visit.next', () => write(key, null).then(screen.again)),
  );
}

async function scanning(screen, key, { id, place, shelf }) {
  const list = h('ul.card.rows', { 'aria-live': 'polite', hidden: true });
  const typed = codeField('code');
  async function keep(scan) {
    await change(key, null, now => (now?.id === id ? { ...now, shelf: [scan, ...now.shelf.filter(one => one.code !== scan.code)] } : now));
    const all = (await read(key))?.shelf ?? [];
    list.replaceChildren(...all.map(row));
    list.hidden = !all.length;
  }
  async function add(code) {
    typed.control.value = '';
    refuseSecrets(code);
    if ((await read(key)).shelf.length >= CODES_MAX) throw new Refusal('VISIT');
    await keep({ code });
    await keep({ code, found: await lookUp(code, place) });
  }
  async function save(data) {
    const codes = (await read(key)).shelf.map(one => one.code).sort();
    const { region, city } = place;
    const body = { seller: data.get('seller'), words: data.get('seen'), bought: data.get('visit') === 'bought', codes, region, city };
    // sent again after a lost answer, the same visit opens no second case
    const hash = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(JSON.stringify(body)));
    await write(key, await ask('visits', body, { ...SESSION, headers: { 'Idempotency-Key': `${id}-${new Uint32Array(hash)[0]}` } }));
    await screen.again();
  }
  screen.show(
    card(
      'visit.scan',
      scanner(add),
      form('work.add', data => add(data.get('code').trim()), typed, '.plain'),
    ),
    list,
    card(
      '',
      form('visit.save', save, [
        field('seller', { maxlength: 120 }),
        worded('visit', ['looked', 'bought']),
        field('seen', { required: false, maxlength: 2000 }, 'textarea'),
        h('p.soft.small', place.name),
      ]),
    ),
    button('visit.discard', () => write(key, null).then(screen.again), '.plain'),
  );
  for (const { code, found } of shelf.reverse()) await keep({ code, found: found ?? (await lookUp(code, place)) });
}

export async function visit(screen) {
  const worker = await signedIn()
    .catch(unreachable)
    .then(known => known ?? read('worker'), expecting('NOT_SIGNED_IN'));
  if (!worker?.visits) {
    const signIn = h('a.btn', { href: '/console/signin.xhtml', target: '_blank' }, say('work.sign-in'));
    return screen.show(card('', aside('visit.who'), signIn, button('work.signed-in', screen.again, '.plain')));
  }
  const key = 'visit ' + worker.account;
  const draft = await read(key);
  if (draft) return (draft.alert ? saved : scanning)(screen, key, draft, worker);
  screen.show(card('visit.where', await placeForm(place => write(key, { id: crypto.randomUUID(), place, shelf: [] }).then(screen.again))));
}
