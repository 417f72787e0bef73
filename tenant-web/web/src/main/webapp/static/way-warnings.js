// Lists, at a gate, the deliveries whose way is implausible. Without a network the last list stays.
(() => {
  'use strict';
  const ASK_EVERY_MILLIS = 10000;
  const section = document.getElementById('way-warnings');
  let shown = '[]';

  function row({ transport, title, detail }) {
    const line = document.createElement('li');
    const href = `/console/transports.xhtml?transport=${transport}`;
    line.append(Object.assign(document.createElement('a'), { href, target: '_blank', textContent: title }), ` ${detail}`);
    return line;
  }

  async function renew() {
    const answer = await fetch(`/api/v1/transports/warnings?lang=${document.documentElement.lang}`);
    const text = answer.ok ? await answer.text() : shown;
    if (text === shown) return;
    shown = text;
    const warnings = JSON.parse(text);
    section.hidden = !warnings.length;
    section.querySelector('ul').replaceChildren(...warnings.map(row));
  }

  async function ask() {
    if (!document.hidden && navigator.onLine) await renew().catch(console.warn);
    setTimeout(ask, ASK_EVERY_MILLIS);
  }

  ask();
})();
