/* Asks for a city, then lets the person choose among the places of that name. A buyer can also use the phone's position, or a list. */
import { ask } from './server.js';
import { read, write } from './store.js';
import { button, choice, field, fold, form, h, language, Refusal, text } from './ui.js';

/** The area as a place, and the provinces or cities in it. */
async function area(code) {
  const answer = await fetch(`/m/places?lang=${language}&area=${encodeURIComponent(code)}`).catch(() => {
    throw new Refusal('OFFLINE');
  });
  if (!answer.ok) throw new Refusal('PLACE');
  return answer.json();
}

/** The cities around the phone; none if it refuses or stays silent. */
async function located(country) {
  const { ANSWER_MILLIS_MAX, nearbyCities } = await import('/static/nearby.js');
  const silence = new Promise(late => setTimeout(late, ANSWER_MILLIS_MAX, []));
  const codes = await Promise.race([nearbyCities(country).catch(() => []), silence]);
  return Promise.all(codes.map(async code => (await area(code)).place));
}

function shortcuts(country, step, offer) {
  async function list(above) {
    const { place, parts } = await area(country);
    if (!parts.length) return offer([place]);
    const provinces = field('province', {}, 'select');
    provinces.querySelector('select').append(...parts.map(part => h('option', { value: part.region }, part.name)));
    const next = async chosen => {
      const province = await area(chosen.get('province'));
      offer([...province.parts, province.place]);
    };
    step(form('next', next, [above, provinces]));
  }
  async function locate() {
    const places = await located(country);
    return places.length ? offer(places) : list(text('place.unlocated'));
  }
  return [button('place.locate', locate, '.plain'), button('place.list', () => list(), '.plain')];
}

/**
 * @param take gets {city, region, name} and the FormData
 * @param more further fields of the last step
 * @param country where the place most likely is; without it the place must be typed
 * @param proposed the code of a city or region that is offered at once
 */
export async function placeForm(take, more = [], country = '', proposed = '') {
  const second = h('div');
  const step = content => {
    second.replaceChildren(content);
    second.querySelector('input, select').focus();
  };
  const offer = places => {
    const names = places.map((place, at) => [at, place.name]);
    step(form('next', chosen => take(places[chosen.get('place')], chosen), [choice('place', names), more]));
  };
  if (proposed) offer([(await area(proposed)).place]);
  async function find(data) {
    const places = await ask(`cities?lang=${language}&name=${encodeURIComponent(data.get('city'))}`);
    if (!places.length) throw new Refusal('PLACE');
    await write('city', data.get('city'));
    offer(places);
  }
  const typed = form('place.find', find, field('city', { value: await read('city'), maxlength: 80 }), '.plain');
  const ways = [typed, country && shortcuts(country, step, offer)];
  return proposed ? [second, fold('place.other', ways)] : [ways, second];
}
