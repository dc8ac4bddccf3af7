// The panel below a table, in which the open cell shows its sources and is corrected.
/** @import { ItemPage, ItemRow } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { saveInRow } from './corrections.js';
import { currentPlace, withQuery } from './place.js';
import { editsSince, stateOf, withEdits } from './saves.js';
import { sourcesView } from './sources.js';
import { ValueInput } from './value-input.js';

/** `asked` says when its row was asked for. @typedef {{ key: string, path: string, row: ItemRow, column: number, heading: string, asked: number }} OpenCell */

/** Names a cell in the address. Rows move while a table is corrected, so the name has no number of a row. @param {ItemRow} row @param {number} column */
export const keyOf = (row, column) => JSON.stringify([row.run.item, row.marks[column].value?.pointer ?? column]);

export class CellPanel {
  /** The open cell as it was last seen. It stays open if its row leaves the page. @type {OpenCell | undefined} */
  #open;
  #input = new ValueInput({ enter: () => this.#save(), changed: () => this.#redraw() });
  #redraw;
  #root;

  /** @param {HTMLElement} root has the table and the panel @param {() => void} redraw draws both at once */
  constructor(root, redraw) {
    this.#root = root;
    this.#redraw = redraw;
    addEventListener('hashchange', () => currentPlace().query.has('cell') || this.#turnTo(undefined));
  }

  /** Opens a cell, or with an empty key closes the panel. The field has the focus before the next key arrives. @param {string} key */
  choose(key) {
    const before = this.#root.querySelector('.value[aria-expanded=true]');
    history.replaceState(null, '', withQuery({ cell: key }));
    this.#redraw();
    if (!key && before instanceof HTMLElement) before.focus();
  }

  /** Follows the address and the table's latest page. Returns whether another cell has been opened. @param {string} path @param {ItemPage | undefined} table @param {number} asked */
  follow(path, table, asked) {
    const key = currentPlace().query.get('cell') ?? '';
    const isOpen = this.#open?.key === key && this.#open.path === path;
    const [found] = !key || !table ? [] : table.rows.flatMap(row => row.marks.flatMap((_, column) =>
      keyOf(row, column) === key ? [{ key, path, row, column, heading: table.headings[column], asked }] : []));
    if (isOpen) this.#open = found ?? this.#open;
    else this.#turnTo(found);
    return Boolean(found) && !isOpen;
  }

  /** @param {OpenCell | undefined} open */
  #turnTo(open) {
    const pointer = open?.row.marks[open.column].value?.pointer;
    this.#open = open;
    this.#input.open(open && pointer ? { path: open.path, position: open.row.position, item: open.row.run.item ?? '', pointer } : undefined);
  }

  /** Call it after the panel is drawn for another cell. */
  focus() {
    /** @type {HTMLElement} */ (this.#root.querySelector('.cell-panel')).focus({ preventScroll: true });
    this.#input.focus();
    this.#root.querySelector('.value[aria-expanded=true]')?.scrollIntoView({ block: 'nearest' });
  }

  #save() {
    if (this.#open) this.#input.commit(this.#open.row.digest, true);
    this.choose('');
  }

  #close() {
    this.#input.reset();
    this.choose('');
  }

  #undo() {
    const pointer = this.#input.cell?.pointer;
    if (this.#open && pointer) saveInRow(this.#open, { action: 'undo', pointers: [pointer], state: '' }, 'The cell has the model\'s value again.');
    this.#close();
  }

  /** @param {boolean} correctable @param {(item: string) => unknown} footer */
  view(correctable, footer) {
    const open = this.#open;
    const item = open?.row.run.item ?? '';
    const marks = open?.row.marks[open.column];
    const value = correctable && marks?.value || undefined;
    const shown = open && value && withEdits(value.pointer, { text: value.text, state: stateOf(value) }, editsSince(open.path, open.asked).get(item));
    if (shown) this.#input.show(shown, `The right value of ${open.heading}`);
    return html`<section class="cell-panel" ?hidden=${!open} tabindex="-1" aria-label="${open?.heading} of ${item}"
        @keydown=${(/** @type {KeyboardEvent} */ event) => event.key === 'Escape' && this.#close()}>
      <div>
        <h3>${open?.heading} of ${item}</h3>
        ${open && marks ? sourcesView(marks, open.heading) : nothing}
        ${open ? footer(item) : nothing}
      </div>
      <div>
        <div ?hidden=${!value}>${this.#input.view(value, value?.choices ?? [], this.#redraw)}</div>
        <p class="actions">
          ${value ? html`<button class="primary" @click=${() => this.#save()}>${this.#input.isChanged ? 'Save' : 'Confirm the value'}</button>` : nothing}
          ${value && (marks?.corrected || shown?.state === 'corrected') ? html`<button @click=${() => this.#undo()}>Undo the correction</button>` : nothing}
          <button @click=${() => this.#close()}>Close</button></p>
      </div></section>`;
  }
}
