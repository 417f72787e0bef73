// What the console adds where scripts run: forms are sent once, previews follow the typing, and the place can be taken from the device.
(() => {
  'use strict';
  const WAIT_MILLIS = 200;
  const ask = (path, options) =>
    fetch(path, { credentials: 'same-origin', headers: { 'Accept-Language': document.documentElement.lang }, ...options })
      .then(answer => (answer.ok ? answer.json() : Promise.reject(new Error(String(answer.status)))));

  document.querySelectorAll('input[data-regions]').forEach(input => {
    const city = input.closest('.fields')?.querySelector('input[data-city]');
    input.addEventListener('input', () => {
      // the city that was filled in belongs to the region that was filled in
      if (city && input.defaultValue && city.value === city.defaultValue) city.value = '';
    });
  });

  // Who clicks twice sends once: until the next page is there, or for a moment when the answer is a file. The button shows that it is at work.
  const SENT_MILLIS = 3000;
  const sent = new Set();
  document.addEventListener('submit', event => {
    const form = event.target;
    if (form.method === 'get' || event.defaultPrevented) return;
    const click = [...new FormData(form, event.submitter)].join();
    if (sent.has(click)) return event.preventDefault();
    sent.add(click);
    event.submitter?.setAttribute('aria-busy', 'true');
    setTimeout(() => {
      sent.delete(click);
      event.submitter?.removeAttribute('aria-busy');
    }, SENT_MILLIS);
  });

  // The preview follows what is typed: links carry it, and the frame shows the state that it shows already.
  const links = document.querySelectorAll('a[data-preview]');
  const frame = document.querySelector('iframe[name=preview]');
  if (links.length && frame) {
    const value = name => encodeURIComponent(document.querySelector(`[data-testid="${name}"]`).value);
    const places = [...document.querySelectorAll('select[data-block]')];
    const typed = tag => ['greeting', 'care', 'link'].map(name => `&${name}=${value(name + '-' + tag)}`).join('')
      + `&colour=${value('brand-colour')}&accent=${value('brand-accent')}&order=${places.map(place => place.value)}`;
    // a block that is chosen for one place changes places with the one that was there
    let order = places.map(place => place.value);
    places.forEach((place, at) => place.addEventListener('input', () => {
      const other = places[order.indexOf(place.value)];
      if (other) other.value = order[at];
      order = places.map(one => one.value);
    }));
    const plain = new Map([...links].map(link => [link, link.getAttribute('href')]));
    const follow = () => links.forEach(link => link.setAttribute('href', plain.get(link) + typed(link.dataset.preview)));
    let shown = [...links].find(link => plain.get(link) === frame.getAttribute('src'));
    links.forEach(link => link.addEventListener('click', () => { shown = link; }));
    // all but the band is below the verdict, so the preview scrolls to what was changed
    const reveal = field => {
      const part = field.matches('[data-testid=brand-accent]') ? '.button.own'
        : field.matches('[data-block]') ? '.goods' : field.matches('textarea, [type=url]') ? '[data-testid=brand-words]' : '.band';
      frame.contentWindow.scrollBy(0, frame.contentDocument.querySelector(part)?.getBoundingClientRect().top ?? 0);
    };
    let later = 0;
    document.addEventListener('input', ({ target }) => {
      clearTimeout(later);
      later = setTimeout(() => {
        follow();
        frame.addEventListener('load', () => reveal(target), { once: true });
        if (shown) frame.contentWindow.location.replace(shown.getAttribute('href'));
      }, WAIT_MILLIS);
    });
  }

  // A recall's form names a market until its language has both sentences.
  document.addEventListener('input', ({ target: { form } }) => form?.querySelectorAll('[data-lacking]').forEach(note => {
    const { lacking } = note.dataset;
    note.hidden = form['language-first'].value === lacking || ['reason-', 'remedy-'].every(name => form[name + lacking].value.trim());
  }));

  document.querySelectorAll('input[data-zone]').forEach(field => {
    field.value ||= Intl.DateTimeFormat().resolvedOptions().timeZone || '';
  });

  document.querySelectorAll('button[data-here]').forEach(button => {
    if (!navigator.geolocation) return;
    button.hidden = false;
    const said = button.nextElementSibling;
    const fields = button.closest('.fields');
    const fail = () => { said.textContent = button.dataset.here; };
    button.addEventListener('click', () => navigator.geolocation.getCurrentPosition(position =>
      ask('/api/v1/places/nearest', {
        method: 'POST',
        headers: { 'Content-Type': 'application/json', 'X-JiTrace': '1' },
        body: JSON.stringify({ lat: position.coords.latitude, lon: position.coords.longitude }),
      }).then(([city]) => {
        if (!city || !city.region) return fail();
        fields.querySelector('input[data-regions]').value = `${city.region} · ${city.name}`;
        fields.querySelector('input[data-city]').value = city.city;
        said.textContent = '';
      }, fail), fail));
  });
})();
