// The gate's page where scripts run: one answer per scan without loading a page, the camera where the browser can read codes itself, and up
// to a minute without a network from a signed snapshot (docs/spec/documents.md). Nothing is called recorded before the server has answered.
// PrimeFaces spoils scripts of the type module, so this is none and fetches its module itself.
(async () => {
'use strict';
if (!crypto.subtle) await import('/static/digest.js');
const [{ sha, hex, unhex, verifies }, { catchScans, offerCamera }, { codeIn }] =
  await Promise.all(['verifier', 'gate-scanners', 'label-text'].map(name => import(`/static/${name}.js`)));

const ANSWER_MILLIS_MAX = 3000;
const SNAPSHOT_LOAD_MILLIS_MAX = 15000;
const HASH_DIGITS = 16;
const SNAPSHOT_MILLIS = 60000;
const SNAPSHOT_EVERY_MILLIS = 20000;
const TRY_AGAIN_MILLIS = 2000;
const SCANS_AT_ONCE = 100;
const ROWS = 30;
const NUMBER = /^-?\d{1,15}(\.\d{1,15})?$/;
const SIGNS = { ACCEPT: '✓', QUARANTINE: '!', REJECT: '✗', MEASURE: '?', SAMPLED: '?' };

const main = document.querySelector('[data-gate]');
const gate = main && main.dataset.gate;
const form = document.getElementById('f');
if (gate && form) start();

function start() {
  const words = JSON.parse(main.dataset.words);
  const input = document.getElementById('f:code');
  const answer = document.getElementById('answer');
  const net = document.getElementById('net');
  const bytes = text => new TextEncoder().encode(text);
  let snapshot = null;
  let online = true;
  let working = Promise.resolve();

  // --- what waits to be sent, kept by the browser until the server has answered
  const opened = new Promise((ok, failed) => {
    const asked = indexedDB.open('gate', 1);
    asked.onupgradeneeded = () => asked.result.createObjectStore('scans', { keyPath: 'id' });
    asked.onsuccess = () => ok(asked.result);
    asked.onerror = () => failed(asked.error);
  });
  const store = async (mode, work) => {
    const transaction = (await opened).transaction('scans', mode);
    const asked = work(transaction.objectStore('scans'));
    return new Promise((ok, failed) => {
      transaction.oncomplete = () => ok(asked.result);
      transaction.onerror = () => failed(transaction.error);
    });
  };
  const kept = async () => (await store('readonly', all => all.getAll()))
    .filter(scan => scan.gate === gate).sort((a, b) => a.at - b.at || a.order - b.order);

  // --- the server
  class Unreachable extends Error {}
  const ask = async (path, body, millisMax = ANSWER_MILLIS_MAX) => {
    const stop = new AbortController();
    const late = setTimeout(() => stop.abort(), millisMax);
    let got;
    try {
      got = await fetch(path, {
        credentials: 'same-origin',
        signal: stop.signal,
        ...(body && { method: 'POST', headers: { 'Content-Type': 'application/json', 'X-JiTrace': '1' }, body: JSON.stringify(body) }),
      });
      if (got.status >= 500 || got.status === 429) throw new Unreachable(String(got.status));
      if (got.status === 401 || got.status === 403) throw new Error(words['live.signed-out']);
      if (!got.ok) throw new Error(`${words['live.failed']} (${got.status})`);
      return await got.json();
    } catch (trouble) {
      throw got && got.status < 500 && got.status !== 429 && !(trouble instanceof TypeError) ? trouble : new Unreachable(trouble.message);
    } finally {
      clearTimeout(late);
    }
  };
  const reached = now => {
    online = now;
    tellNet();
  };

  // --- the snapshot
  // what the server answered since the snapshot was asked for, by code: it is newer than the snapshot
  const answered = new Map();
  let refreshing = false;
  const refresh = async () => {
    if (refreshing) return;
    refreshing = true;
    const start = performance.now();
    try {
      const taken = await ask(`/api/v1/gates/${gate}/snapshot?v=2`, null, SNAPSHOT_LOAD_MILLIS_MAX);
      const signed = bytes(`jitrace/v1/gate-snapshot\n${taken.content}`);
      if (taken.key !== main.dataset.key
        || !await verifies(unhex(taken.key), unhex(taken.signature), signed, () => import('/static/noble-ed25519.js'))) throw new Error('signature');
      const content = JSON.parse(taken.content);
      if (content.gate !== gate) throw new Error('gate');
      const parts = new Map();
      for (const group of content.groups) {
        for (let at = 0; at < group.codes.length; at += HASH_DIGITS) parts.set(group.codes.slice(at, at + HASH_DIGITS), group);
      }
      snapshot = { salt: content.salt, parts, since: performance.now() };
      answered.forEach((one, code) => one.at < start && answered.delete(code));
      performance.clearMeasures('snapshot');
      performance.measure('snapshot', { start, detail: parts.size });
      reached(true);
    } catch (trouble) {
      if (trouble instanceof Unreachable) reached(false);
    } finally {
      refreshing = false;
    }
  };
  const age = () => snapshot ? performance.now() - snapshot.since : Infinity;

  /** The code in what a scanner sends, or the SSCC of a unit's label. */
  const named = seen => seen.trim().match(/^(?:https?:\/\/[^/]+\/00\/|\]\w\d\x1d?00|\(00\)|00)(\d{18})(?:\W|$)/)?.[1] ?? codeIn(seen);

  /** What the gate may do by itself: let in what the snapshot lets in, once; everything else is put aside. */
  const byItself = async scan => {
    if (!scan.code.trim()) return { decision: 'REJECT', reasons: ['NO_CODE'] };
    if (age() > SNAPSHOT_MILLIS) return { decision: 'QUARANTINE', say: words['live.no-snapshot'] };
    const code = named(scan.code);
    if (answered.get(code)?.accepted) return { decision: 'REJECT', reasons: ['ALREADY_RECEIVED'] };
    if (answered.has(code) || scan.measured) return { decision: 'QUARANTINE', reasons: ['ACCEPTED_OFFLINE'] };
    const hash = hex(await sha(bytes('jitrace/v1/gate-code\n'), bytes(snapshot.salt + code))).slice(0, HASH_DIGITS);
    const part = snapshot.parts.get(hash);
    if (!part) return { decision: 'QUARANTINE', say: words['live.unknown-offline'] };
    if ((await kept()).some(other => other.local?.decision === 'ACCEPT' && named(other.code) === code)) return { decision: 'REJECT', reasons: ['ALREADY_RECEIVED'] };
    return part.decision === 'ACCEPT'
      ? { decision: 'ACCEPT', say: words['live.let-in'] }
      : { decision: part.decision, reasons: part.reasons.split(' ') };
  };

  // --- what people see
  const element = (name, text, kind) => {
    const made = document.createElement(name);
    if (text) made.textContent = text;
    if (kind) made.className = kind;
    return made;
  };
  // of a link, people know the code that is printed beside it
  const printed = seen => seen.includes('://') && named(seen) || seen;
  const reason = code => words[`reason.${code}`] || code;
  const worded = (key, ...values) => words[key].replace(/\{(\d)}/g, (_, at) => values[at]);
  // the server writes 7F3KQ/11-19, and people count from 1
  const items = name => name.replace(/^(\w{5})\/(\d+)(?:-(\d+))?$/, (_, ref, first, last) =>
    worded(last ? 'items' : 'item', ref, ...[first, last].map(index => (Number(index) + 1).toLocaleString('en'))));
  const title = (scan, result) => [result.product, scan.code === result.item ? items(scan.code) : printed(scan.code)].filter(Boolean).join(' · ');
  const asDrawn = text => text.replace(/(^| )\{Shore([A-D])}$/, '$1Shore $2').replace(/(^| )Cel$/, '$1°C').replace(/(^| )um$/, '$1µm');
  const awaitsSample = result => result.reasons?.length === 1 && (result.reasons[0].code || result.reasons[0]) === 'SAMPLE_IN_UNIT';
  const heading = result => words[`decision.${awaitsSample(result) ? 'SAMPLE_DUE' : result.decision}`];
  const sentences = result => [...(result.say ? [result.say] : []), ...(result.unit ? ofUnit(result) : (result.reasons || []).map(one => reason(one.code || one))),
    ...(result.deviations || []).map(one => worded(`finding.${one.by}${one.found ? '' : '-missing'}`, one.name, asDrawn(one.found), asDrawn(one.expected))),
    ...(result.keyboard ? [words.keyboard] : []),
    ...(result.toMeasure ? [worded('live.to-measure', result.toMeasure)] : [])];
  const ofUnit = result => [words['unit-parts'].replace('{0}', result.parts),
    ...result.reasons.filter(one => !result.troubles.some(some => some.reasons.includes(one.code))).map(one => words[`unit.${one.code}`] || reason(one.code)),
    ...result.troubles.map(some => `${items(some.items)}: ${some.reasons.map(reason).join(' ')}`)];
  const show = (scan, result) => {
    answer.className = `answer ${result.decision}`;
    answer.dataset.decision = result.decision;
    answer.dataset.code = scan.code;
    answer.querySelector('.sign').textContent = SIGNS[result.decision];
    answer.querySelector('h2').textContent = heading(result);
    answer.querySelector('ul').replaceChildren(...sentences(result).map(text => element('li', text)));
    answer.querySelector('.code').textContent = title(scan, result);
    if (!awaitsSample(result)) count(result.decision, 1);
    sound(result.decision);
  };
  const count = (decision, more) => {
    const shown = document.getElementById(`count-${decision}`);
    if (shown) shown.textContent = String(Number(shown.textContent) + more);
  };
  const say = sentence => {
    answer.className = 'answer QUARANTINE';
    answer.dataset.decision = '';
    answer.querySelector('.sign').textContent = '!';
    answer.querySelector('h2').textContent = sentence;
    answer.querySelector('ul').replaceChildren();
  };
  function tellNet() {
    kept().then(waiting => {
      const seconds = Math.floor(age() / 1000);
      const old = age() > SNAPSHOT_MILLIS ? words['live.no-snapshot'] : words['live.age'].replace('{0}', seconds);
      const pending = waiting.length ? ` ${words['live.pending'].replace('{0}', waiting.length)}` : '';
      net.className = online ? 'net' : 'net off';
      const text = (online ? words['live.network'] : `${words['live.offline']} ${old}`) + pending;
      if (net.textContent !== text) net.textContent = text;
      document.getElementById('pending').replaceChildren(...waiting.reverse().filter(scan => scan.local).map(scan => row(scan, scan.local, '')));
    });
  }
  const row = (scan, result, standing) => {
    const line = element('li', '', result.decision);
    const word = element('b', `${SIGNS[result.decision]} ${heading(result)}`);
    line.append(word, ' ', element('span', title(scan, result), 'code'), ' ', element('span', sentences(result).join(' ')), ' ', element('i', standing));
    return line;
  };

  // --- the list, as the server has it
  const errands = document.getElementById('errands');
  const listErrands = all => {
    errands.hidden = !all.length;
    errands.querySelector('ol').replaceChildren(...all.map(one => {
      const line = element('li', '', 'QUARANTINE');
      line.append(element('b', words[`errand.${one.errand}`]), ` ${one.product} `, element('span', one.code, 'code'));
      return line;
    }));
  };
  let listed = false;
  let outdated = false;
  let later = 0;
  const listLater = () => {
    clearTimeout(later);
    later = setTimeout(list, TRY_AGAIN_MILLIS);
  };
  const list = async () => {
    outdated = listed;
    if (listed) return;
    listed = true;
    try {
      const scans = await ask(`/api/v1/gates/${gate}/scans?rows=${ROWS}`);
      document.getElementById('scans').replaceChildren(...scans.map(scan => {
        const standing = scan.decision === 'ACCEPT' || scan.standing === 'REFUSED' ? words[`standing.${scan.standing}`] : '';
        const line = row(scan, scan.goodSample ? { decision: 'SAMPLED', product: scan.product } : scan, standing);
        if (scan.standing === 'REFUSED' || scan.reasons.some(reason => reason.code === 'ACCEPTED_OFFLINE')) line.classList.add('alarm');
        if (scan.decision === 'ACCEPT') {
          const aside = element('button', words['put-aside'], 'ui-button quiet tiny');
          aside.type = 'button';
          aside.addEventListener('click', () => askWhy(scan));
          line.append(' ', aside);
        }
        return line;
      }));
      listErrands(await ask(`/api/v1/gates/${gate}/errands`));
      if (scans.some(scan => scan.standing === 'WAITING')) listLater();
    } catch (trouble) {
      if (trouble instanceof Unreachable) listLater(); else say(trouble.message);
    } finally {
      listed = false;
      if (outdated) list();
    }
  };

  // --- sending, one after the other
  const send = async () => {
    for (let waiting = await kept(); waiting.length; waiting = await kept()) {
      const some = waiting.slice(0, SCANS_AT_ONCE);
      const answers = await ask(`/api/v1/gates/${gate}/scans`, {
        scans: some.map(scan => ({
          id: scan.id, code: scan.code, at: scan.at, acceptedOffline: Boolean(scan.local && scan.local.decision === 'ACCEPT'),
          asideOffline: Boolean(scan.local && scan.local.decision !== 'ACCEPT'),
          ...(scan.measured && { measured: scan.measured }),
        })),
      });
      for (let i = 0; i < some.length; i++) {
        await store('readwrite', all => all.delete(some[i].id));
        told(some[i], answers.scans[i]);
      }
      reached(true);
      list();
    }
  };
  const told = (scan, result) => {
    answered.set(named(scan.code), { at: performance.now(), accepted: result.decision === 'ACCEPT' });
    if (result.goodSample) {
      show(scan, { decision: 'SAMPLED', product: result.product, say: words['live.sample-good'] });
    } else if (scan.local && scan.local.decision === 'ACCEPT' && result.decision !== 'ACCEPT') {
      show(scan, { ...result, say: words['live.refused-after'] });
    } else if (!scan.local || scan.local.decision !== result.decision) {
      show(scan, result);
    } else {
      return;
    }
    if (scan.local && !awaitsSample(scan.local)) count(scan.local.decision, -1);
    if (result.decision === 'MEASURE' && measure.hidden) askToMeasure(scan, result.measure);
  };
  const flush = () => {
    working = working.then(async () => {
      try {
        await send();
      } catch (trouble) {
        if (!(trouble instanceof Unreachable)) return say(trouble.message);
        reached(false);
        for (const scan of (await kept()).filter(one => !one.local)) {
          scan.local = await byItself(scan);
          await store('readwrite', all => all.put(scan));
          show(scan, scan.local);
        }
        tellNet();
      }
    });
    return working;
  };
  let order = 0;
  const judge = async (code, measured) => {
    // randomUUID needs a secure context; a works' own network may have none
    const id = hex(crypto.getRandomValues(new Uint8Array(16))).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
    await store('readwrite', all => all.put({ id, gate, code, at: Date.now(), order: order++, ...(measured && { measured }) }));
    await flush();
  };

  // --- measuring, putting aside
  const measure = document.getElementById('measure');
  const askToMeasure = (scan, wanted) => {
    const values = document.getElementById('values');
    values.replaceChildren(...wanted.map((one, i) => {
      const field = element('div');
      const label = element('label', `${one.name} ${asDrawn(one.unit)} (${words.target} ${one.target})`);
      const typed = element('input');
      Object.assign(typed, { type: 'text', id: `value-${i}`, required: one.required, autocomplete: 'off', maxLength: 200 });
      label.htmlFor = typed.id;
      Object.assign(typed.dataset, { name: one.name, unit: one.unit, target: one.target });
      typed.toggleAttribute('data-number', one.number);
      field.append(label, typed);
      return field;
    }));
    measure.dataset.code = scan.code;
    measure.hidden = false;
    document.getElementById('measure-code').textContent = printed(scan.code);
    // a scanner may be in the middle of the next code
    if (!input.value) values.querySelector('input').focus();
  };
  document.getElementById('measure-not').addEventListener('click', () => {
    measure.hidden = true;
    input.focus();
  });
  const scanned = code => {
    if (measure.hidden) return judge(code);
    if (code !== measure.dataset.code) show({ code: measure.dataset.code }, { decision: 'MEASURE', say: worded('live.measure-first', printed(code)) });
    if (!measure.contains(document.activeElement)) measure.querySelector('input').focus();
  };
  // numbers come with a comma, a plus, or in the wide forms of a Chinese keyboard
  const valueOf = typed => 'number' in typed.dataset
    ? typed.value.normalize('NFKC').trim().replace(/^\+(?=\d)/, '').replace(/[,。]/, '.')
    : typed.value.trim().replace(/^(-?\d+),(\d+)$/, '$1.$2');
  measure.addEventListener('submit', event => {
    event.preventDefault();
    const filled = [...measure.querySelectorAll('input')].filter(typed => typed.value.trim());
    // a slip of the finger would stay with the part, and count against its supplier
    const slip = filled.find(typed => 'number' in typed.dataset && !NUMBER.test(valueOf(typed)));
    if (slip) {
      show({ code: measure.dataset.code }, { decision: 'MEASURE', say: worded('live.no-number', slip.value.trim(), slip.dataset.name) });
      slip.focus();
      return slip.select();
    }
    const measured = filled.map(typed => ({ name: typed.dataset.name, value: valueOf(typed), unit: typed.dataset.unit }));
    measure.hidden = true;
    input.focus();
    judge(measure.dataset.code, measured);
  });
  const aside = document.getElementById('aside');
  const why = document.getElementById('why');
  const askWhy = scan => {
    aside.dataset.scan = scan.id;
    document.getElementById('aside-code').textContent = title(scan, scan);
    aside.hidden = false;
    why.value = '';
    why.focus();
  };
  const done = () => {
    aside.hidden = true;
    input.focus();
  };
  document.getElementById('aside-not').addEventListener('click', done);
  aside.addEventListener('submit', event => {
    event.preventDefault();
    ask(`/api/v1/scans/${aside.dataset.scan}/quarantines`, { words: why.value }).then(
      result => { show(result, result); list(); },
      trouble => say(trouble instanceof Unreachable ? words['live.offline'] : trouble.message),
    ).then(done);
  });

  // --- the scanner: a keyboard wedge ends with Enter, which sends the form
  form.addEventListener('submit', event => {
    event.preventDefault();
    const none = event.submitter && event.submitter.id === 'f:none';
    const code = input.value;
    input.value = '';
    input.focus();
    if (none) judge('');
    else if (code.trim()) scanned(code.trim());
  });

  catchScans(main, input, scanned);
  offerCamera(scanned, () => say(words['live.no-camera']));

  // --- sound, only if somebody wants it
  const wanted = document.getElementById('sound');
  document.getElementById('sound-label').hidden = !('AudioContext' in window);
  let audio = null;
  function sound(decision) {
    if (!wanted.checked) return;
    audio = audio || new AudioContext();
    const tone = audio.createOscillator();
    tone.frequency.value = decision === 'ACCEPT' ? 880 : decision === 'REJECT' ? 180 : 440;
    tone.connect(audio.destination);
    tone.start();
    tone.stop(audio.currentTime + (decision === 'ACCEPT' ? 0.1 : 0.4));
  }

  setInterval(() => {
    if (!online) refresh().then(flush);
    tellNet();
  }, TRY_AGAIN_MILLIS);
  setInterval(refresh, SNAPSHOT_EVERY_MILLIS);
  window.addEventListener('online', () => refresh().then(flush));
  refresh().then(flush);
  list();
  input.focus();
}
})();
