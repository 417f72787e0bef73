/* Shows only the inputs that fit in the dialogs for a field and a rule. Without it, all are shown and work the same. */
(() => {
  function fitField(form) {
    const { owner, type } = form.elements;
    const traits = [type.value, ['PRODUCT', 'LOT'].includes(owner.value) ? '' : 'step'];
    for (const part of form.querySelectorAll('[data-only]')) {
      part.hidden = !part.dataset.only.split(' ').every(trait => traits.includes(trait));
    }
  }

  /** A list box for yes and no; otherwise a text input that offers the values. */
  function fitValue(row, fact) {
    const old = row.querySelector('[name$="-value"]');
    const values = fact.values ? fact.values.split('\n') : [];
    const listed = fact.listed === 'true';
    const input = document.createElement(listed ? 'select' : 'input');
    for (const name of ['name', 'aria-label', 'data-testid']) input.setAttribute(name, old.getAttribute(name));
    const list = listed ? input : document.createElement('datalist');
    list.append(...values.map(value => new Option(value, value)));
    row.querySelector('datalist')?.remove();
    if (!listed) {
      list.id = input.name + '-list';
      input.type = 'text';
      input.autocomplete = 'off';
      input.setAttribute('list', list.id);
      row.append(list);
    }
    if (listed ? values.includes(old.value) : old.type === 'text') input.value = old.value;
    old.replaceWith(input);
  }

  function fitRow(row, factChanged) {
    const [facts, operators] = row.querySelectorAll('select');
    const fact = facts.selectedOptions[0].dataset;
    const fitting = fact.operators?.split(' ') ?? [];
    for (const option of operators.options) option.hidden = option.disabled = fitting.length > 0 && !fitting.includes(option.value);
    if (operators.selectedOptions[0].disabled) operators.value = fitting.includes('is') ? 'is' : fitting[0];
    operators.hidden = fitting.length === 0;
    if (factChanged) fitValue(row, fact);
    row.querySelector('[name$="-value"]').hidden = operators.hidden || ['set', 'empty'].includes(operators.value);
  }

  /** One empty row follows the last one that is filled in. */
  function showRows(list) {
    const rows = [...list.querySelectorAll('[data-rule-row]')];
    const last = rows.findLastIndex(row => row.querySelector('select').value.trim());
    rows.forEach((row, index) => (row.hidden = index > last + 1));
  }

  for (const list of document.querySelectorAll('[data-rule-rows]')) {
    for (const row of list.querySelectorAll('[data-rule-row]')) {
      fitRow(row, true);
      row.addEventListener('change', event => {
        fitRow(row, event.target.name.endsWith('-fact'));
        showRows(list);
      });
    }
    showRows(list);
  }
  const field = document.querySelector('#dialog-field form');
  if (field) {
    fitField(field);
    field.addEventListener('change', () => fitField(field));
  }
})();
