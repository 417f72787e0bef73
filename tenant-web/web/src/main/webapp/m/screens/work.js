/* Receive, ship, sell, take back and record the steps of industry packs by scans. A scan is "recorded" only after its receipt. */
import { changeScans, codeOf, scans, send, signedIn } from '../outbox.js';
import { packFields, packFiles, packValues } from '../pack-fields.js';
import { placeForm } from '../place.js';
import { receiverChoice } from '../receivers.js';
import { prepare, scanner } from '../scanner.js';
import { ask, expecting } from '../server.js';
import { read, write } from '../store.js';
import {
  aside,
  button,
  card,
  chip,
  codeField,
  explain,
  flat,
  form,
  h,
  language,
  link,
  minute,
  pause,
  Refusal,
  say,
  square,
  text,
} from '../ui.js';
import { refuseSecrets } from './home.js';

const STEP_OF_ACT = { receipts: 'receive', shipments: 'ship', sales: 'sell', returns: 'return' };
const ACTS = Object.keys(STEP_OF_ACT);
/** A brand records these for partners that record nothing. */
const STEP_OF_PARTNER_ACT = { 'partner-returns': 'receive', 'partner-transfers': 'ship' };
const PARTNER_ACTS = Object.keys(STEP_OF_PARTNER_ACT);
const hasAddressee = act => ['shipments', 'partner-transfers'].includes(act);
const SEND_MILLIS = 1500;
const RENEW_MILLIS = 60000;
/** The server gives a receipt code for so long after the sale. */
const HANDING_MILLIS = 30 * 60000;
const RECALLS_OLD_MILLIS = 24 * 3600000;
const COLOURS = { scanned: 'grey', kept: 'amber', sent: 'blue', recorded: 'green', refused: 'red', stopped: 'red', registered: 'blue' };
/** Owners never need it, so it is no part of the app's first load. */
const recalls = () => import('../recalls.js');
let hindrance, refresh, recallTrouble, recallsUntil;
/** Never, until a worker is known and while a renewal runs. */
let renewAt = Infinity;

/** Runs as long as the app is open, on any screen. */
export async function keepSending() {
  for (; ; await pause(SEND_MILLIS)) {
    hindrance = await send().catch(trouble => trouble);
    if (renewAt <= performance.now() && location.hash.startsWith('#work')) renewRecalls();
    await refresh?.();
  }
}

async function renewRecalls() {
  renewAt = Infinity;
  const { knownUntil, renew } = await recalls();
  recallsUntil ??= await knownUntil();
  recallTrouble = await renew().catch(trouble => trouble);
  renewAt = performance.now() + (recallTrouble?.code === 'OFFLINE' ? 0 : RENEW_MILLIS);
  recallsUntil = await knownUntil();
  await refresh?.();
}

function recallsNote() {
  const current = Date.now() - recallsUntil < RECALLS_OLD_MILLIS;
  const key = current ? 'work.recalls' : recallsUntil ? 'work.recalls-old' : 'work.recalls-none';
  return recallsUntil !== undefined && h(current ? 'p.soft.small' : 'p.quote', { 'data-testid': key }, say(key, minute(recallsUntil)));
}

/** Throws for a recalled item. True when the lists on this phone cannot tell. */
async function refuseRecalled(scanned) {
  const found = await (await recalls()).lookUp(scanned);
  if (found === 'recalled') throw new Refusal('RECALLED_AT_TILL', { value: await codeOf(scanned) });
  return found === 'unchecked';
}

const signIn = () => h('a.btn', { href: '/console/signin.xhtml', target: '_blank', 'data-testid': 'sign-in' }, say('work.sign-in'));

const isRecent = scan => scan.recordedAt > Date.now() - HANDING_MILLIS;

function askForHiddenCode(screen, scan) {
  const fields = form('work.hand', data => handToBuyer(screen, scan, data.get('inner')), codeField('inner'));
  screen.show(card('work.hand', text('refused.HIDDEN_CODE_NEEDED'), fields), button('work.hand.done', screen.again, '.plain'));
}

async function handToBuyer(screen, scan, inner) {
  const code = await codeOf(scan.code);
  const receipt = await ask('receipt-codes', { code: scan.code, inner }, { credentials: 'same-origin' }).catch(
    expecting('HIDDEN_CODE_NEEDED'),
  );
  if (!receipt) return askForHiddenCode(screen, scan);
  const { url, expires } = receipt;
  screen.show(
    card('work.hand', text('work.hand.how'), await square(url), h('p.code', code), aside('work.hand.until', minute(expires))),
    button('work.hand.done', screen.again),
  );
}

