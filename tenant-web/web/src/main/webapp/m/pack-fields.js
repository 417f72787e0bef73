/* The fields that industry packs add to a step. The server has put them into words. */
import { h } from './ui.js';

function control({ name, type, required, choices, file }) {
  const attributes = { name, required, 'data-testid': 'attribute-' + name };
  if (file) return h('input', { ...attributes, type: 'file', accept: 'application/pdf,image/jpeg,image/png,image/webp' });
  return choices.length
    ? h(
        'select',
        attributes,
        h('option', { value: '' }),
        choices.map(({ value, label }) => h('option', { value }, label)),
      )
    : h('input', { ...attributes, type: type === 'DAY' ? 'date' : 'text', autocomplete: 'off', maxlength: 2000 });
}

/** A field of the platform's own step is never required here, because the goods may be of another industry. */
export const packFields = step =>
  (step?.fields ?? []).map(one =>
    h(
      'label',
      one.unit ? `${one.label} (${one.unit})` : one.label,
      one.help && h('small.soft', one.help),
      control({ ...one, required: one.required && Boolean(step.label) }),
    ),
  );

/** @param data the FormData */
export const packValues = (step, data) =>
  step &&
  Object.fromEntries(
    step.fields
      .filter(({ file }) => !file)
      .map(({ name }) => [name, data.get(name)])
      .filter(([, value]) => value),
  );

/** The chosen files, which wait on the phone with their scans. They are copied, because a browser may lose the access to a file. */
export const packFiles = (step, data) =>
  Promise.all(
    (step?.fields ?? [])
      .filter(({ name, file }) => file && data.get(name).name)
      .map(async ({ name }) => ({ id: crypto.randomUUID(), name, content: await data.get(name).arrayBuffer() })),
  );
