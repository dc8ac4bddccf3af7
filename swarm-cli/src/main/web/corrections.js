// The buttons of a table that take a proposal, and confirm a row or a whole item.
/** @import { ItemRow } from './types.js' */
/** @import { Edit, Value } from './review-types.js' */
import { html, nothing } from './lib/lit-html.js';
import { signals } from './api.js';
import { save } from './saves.js';

/** A row, with the API path of its table. @typedef {{ path: string, row: ItemRow }} Target */

/** @param {Target} target @param {Pick<Edit, 'action' | 'pointers' | 'value' | 'state'>} change @param {string} done */
export function saveInRow({ path, row }, change, done) {
  save({ path, position: row.position, item: row.run.item ?? '', digest: row.digest, ...change }, done);
  signals.dispatchEvent(new Event('draw'));
}

/** The second click of a double click could hit the row that has moved up. @param {(event: MouseEvent) => unknown} action */
const singleClick = action => (/** @type {MouseEvent} */ event) => event.detail < 2 && action(event);

/** @param {Target} target @param {Value} value */
export function proposalButton(target, { pointer, proposal }) {
  if (typeof proposal !== 'string') return nothing;
  const accept = (/** @type {MouseEvent} */ event) => {
    /** @type {HTMLElement} */ (event.target).closest('td')?.querySelector('a')?.focus();
    saveInRow(target, { action: 'set', pointers: [pointer], value: proposal, state: 'corrected' }, 'The value is corrected.');
  };
  return html`<button class="proposal" title="Take the proposed value" @click=${singleClick(accept)}>Use ${proposal}</button>`;
}

/** @param {Target} target */
export function confirmButton(target) {
  const { confirmed, marks, run } = target.row;
  const pointers = marks.flatMap(({ value }) => value?.pointer ?? []);
  if (!pointers.length) return nothing;
  const toggle = () => confirmed
    ? saveInRow(target, { action: 'unconfirm', pointers, state: '' }, 'The row is no longer confirmed.')
    : saveInRow(target, { action: 'confirm', pointers, state: 'confirmed' }, 'The row is confirmed.');
  return html`<button ?data-confirmed=${confirmed} aria-label="${confirmed ? 'Confirmed. Undo that for' : 'Confirm'} this row of ${run.item}"
    title=${confirmed ? 'Undo the confirmation' : 'All values of this row are right'} @click=${singleClick(toggle)}>${confirmed ? '✓ Confirmed' : 'Confirm'}</button>`;
}

/** Confirms the rows of an item on all pages and sheets. @param {Target} target */
export function wholeItemButton(target) {
  const { wholeItemConfirmed: confirmed, run } = target.row;
  if (typeof confirmed !== 'boolean') return nothing;
  const toggle = () => confirmed
    ? saveInRow(target, { action: 'unconfirm', pointers: [''], state: '' }, 'The item is no longer confirmed.')
    : saveInRow(target, { action: 'confirm', pointers: [''], state: 'confirmed' }, 'All rows of the item are confirmed.');
  return html`<button class="whole" ?data-confirmed=${confirmed} @click=${singleClick(toggle)}
    title=${confirmed ? `Undo the confirmation of all rows of ${run.item}` : `All rows of ${run.item} are right, on all sheets, and none is missing`}
    >${confirmed ? '✓ Whole item' : 'Confirm whole item'}</button>`;
}