function row(screen, scan, all) {
  const returned = all.some(one => one.act === 'returns' && one.state === 'recorded' && one.code === scan.code && one.at > scan.at);
  return h(
    'li.job',
    { 'data-state': scan.state },
    chip(COLOURS[scan.state], say('work.' + scan.state)),
    h('b', `${scan.label ?? say('work.' + scan.act)} · ${scan.code.split('?')[0].split('/').pop()}`),
    h('small', say('work.at', minute(scan.at))),
    scan.registeredAt
      ? text(`work.${scan.state}.owner`, minute(scan.registeredAt))
      : scan.detail && h('p', { lang: scan.language?.startsWith('zh') ? 'zh-CN' : 'en' }, scan.detail),
    scan.untimed && aside('work.untimed'),
    scan.unchecked && ['scanned', 'kept'].includes(scan.state) && aside('work.unchecked'),
    scan.act === 'sales' && isRecent(scan) && !returned && button('work.hand', () => handToBuyer(screen, scan), '.plain'),
    ['scanned', 'refused', 'stopped', 'registered'].includes(scan.state) &&
      button('remove', () => changeScans(now => now.filter(one => one.id !== scan.id)).then(refresh), '.plain'),
  );
}

/** A list that follows the outbox. */
async function listed(screen, wanted) {
  const [box, note] = [h('div.list', { 'aria-live': 'polite' }), h('div')];
  let shown;
  await (refresh = async () => {
    const some = (await scans()).filter(wanted);
    const trouble = hindrance ?? recallTrouble;
    const stamp = JSON.stringify([some, some.map(isRecent), trouble?.message]);
    note.replaceChildren(...flat([recallsNote()]));
    if (stamp === shown) return;
    shown = stamp;
    box.replaceChildren(
      ...flat([
        trouble && h('p.quote', trouble.code === 'OFFLINE' ? say('work.offline') : explain(trouble)),
        trouble?.status === 401 && signIn(),
        some.length &&
          h(
            'ul.card.rows',
            some.reverse().map(scan => row(screen, scan, some)),
          ),
      ]),
    );
  })();
  return [box, note];
}

async function scanning(screen, act, { account, receivers, steps }, { region, city, name }) {
  const step = steps?.find(one => one.step === (STEP_OF_ACT[act] ?? STEP_OF_PARTNER_ACT[act] ?? act)),
    label = step?.label;
  if (hasAddressee(act) && !receivers.length) throw new Refusal('NO_RECEIVER');
  const open = scan => scan.account === account && scan.act === act && scan.state === 'scanned',
    typed = codeField('code');
  async function add(code) {
    typed.control.value = '';
    refuseSecrets(code);
    const unchecked = act === 'sales' && (await refuseRecalled(code));
    const scan = { id: crypto.randomUUID(), account, act, label, code, language, unchecked, at: Date.now(), state: 'scanned' };
    await changeScans(all => (all.some(one => open(one) && one.code === code) ? all : [...all, scan]));
    await refresh();
  }
  async function record(data) {
    if (act === 'sales') for (const scan of (await scans()).filter(open)) await refuseRecalled(scan.code);
    const body = scan => ({
      codes: [scan.code],
      ...(act === 'partner-transfers' ? {} : { region, city }),
      to: data.get('to') ?? undefined,
      at: act === 'sales' ? scan.at : undefined,
      step: label && act,
      attributes: packValues(step, data),
    });
    const files = await packFiles(step, data);
    await changeScans(all => all.map(scan => (open(scan) ? { ...scan, state: 'kept', body: body(scan), files } : scan)));
    screen.go('#work');
  }
  screen.show(
    card(
      '',
      h('h2', label ?? say('work.' + act)),
      scanner(add),
      form('work.add', data => add(data.get('code').trim()), typed, '.plain'),
    ),
    await listed(screen, open),
    form('work.record', record, [
      hasAddressee(act) && receiverChoice(receivers),
      packFields(step),
      act !== 'partner-transfers' && aside('work.place', name),
    ]),
  );
}

export async function work(screen, act) {
  const worker = (await signedIn().catch(expecting('OFFLINE', 'UNAVAILABLE', 'NOT_SIGNED_IN'))) || (await read('worker')),
    place = await read('workplace');
  if (!worker) return screen.show(card('', text('work.who'), signIn(), button('work.signed-in', screen.again, '.plain')));
  if (worker.onlyVisits) return screen.go('#visit');
  renewRecalls();
  const further = [worker.visits && link('visit', '#visit', '.plain'), link('drive', '#drive', '.plain')];
  if (!place || act === 'place')
    return screen.show(card('work.where', await placeForm(chosen => write('workplace', chosen).then(() => screen.go('#work')))), further);
  const ofPacks = (worker.steps ?? []).filter(step => step.label);
  const acts = worker.forPartners && worker.receivers.length ? [...ACTS, ...PARTNER_ACTS] : ACTS;
  if (acts.includes(act) || ofPacks.some(({ step }) => step === act)) return scanning(screen, act, worker, place);
  const others = (await scans()).filter(
    scan => scan.account !== worker.account && !['recorded', 'stopped', 'registered'].includes(scan.state),
  ).length;
  screen.show(
    h('p', `${worker.name} · ${worker.organisation}`),
    acts.map(one => link('work.' + one, '#work/' + one, '.plain')),
    ofPacks.map(({ step, label }) => h('a.btn.plain', { href: '#work/' + step, 'data-testid': 'work.' + step }, label)),
    further,
    await listed(screen, scan => scan.account === worker.account),
    others && aside('work.others', others),
    h('a.text', { href: '#work/place' }, say('work.place', place.name)),
  );
  await prepare();
}
