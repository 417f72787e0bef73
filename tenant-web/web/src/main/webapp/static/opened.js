/* Adds the consumer's city to the form that records an item as opened. Without this script, the city is a text box. */
import { ANSWER_MILLIS_MAX, nearbyCities } from './nearby.js';

const form = document.getElementById('hidden-code');
const button = form.querySelector('button');
const label = button.textContent;
const box = document.getElementById('opened-in');
const city = box.querySelector('input');
let waiting = false;

box.hidden = !city.value;

const hiddenField = (name, value) => Object.assign(document.createElement('input'), { type: 'hidden', name, value });

/** Some web views never answer. The next tap then sends the form, with or without a city. */
function offerBox() {
  waiting = false;
  button.textContent = label;
  box.hidden = false;
}

form.addEventListener('submit', async event => {
  if (!box.hidden) return;
  event.preventDefault();
  if (waiting) return;
  waiting = true;
  button.textContent = form.dataset.wait;
  const silence = setTimeout(offerBox, ANSWER_MILLIS_MAX);
  const cities = await nearbyCities(form.dataset.country).catch(() => []);
  clearTimeout(silence);
  // a position may still come after the box was offered, because reading the browser's question takes time
  if (city.value) return;
  waiting = false;
  button.textContent = label;
  // the server then shows the place, and records nothing until the consumer has accepted it
  if (cities.length) form.append(hiddenField('near', cities.join(',')), hiddenField('unseen', 'true'));
  form.submit();
});
