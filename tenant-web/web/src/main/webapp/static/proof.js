/* The panel "check the proof yourself": fetches the verifier when it is opened, and shows what it found in plain sentences. */
(() => {
  const {nonce} = document.currentScript, panel = document.getElementById('check'), {dataset} = panel;
  const result = document.getElementById('check-result'), list = document.getElementById('check-steps');
  const again = document.getElementById('check-again');
  const SIGNS = {ok: '✓', no: '✗', none: '—'}, AGAIN_AFTER_MILLIS = 1500, ANSWER_MILLIS_MAX = 20000, PLACE = ['region', 'division', 'near'];

  // a module is let in by its hash and this page's nonce; what it exports is asked for afterwards
  const load = (address, integrity) => new Promise((done, failed) => {
    const script = document.createElement('script');
    Object.assign(script, {type: 'module', src: address, integrity, nonce, onload: done, onerror: failed});
    document.head.append(script);
  }).then(() => import(address));

  const json = async address => {
    const answer = await fetch(address, {headers: {Accept: 'application/json'}, credentials: 'omit', cache: 'no-store'});
    if (!answer.ok) throw Error(address + ' ' + answer.status);
    return answer.json();
  };

  // an adopted serial stands for the code of the item that it is bound to; the verifier then checks the entry and the state used here
  async function bound({sha, included, unhex, unb64}, {proof: {serial, state, entries} = {}, code}, label) {
    if (serial?.name !== `(01)${label.gtin}(21)${label.code}`) return label;
    const utf8 = words => new TextEncoder().encode(words), {item, value: batch} = state, raw = unb64(serial.path);
    const {t, body} = JSON.parse(entries.find(entry => entry.index === serial.entry).leaf);
    const path = Array.from({length: raw.length / 32}, (_, at) => raw.slice(at * 32, at * 32 + 32));
    const leaf = await sha([0], utf8('jitrace/v1/serial\n'), unhex(serial.salt), utf8(`${item.ref}/${item.index} ${serial.name}`));
    const fits = t === 'lot' && body.product === batch.product && await included(leaf, item.index, batch.count, path, unhex(body.lotCommit));
    return fits ? {...label, code} : label;
  }

  async function once(verifier) {
    const {verify, held} = verifier;
    const place = new URLSearchParams([...new URLSearchParams(location.search)].filter(([name]) => PLACE.includes(name))).toString();
    const {genesis} = await json('/chain/genesis');
    const answer = await json(location.pathname + '?format=json&lang=' + document.documentElement.lang
      + (place && '&' + place));
    // while the database fails, an answer has neither item nor proof
    if (!answer.item && !answer.proof && !['UNKNOWN', 'MISTYPED'].includes(answer.state)) throw Error('no proof at present');
    // a serial that leads to no item has no proof, which is not a wrong one
    if (answer.possibleRecalls || (answer.state === 'UNKNOWN' && !answer.proof)) {
      return {answer, found: {steps: [{id: 'code', result: 'none'}], facts: {}, proved: {}}, fits: false};
    }
    const succession = await json('/chain/succession'), label = await bound(verifier, answer, held(location.pathname));
    let noble;
    const found = await verify(answer, {
      ...label, genesis, succession, pinned: dataset.genesis, state: document.querySelector('[data-state]').dataset.state,
      now: Date.now(), fallback: () => noble = noble || load('/static/noble-ed25519.js', dataset.noble),
    });
    // the verifier takes any error for a wrong proof, but a script that did not load says nothing about the item
    await noble;
    if (dataset.facts) {
      const {checkFacts} = await load('/static/facts.js', dataset.facts);
      found.steps.push({id: 'facts', result: await checkFacts(verifier, answer)});
    }
    return {answer, found, fits: found.steps.every(step => step.result === 'ok')};
  }

  async function prove() {
    if (!crypto.subtle) await import('/static/digest.js');
    const verifier = await load('/static/verifier.js', dataset.verifier), first = await once(verifier);
    if (first.fits) return first;
    // the record may have grown between the page and the proof, and the published checkpoint comes once a second
    await new Promise(later => setTimeout(later, AGAIN_AFTER_MILLIS));
    return once(verifier);
  }

  function show(words, {steps, facts}, all) {
    const say = key => (words[key] || key).replace(/%(\w+)%/g, (_, name) => facts[name] ?? '?');
    list.replaceChildren(...steps.map(step => {
      const line = document.createElement('li'), sign = document.createElement('span'), hidden = document.createElement('span');
      line.dataset.step = step.id;
      line.dataset.result = step.result;
      sign.setAttribute('aria-hidden', 'true');
      sign.textContent = SIGNS[step.result];
      hidden.className = 'hidden';
      hidden.textContent = words['mark.' + step.result] + ' ';
      line.append(sign, hidden, say(`check.${step.id}.${step.result}`));
      return line;
    }));
    result.dataset.result = all;
    result.textContent = say('check.all.' + all);
  }

  const sha256 = async address => {
    if (!crypto.subtle) await import('/static/digest.js');
    const answer = await fetch(address, {credentials: 'omit'});
    if (!answer.ok) throw Error(address + ' ' + answer.status);
    const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', await answer.arrayBuffer()));
    return [...hash].map(byte => byte.toString(16).padStart(2, '0')).join('');
  };

  // the pictures to compare with, in full as the sheet names them: the smaller ones are only how the page shows them
  async function pictures({proof}) {
    const links = [...document.querySelectorAll('.gallery a')];
    if (!links.length) return [];
    try {
      const named = JSON.parse(proof.sheet).pictures || [], hashes = await Promise.all(links.map(link => sha256(link.href)));
      return [{id: 'pictures', result: hashes.join() === named.join() ? 'ok' : 'no'}];
    } catch (unread) {
      return [{id: 'pictures', result: 'none'}];
    }
  }

  // the files of the item: what the page links to must have the hashes that the proof leads to
  async function itemFiles({facts = []}) {
    const files = facts.filter(fact => fact.address);
    if (!files.length) return [];
    try {
      const hashes = await Promise.all(files.map(file => sha256(file.address)));
      return [{id: 'item-files', result: files.every((file, at) => file.value === hashes[at]) ? 'ok' : 'no'}];
    } catch (unread) {
      return [{id: 'item-files', result: 'none'}];
    }
  }

  async function check() {
    const words = await panel.words();
    result.textContent = words['check.working'];
    const {answer, found} = await prove(), page = await load('/static/proved.js', dataset.proved);
    const steps = [...found.steps, ...await pictures(answer), ...await itemFiles(answer), page.compare(words, answer)];
    page.write(words, found, answer);
    const all = steps.every(step => step.result === 'ok') ? 'ok' : steps.some(step => step.result === 'no') ? 'no' : 'none';
    show(words, {steps, facts: found.facts}, all);
    again.hidden = true;
  }

  // a check that ends after its deadline still shows its result
  async function start() {
    again.hidden = true;
    delete result.dataset.result;
    const fail = () => {
      show({'check.all.failed': dataset.failed}, {steps: [], facts: {}}, 'failed');
      again.hidden = false;
    };
    const deadline = setTimeout(fail, ANSWER_MILLIS_MAX);
    await check().catch(fail);
    clearTimeout(deadline);
  }

  // files.js asks the same of the same proof
  Object.assign(panel, {prove, sha256});
  panel.words = () => json('/proof/words?lang=' + document.documentElement.lang);
  panel.addEventListener('toggle', () => panel.open && (!result.textContent || !again.hidden) && start());
  again.addEventListener('click', start);
})();
