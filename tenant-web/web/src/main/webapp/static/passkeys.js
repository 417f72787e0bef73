// Asks the device for a passkey before its form is sent. Where browsers have none, the button stays hidden.
(() => {
  'use strict';
  const ES256 = -7, EDDSA = -8, RS256 = -257;
  const bytes = text => Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), sign => sign.charCodeAt(0));
  const text = buffer => btoa(String.fromCharCode(...new Uint8Array(buffer))).replace(/\+/g, '-').replace(/\//g, '_').replace(/=/g, '');

  const ask = ({ passkey, site, challenge, ids, account, login }) => {
    const known = ids ? ids.split(' ').map(id => ({ type: 'public-key', id: bytes(id) })) : [];
    if (passkey === 'get') {
      return navigator.credentials.get({ publicKey: { challenge: bytes(challenge), rpId: site, allowCredentials: known, userVerification: 'required' } });
    }
    return navigator.credentials.create({
      publicKey: {
        challenge: bytes(challenge),
        rp: { id: site, name: 'JiTrace' },
        user: { id: new TextEncoder().encode(account), name: login, displayName: login },
        pubKeyCredParams: [ES256, EDDSA, RS256].map(alg => ({ type: 'public-key', alg })),
        excludeCredentials: known,
        authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
      },
    });
  };

  const written = ({ id, type, response }) => {
    const parts = ['clientDataJSON', 'attestationObject', 'authenticatorData', 'signature'].filter(name => response[name]);
    return JSON.stringify({ id, rawId: id, type, clientExtensionResults: {}, response: Object.fromEntries(parts.map(name => [name, text(response[name])])) });
  };

  document.querySelectorAll('[data-passkey]').forEach(box => {
    if (!window.PublicKeyCredential || location.hostname !== box.dataset.site) return;
    const form = box.closest('form');
    const button = box.querySelector('[type=submit]');
    box.hidden = false;
    form.querySelector('[data-no-passkey]')?.remove();
    button.addEventListener('click', event => {
      event.preventDefault();
      if (!form.reportValidity()) return;
      ask(box.dataset).then(credential => {
        form.elements.answer.value = written(credential);
        form.requestSubmit(button);
      }, () => { box.querySelector('[role=alert]').hidden = false; });
    });
  });
})();
