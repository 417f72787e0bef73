/* The next owner's side of an invitation. */
import {careCards} from '../care.js';
import {acceptance} from '../keys.js';
import {allItems, amend, isMine, list, product, warnings} from '../owned.js';
import {about} from '../server.js';
import {answer, aside, button, card, h, language, link, minute, Refusal, say, text} from '../ui.js';
import {waiting, yours} from './claim.js';
import {earlierKeyOffer, withOwnSecret} from './first-key.js';
import {isByPost, ITEMS_MAX, offers, sameNumber, watch} from './give.js';
import {beforeHandOver} from './sheet.js';

const compared = ({view}) => card('', product(view), text('take.compare'), h('p.code', view.code), view.signs?.length && h('ol.num', view.signs.map(sign => h('li', sign))),
  link('item.page', `/c/${view.code}?lang=${language}`, '.plain'));

export async function take(screen, seed, ...codes) {
  if (!/^[0-9a-f]{32}$/.test(seed) || !codes.length || codes.length > ITEMS_MAX) throw new Refusal('OFFER_ENDED');
  const every = await offers(seed, codes), items = await allItems(), here = one => items.find(item => item.code === one.view.code);
  const all = every.filter(one => !isMine(here(one), one.view));
  if (!all.length) return every.some(one => one.open) ? Promise.reject(new Refusal('OWN_INVITATION')) : yours(screen, every[0].view);
  if (all.some(one => !one.open)) throw new Refusal('OFFER_ENDED');
  if (all.some(one => one.open.taker && !here(one)?.keys.includes(one.open.taker))) throw new Refusal('OFFER_TAKEN');
  const {present, notAfter} = all[0].open, warned = all.map(one => warnings(one.view));
  const byPost = isByPost(all[0]) || here(all[0])?.taking?.byPost && here(all[0]).taking.notAfter === notAfter;
  const advice = all.some(({view}) => view.state === 'RECALLED' || view.dispute) ? 'take.warned' : byPost ? 'take.by-post' : 'take.stay';
  if (all.every(one => present ? one.view.waiting : one.open.taker)) {
    if (present) waiting(screen);
    else screen.show(warned, h('section.card.centre', await sameNumber(seed, all), all.map(one => product(one.view))), text(advice));
    return watch(screen, seed, all);
  }
  async function accept(secret) {
    for (const {view, key, open} of all) {
      await about(view.code, 'offers/acceptances', await acceptance(view, key, open.notAfter, await list(secret, view)));
      if (!present) await amend(view.code, {taking: {route: ['#take', seed, ...codes].join('/'), notAfter, byPost, sequence: view.sequence}});
    }
    screen.again();
  }
  // by post, the key must last for days before it owns anything
  const ready = () => withOwnSecret(screen, secret => byPost ? beforeHandOver(screen, () => accept(secret)) : accept(secret));
  screen.show(warned, answer('blue', say('take.head'), text('until', minute(notAfter)), button('take.ready', ready)),
    await Promise.all(all.map(async one => [compared(one), await careCards(one.view)])), aside('take.nothing'), await earlierKeyOffer(screen));
}
