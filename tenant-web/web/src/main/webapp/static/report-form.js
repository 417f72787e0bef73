// Sends a consumer's report without leaving its page, so that a refusal or a lost connection keeps the words and the photos.
(() => {
  'use strict';
  // a phone's photo has several megabytes, which take long on a weak connection
  const PHOTO_BYTES_MAX = 1 << 20;
  const form = document.getElementById('report');
  const button = form.querySelector('button');

  function showFaults(texts) {
    const box = Object.assign(document.createElement('p'), { className: 'reason red', textContent: texts.join(' ') });
    box.setAttribute('role', 'alert');
    box.dataset.testid = 'faults';
    button.before(box);
    box.scrollIntoView({ block: 'nearest' });
  }

  async function send() {
    const body = new FormData(form);
    for (const [name, value] of [...body]) {
      if (value instanceof File) body.set(name, await window.smallerPhoto(value, PHOTO_BYTES_MAX));
    }
    const answer = await fetch(form.action, { method: 'POST', body });
    const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
    const status = page.querySelector('[data-testid=status-link]');
    const faults = [...page.querySelectorAll('[data-testid=faults] li')].map(fault => fault.textContent);
    if (status) location.replace(status.getAttribute('href'));
    else throw Object.assign(new Error(`The report was answered with ${answer.status}`), { faults });
  }

  form.addEventListener('submit', event => {
    // a photo is still being made smaller, and the form is submitted again after that
    if (event.defaultPrevented) return;
    event.preventDefault();
    document.querySelector('[data-testid=faults]')?.remove();
    button.disabled = true;
    send().catch(({ faults }) => {
      showFaults(faults?.length ? faults : [form.dataset.unsent]);
      button.disabled = false;
    });
  });
})();
