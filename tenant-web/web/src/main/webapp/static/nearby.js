/* Finds the cities around the phone, in the phone: its coordinates are used only in this file, and are never sent. */

/** Some web views never answer, so callers offer a list after this time. */
export const ANSWER_MILLIS_MAX = 8000;

const CITIES_MAX = 4;
const KILOMETRES_PER_DEGREE = 111.2;
const POSITION_AGE_MILLIS_MAX = 600000;
const PARTS_PER_DEGREE = 100; // as in /static/towns.txt
const CELLS_PER_DEGREE = 4; // as in /static/region-cells.txt
const CELL_REACH_KILOMETRES = 80;

function kilometres(here, latitude, longitude) {
  const apart = Math.abs(longitude - here.longitude);
  const east = Math.min(apart, 360 - apart) * Math.cos((here.latitude * Math.PI) / 180);
  return KILOMETRES_PER_DEGREE * Math.hypot(latitude - here.latitude, east);
}

async function lines(address) {
  const answer = await fetch(address, { credentials: 'omit' });
  if (!answer.ok) throw Error(`${address} ${answer.status}`);
  return (await answer.text()).split('\n').map(line => line.split('\t'));
}

/** The numbers of a list that has each as its difference from the previous one, in base 36. */
function numbers(differences) {
  let sum = 0;
  return differences.split(',').map(difference => (sum += parseInt(difference, 36)));
}

const nearestFirst = (places, reach) => places.filter(place => place.away <= reach).sort((one, other) => one.away - other.away);

function citiesAround(here, cities, reach) {
  const places = cities.map(([code, latitudes, longitudes]) => {
    const east = numbers(longitudes);
    const towns = numbers(latitudes).map((north, at) => kilometres(here, north / PARTS_PER_DEGREE, east[at] / PARTS_PER_DEGREE));
    return { code, away: Math.min(...towns) };
  });
  return nearestFirst(places, reach);
}

function regionsAround(here, regions) {
  const columns = 360 * CELLS_PER_DEGREE;
  const toCell = cell =>
    kilometres(here, (Math.floor(cell / columns) + 0.5) / CELLS_PER_DEGREE - 90, ((cell % columns) + 0.5) / CELLS_PER_DEGREE - 180);
  const places = regions.map(([code, , cells]) => ({ code, away: Math.min(...numbers(cells).map(toCell)) }));
  return nearestFirst(places, CELL_REACH_KILOMETRES);
}

const position = () =>
  new Promise((found, failed) => navigator.geolocation.getCurrentPosition(found, failed, { maximumAge: POSITION_AGE_MILLIS_MAX }));

async function townsOf(country) {
  const [limits, ...cities] = await lines('/static/towns.txt?country=' + country);
  const [tolerance, reach] = limits.map(Number);
  return { tolerance, reach, cities };
}

/**
 * A cell of the regions' map is too coarse near a border, so it only chooses the country whose towns, with those just
 * behind its border, decide.
 */
async function citiesAbroad(here) {
  const regions = regionsAround(here, await lines('/static/region-cells.txt?lang=en'));
  if (!regions.length) return [];
  const { cities, reach } = await townsOf(regions[0].code.slice(0, 2));
  const places = citiesAround(here, cities, reach);
  return places.length ? places : regions;
}

/**
 * The codes of the nearest city and of up to three more within the tolerance, as the server's Towns.near finds them. Empty far from
 * any town; rejects if the browser gives no position.
 */
export async function nearbyCities(country) {
  const [{ coords: here }, { tolerance, reach, cities }] = await Promise.all([position(), townsOf(country)]);
  let places = citiesAround(here, cities, reach);
  // of other countries the file has only the towns just behind the border
  if (!places.length || (!places[0].code.startsWith(country) && places[0].away > tolerance)) places = await citiesAbroad(here);
  return places
    .filter(place => place.away <= places[0].away + tolerance)
    .slice(0, CITIES_MAX)
    .map(place => place.code);
}
