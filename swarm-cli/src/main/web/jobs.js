// What the jobs of swarm fix and swarm extract were, and how they have ended.
/** @import { Job, TaskRow } from './types.js' */
/** @import { SwarmState } from './state.js' */
import { html, nothing } from './lib/lit-html.js';
import { live } from './api.js';
import { command } from './commands.js';
import { taskLink } from './place.js';
import { ago, badge, took } from './widgets.js';

const COLUMNS = ['Name', 'Phase', 'What', 'Outcome', 'Cost', 'Submitted'];
const PLACE_CHARS = 70;
const RECOUNT_MILLIS = 2000;

/** @param {TaskRow} task */
export const searchText = ({ name, message, job }) => `${name} ${message} ${job ? `${job.place} ${job.work} ${job.outcome.verdict}` : ''}`;

/** Keeps the counts of rows to check up to date for the listed jobs. The new counts arrive as changes of their tasks. @param {TaskRow[]} tasks */
export function recount(tasks) {
  const tables = tasks.filter(task => task.job?.isTable && task.ended).map(task => `${task.name}@${task.ended}`).join();
  if (tables) live(`recount?${new URLSearchParams({ tables })}`, String(Math.floor(Date.now() / RECOUNT_MILLIS)));
}

/** A list with at least one job. @param {SwarmState} _state @param {TaskRow[]} tasks */
export function jobTable(_state, tasks) {
  recount(tasks);
  const severalPeople = new Set(tasks.map(task => task.submittedBy).filter(Boolean)).size > 1;
  return html`
    <table class="jobs">
      <thead><tr>${COLUMNS.map(column => html`<th scope="col">${column}</th>`)}</tr></thead>
      <tbody>${tasks.map(task => html`<tr>
        <td><a href=${taskLink(task.uid, task.name)}>${task.name}</a>${severalPeople ? html`<p class="muted">${task.submittedBy}</p>` : nothing}</td>
        <td>${badge(task.phase)}</td>
        <td>${task.job ? subject(task.job) : html`<span class="muted">a task from ${task.submittedBy || task.from}</span>`}</td>
        <td>${task.job ? outcome(task, task.job) : clamped(task.message === 'completed' ? '' : task.message)}</td>
        <td>${task.job?.cost}</td>
        <td>${ago(task.submitted)}${task.duration ? html` <p class="muted">took ${took(task.duration)}</p>` : nothing}</td></tr>`)}</tbody>
    </table>`;
}

/** @param {string} text @param {string} [style] */
const clamped = (text, style = '') => text ? html`<p class=${style} title=${text}>${text}</p>` : nothing;

/** The end of a long path says most. @param {string} place */
const shortened = place => [...place].length > PLACE_CHARS ? `…${[...place].slice(-PLACE_CHARS).join('')}` : place;

/** @param {Job} job */
const subject = ({ place, work }) => html`<div title=${place}>${shortened(place)}</div> ${work ? html`<p title=${work}><code>${work}</code></p>` : nothing}`;

/** @param {TaskRow} task @param {Job} job */
const outcome = (task, { outcome: { verdict, detail, interrupted } }) =>
  html`<b>${verdict}</b> ${interrupted ? html`<div>${howToGoOn(task)}</div>` : clamped(detail, 'muted')}`;

/** @param {TaskRow} task */
const howToGoOn = task => html`To go on, repeat its command, or: ${command(`task wait ${task.name}`)}`;

/** The lines below the title of a job's task. A part of a table links to the other parts. @param {SwarmState} state @param {TaskRow | undefined} task */
export function aboutJob(state, task) {
  if (!task?.job) return nothing;
  const { place, work, table, outcome: { interrupted } } = task.job;
  const parts = table ? state.tasks.filter(other => other.job?.table === table).sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })) : [];
  return html`
    <p class="about-job">${place} <code>${work}</code></p>
    ${interrupted ? html`<p class="about-job">It was interrupted. ${howToGoOn(task)}</p>` : nothing}
    ${parts.some(part => ['Failed', 'Cancelled'].includes(part.phase)) ? html`<p class="about-job">
      To run the items without an answer in all parts: ${command(`task retry ${task.name}`)}</p>` : nothing}
    ${parts.length ? html`<nav class="tabs about-job" aria-label="Parts of the table">${parts.map(part => html`
      <a href=${taskLink(part.uid, part.name)} aria-current=${String(part === task)} title=${part.job?.outcome.verdict ?? ''}>
        Part ${part.name.split('-').at(-1)} ${part.phase === 'Completed' ? nothing : badge(part.phase)}</a>`)}</nav>` : nothing}`;
}
