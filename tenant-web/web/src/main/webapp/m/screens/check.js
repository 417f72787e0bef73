/* Whether a certificate still holds: by its file, of which only the hash is sent, or by the QR code on its paper. */
import {hex, sha} from '/static/verifier.js';
import {look, product, warnings} from '../owned.js';
import {ask, expecting} from '../server.js';
import {answer, card, filePicker, language, say, text} from '../ui.js';
import {backingNote} from './dispute-form.js';

const FILE_BYTES_MAX = 20 << 20;

function outcome(view, holds) {
  if (!view) return answer('red', say('check.unknown'), text('check.unknown.text'));
  return [warnings(view), holds ? answer(view.state === 'SOLD' && !view.notes.length ? 'green' : 'grey', say('check.holds', view.owner.certificate), backingNote(view), text('check.copy'))
    : answer('amber', say('check.ended')), card('', product(view))];
}

export async function check(screen, code, number) {
  const picker = card('', text('check.text'), filePicker('check.choose', '', async file => {
    const sha256 = hex(await sha(new Uint8Array(await file.slice(0, FILE_BYTES_MAX).arrayBuffer())));
    const known = await ask('certificates/checks?lang=' + language, {sha256}).catch(expecting('NOT_FOUND'));
    screen.show(outcome(known, known?.holds), picker);
  }));
  const view = code && number && await look(code);
  screen.show(view && outcome(view, view.owner?.certificate === number), picker);
}
