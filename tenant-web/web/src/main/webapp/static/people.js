// What pages about people add where scripts run: news without loading again, and copying. Every page works without this file.
(() => {
  'use strict';
  const ASK_EVERY_MILLIS = 15000;

  // The page of an application asks how it stands, and loads again only when that has changed.
  const followed = document.querySelector('[data-follow]');
  const ask = () => {
    // a new page would lose a product that is being typed
    if (document.hidden || [...document.querySelectorAll('input[type=text], textarea')].some(field => field.value)) return;
    fetch(location.pathname, { method: 'POST', credentials: 'omit', body: new URLSearchParams({ secret: followed.dataset.follow }) })
      .then(answer => (answer.ok ? answer.text() : Promise.reject(new Error(String(answer.status)))))
      .then(html => {
        const now = new DOMParser().parseFromString(html, 'text/html').querySelector('[data-follow]');
        if (!now || now.dataset.was !== followed.dataset.was) location.reload();
      }, () => { /* the next question may be answered */ });
  };
  if (followed) {
    setInterval(ask, ASK_EVERY_MILLIS);
    document.addEventListener('visibilitychange', ask);
  }

  document.querySelectorAll('code[data-copy]').forEach(text => {
    if (!navigator.clipboard) return;
    const button = document.createElement('button');
    button.type = 'button';
    button.className = 'ui-button quiet tiny copy';
    button.textContent = text.dataset.copy;
    button.setAttribute('aria-label', `${text.dataset.copy}: ${text.textContent}`);
    button.addEventListener('click', () =>
      navigator.clipboard.writeText(text.textContent).then(() => {
        button.textContent = text.dataset.copied;
        button.setAttribute('aria-label', text.dataset.copied);
      }));
    text.after(button);
  });

  // As many codes as the chosen applicant asked for, until somebody types another number.
  const chosen = document.querySelector('select[data-applicant]');
  if (chosen) {
    chosen.addEventListener('change', () => {
      const asked = document.querySelector(`[data-asked="${chosen.value}"]`);
      document.querySelector('[data-testid=codes]').value = asked ? asked.dataset.codes : '';
      document.querySelector('[data-testid=asked]').textContent = asked ? asked.textContent : '';
    });
  }
})();
