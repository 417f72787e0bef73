/* One item with its certificate, the report of a loss, and the veto against a new key. */
import { careCards } from '../care.js';
import { keeper, unlock } from '../keeper.js';
import { amend, flag, isMine, kept, list, look, owning, picture, product, purchaseErasure, signed, warnings } from '../owned.js';
import { expecting, unreachable } from '../server.js';
import { awaited, chips, isTakerReady } from '../standing.js';
import { read } from '../store.js';
import { answer, aside, button, card, day, fold, h, language, link, minute, pause, save, say, text } from '../ui.js';
import { disputeNote } from './dispute.js';
import { backingNote } from './dispute-form.js';

const PUBLISHED_MILLIS = 1500;

async function download(view, form) {
  const secret = await unlock(),
    ask = () => signed(view.code, 'certificates', 'certificate', form, secret);
  // the log is published once a second, and the paper needs its proof
  const file = (await ask().catch(expecting('ACT_WAITING'))) || (await pause(PUBLISHED_MILLIS).then(ask));
  save(`certificate-${view.owner.certificate}.${form}`, file);
}

function certificate(one) {
  const { view } = one,
    fact = (key, value) => h('div', h('dt', say(key)), h('dd', value));
  return h(
    'article.cert',
    h(
      'div.top',
      picture(view),
      h('div', h('p.small', say('certificate')), h('h2.code', { 'data-testid': 'certificate' }, view.owner.certificate)),
    ),
    h(
      'div',
      h(
        'dl.facts',
        fact('item', `${view.product}, ${view.brand}`),
        fact('field.code', view.code),
        fact('held', day(view.owner.since)),
        fact('now', chips(one)),
      ),
      view.state === 'SOLD' && h('p', view.headline),
      backingNote(view),
      aside('as-of', minute(view.now)),
    ),
  );
}

async function notMine(screen, view, one) {
  const tryKey = async () => {
    const secret = await unlock();
    await owning(view.code, secret);
    await list(secret, view);
    await screen.again();
  };
  // also of an item that was removed from the list
  const handedOn = view.handedOnBy?.includes((await read('items', {}))[view.code]?.keys.slice(-1)[0]);
  const pending = one?.view && awaited(one);
  screen.show(
    warnings(view),
    card(handedOn ? 'item.handed-on' : 'item.not-mine', product(view)),
    pending && link(pending.key, pending.route),
    view.waiting && button('again', screen.again),
    !view.notClaimable && !view.waiting && link('claim', '#claim/' + view.code),
    view.owner &&
      !handedOn && [
        (await keeper()) ? !one && button('item.try', tryKey) : link('restore', '#restore/' + view.code),
        link('item.bought-new', '#dispute/' + view.code, '.plain'),
        link('recover', '#recover/' + view.code, '.plain'),
      ],
    await careCards(view),
    one && (await keeper()) && purchaseErasure(screen, view.code),
    one &&
      button('remove', () => amend(view.code, { removed: true, view: undefined, links: [] }).then(() => screen.go('#items')), '.plain'),
  );
}

export async function item(screen, code) {
  const view = (await look(code).catch(unreachable)) || (await kept(code))?.view || (await look(code)),
    one = await kept(code);
  if (!isMine(one)) return one?.recovering ? location.replace('#recover/' + code) : notMine(screen, view, one);
  const word = act => () => flag(code, act).then(screen.again);
  const erase = async () => {
    const secret = await unlock();
    await signed(code, 'erasures', 'erase', '', secret);
    await signed(code, 'subscriptions/endings', 'unsubscribe', 'mail', secret);
    await amend(code, { links: [] });
    screen.show(answer('green', say('erase.done')), link('items', '#items'));
  };
  const renounce = async () => {
    const secret = await unlock();
    // afterwards this key could no longer erase what its owner typed
    await signed(code, 'erasures', 'erase', '', secret);
    await flag(code, 'renounce', secret);
    screen.show(answer('green', say('renounce.done')), link('items', '#items'));
  };
  screen.show(
    view.owner.recovery &&
      answer('red', say('veto.ask', view.brand), text('veto.text', day(view.owner.recovery.from)), button('veto', word('veto'))),
    disputeNote(view),
    view.state === 'RECALLED' && h('h2', say('item.recalled')),
    warnings(view),
    isTakerReady(one) && answer('amber', say('state.ready'), link('next', '#give/' + code)),
    certificate(one),
    link('messages.choose', '#messages/' + code, '.plain'),
    view.owner.stolen
      ? button('found', word('found'))
      : [
          link('share', '#share/' + code),
          h('div.two', link('give', '#give/' + code, '.plain'), link('stolen', '#stolen/' + code, '.plain')),
        ],
    await careCards(view),
    card(
      'certificate.take',
      ['pdf', 'json', 'jwt'].map(form => button('certificate.' + form, () => download(view, form), '.plain')),
    ),
    view.returnable && !view.owner.stolen && fold('renounce', text('renounce.text'), button('renounce.go', renounce, '.plain')),
    fold(
      'more',
      link('item.page', `/c/${code}?lang=${language}`, '.plain'),
      link('report', `/report/c/${code}?lang=${language}`, '.plain'),
      aside('erase.text'),
      button('erase', erase, '.plain'),
    ),
  );
}

export async function stolen(screen, code) {
  screen.show(
    card(
      '',
      product(await look(code)),
      text('stolen.reads'),
      h('p.quote', say('stolen.sentence')),
      text('stolen.text'),
      button('stolen.go', () => flag(code, 'stolen').then(() => screen.go('#item/' + code)), '.stop'),
    ),
  );
}

/** For the button on the item's page, which cannot sign. */
export async function veto(screen, code) {
  if (!(await look(code)).owner?.recovery) return location.replace('#item/' + code);
  await flag(code, 'veto');
  screen.show(answer('green', say('veto.done')), link('yours.see', '#item/' + code));
}
