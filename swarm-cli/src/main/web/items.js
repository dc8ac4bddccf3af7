// The table of a task that runs once for each file, row or item.
/** @import { ItemPage, Loaded, Place, Spec, Task } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { download, live } from './api.js';
import { filterBy, withQuery } from './place.js';
import { stepDetails } from './steps.js';
import { badge, card, counted, grouped, report, sentence, whenLoaded } from './widgets.js';

const VIEWS = [['', 'All'], ['failed', 'Failed'], ['warned', 'With a warning']];
const FORMATS = [['xlsx', 'Excel'], ['csv', 'CSV'], ['jsonl', 'JSON Lines']];
/** @type {Record<string, string | undefined>} */
const TONES = { error: 'bad', warning: 'warn' };

/** Whether its only subtask is the one that the command and the Python client create for items. @param {Task} task */
export const hasItemTable = ({ status: { subtasks } }) => subtasks?.length === 1 && subtasks[0].name === 'each';

/** The page that was shown last stays while another one loads. @type {{ uid: string, page: ItemPage } | undefined} */
let shown;

/** @param {string} path @param {Place} place @param {Task} task @param {Spec} spec @param {string} version of the logs */
export function itemTable(path, { name, query }, task, spec, version) {
  const [filter, show, page, item] = ['filter', 'show', 'page', 'item'].map(parameter => query.get(parameter) ?? '');
  const { status } = task;
  /** @type {Loaded<ItemPage>} */
  const loaded = live(`${path}/table?${new URLSearchParams({ filter, show, page })}`, JSON.stringify([task.uid, status.phase, status.subtasks, status.attempts]));
  if (loaded.value) shown = { uid: task.uid, page: loaded.value };
  const table = shown?.uid === task.uid ? shown.page : undefined;
  const noun = nounOf(spec);
  const run = table?.rows.find(row => row.run.item === item)?.run;
  const save = (/** @type {string} */ format) => () => report(download(`${path}/table-file?format=${format}`, `${name}.${format}`), 'The table is downloaded.');
  return html`
    ${card(table ? progress(table, noun) : 'Table', html`
      <div class="toolbar">
        <nav class="tabs" aria-label="Rows to show">${VIEWS.map(([value, label]) =>
          html`<a href=${withQuery({ show: value, page: '' })} aria-current=${show === value}>${label}</a>`)}</nav>
        <input type="search" aria-label="Filter the table" placeholder="Filter" .value=${filter} @input=${filterBy('filter')}>
        <span class="downloads">Download ${FORMATS.map(([format, label]) => html`<button @click=${save(format)}>${label}</button>`)}</span>
      </div>
      ${whenLoaded({ value: table, error: loaded.error }, value => rows(value, item))}`)}
    ${run ? stepDetails(path, `each/${item}`, `${noun} ${item}`, run, task, undefined, version) : nothing}`;
}

/** @param {Spec} spec */
function nounOf({ each }) {
  if (each?.pattern) return 'file';
  return each?.data ? 'row' : 'item';
}

/** @param {ItemPage} table @param {string} noun */
function progress({ total, completed, failed }, noun) {
  if (completed === total) return counted(total, noun);
  return `${grouped(completed)} of ${counted(total, noun)} completed${failed ? `, ${grouped(failed)} failed` : ''}`;
}

/** @param {ItemPage} table @param {string} chosen */
function rows({ headings, rows, page, pageRows, matching, warnings }, chosen) {
  if (!matching) return html`<p class="empty">No row matches.</p>`;
  const last = Math.floor((matching - 1) / pageRows);
  return html`
    ${warnings.map(warning => html`<p class="error">${sentence(warning)}</p>`)}
    <div class="items" tabindex="0" role="region" aria-label="Table of the results"><table>
      <thead><tr>${headings.map(heading => html`<th scope="col">${heading}</th>`)}</tr></thead>
      <tbody>${rows.map(({ run, cells }) => html`<tr aria-current=${run.item === chosen}>${cells.map((text, at) => html`
        <td class=${TONES[headings[at]] ?? ''} data-heading=${headings[at]} ?data-empty=${!text && at > 0}>${at === 0
          ? html`<a href=${withQuery({ step: 'each', item: run.item ?? '' })}>${text || '(empty)'}</a>`
          : cell(headings[at], text, run.phase)}</td>`)}</tr>`)}</tbody>
    </table></div>
    ${last ? html`<p class="pages">
      ${page > 0 ? html`<a href=${withQuery({ page: String(page - 1) })}>Previous</a>` : nothing}
      <span>${grouped(page * pageRows + 1)} to ${grouped(page * pageRows + rows.length)} of ${grouped(matching)}</span>
      ${page < last ? html`<a href=${withQuery({ page: String(page + 1) })}>Next</a>` : nothing}</p>` : nothing}`;
}

/** A table of rows has the phase of an unfinished row in its column of errors. @param {string} heading @param {string} text @param {string} phase */
const cell = (heading, text, phase) => ['phase', 'error'].includes(heading) && text === phase ? badge(phase) : text;
