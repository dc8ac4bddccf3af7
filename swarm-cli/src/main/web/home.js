// The first screen: a place to drop documents, the saved tables, and the jobs of the commands.
/** @import { Loaded, TaskRow } from './types.js' */
/** @import { DroppedFile, SavedTable, SavedTables } from './tables.js' */
/** @import { SwarmState } from './state.js' */
import { html, nothing } from './lib/lit-html.js';
import { live, post } from './api.js';
import { INVOICE_FIELDS } from './columns.js';
import { dropZone } from './drop.js';
import { recount } from './jobs.js';
import { linkTo, taskLink } from './place.js';
import { documentCount, stateBadge } from './saved-table.js';
import { upload } from './uploads.js';
import { ago, card, grouped, report, toneOf, whenLoaded } from './widgets.js';

const LATEST_JOBS = 8;

/** @param {SwarmState} state */
export function homeScreen(state) {
  /** @type {Loaded<SavedTables>} */
  const saved = live('tables');
  return html`
    ${dropZone('Drop documents here to make a table of them', newTable, true)}
    ${whenLoaded(saved, ({ tables }) => html`
      ${tables.length ? card('Your tables', html`<ul class="job-list">${tables.toSorted((a, b) => Date.parse(b.updated) - Date.parse(a.updated)).map(tableLine)}</ul>`) : nothing}
      ${commandJobs(state, new Set(tables.flatMap(table => table.tasks)))}`)}`;
}

/** The table is saved at once, so that it keeps its documents whatever happens to the page. @param {DroppedFile[]} files */
async function newTable(files) {
  const [first, ...others] = new Set(files.map(({ path }) => path.split('/')[0]));
  const isCollection = !others.length && (files[0].path.includes('/') || /\.zip$/i.test(first));
  const name = isCollection ? first.replace(/\.zip$/i, '').slice(0, 100) : `Documents of ${new Date().toLocaleDateString('en-GB', { dateStyle: 'long' })}`;
  location.hash = linkTo('tables', await upload(files, async () => (await post('tables', { name, fields: INVOICE_FIELDS, prompt: '', model: '' })).id));
}

/** @param {SavedTable} table */
const tableLine = table => html`<li>
  <div><a class="name" href=${linkTo('tables', table.id)}>${table.name}</a>
    <small>${[documentCount(table), table.cost].filter(Boolean).join(' · ')} · ${ago(table.updated)}</small></div>
  ${stateBadge(table)}
  ${table.toCheck ? html`<a class="button" href="${linkTo('review', table.id)}?kind=tables">${grouped(table.toCheck)} to check</a>` : nothing}</li>`;

/** @param {SwarmState} state @param {Set<string>} ofTables the names of the tasks that belong to saved tables */
function commandJobs(state, ofTables) {
  const jobs = state.tasksWithWholeTables.filter(task => task.job && !ofTables.has(task.name))
    .sort((a, b) => Number(!b.ended) - Number(!a.ended) || Date.parse(b.submitted) - Date.parse(a.submitted)).slice(0, LATEST_JOBS);
  recount(jobs);
  return jobs.length ? card(html`Jobs from the command line <a href="#/tasks">Show all</a>`, html`<ul class="job-list">${jobs.map(jobLine)}</ul>`) : nothing;
}

/** @param {TaskRow} task */
const jobLine = ({ uid, name, phase, submitted, ended, job }) => job && html`<li>
  <div><a class="name" href=${taskLink(uid, name)}>${job.place}</a>
    <small>${[job.work, job.cost].filter(Boolean).join(' · ')} · ${ago(submitted)}</small></div>
  <span class="badge ${toneOf(phase)}">${job.outcome.verdict || phase}</span>
  ${job.ofDocuments && ended ? html`<button @click=${(/** @type {Event} */ event) => continueTable(event, name)}>Add documents</button>` : nothing}</li>`;

/** @param {Event} event @param {string} task */
async function continueTable(event, task) {
  const button = /** @type {HTMLButtonElement} */ (event.target);
  button.disabled = true;
  const table = await report(post('tables', { task }), 'The table is saved, and takes more documents.');
  button.disabled = false;
  if (table) location.hash = linkTo('tables', table.id);
}
