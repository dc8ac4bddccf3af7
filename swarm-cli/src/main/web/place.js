// The screen and its filters are in the address, so that links, reloading and the back button work.
/** @import { Place } from './types.js' */

/** @returns {Place} */
export function currentPlace() {
  const [path, query] = location.hash.replace(/^#\/?/, '').split('?');
  const [screen, name = ''] = path.split('/');
  return { screen, name: decodeURIComponent(name), query: new URLSearchParams(query) };
}

/** @param {string} screen @param {string} name */
export const linkTo = (screen, name) => `#/${screen}/${encodeURIComponent(name)}`;

/** The address of a task: a SwarmTask goes by its name, and others by their UID. @param {string} uid @param {string} name */
export const taskLink = (uid, name) => linkTo('tasks', uid.includes('.') ? uid : name);

/** This address with other parameters; an empty one is removed. @param {Record<string, string>} values */
export function withQuery(values) {
  const { query } = currentPlace();
  Object.entries(values).forEach(([name, value]) => value ? query.set(name, value) : query.delete(name));
  return `${location.hash.split('?')[0]}?${query}`;
}

/** A listener that copies the value of a field into a parameter, and returns to the first page. @param {string} name @returns {(event: Event) => void} */
export const filterBy = name => event =>
  location.replace(withQuery({ [name]: /** @type {HTMLInputElement} */ (event.target).value, page: '' }));
