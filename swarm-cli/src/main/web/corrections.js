// Correcting the cells of a task's table, and confirming its rows.
/** @import { Editor, ItemRow, Loaded } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { live, messageOf, post, signals } from './api.js';
import { closeCell } from './sources.js';
import { notice, onSubmit, report, sentence } from './widgets.js';

/** A row, with the API path of its task. @typedef {{ path: string, sheet: string, row: ItemRow }} Target */

let stored = 0;
/** Why the typed value was refused. It belongs to one opening of a cell. @type {{ cell: string, text: string } | undefined} */
let refused;

/** Changes at once with a correction on this page, and soon after one from elsewhere. @param {string} path */
export function versionOfCorrections(path) {
  /** @type {Loaded<{ version: string }>} */
  const { value } = live(`${path}/corrections`);
  // The version names every stored page, which may be too long for an address.
  const sum = [...value?.version ?? ''].reduce((sum, letter) => (Math.imul(sum, 31) + letter.charCodeAt(0)) | 0, 0);
  return `${stored}.${sum}`;
}

/** @param {Target} target @param {object} change @param {string} done @returns {Promise<string>} why it has failed, or nothing */
async function send({ path, sheet, row }, change, done) {
  const request = post(`${path}/corrections`, { sheet, row: row.index, digest: row.digest, ...change });
  const answer = await report(request, done);
  if (answer?.warning) Object.assign(notice, { text: `${done} ${sentence(answer.warning)}`, failed: true, until: Date.now() + 20_000 });
  // A row that has changed is refused, so the table is read again after a failure too.
  stored++;
  signals.dispatchEvent(new Event('draw'));
  return request.then(() => '', error => sentence(messageOf(error)));
}

/** The second click of a double click could hit the row that has moved up. @param {() => unknown} action */
const singleClick = action => (/** @type {MouseEvent} */ event) => event.detail < 2 && action();

/** @param {Target} target @param {number} column */
export function proposalButton(target, column) {
  const { proposal } = target.row.marks[column];
  if (typeof proposal !== 'string') return nothing;
  const accept = () => {
    document.getElementById(`cell-${target.row.index}.${column}`)?.focus();
    return send(target, { action: 'accept', column }, 'The value is corrected.');
  };
  return html`<button class="proposal" title="A similar document suggests this value" @click=${singleClick(accept)}>Use ${proposal}</button>`;
}

/** @param {Target} target */
export function confirmButton(target) {
  const { confirmed, marks, run } = target.row;
  if (!marks.some(({ isField }) => isField)) return nothing;
  const toggle = () => confirmed
    ? send(target, { action: 'unconfirm' }, 'The row is no longer confirmed.')
    : send(target, { action: 'confirm' }, 'The row is confirmed.');
  return html`<button ?data-confirmed=${confirmed} aria-label="${confirmed ? 'Confirmed. Undo that for' : 'Confirm'} this row of ${run.item}"
    title=${confirmed ? 'Undo the confirmation' : 'All values of this row are right'} @click=${singleClick(toggle)}>${confirmed ? '✓ Confirmed' : 'Confirm'}</button>`;
}

/** Confirms the rows of an item on all pages and sheets. @param {Target} target */
export function wholeItemButton(target) {
  const { wholeItem, run } = target.row;
  if (!wholeItem) return nothing;
  const { confirmed, digest } = wholeItem;
  const toggle = () => confirmed
    ? send(target, { action: 'unconfirmItem', digest }, 'The item is no longer confirmed.')
    : send(target, { action: 'confirmItem', digest }, 'All rows of the item are confirmed.');
  return html`<button class="whole" ?data-confirmed=${confirmed} @click=${singleClick(toggle)}
    title=${confirmed ? `Undo the confirmation of all rows of ${run.item}` : `All rows of ${run.item} are right, on all sheets, and none is missing`}
    >${confirmed ? '✓ Whole item' : 'Confirm whole item'}</button>`;
}

/** Typing replaces the value. On a touch screen, the keyboard would cover the text around the value, so it waits for a tap. */
customElements.define('cell-editor', class extends HTMLElement {
  connectedCallback() {
    const field = this.querySelector('[name=value]');
    if (!(field instanceof HTMLElement)) return;
    this.onkeydown = (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== 'Enter' || event.target !== field || event.isComposing || event.shiftKey) return;
      event.preventDefault();
      this.querySelector('form')?.requestSubmit();
    };
    if (matchMedia('(pointer: coarse)').matches) return;
    requestAnimationFrame(() => {
      field.focus({ preventScroll: true });
      if (field instanceof HTMLInputElement) field.select();
    });
  }
});

/** An input field would drop the line breaks of a text. @param {Editor} editor @param {boolean} invalid */
function field({ text, type, choices }, invalid) {
  if (choices.length) {
    return html`<select name="value" aria-describedby="refusal" aria-invalid=${String(invalid)}>${[...new Set(['', ...choices, text])].map(choice =>
      html`<option value=${choice} ?selected=${choice === text}>${choice || '(empty)'}</option>`)}</select>`;
  }
  return ['array', 'object'].includes(type) || /[\r\n]|.{80}/.test(text)
    ? html`<textarea name="value" aria-describedby="refusal" rows="5" aria-invalid=${String(invalid)} .value=${text}></textarea>`
    : html`<input name="value" aria-describedby="refusal" autocomplete="off" aria-invalid=${String(invalid)} .value=${text}>`;
}

/** @param {Target} target @param {number} column @param {string} heading @param {Editor} editor */
export function editorView(target, column, heading, editor) {
  const error = refused?.cell === editor.cell ? refused.text : '';
  const change = async (/** @type {object} */ what, /** @type {string} */ done) => {
    const text = await send(target, { ...what, column }, done);
    if (!text) return closeCell();
    refused = { cell: editor.cell, text };
    // The form says it, next to the value.
    notice.until = 0;
  };
  return html`<cell-editor>
    <form class="toolbar" @submit=${onSubmit(({ value }) => change({ action: 'correct', value }, 'The value is corrected.'))}>
      <label>The right value of ${heading}${editor.choices.length ? '' : `, as ${editor.expected}`}${field(editor, Boolean(error))}</label>
      <button class="primary">Save</button>
      ${target.row.marks[column].corrected
        ? html`<button type="button" @click=${() => change({ action: 'undo' }, 'The cell has the model\'s value again.')}>Undo the correction</button>`
        : nothing}
      <button type="button" @click=${closeCell}>Close</button>
    </form>
    <p id="refusal" class="error" role="alert">${error}</p></cell-editor>`;
}

addEventListener('hashchange', () => refused = undefined);
