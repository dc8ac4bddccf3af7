// Requests to the console's server.
/** @import { Change, Loaded } from './types.js' */

const TOKEN = 'swarm-console-token';
/** A screen's data is read again after each change of the swarm, and at least this often. In milliseconds. */
const LONGEST_PAUSE = 1000;
const SHORTEST_PAUSE = 50;

export class SignedOut extends Error {}

/** The cause of an error is the status of the answer, if there was one. @param {string} path @param {RequestInit} [options] */
async function request(path, options) {
  const response = await fetch(`/api/${path}`, { ...options, headers: { Authorization: `Bearer ${localStorage.getItem(TOKEN)}` } })
    .catch(() => Promise.reject(new Error('The console does not answer. Is swarm console still running?')));
  if (response.ok) return response;
  const { detail } = await response.json();
  throw response.status === 401 ? new SignedOut(detail) : new Error(detail, { cause: response.status });
}

/** Sends a file or another Blob as its bytes, and any other body as JSON. The answer is JSON.
 * @template T @param {string} method @param {string} path @param {object} [body] @returns {Promise<T>} */
export async function send(method, path, body) {
  return (await request(path, { method, body: body instanceof Blob ? body : JSON.stringify(body) })).json();
}

/** @param {string} path @param {object} body @returns {Promise<Record<string, string>>} */
export const post = (path, body) => send('POST', path, body);

/** @template T @param {string} path @returns {Promise<T>} */
export async function get(path) {
  return (await request(path)).json();
}

/** The bytes of an answer. An image element cannot send the token, so the page shows a picture from a blob URL. @param {string} path */
export async function blob(path) {
  return (await request(path)).blob();
}

/** A plain link could not send the token. Returns the headers of the answer. @param {string} path @param {string} name */
export async function download(path, name) {
  const response = await request(path);
  const href = URL.createObjectURL(await response.blob());
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
  return response.headers;
}

/** @param {string} code */
export async function signIn(code) {
  localStorage.setItem(TOKEN, (await post('session', { code })).token);
}

/** Passes on the changes of the swarm until the connection ends. @param {(changes: Change[]) => void} each */
export async function follow(each) {
  const { body } = await request('changes');
  const reader = /** @type {ReadableStream} */ (body).pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const lines = (rest + part.value).split('\n');
    rest = lines.pop() ?? '';
    each(lines.map(line => JSON.parse(line)));
  }
}

/** @param {unknown} error */
export const messageOf = error => error instanceof Error ? error.message : String(error);

/** @param {number} millis @returns {Promise<void>} */
export const pause = millis => new Promise(resolve => setTimeout(resolve, millis));

/** Tells when the page has to be drawn again (`draw`), and when the swarm has changed (`change`). */
export const signals = new EventTarget();

/** @type {Map<string, Loaded<unknown>>} */
const loaded = new Map();
/** The paths that the page shows, with their versions. @type {Map<string, string | undefined>} */
const wanted = new Map();

/** The last answer to a GET. It is kept up to date for as long as each drawing of the page asks for it.
 * @template T @param {string} path @param {string} [version] with it, the answer is read again only when that changes */
export function live(path, version) {
  wanted.set(path, version);
  if (!loaded.has(path)) void refresh(path);
  return /** @type {Loaded<T>} */ (loaded.get(path));
}

/** Called before the page is drawn. */
export const forgetWanted = () => wanted.clear();

/** @param {string} path */
async function refresh(path) {
  let read;
  loaded.set(path, {});
  while (wanted.has(path)) {
    const begun = performance.now();
    const changed = new Promise(resolve => signals.addEventListener('change', resolve, { once: true, signal: AbortSignal.timeout(LONGEST_PAUSE) }));
    const version = wanted.get(path);
    if (!document.hidden && (version === undefined || version !== read || loaded.get(path)?.error)) {
      read = version;
      loaded.set(path, await get(path).then(value => ({ value, asked: begun }), error => ({ ...loaded.get(path), error: messageOf(error) })));
      signals.dispatchEvent(new Event('draw'));
    }
    // An expensive answer is asked for less often, so that a busy swarm is not slowed down by its console.
    await pause(Math.max(SHORTEST_PAUSE, 2 * (performance.now() - begun)));
    await Promise.race([changed, pause(LONGEST_PAUSE)]);
  }
  loaded.delete(path);
}
