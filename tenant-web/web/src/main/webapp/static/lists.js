// Connects PrimeFaces' table to the address: sorting, paging and choosing columns change it, and live.js fetches the rows.
// So a link shows the same list to a colleague, and reading a list needs neither a form nor a stored view.
(() => {
  'use strict';
  const Table = window.PrimeFaces?.widget.DataTable;
  if (!Table) return;
  const change = detail => document.dispatchEvent(new CustomEvent('address', { detail }));

  const List = Table.extend({
    sort(header, order) {
      const column = /sorts-(\w+)/.exec(header.attr('class'))[1];
      change({ [`${this.cfg.prefix}sort`]: order ? (order < 0 ? '-' : '') + column : '', [`${this.cfg.prefix}page`]: '' });
    },
    paginate({ page }) {
      change({ [`${this.cfg.prefix}page`]: page ? page + 1 : '' });
    },
    // It measures nothing, so it need not wait until it is visible.
    renderDeferred() {},
  });

  const widgets = new WeakMap();
  const connect = () =>
    document.querySelectorAll('.list > .ui-datatable').forEach(table => {
      if (widgets.has(table)) return;
      const { prefix = '', total, offset, rowsMax } = table.parentElement.dataset;
      const pages = table.querySelector('.ui-paginator');
      const paginator = pages && { id: [pages.id], rows: Number(rowsMax), rowCount: Number(total), page: offset / rowsMax };
      // live.js finds the focused button again by its id.
      pages?.querySelectorAll('button').forEach(button => {
        button.id = `${table.id}-${button.classList[0]}${parseInt(button.textContent) || ''}`;
      });
      widgets.set(table, new List({ id: table.id, prefix, paginator, sorting: true, allowUnsorting: true, touchable: false }));
      table.querySelector('[aria-sort=other]')?.removeAttribute('aria-sort');
      count(table.parentElement);
    });

  const ticked = list => [...list.querySelectorAll('.row-tick:checked')];
  const count = list => {
    const all = list.querySelector('th input');
    if (!all) return;
    const some = ticked(list).length;
    const possible = list.querySelectorAll('.row-tick').length;
    Object.assign(all, { checked: some > 0 && some === possible, indeterminate: some > 0 && some < possible, disabled: !possible });
    list.querySelector('[data-ticked]').dataset.ticked = some;
  };

  document.addEventListener('change', ({ target }) => {
    const list = target.closest('.list');
    if (!list) return;
    if (target.matches('th input'))
      list.querySelectorAll(target.checked ? '.row-tick:not(:checked)' : '.row-tick:checked').forEach(box => box.click());
    count(list);
  });

  const openMenu = () => document.querySelector('.list-foot [open]');
  document.addEventListener('click', ({ target }) => {
    if (target.matches('.list-foot [aria-pressed]')) change({ [target.name]: target.value });
    if (openMenu()?.contains(target) === false) openMenu().open = false;
  });
  document.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape' || !openMenu()) return;
    openMenu().firstElementChild.focus();
    openMenu().open = false;
  });

  // A bulk action sends the keys of the ticked rows with its form.
  document.addEventListener(
    'submit',
    ({ target: form, submitter }) => {
      form.querySelectorAll('[name=ticked]').forEach(field => field.remove());
      if (!submitter?.closest('.bulk')) return;
      for (const { value } of ticked(submitter.closest('.list'))) {
        form.append(Object.assign(document.createElement('input'), { type: 'hidden', name: 'ticked', value }));
      }
    },
    true,
  );

  document.addEventListener('renewed', connect);
  connect();
})();
