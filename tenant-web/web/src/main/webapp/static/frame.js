// The frame of the console where scripts run: dialogs, faults at their fields, the toast, results while typing into the search box.
(() => {
  'use strict';
  const TOAST_MILLIS_MIN = 6000;
  const READ_MILLIS_PER_CHARACTER = 80;
  const SEARCH_WAIT_MILLIS = 250;
  const NARROWED_FROM_CHOICES = 8;

  // A field of PrimeFaces has its input inside.
  const byId = id => document.getElementById(`${id}_input`) || document.getElementById(id);

  const show = dialog => {
    dialog.removeAttribute('open');
    dialog.showModal();
    const fields = [...dialog.querySelectorAll('input, select, textarea, .ui-fileupload-choose')].filter(field => field.checkVisibility());
    (dialog.querySelector('[role=alert]') || dialog.querySelector('[autofocus]') || fields[0])?.focus();
  };
  document.querySelectorAll('dialog[open]').forEach(show);

  const account = document.querySelector('.account');
  document.addEventListener('click', event => {
    if (!account.contains(event.target)) account.open = false;
    const link = event.target.closest('[data-opens], [data-closes], [data-field]');
    const target = link && byId(link.dataset.opens || link.dataset.field);
    if (link?.dataset.closes) link.closest('dialog').close();
    else if (!target) return; // a dialog that is made only when it is opened comes with the link's page
    else if (link.dataset.opens) show(target);
    else (target.closest('.ui-fileupload-choose') || target).focus();
    event.preventDefault();
  });

  document.querySelectorAll('a[data-field]').forEach((fault, index) => {
    const field = byId(fault.dataset.field);
    if (!field) return;
    const said = Object.assign(document.createElement('p'), { id: `fault-${index}`, className: 'error', textContent: fault.textContent });
    document.getElementById(fault.dataset.field).after(said);
    field.setAttribute('aria-invalid', 'true');
    field.setAttribute('aria-describedby', `${said.id} ${field.getAttribute('aria-describedby') || ''}`.trim());
    field.closest('details')?.setAttribute('open', '');
  });

  // On a phone a row is a card, and each cell names its column. The reflow of PrimeFaces would leave a renewed table invisible.
  const nameColumns = () => document.querySelectorAll('.ui-datatable td:not([colspan])').forEach(cell => {
    cell.dataset.column = cell.closest('table').rows[0].cells[cell.cellIndex].textContent;
  });
  document.addEventListener('renewed', nameColumns);
  nameColumns();

  const toast = document.querySelector('.toast');
  if (toast) setTimeout(() => { toast.className = 'hide'; }, Math.max(TOAST_MILLIS_MIN, toast.textContent.length * READ_MILLIS_PER_CHARACTER));

  // A long list of choices gets a field that narrows it; what is ticked stays in sight.
  document.querySelectorAll('fieldset[data-narrow]').forEach(set => {
    const choices = set.querySelectorAll('li');
    if (choices.length < NARROWED_FROM_CHOICES) return;
    const field = Object.assign(document.createElement('input'), { type: 'search', placeholder: set.dataset.narrow, ariaLabel: set.dataset.narrow });
    set.querySelector('legend').after(field);
    field.addEventListener('keydown', event => { if (event.key === 'Enter') event.preventDefault(); });
    field.addEventListener('input', () => choices.forEach(choice => {
      choice.hidden = !choice.querySelector(':checked') && !choice.textContent.toLowerCase().includes(field.value.trim().toLowerCase());
    }));
  });

  document.addEventListener('keydown', event => { if (event.key === 'Escape') account.open = false; });

  // a salesperson has no search
  const box = document.getElementById('any-code');
  if (!box) return;
  const results = box.form.querySelector('.results');
  const propose = async () => {
    const typed = box.value.trim();
    // without an answer nothing is proposed; Enter leads to the page, which says why
    const page = typed.length < 2 ? '' : await fetch(`${box.form.action}?q=${encodeURIComponent(typed)}`, { headers: { 'X-JiTrace-Renewal': '1' } })
      .then(answer => answer.text(), () => '');
    if (box.value.trim() !== typed) return;
    results.replaceChildren(...new DOMParser().parseFromString(page, 'text/html').querySelectorAll('[data-hits]'));
    results.hidden = !results.firstChild || !box.form.matches(':focus-within');
  };
  let later = 0;
  box.addEventListener('input', () => {
    clearTimeout(later);
    later = setTimeout(propose, SEARCH_WAIT_MILLIS);
  });
  results.addEventListener('mousedown', event => event.preventDefault());
  box.form.addEventListener('focusout', event => { if (!box.form.contains(event.relatedTarget)) results.hidden = true; });
  box.form.addEventListener('keydown', event => {
    const stops = [box, ...results.querySelectorAll('a')];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === 'Escape') {
      box.focus();
      results.hidden = true;
    } else if (step) {
      event.preventDefault();
      stops[stops.indexOf(document.activeElement) + step]?.focus();
    }
  });
  if (location.pathname.endsWith('/search.xhtml')) box.focus();

  // Not at a gate, where a scanned link must never lead away from the page.
  document.addEventListener('keydown', event => {
    const typing = event.target.matches('textarea, select, input:not([type=checkbox], [type=radio], [type=submit])');
    if (event.key !== '/' || typing || event.ctrlKey || event.metaKey || document.querySelector('[data-gate], dialog[open]')) return;
    event.preventDefault();
    box.focus();
    box.select();
  });
})();
