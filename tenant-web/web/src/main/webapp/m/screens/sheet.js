/* The recovery sheet. It counts as saved when a part was typed back, because a browser does not say whether it saved or printed. */
import { tidy } from '/static/verifier.js';
import { isInApp, storageLasts } from '../browser.js';
import { addPasskey, amendKeeper, canBeRestored, hasPasskeys, keeper, unlock } from '../keeper.js';
import { random, toSheet } from '../keys.js';
import { answer, button, card, codeField, form, h, Refusal, save, say, square, text } from '../ui.js';

const WHOLE_GROUPS = 5;
const groupsOf = secret => toSheet(secret).match(/.{1,5}/g);

function askBack(screen, secret, next, why) {
  const asked = random(1)[0] % WHOLE_GROUPS;
  async function compare(data) {
    if (tidy(data.get('group').normalize('NFKC').trim()) !== groupsOf(secret)[asked]) throw new Refusal('SHEET_GROUP');
    // another tab may have replaced a secret that was still unused
    if (![secret, undefined].includes((await keeper()).secret)) throw new Refusal('OTHER_KEY');
    await amendKeeper({ sheet: true, sheetDue: false });
    await next();
  }
  screen.show(
    card('', h('h2', { 'data-testid': 'asked-group' }, say('sheet.ask', asked + 1)), form('sheet.check', compare, codeField('group'))),
    button('sheet.again', () => sheet(screen, secret, next, why), '.plain'),
  );
}

/** @param why the key of a text that says why the sheet is needed now */
export async function sheet(screen, secret, next, why) {
  const groups = groupsOf(secret);
  const how = say('sheet.how', location.origin + '/m/');
  const lines = [say('sheet'), say('sheet.warning'), groups.join(' '), how];
  const file = () => save('jitrace-recovery-sheet.txt', new Blob(['\ufeff', lines.join('\n\n')], { type: 'text/plain' }));
  screen.show(
    h('div.noprint', answer('amber', say(isInApp ? 'sheet.write' : 'sheet.unfinished'), why && text(why))),
    card(
      'sheet',
      h('p', h('b', say('sheet.warning'))),
      h(
        'ol.key.code',
        { 'data-testid': 'sheet' },
        groups.map(group => h('li', group)),
      ),
      !isInApp && h('div.two', button('print', print, '.plain'), button('sheet.save', file, '.plain')),
      button('sheet.done', () => askBack(screen, secret, next, why)),
      await square(toSheet(secret)),
      h('p', how),
    ),
  );
}

/** Offers the sheet and a passkey while the secret is on this phone alone. */
export async function sheetOffer(screen) {
  const kept = await keeper();
  if (!kept || canBeRestored(kept)) return null;
  return card(
    '',
    text((await storageLasts()) ? 'key.only-here' : 'key.forgettable'),
    button('sheet.make', async () => sheet(screen, await unlock(), screen.again), '.plain'),
    (await hasPasskeys()) && button('key.add-passkey', () => addPasskey().then(screen.again), '.plain'),
  );
}

/** Asks for the sheet first if the secret is on this phone alone: a hand-over cannot be finished with a forgotten key. */
export async function beforeHandOver(screen, next) {
  return canBeRestored(await keeper()) ? next() : sheet(screen, await unlock(), next, 'sheet.hand-over');
}
