// The document in the review: a page with a box around the selected value, or a text, or the news that the document is gone.
/** @import { Box, ClickedText, PageName, PageWords, Value } from './review-types.js' */
/** @import { ReviewRequests } from './review-requests.js' */
import { html, nothing, svg } from './lib/lit-html.js';
import { download, send } from './api.js';
import { NOW } from './review-requests.js';
import { report, sentence } from './widgets.js';

const ZOOMS = [0.5, 0.75, 1, 1.5, 2, 3, 4];
/** A number or a date that is clicked has at most so many further characters on each side. */
const CONTEXT_CHARS = 40;

export class PageViewer {
  /** What the last drawing shows of the document. It is empty while that is loading or gone. */
  showing = '';
  #zoom = ZOOMS.indexOf(1);
  #pages = 1;
  /** The page that the person has turned to; 0: the page of the selected value is shown. */
  #turnedTo = 0;
  #page = 1;
  /** The word with which a click with Shift begins. @type {number | undefined} */ #firstWord;
  /** The viewer scrolls only when this changes, so that the person can scroll too. */
  #wanted = '';
  #scrolledTo = '';
  #requests;
  #listeners;

  /** @param {ReviewRequests} requests @param {{ take: (clicked: ClickedText) => void, changed: () => void }} listeners */
  constructor(requests, listeners) {
    this.#requests = requests;
    this.#listeners = listeners;
  }

