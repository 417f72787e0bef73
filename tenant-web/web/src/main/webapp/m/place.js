/* Asks for a city, then lets the person choose among the places of that name. */
import {ask} from './server.js';
import {read, write} from './store.js';
import {choice, field, form, h, language, Refusal} from './ui.js';

/**
 * @param take gets {city, region, name} and the FormData
 * @param more further fields of the second step
 */
export async function placeForm(take, more = []) {
  const second = h('div');
  return [form('place.find', async data => {
    const places = await ask(`cities?lang=${language}&name=${encodeURIComponent(data.get('city'))}`);
    if (!places.length) throw new Refusal('PLACE');
    await write('city', data.get('city'));
    second.replaceChildren(form('next', chosen => take(places[chosen.get('place')], chosen), [choice('place', places.map((place, at) => [at, place.name])), more]));
    second.querySelector('input').focus();
  }, field('city', {value: await read('city'), maxlength: 80}), '.plain'), second];
}
