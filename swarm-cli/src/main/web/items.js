// The table of a task that runs once for each file, row or item.
/** @import { ItemPage, ItemRow, Loaded, Marks, Place, Spec, Task } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { download, live } from './api.js';
import { confirmButton, editorView, proposalButton, versionOfCorrections, wholeItemButton } from './corrections.js';
import { filterBy, withQuery } from './place.js';
import { sourcesView } from './sources.js';
import { stepDetails } from './steps.js';
import { badge, card, counted, grouped, report, sentence, whenLoaded } from './widgets.js';

const VIEWS = [['', 'All'], ['check', 'To check'], ['unchecked', 'Not checked'], ['failed', 'Failed'], ['warned', 'With a warning']];
const FORMATS = [['xlsx', 'Excel'], ['csv', 'CSV'], ['jsonl', 'JSON Lines']];
/** Dates, numbers, and short names such as that of an invoice or a file. */
const ONE_LINE = /^(\S{1,32}|[\d\s:.,/-]{1,32})$/;

/** The task, and the item and the cell that are open. @typedef {{ path: string, task: string, item: string, cell: string }} Choice */

/** Whether its only subtask is the one that the command and the Python client create for items. @param {Task} task */
export const hasItemTable = ({ status: { subtasks } }) => subtasks?.length === 1 && subtasks[0].name === 'each';

/** The page that was shown last stays while another one loads. @type {{ uid: string, page: ItemPage } | undefined} */
let shown;

/** @param {string} path @param {Place} place @param {Task} task @param {Spec} spec @param {string} version of the logs */
export function itemTable(path, { name, query }, task, spec, version) {
  const [filter, show, page, item, sheet, cell] = ['filter', 'show', 'page', 'item', 'sheet', 'cell'].map(parameter => query.get(parameter) ?? '');
  const { status } = task;
  /** @type {Loaded<ItemPage>} */
  const loaded = live(`${path}/table?${new URLSearchParams({ filter, show, page, sheet, cell, corrections: versionOfCorrections(path) })}`, JSON.stringify([task.uid, status.phase, status.subtasks, status.attempts]));
  if (loaded.value) shown = { uid: task.uid, page: loaded.value };
  const table = shown?.uid === task.uid ? shown.page : undefined;
  const noun = nounOf(spec);
  const views = VIEWS.filter(([value]) => (value !== 'check' || table?.hasSources) && (value !== 'unchecked' || table?.notChecked));
  const run = table?.rows.find(row => row.run.item === item)?.run;
  const save = (/** @type {string} */ format) => () => report(download(`${path}/table-file?format=${format}`, `${name}.${format}`), 'The table is downloaded.');
  return html`
    ${card(table ? progress(table, noun) + rowCounts(table) : 'Table', html`
      <div class="toolbar">
        <nav class="tabs" aria-label="Rows to show">${views.map(([value, label]) =>
          html`<a href=${withQuery({ show: value, page: '' })} aria-current=${show === value}>${label}</a>`)}</nav>
        <input type="search" aria-label="Filter the table" placeholder="Filter" .value=${filter} @input=${filterBy('filter')}>
        <span class="downloads">Download ${FORMATS.map(([format, label]) => html`<button @click=${save(format)}>${label}</button>`)}</span>
      </div>
      ${table ? sheetLinks(table) : nothing}
      <div class=${loaded.value || loaded.error ? '' : 'outdated'}>
        ${whenLoaded({ value: table, error: loaded.error }, value => rows(value, { path, task: name, item, cell }))}</div>`)}
    ${run ? stepDetails(path, `each/${run.duplicateOf ?? item}`, `${noun} ${item}`, run, task, undefined, version) : nothing}`;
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
  const hasFields = rows.some(({ marks }) => marks.some(({ isField }) => isField));
  return html`
    ${warnings.map(warning => html`<p class="error">${sentence(warning)}</p>`)}
    <div class="items" tabindex="0" role="region" aria-label="Table of the results"><table>
      <thead><tr>${headings.map(heading => html`<th scope="col">${heading}</th>`)}
        ${hasFields && !refusal ? html`<th scope="col" class="review"><span class="unseen">Confirmation</span></th>` : nothing}</tr></thead>
      <tbody>${rows.map(one => row(one, table, chosen, hasFields && !refusal))}</tbody>
    </table></div>
    ${sums.map(line => html`<p class="muted">${line}</p>`)}
    ${hasFields ? html`<p class="muted">${refusal ? `You cannot correct this table: ${refusal}.` : 'Click a value to correct it.'}</p>` : nothing}
    ${last ? html`<p class="pages">
      ${page > 0 ? html`<a href=${withQuery({ page: String(page - 1) })}>Previous</a>` : nothing}
      <span>${grouped(page * pageRows + 1)} to ${grouped(page * pageRows + rows.length)} of ${grouped(matching)}</span>
      ${page < last ? html`<a href=${withQuery({ page: String(page + 1) })}>Next</a>` : nothing}</p>` : nothing}`;
}

