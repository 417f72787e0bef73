// The panel beside a list of goods: counts the ticked rows, and offers only what can be done with all of them.
(() => {
  'use strict';
  const panel = document.getElementById('act');
  if (!panel) return;
  const counters = new Map([...panel.querySelectorAll('[data-counted]')].map(one => [one, one.value || one.textContent]));
  const rows = () => [...document.querySelectorAll('input[data-items]')];
  const sum = some => some.reduce((items, row) => items + Number(row.dataset.items), 0);

  const follow = () => {
    const ticked = rows().filter(row => row.checked);
    const all = document.querySelector('input[name=all]:checked');
    const items = all ? Number(all.value) - sum(rows()) + sum(ticked) : sum(ticked);
    counters.forEach((plain, one) => {
      one[one.value ? 'value' : 'textContent'] = items > 1 ? one.dataset.counted.replace('#', items.toLocaleString(document.documentElement.lang)) : plain;
    });
    const acts = [...panel.querySelectorAll('input[name=act]')];
    const possible = acts.filter(act => ticked.every(row => row.dataset.acts.split(' ').includes(act.value)));
    acts.forEach(act => { act.parentElement.hidden = !possible.includes(act); });
    if (possible.length && (!ticked.length || !possible.some(act => act.checked))) possible[0].checked = true;
    panel.querySelector('[data-mixed]').hidden = possible.length > 0;
  };

  document.addEventListener('change', event => {
    if (event.target.name === 'all') rows().forEach(row => { row.checked = event.target.checked; });
    if (event.target.getAttribute('form') === 'rows') follow();
  });
  document.addEventListener('click', event => {
    if (!event.target.closest('a, input')) event.target.closest('tr')?.querySelector('input[data-items]')?.click();
  });
  // Enter on a row would record at once; it leads to the panel instead.
  document.addEventListener('keydown', event => {
    if (event.key !== 'Enter' || event.target.getAttribute('form') !== 'rows') return;
    event.preventDefault();
    panel.focus();
  });
  document.addEventListener('renewed', () => { if (!document.querySelector('[form=rows]:checked')) follow(); });
  follow();
})();
