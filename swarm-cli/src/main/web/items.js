// The table of a task that runs once for each file, row or item, or of a saved table.
/** @import { ItemPage, ItemRow, Loaded, Marks, Place, Spec, Task } from './types.js' */
/** @import { QueuedEdit, ValueState } from './review-types.js' */
import { html, nothing, render } from './lib/lit-html.js';
import { live } from './api.js';
import { CellPanel, keyOf } from './cell-panel.js';
import { command, quoted } from './commands.js';
import { confirmButton, proposalButton, wholeItemButton } from './corrections.js';
import { downloadButtons } from './downloads.js';
import { currentPlace, filterBy, withQuery } from './place.js';
import { editsSince, versionOfCorrections, withEdits } from './saves.js';
import { stepDetails } from './steps.js';
import { savesView } from './value-input.js';
import { badge, card, counted, grouped, sentence, whenLoaded } from './widgets.js';

const VIEWS = [['', 'All'], ['check', 'To check'], ['unchecked', 'Not checked'], ['failed', 'Failed'], ['warned', 'With a warning']];
/** Dates, numbers, and short names such as that of an invoice or a file. */
const ONE_LINE = /^(\S{1,32}|[\d\s:.,/-]{1,32})$/;

/**
 * What a screen shows of a table. The page that was loaded last stays while another one loads.
 * @typedef {object} Shown
 * @property {string} path
 * @property {Loaded<ItemPage>} loaded
 * @property {boolean} isOutdated whether the address names another page
 * @property {string} noun
 * @property {(table: ItemPage | undefined) => unknown} tools
 * @property {(item: string) => unknown} footer of the open cell
 */

/** The table draws itself, so that a cell opens before the next key arrives. */
const root = document.createElement('div');
const panel = new CellPanel(root, draw);
/** @type {Shown | undefined} */
let shown;

/** Whether its only subtask is the one that the command and the Python client create for items. @param {Task} task */
export const hasItemTable = ({ status: { subtasks } }) => subtasks?.length === 1 && subtasks[0].name === 'each';

/** The rows of a saved table. @param {string} path @param {Place} place @param {string} version changes with the rows */
export const rowsCard = (path, place, version) => show(path, place, version, { noun: 'document', tools: () => nothing, footer: () => nothing });

/** @param {string} path @param {Place} place @param {Task} task @param {Spec} spec @param {string} version of the logs */
export function itemTable(path, place, task, spec, version) {
  const { status } = task;
  const noun = nounOf(spec);
  const item = place.query.get('item') ?? '';
  const rows = show(path, place, JSON.stringify([task.uid, task.tableVersion, status.phase, status.subtasks, status.attempts]), {
    noun,
    tools: table => html`${table?.marks ? html`<a class="button primary" href=${reviewLink(path, '')}>Review ${counted(table.marks, 'mark')}</a>` : nothing}
      ${downloadButtons(path, place.name)}`,
    footer: item => html`<p class="muted">To ask the model again: ${command(`task retry ${quoted(place.name)} --item ${quoted(item)}`)}</p>`,
  });
  const run = shown?.loaded.value?.rows.find(row => row.run.item === item)?.run;
  return html`${rows}${run ? stepDetails(path, `each/${run.duplicateOf ?? item}`, `${noun} ${item}`, run, task, undefined, version) : nothing}`;
}

/** @param {string} path @param {string} item the one with which the review begins, or empty */
function reviewLink(path, item) {
  const [kind, name] = path.split('/');
  return `#/review/${name}?${new URLSearchParams(item ? { kind, item } : { kind })}`;
}

/** @param {string} path @param {Place} place @param {string} version @param {Pick<Shown, 'noun' | 'tools' | 'footer'>} parts */
function show(path, { query }, version, parts) {
  const page = new URLSearchParams(['filter', 'show', 'page', 'sheet'].map(parameter => [parameter, query.get(parameter) ?? '']));
  /** @type {Loaded<ItemPage>} */
  const loaded = live(`${path}/table?${page}`, `${version} ${versionOfCorrections(path)}`);
  const last = loaded.value || shown?.path !== path ? loaded : shown.loaded;
  shown = { path, loaded: { ...last, error: loaded.error }, isOutdated: !loaded.value && !loaded.error, ...parts };
  // The panel can take the focus only once the page has it.
  queueMicrotask(draw);
  return root;
}

