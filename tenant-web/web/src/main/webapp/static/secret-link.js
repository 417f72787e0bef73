// The secret of a link follows "#", which browsers do not send.
// This posts it, and keeps the link in the address bar of the page that it opens.
(() => {
  'use strict';
  const hasSecret = () => /^#[\w-]{32,}$/.test(location.hash);
  const form = document.getElementById('secret-link');
  const address = document.currentScript.dataset.address;

  if (address) {
    // after this, loading the page again opens the link, and repeats no form
    history.replaceState(null, '', address);
  } else if (form && hasSecret()) {
    form.elements.secret.value = location.hash.slice(1);
    form.hidden = true;
    form.submit();
  }

  // a supplier's sheet is recorded when its page asks again after the ZIP file is unpacked
  const waiting = document.getElementById('waiting');
  if (waiting) setTimeout(() => waiting.submit(), 5000);

  // a link to this page again differs at most after "#", so the browser would load nothing
  addEventListener('popstate', () => {
    if (hasSecret()) location.reload();
  });
})();