  /** Call it when another value is selected. */
  reset() {
    [this.#turnedTo, this.#firstWord, this.#scrolledTo] = [0, undefined, ''];
  }

  /** @param {number} step */
  zoom(step) {
    this.#zoom = Math.min(ZOOMS.length - 1, Math.max(0, this.#zoom + step));
    this.#listeners.changed();
  }

  /** @param {number} step */
  turn(step) {
    [this.#turnedTo, this.#firstWord] = [Math.min(this.#pages, Math.max(1, this.#page + step)), undefined];
    this.#listeners.changed();
  }

  /** @param {PageName} ofValue @param {Value | undefined} value @param {boolean} isKnown whether the page of the value is known yet */
  view(ofValue, value, isKnown) {
    const { value: document, error } = this.#requests.document(ofValue, NOW);
    this.#pages = document?.state === 'pages' ? document.pages : 1;
    this.#page = Math.min(this.#pages, this.#turnedTo || ofValue.page);
    this.showing = '';
    const name = { ...ofValue, page: this.#page };
    const original = () => report(download(`${name.path}/document/original?${new URLSearchParams({ item: name.item })}`, name.item.split('/').at(-1) ?? ''),
      'The original is downloaded.');
    const content = !document || !isKnown ? waiting(error)
      : document.state === 'pages' ? this.#picture(name, value)
        : document.state === 'text' ? this.#text(document.text, value) : this.#gone(name, document);
    return html`<section class="viewer" aria-label="Document">
      <div class="viewer-bar">
        <b title=${name.item}>${name.item}${name.file ? ` › ${name.file}` : ''}</b>
        ${this.#pages > 1 ? html`<span>
          <button aria-label="Previous page" ?disabled=${this.#page === 1} @click=${() => this.turn(-1)}>‹</button> Page ${this.#page} of ${this.#pages}
          <button aria-label="Next page" ?disabled=${this.#page === this.#pages} @click=${() => this.turn(1)}>›</button></span>` : nothing}
        <span ?hidden=${document?.state === 'gone'}>
          <button aria-label="Zoom out" @click=${() => this.zoom(-1)}>−</button> <button aria-label="Zoom in" @click=${() => this.zoom(1)}>+</button>
          <button title="Download the original" @click=${original}>Original</button></span>
      </div>
      <div class="paper" tabindex="0" role="group" aria-label="Content of the document" .style=${`--zoom: ${ZOOMS[this.#zoom]}`}>${content}</div></section>`;
  }

  /** Call it after each drawing. @param {HTMLElement} root */
  scrollToValue(root) {
    const paper = root.querySelector('.paper');
    const wanted = `${this.showing} ${this.#zoom} ${this.#wanted} ${paper?.clientWidth}`;
    if (!paper || wanted === this.#scrolledTo) return;
    this.#scrolledTo = wanted;
    const box = paper.querySelector('.selected, .proposed')?.getBoundingClientRect();
    const frame = paper.getBoundingClientRect();
    if (box) paper.scrollBy(box.x + box.width / 2 - frame.x - frame.width / 2, box.y + box.height / 2 - frame.y - frame.height / 2);
    else paper.scrollTo(0, 0);
  }

  /** @param {PageName} name @param {Value | undefined} value */
  #picture(name, value) {
    const { value: picture, error } = this.#requests.picture(name, NOW);
    const { value: page, error: noWords } = this.#requests.words(name, NOW);
    if (!picture) return waiting(error);
    const note = noWords ?? page?.note;
    const box = value && page?.values[value.pointer];
    // The box of a value that was not found is around what the page says instead.
    const kind = value?.source?.match ? 'selected' : 'proposed';
    [this.showing, this.#wanted] = [picture.src, JSON.stringify(box)];
    return html`${note ? html`<p class="no-words">${sentence(note)}</p>` : nothing}
      <div class="sheet" .style=${`--width: ${picture.naturalWidth}px`}>${picture}<svg aria-hidden="true">
        ${page?.words.map(({ box }, at) => rectangle(box, 'word', event => this.#takeWords(page, at, event.shiftKey)))}
        ${box ? rectangle(box, kind) : nothing}</svg></div>`;
  }

  /** @param {PageWords} page @param {number} clicked @param {boolean} extend whether the words since the last click are taken too */
  #takeWords({ words }, clicked, extend) {
    this.#firstWord = extend ? this.#firstWord ?? clicked : clicked;
    const [first, last] = [Math.min(this.#firstWord, clicked), Math.max(this.#firstWord, clicked)];
    const join = (/** @type {PageWords['words']} */ some) => some.map(({ text }) => text).join(' ');
    this.#take(`${join(words.slice(0, first).filter(({ line }) => line === words[first].line))} `, join(words.slice(first, last + 1)),
      ` ${join(words.slice(last + 1).filter(({ line }) => line === words[last].line))}`);
  }

  /** @param {string} before @param {string} text @param {string} after */
  #take(before, text, after) {
    const near = before.slice(-CONTEXT_CHARS);
    if (text.trim()) this.#listeners.take({ line: near + text + after.slice(0, CONTEXT_CHARS), start: near.length, end: near.length + text.length });
  }

  /** @param {string} text @param {Value | undefined} value */
  #text(text, value) {
    const { before = '', match = '', after = '' } = value?.source ?? {};
    const exact = text.indexOf(before + match + after);
    const start = !match ? -1 : exact < 0 ? text.indexOf(match) : exact + before.length;
    [this.showing, this.#wanted] = ['text', String(start)];
    return html`<pre @click=${(/** @type {MouseEvent} */ event) => this.#takeFromText(text, /** @type {Node} */ (event.currentTarget))}>${start < 0 ? text
      : html`${text.slice(0, start)}<mark class="selected">${match}</mark>${text.slice(start + match.length)}`}</pre>`;
  }

  /** Takes the selected text, or the word around the caret. @param {string} text @param {Node} node shows the text */
  #takeFromText(text, node) {
    const selection = getSelection();
    if (!selection?.rangeCount || !node.contains(selection.anchorNode)) return;
    const chosen = selection.getRangeAt(0);
    const leading = new Range();
    leading.setStart(node, 0);
    leading.setEnd(chosen.startContainer, chosen.startOffset);
    let start = String(leading).length;
    let end = start + String(chosen).length;
    while (chosen.collapsed && /\S/.test(text[start - 1] ?? '')) start--;
    while (chosen.collapsed && /\S/.test(text[end] ?? '')) end++;
    this.#take(text.slice(0, start).split('\n').at(-1) ?? '', text.slice(start, end), text.slice(end).split('\n', 1)[0]);
  }

  /** @param {PageName} name @param {{ reason: string, canAdd: boolean }} gone */
  #gone({ path, item }, { reason, canAdd }) {
    const restore = async (/** @type {File | undefined} */ file) => {
      if (file && await report(send('PUT', `${path}/document?${new URLSearchParams({ item })}`, file), 'The document is back.')) this.#requests.forgetAll();
      this.#listeners.changed();
    };
    const drop = (/** @type {DragEvent} */ event) => {
      event.preventDefault();
      void restore(event.dataTransfer?.files[0]);
    };
    return html`<label class="gone" @dragover=${(/** @type {DragEvent} */ event) => event.preventDefault()} @drop=${drop}>
      <strong>This document is gone.</strong> ${sentence(reason)} ${canAdd ? 'Drop the same file here to see it again.' : ''}
      <input ?hidden=${!canAdd} type="file" @change=${(/** @type {Event} */ event) => restore(/** @type {HTMLInputElement} */ (event.target).files?.[0])}></label>`;
  }
}

/** @param {string | undefined} error */
const waiting = error => html`<p class="waiting ${error ? 'error' : 'muted'}">${error ? sentence(error) : 'Loading the document…'}</p>`;

/** @param {Box} box @param {string} kind @param {(event: MouseEvent) => void} [click] */
const rectangle = ({ x, y, width, height }, kind, click) =>
  svg`<rect class=${kind} x="${100 * x}%" y="${100 * y}%" width="${100 * width}%" height="${100 * height}%" rx="2" @click=${click}></rect>`;