function draw() {
  if (!shown) return;
  const { path, loaded, isOutdated, noun, tools, footer } = shown;
  const { query } = currentPlace();
  const table = loaded.value;
  const hasOpened = panel.follow(path, table, loaded.asked ?? 0);
  const views = VIEWS.filter(([value]) => (value !== 'check' || table?.hasSources) && (value !== 'unchecked' || table?.notChecked));
  const chosen = { path, item: query.get('item') ?? '', cell: query.get('cell') ?? '', edits: editsSince(path, loaded.asked ?? 0) };
  render(html`
    ${card(html`${table ? progress(table, noun) + rowCounts(table) : 'Table'}${savesView(path)}`, html`
      <div class="toolbar">
        <nav class="tabs" aria-label="Rows to show">${views.map(([value, label]) =>
          html`<a href=${withQuery({ show: value, page: '' })} aria-current=${(query.get('show') ?? '') === value}>${label}</a>`)}</nav>
        <input type="search" aria-label="Filter the table" placeholder="Filter" .value=${query.get('filter') ?? ''} @input=${filterBy('filter')}>
        ${tools(table)}
      </div>
      ${table ? sheetLinks(table) : nothing}
      <div class=${isOutdated ? 'outdated' : ''}>${whenLoaded(loaded, value => rows(value, chosen))}</div>`)}
    ${panel.view(!table?.refusal, footer)}`, root);
  if (hasOpened) panel.focus();
}

/** The item and the cell that are open, and the edits that the rows lack. @typedef {{ path: string, item: string, cell: string, edits: Map<string, QueuedEdit[]> }} Choice */

/** @param {Spec} spec */
export function nounOf({ each }) {
  if (each?.pattern) return 'file';
  return each?.data ? 'row' : 'item';
}

/** @param {ItemPage} table @param {string} noun */
function progress({ total, completed, failed }, noun) {
  if (completed === total) return counted(total, noun);
  return `${grouped(completed)} of ${counted(total, noun)} completed${failed ? `, ${grouped(failed)} failed` : ''}`;
}

/** @param {ItemPage} table */
const rowCounts = ({ total, totalRows, hasSources, toCheck, notChecked }) => [
  totalRows > total ? `, ${grouped(totalRows)} rows in the table` : '',
  hasSources ? `, ${grouped(toCheck)} to check` : '',
  notChecked ? `, ${grouped(notChecked)} not checked` : '',
].join('');

/** The lists of nested answers have sheets of their own, as in a workbook. @param {ItemPage} table */
const sheetLinks = ({ sheet, sheets }) => sheets.length < 2 ? nothing : html`
  <nav class="tabs sheets" aria-label="Sheets">${sheets.map(({ name, toCheck }) => html`
    <a href=${withQuery({ sheet: name, page: '', cell: '' })} aria-current=${name === sheet}>${name}${toCheck ? ` (${grouped(toCheck)} to check)` : ''}</a>`)}</nav>`;

/** @param {ItemPage} table @param {Choice} chosen */
function rows(table, chosen) {
  const { headings, rows, page, pageRows, matching, warnings, sums, refusal } = table;
  if (!matching) return html`<p class="empty">No row matches.</p>`;
  const last = Math.floor((matching - 1) / pageRows);
  const hasFields = rows.some(({ marks }) => marks.some(({ value }) => value));
  return html`
    ${warnings.map(warning => html`<p class="error">${sentence(warning)}</p>`)}
    <div class="items" tabindex="0" role="region" aria-label="Table of the results"><table>
      <thead><tr>${headings.map((heading, at) => isHidden(chosen.path, heading, at) ? nothing : html`<th scope="col">${heading}</th>`)}
        ${hasFields ? html`<th scope="col" class="review"><span class="unseen">Confirmation</span></th>` : nothing}</tr></thead>
      <tbody>${rows.map(one => row(one, table, chosen, hasFields))}</tbody>
    </table></div>
    ${sums.map(line => html`<p class="muted">${line}</p>`)}
    ${hasFields ? html`<p class="muted">${refusal ? `You cannot correct this table: ${refusal}.` : 'Click a value to correct it.'}</p>` : nothing}
    ${last ? html`<p class="pages">
      ${page > 0 ? html`<a href=${withQuery({ page: String(page - 1) })}>Previous</a>` : nothing}
      <span>${grouped(page * pageRows + 1)} to ${grouped(page * pageRows + rows.length)} of ${grouped(matching)}</span>
      ${page < last ? html`<a href=${withQuery({ page: String(page + 1) })}>Next</a>` : nothing}</p>` : nothing}`;
}

