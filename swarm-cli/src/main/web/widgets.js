// Parts that several screens use.
/** @import { Loaded, Place } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { messageOf, post, signals } from './api.js';
import { withSelection } from './commands.js';
import { withQuery } from './place.js';

const TONES = {
  good: ['Ready', 'Completed', 'Connected', 'Approved', 'Selected', 'confirmed', 'Bound', 'Leader', 'passed'],
  busy: ['Running', 'Open', 'Provisional', 'Starting', 'Follower'],
  warn: ['Pending', 'Suspended', 'Interrupted', 'Draining', 'disputed', 'Tied', 'NoMajority', 'NoQuorum', 'Disconnected'],
  bad: ['Failed', 'Refused', 'Degraded', 'Lost', 'Rejected', 'Vetoed', 'Not ready', 'failed'],
};

/** The class that colours a phase. @param {string} phase */
export const toneOf = phase => Object.entries(TONES).find(([, phases]) => phases.includes(phase))?.[0] ?? 'plain';

/** @param {string} phase */
export const badge = phase => html`<span class="badge ${toneOf(phase)}">${phase}</span>`;

/** @param {number} number */
export const grouped = number => number.toLocaleString('en');

/** @param {number} number @param {string} noun */
export const counted = (number, noun) => `${grouped(number)} ${noun}${number === 1 ? '' : 's'}`;

/** @param {number} millis @param {boolean} [precise] small values get a decimal */
export function span(millis, precise) {
  /** @type {[number, string][]} */
  const units = [[86_400_000, 'd'], [3_600_000, 'h'], [60_000, 'min'], [1000, 's']];
  const [size, unit] = units.find(([size]) => millis >= 2 * size) ?? [1, 'ms'];
  const value = Math.max(0, millis / size);
  return `${Number(value.toFixed(precise && value < 10 ? 1 : 0))} ${unit}`;
}

/** A duration of the API, such as 25s372ms, as people read it. @param {string | undefined} duration */
export function took(duration) {
  /** @type {Record<string, number>} */
  const units = { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000, ms: 1 };
  return duration && span([...duration.matchAll(/([\d.]+)(ms|[dhms])/g)].reduce((sum, [, amount, unit]) => sum + Number(amount) * units[unit], 0), true);
}

/** @param {string} time */
export function ago(time) {
  const age = Date.now() - Date.parse(time);
  return html`<time datetime=${time} title=${new Date(time).toLocaleString()}>${age < 2000 ? 'just now' : `${span(age)} ago`}</time>`;
}

/** In the reader's time zone. @param {string | undefined} time */
export const moment = time => time && html`<time datetime=${time}>${new Date(time).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'long' })}</time>`;

/** Leaves out what is undefined. @param {Record<string, unknown>} values */
export const facts = values => html`<dl class="facts">${Object.entries(values).filter(([, value]) => value !== undefined)
  .map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`;

/** @param {string} text */
export function sentence(text) {
  // A name such as task_queue_depth or spec.replicas keeps its spelling.
  return withSelection(text).replace(/^[a-z](?=[a-z]*[ ,:])/, letter => letter.toUpperCase()) + (/[.!?]$/.test(text) ? '' : '.');
}

/** @param {unknown} title @param {unknown} content */
export const card = (title, content) => html`<section class="card"><h2>${title}</h2>${content}</section>`;

/** The answer to a screen's question. @param {string} tone @param {unknown} title @param {unknown} [details] */
export const verdict = (tone, title, details = nothing) => html`<section class="verdict ${tone}"><strong>${title}</strong>${details}</section>`;

/** @param {string} label @param {unknown} value @param {unknown} note @param {string} link */
export const tile = (label, value, note, link) =>
  html`<a class="tile" href=${link}><span>${label}</span><strong>${value}</strong><small>${note}</small></a>`;

/** @param {string[]} columns @param {unknown[][]} rows @param {string} empty */
export const table = (columns, rows, empty) => rows.length === 0 ? html`<p class="empty">${empty}</p>` : html`
  <table>
    <thead><tr>${columns.map(column => html`<th scope="col">${column}</th>`)}</tr></thead>
    <tbody>${rows.map(cells => html`<tr>${cells.map(cell => html`<td>${cell}</td>`)}</tr>`)}</tbody>
  </table>`;

/** One page of a list, and the links to the others. @template T @param {T[]} all @param {number} size @param {Place} place */
export function paged(all, size, place) {
  const last = Math.max(0, Math.ceil(all.length / size) - 1);
  const page = Math.min(last, Number(place.query.get('page')) || 0);
  const links = last === 0 ? nothing : html`<p class="pages">
    ${page > 0 ? html`<a href=${withQuery({ page: String(page - 1) })}>Previous</a>` : nothing}
    <span>${grouped(page * size + 1)} to ${grouped(Math.min(all.length, (page + 1) * size))} of ${grouped(all.length)}</span>
    ${page < last ? html`<a href=${withQuery({ page: String(page + 1) })}>Next</a>` : nothing}</p>`;
  return { shown: all.slice(page * size, (page + 1) * size), links };
}

/** @template T @param {Loaded<T>} loaded @param {(value: T) => unknown} view */
export const whenLoaded = ({ value, error }, view) => html`
  ${error ? html`<p class="error">${sentence(error)}</p>` : nothing}
  ${value !== undefined ? view(value) : error ? nothing : html`<p class="empty">Loading…</p>`}`;

/** @param {string} text @param {string} label names it for screen readers */
export const block = (text, label) => html`<pre tabindex="0" aria-label=${label}>${text}</pre>`;

/** The outcome of the last action. It is shown until the next one, or for a few seconds. */
export const notice = { text: '', failed: false, until: 0 };

/** Sends a change, and reports its outcome. Returns the answer; undefined if it has failed. @param {string} path @param {object} body @param {string} done */
export const act = (path, body, done) => report(post(path, body), done);

/** @template T @param {Promise<T>} action @param {string} done empty: only a failure is reported */
export async function report(action, done) {
  try {
    const answer = await action;
    Object.assign(notice, { text: done, failed: false, until: Date.now() + 4000 });
    return answer;
  } catch (error) {
    Object.assign(notice, { text: sentence(messageOf(error)), failed: true, until: Date.now() + 20_000 });
    return undefined;
  } finally {
    signals.dispatchEvent(new Event('change'));
  }
}

/** A listener that gets a form's fields, with the button that was pressed. @param {(fields: Record<string, string>) => Promise<unknown>} send */
export const onSubmit = send => async (/** @type {SubmitEvent} */ event) => {
  event.preventDefault();
  const form = /** @type {HTMLFormElement} */ (event.target);
  if (form.ariaBusy) return;
  form.ariaBusy = 'true';
  await send(/** @type {Record<string, string>} */ (Object.fromEntries(new FormData(form, event.submitter))));
  form.ariaBusy = null;
};

/** @param {string} text */
export const sentenceEnd = text => /[.!?…]$/.test(text) ? text : `${text}.`;
