// The form for the measured values of a sample.
const NUMBER = /^-?\d{1,15}(\.\d{1,15})?$/;
const VALUE_CHARACTERS_MAX = 200;

/** `input` is the field for scans. `onMeasured` gets the scanned code and its values. */
export function createMeasureForm({ words, wording, answer, input, onMeasured }) {
  const form = document.getElementById('measure');
  const explain = (...message) => answer.show({ code: form.dataset.code }, { decision: 'MEASURE', say: wording.format(...message) });

  function labelledField({ name, unit, target, required, number }, index) {
    const field = document.createElement('input');
    Object.assign(field, { type: 'text', id: `value-${index}`, required, autocomplete: 'off', maxLength: VALUE_CHARACTERS_MAX });
    Object.assign(field.dataset, { name, unit, target });
    field.toggleAttribute('data-number', number);
    const label = document.createElement('label');
    label.textContent = `${name} ${wording.asDrawn(unit)} (${words.target} ${target})`;
    label.htmlFor = field.id;
    const both = document.createElement('div');
    both.append(label, field);
    return both;
  }

  function open(scan, characteristics) {
    document.getElementById('values').replaceChildren(...characteristics.map(labelledField));
    form.dataset.code = scan.code;
    form.hidden = false;
    document.getElementById('measure-code').textContent = wording.printedCode(scan.code);
    // A scanner may be in the middle of the next code.
    if (!input.value) form.querySelector('input').focus();
  }

  function close() {
    form.hidden = true;
    input.focus();
  }

  /** Answers a scan that arrives while the form is open. */
  function remind(code) {
    if (code !== form.dataset.code) explain('live.measure-first', wording.printedCode(code));
    if (!form.contains(document.activeElement)) form.querySelector('input').focus();
  }

  function submit(event) {
    event.preventDefault();
    const filled = [...form.querySelectorAll('input')].filter(field => field.value.trim());
    // A typing error would stay with the part, and count against its supplier.
    const mistyped = filled.find(field => 'number' in field.dataset && !NUMBER.test(valueOf(field)));
    if (mistyped) {
      explain('live.no-number', mistyped.value.trim(), mistyped.dataset.name);
      mistyped.focus();
      mistyped.select();
      return;
    }
    const measured = filled.map(field => ({ name: field.dataset.name, value: valueOf(field), unit: field.dataset.unit }));
    close();
    onMeasured(form.dataset.code, measured);
  }

  form.addEventListener('submit', submit);
  document.getElementById('measure-not').addEventListener('click', close);
  return { open, remind, isOpen: () => !form.hidden };
}

/** Numbers come with a comma, a plus, or in the wide forms of a Chinese keyboard. */
function valueOf(field) {
  if (!('number' in field.dataset)) return field.value.trim().replace(/^(-?\d+),(\d+)$/, '$1.$2');
  return field.value
    .normalize('NFKC')
    .trim()
    .replace(/^\+(?=\d)/, '')
    .replace(/[,。]/, '.');
}