/** Every row of a saved table has ended, and its column of errors says if it has failed. @param {string} path @param {string} heading @param {number} column */
const isHidden = (path, heading, column) => path.startsWith('tables/') && heading === 'phase' && column === 1;

/** @param {ItemRow} row @param {ItemPage} table @param {Choice} chosen @param {boolean} hasFields */
function row(row, { headings, refusal }, chosen, hasFields) {
  const { run, cells, marks, warnings, wholeItemConfirmed } = row;
  const { path } = chosen;
  const item = run.item ?? '';
  const target = { path, row };
  const opens = marks.map(({ sources, value }) => sources.length > 0 || !refusal && Boolean(value));
  const contents = cells.map((text, at) => {
    if (at === 0) return html`<a href=${path.startsWith('tables/') ? reviewLink(path, item) : withQuery({ step: 'each', item })}>${text || '(empty)'}</a>`;
    return opens[at] ? valueCell(row, at, headings[at], chosen, !refusal) : cell(headings[at], text, run.phase);
  });
  const hasButton = !refusal && typeof wholeItemConfirmed === 'boolean';
  return html`
    <tr aria-current=${run.item === chosen.item}>${cells.map((text, at) => isHidden(path, headings[at], at) ? nothing : html`
      <td class=${headings[at] === 'error' ? 'bad' : ''} data-heading=${breakable(headings[at])} ?data-empty=${!text && at > 0 && !opens[at]}
        ?data-one-line=${!text && opens[at] || ONE_LINE.test(text)}>${contents[at]}</td>`)}
      ${hasFields ? html`<td class="review" data-one-line><span>${marks.some(({ value }) => value)
        ? html`<a href=${reviewLink(path, item)} aria-label="Review ${item}">Review</a> ${refusal ? nothing : confirmButton(target)}` : nothing}</span></td>` : nothing}</tr>
    ${warnings.length || hasButton ? html`<tr class="source-row"><td colspan=${cells.length + 1}><div class="remarks">
      ${warnings.map(warning => html`<p class="warn">${warning}</p>`)}${hasButton ? wholeItemButton(target) : nothing}</div></td></tr>` : nothing}`;
}

/** @param {ItemRow} row @param {number} column @param {string} heading @param {Choice} chosen @param {boolean} correctable */
function valueCell(row, column, heading, { path, cell, edits }, correctable) {
  const marks = row.marks[column];
  const { value, sources } = marks;
  const { text, state, kept } = withEdits(value?.pointer ?? '', { text: row.cells[column], state: markOf(marks) }, edits.get(row.run.item ?? ''));
  const key = keyOf(row, column);
  const toggle = (/** @type {MouseEvent} */ event) => {
    event.preventDefault();
    panel.choose(key === cell ? '' : key);
  };
  return html`<a class="value ${kept ? 'refused' : state}" title=${sources[0]?.place ?? nothing} aria-expanded=${String(key === cell)}
      aria-label=${kept?.value ?? text ? nothing : `${heading}: empty`} href=${withQuery({ cell: key })} @click=${toggle}>${kept?.value ?? text}</a>
    ${kept ? html`<p class="error" role="alert">${kept.refusal}</p>` : nothing}
    ${correctable && value && state === 'to-check' ? proposalButton({ path, row }, value) : nothing}`;
}

/** Lets a heading such as parties.borrower wrap between its words. @param {string} heading */
const breakable = heading => heading.replace(/[._]/g, '$&\u200b');

/** The class of a cell. A value that is to check comes first among its sources. @param {Marks} marks @returns {ValueState} */
function markOf({ sources, corrected }) {
  if (!sources.length) return '';
  if (!sources[0].found) return 'to-check';
  if (corrected) return 'corrected';
  return sources.every(source => source.confirmed) ? 'confirmed' : 'found';
}

/** A table of rows has the phase of an unfinished row in its column of errors. @param {string} heading @param {string} text @param {string} phase */
const cell = (heading, text, phase) => ['phase', 'error'].includes(heading) && text === phase ? badge(phase) : text;
