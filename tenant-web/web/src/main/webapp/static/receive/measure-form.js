// The form for the measured values of a sample. The server reads them, and asks again for one that it cannot read.
const VALUE_CHARACTERS_MAX = 200;

/** `input` is the field for scans. `onMeasured` gets the scanned code and its values. */
export function createMeasureForm({ words, wording, answer, input, onMeasured }) {
  const form = document.getElementById('measure');
  const explain = (...message) => answer.show({ code: form.dataset.code }, { decision: 'MEASURE', say: wording.format(...message) });

  function labelledField({ name, unit, target, required }, index) {
    const field = document.createElement('input');
    Object.assign(field, { type: 'text', id: `value-${index}`, required, autocomplete: 'off', maxLength: VALUE_CHARACTERS_MAX });
    Object.assign(field.dataset, { name, unit, target });
    const label = document.createElement('label');
    label.textContent = `${name} ${wording.asDrawn(unit)} (${words.target} ${target})`;
    label.htmlFor = field.id;
    const both = document.createElement('div');
    both.append(label, field);
    return both;
  }

  /** `ofBox` says that the values are those of any piece out of the scanned box. */
  function open(scan, characteristics, ofBox) {
    form.toggleAttribute('data-of-box', ofBox);
    document.getElementById('values').replaceChildren(...characteristics.map(labelledField));
    form.dataset.code = scan.code;
    const fields = [...form.querySelectorAll('input')];
    const unread = characteristics.findIndex(one => one.unreadable);
    const typed = unread >= 0 ? scan.measured : [];
    for (const field of fields) field.value = typed.find(one => one.name === field.dataset.name)?.value ?? '';
    form.hidden = false;
    document.getElementById('measure-code').textContent = wording.printedCode(scan.code);
    if (unread >= 0) explain('live.unreadable', fields[unread].value, characteristics[unread].name, characteristics[unread].unreadable);
    // A scanner may be in the middle of the next code.
    if (input.value) return;
    fields[Math.max(0, unread)].focus();
    fields[Math.max(0, unread)].select();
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
    const measured = filled.map(field => ({ name: field.dataset.name, value: field.value.trim(), unit: field.dataset.unit }));
    close();
    onMeasured(form.dataset.code, measured);
  }

  form.addEventListener('submit', submit);
  document.getElementById('measure-not').addEventListener('click', close);
  /** The clerk may go on with another scan, such as that of a labelled piece, until a value of the box's piece is typed. */
  function closeIfUntouchedBox() {
    const untouched = [...form.querySelectorAll('input')].every(field => !field.value.trim());
    if (!form.hidden && form.hasAttribute('data-of-box') && untouched) close();
  }

  return { open, remind, closeIfUntouchedBox, isOpen: () => !form.hidden };
}