/** @param {ItemRow} row @param {ItemPage} table @param {Choice} chosen @param {boolean} correctable */
function row(row, { headings, sheet, editor }, chosen, correctable) {
  const { index, run, cells, marks, warnings, wholeItem } = row;
  const span = cells.length + Number(correctable);
  const item = run.item ?? '';
  const target = { path: chosen.path, sheet, row };
  const opens = marks.map(({ sources, isField }) => sources.length > 0 || correctable && isField);
  const open = opens.findIndex((possible, at) => possible && chosen.cell === `${index}.${at}`);
  const contents = cells.map((text, at) => {
    if (at === 0) return html`<a href=${withQuery({ step: 'each', item })}>${text || '(empty)'}</a>`;
    if (!opens[at]) return cell(headings[at], text, run.phase);
    const mark = markOf(marks[at]);
    return html`<a id="cell-${index}.${at}" class="value ${mark}" title=${marks[at].sources[0]?.place ?? nothing} aria-expanded=${String(at === open)}
      aria-label=${text ? nothing : `${headings[at]}: empty`} href=${withQuery({ cell: at === open ? '' : `${index}.${at}` })}>${text}</a>
      ${correctable ? proposalButton(target, at) : nothing}`;
  });
  return html`
    <tr aria-current=${run.item === chosen.item}>${cells.map((text, at) => html`
      <td class=${headings[at] === 'error' ? 'bad' : ''} data-heading=${breakable(headings[at])} ?data-empty=${!text && at > 0 && !opens[at]}
        ?data-one-line=${!text && opens[at] || ONE_LINE.test(text)}>${contents[at]}</td>`)}
      ${correctable ? html`<td class="review" data-one-line>${confirmButton(target)}</td>` : nothing}</tr>
    ${warnings.length || correctable && wholeItem ? html`<tr class="source-row"><td colspan=${span}><div class="remarks">
      ${warnings.map(warning => html`<p class="warn">${warning}</p>`)}${correctable ? wholeItemButton(target) : nothing}</div></td></tr>` : nothing}
    ${open < 0 ? nothing : html`<tr class="source-row"><td colspan=${span}>
      ${sourcesView(marks[open], headings[open], chosen.task, item,
        editor?.cell === chosen.cell ? editorView(target, open, headings[open], editor) : nothing)}</td></tr>`}`;
}

/** Lets a heading such as parties.borrower wrap between its words. @param {string} heading */
const breakable = heading => heading.replace(/[._]/g, '$&\u200b');

/** The class of a cell. A value that is to check comes first among its sources. @param {Marks} marks */
function markOf({ sources, corrected }) {
  if (!sources.length) return '';
  if (!sources[0].found) return 'to-check';
  if (corrected) return 'corrected';
  return sources.every(source => source.confirmed) ? 'confirmed' : 'found';
}

/** A table of rows has the phase of an unfinished row in its column of errors. @param {string} heading @param {string} text @param {string} phase */
const cell = (heading, text, phase) => ['phase', 'error'].includes(heading) && text === phase ? badge(phase) : text;
