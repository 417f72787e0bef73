// Signs in from the demo's tour by filling in the console's own form, so that the demo needs no second way in.
const SIGN_IN = '/console/signin.xhtml';

async function signIn({ user, password, page }) {
  const html = await (await fetch(SIGN_IN)).text();
  const form = new DOMParser().parseFromString(html, 'text/html').getElementById('f');
  const body = new URLSearchParams(new FormData(form));
  body.set('f:name', user);
  body.set('f:password', password);
  body.set('f:go', 'go');
  const answer = await fetch(SIGN_IN, { method: 'POST', body, redirect: 'manual' });
  if (answer.type !== 'opaqueredirect') throw new Error(`The sign-in of ${user} was refused`);
  location.assign(page);
}

for (const button of document.querySelectorAll('[data-user]')) {
  button.addEventListener('click', () =>
    signIn(button.dataset).catch(error => {
      const note = document.getElementById('failed');
      note.hidden = false;
      note.scrollIntoView();
      reportError(error);
    }),
  );
}
