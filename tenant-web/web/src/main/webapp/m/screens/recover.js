/* An item whose key is lost: the brand announces a new one, and after 14 days it counts. */
import {unlock} from '../keeper.js';
import {itemKey, moment} from '../keys.js';
import {amend, confirmed, isMine, kept, list, look, product} from '../owned.js';
import {about, expecting} from '../server.js';
import {answer, button, card, codeField, day, field, form, h, Refusal, say, text} from '../ui.js';
import {waiting, yours} from './claim.js';
import {hiddenOrRefuse} from './hidden-code.js';
import {earlierKeyOffer, withOwnSecret} from './first-key.js';
import {sheetOffer} from './sheet.js';

async function ask(screen, view, data) {
  const inner = hiddenOrRefuse(data.get('inner'));
  await about(view.code, 'claims/checks', {inner});
  await withOwnSecret(screen, async secret => {
    await about(view.code, 'recoveries', {inner, k: (await list(secret, view)).k, words: data.get('words')});
    screen.again();
  });
}

async function finish(screen, view) {
  const {k, sign} = await itemKey(await unlock(), view);
  const accepted = await about(view.code, 'recoveries/completions', {k, sig: await sign('owner', {act: 'recover', ...moment(view), k})});
  waiting(screen);
  await confirmed(view.code, accepted);
  screen.again();
}

export async function recover(screen, code) {
  const view = await look(code), one = await kept(code), k = one?.keys[one.keys.length - 1];
  if (!view.owner) throw new Refusal('NO_OWNER');
  const {stage} = k && await about(code, 'recoveries/readings', {k}).catch(expecting('NOTHING_TO_DO')) || {};
  const recovering = ['ASKED', 'ANNOUNCED', 'DUE'].includes(stage);
  await amend(code, {recovering});
  if (isMine(one) || stage === 'DONE') return yours(screen, await look(code));
  screen.show(stage && answer(recovering ? 'blue' : 'amber', say('recover.' + stage, view.brand),
    stage === 'ANNOUNCED' && view.owner.recovery && text('recover.from', day(view.owner.recovery.from)),
    stage === 'DUE' && button('recover.finish', () => finish(screen, view)),
    stage === 'ASKED' && button('recover.cancel', () => about(code, 'recoveries/cancellations', {k}).then(screen.again), '.plain')),
  recovering && await sheetOffer(screen),
  card('', product(view), h('ol.num', [1, 2, 3].map(step => h('li', say('recover.step.' + step, view.brand)))),
    !recovering && form('recover.go', data => ask(screen, view, data), [codeField('inner'), field('words', {maxlength: 1000, rows: 4}, 'textarea')])),
  !recovering && await earlierKeyOffer(screen));
}
