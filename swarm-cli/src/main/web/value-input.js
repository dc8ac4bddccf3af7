// The field in which a person types a value, in the table and in the review.
/** @import { Cell, ShownValue, Value } from './review-types.js' */
import { html, nothing } from './lib/lit-html.js';
import { discard, editOf, keep, progressOfSaves, save } from './saves.js';
import { counted } from './widgets.js';

const NOT_ENTERED = 'This is typed, but not saved yet. Press Enter to save it.';

/**
 * One text field that is never replaced, and the cell to which its text belongs. Only `open` changes that cell, and it does so at once.
 * So a key reaches the cell that was open when the key was pressed, however slow the server is.
 */
export class ValueInput {
  element = Object.assign(document.createElement('textarea'), { name: 'value', rows: 1, spellcheck: false, className: 'value-input', enterKeyHint: 'done' });
  /** @type {Cell | undefined} */ cell;
  /** Whether the person has changed the text since the cell was opened. The page then leaves the text alone. */
  isTyped = false;
  /** Undefined while the cell's value is being loaded. @type {ShownValue | undefined} */ #shown;

  /** @param {{ enter: (event: KeyboardEvent) => void, changed: () => void }} listeners */
  constructor({ enter, changed }) {
    this.element.addEventListener('input', () => {
      this.isTyped = true;
      changed();
    });
    this.element.addEventListener('keydown', event => {
      if (event.key !== 'Enter' || event.isComposing || event.shiftKey) return;
      event.preventDefault();
      // A key that is held down would confirm one value after another.
      if (!event.repeat) enter(event);
    });
    addEventListener('pagehide', () => this.#keepTyped(NOT_ENTERED));
  }

  /** Whether the text differs from the cell's value. A text field has only one kind of line break. */
  get isChanged() {
    return this.#shown ? this.element.value !== this.#shown.text.replace(/\r\n?/g, '\n') : this.isTyped;
  }

  /** Turns to another cell, or to none. A text that was typed and not saved stays at its own cell. @param {Cell | undefined} cell @param {string} [why] */
  open(cell, why = NOT_ENTERED) {
    this.#keepTyped(why);
    [this.cell, this.#shown, this.isTyped, this.element.value] = [cell, undefined, false, ''];
  }

  /** @param {string} why */
  #keepTyped(why) {
    if (this.cell?.pointer && this.isTyped && this.isChanged) keep(this.cell, this.element.value, why);
  }

  /** Shows the cell's value, selected, so that typing replaces it. @param {ShownValue} shown @param {string} label names the field for screen readers */
  show(shown, label) {
    this.#shown = shown;
    this.element.ariaLabel = label;
    this.element.ariaInvalid = String(Boolean(shown.kept) && !this.isTyped);
    const text = (shown.kept?.value ?? shown.text).replace(/\r\n?/g, '\n');
    if (this.isTyped || this.element.value === text) return;
    this.element.value = text;
    this.element.select();
  }

  /** Puts a text into the field as if the person had typed it. @param {string} text */
  put(text) {
    [this.element.value, this.isTyped] = [text, true];
    this.element.select();
  }

  /** Forgets what was typed, also earlier. */
  reset() {
    if (this.#shown?.kept) discard(this.#shown.kept);
    [this.element.value, this.isTyped] = ['', false];
  }

  /** On a touch screen, the keyboard would cover the document, so the field waits for a tap. */
  focus() {
    if (!matchMedia('(pointer: coarse)').matches) this.element.focus({ preventScroll: true });
  }

  /**
   * Corrects the value, or confirms it if the text is unchanged.
   * @param {string} digest that of the item as it is shown @param {boolean} [tells] whether a notice follows the save
   * @returns {ShownValue | undefined} the value before the edit; undefined if there was nothing to save
   */
  commit(digest, tells) {
    const [cell, shown, isChanged, typed] = [this.cell, this.#shown, this.isChanged, this.element.value];
    if (!cell || !shown) return undefined;
    this.reset();
    if (!isChanged && ['corrected', 'confirmed'].includes(shown.state)) return undefined;
    const state = isChanged ? 'corrected' : 'confirmed';
    save({ ...editOf(cell, digest), value: isChanged ? typed : shown.text, state }, tells ? `The value is ${state}.` : undefined);
    return shown;
  }

  /** The field with what it takes, and with the reason why a kept text is not saved. @param {Value | undefined} value @param {string[]} choices @param {() => void} changed */
  view(value, choices, changed) {
    const choose = (/** @type {string} */ choice) => () => {
      this.put(choice);
      this.focus();
      changed();
    };
    const hint = value && !value.choices.length ? `Type ${value.expected}, or nothing if the document has no such value.` : '';
    return html`${this.element}
      <p class="error" role="alert">${this.isTyped ? '' : this.#shown?.kept?.refusal}</p>
      ${choices.length ? html`<p class="choices">${choices.map(choice => html`<button type="button" @click=${choose(choice)}>${choice}</button>`)}</p>` : nothing}
      <p class="muted hint">${hint}</p>`;
  }
}

/** Says whether the edits of a table are saved. @param {string} path */
export function savesView(path) {
  const { waiting, obstacle } = progressOfSaves(path);
  if (!waiting) return nothing;
  return obstacle
    ? html`<span class="error" role="alert">${counted(waiting, 'change')} will be saved as soon as possible. ${obstacle}</span>`
    : html`<span class="muted">Saving ${counted(waiting, 'change')}…</span>`;
}
