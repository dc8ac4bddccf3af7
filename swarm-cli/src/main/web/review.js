// The review: each value that is to check beside its document, one after another.
// The screen draws itself after each key, without waiting for the page's next drawing or for the server.
/** @import { Loaded, Place } from './types.js' */
/** @import { Cell, ClickedText, Mark, ReviewItem, Value } from './review-types.js' */
import { html, nothing, render } from './lib/lit-html.js';
import { live, send } from './api.js';
import { currentPlace, linkTo, withQuery } from './place.js';
import { PageViewer } from './review-page.js';
import { NOW, ReviewRequests, SOON } from './review-requests.js';
import { labelOf, pageOf, reasonOf, shownValue, valuesView } from './review-values.js';
import { ReviewWalk } from './review-walk.js';
import { allSaved, editsSince, progressOfSaves, versionOfCorrections } from './saves.js';
import { ValueInput, savesView } from './value-input.js';
import { counted, report, sentence, verdict } from './widgets.js';

const PREFETCHED_MARKS = 4;
/** A table that is still running gets further marks. In milliseconds. */
const AGE_OF_MARKS = 15_000;
const KEYS = [['Enter', 'confirm or save'], ['Ctrl+Enter', 'use the proposal'], ['↓', 'skip'], ['↑', 'back'], ['Ctrl+Z', 'undo'], ['Esc', 'reset'],
  ['Alt+↓ ↑', 'other values'], ['PgDn PgUp', 'pages'], ['Alt++ −', 'zoom']];

const root = Object.assign(document.createElement('div'), { className: 'review-screen' });
const input = new ValueInput({ enter: event => enter(event, event.ctrlKey || event.metaKey), changed: draw });
const requests = new ReviewRequests(draw);
const viewer = new PageViewer(requests, { take, changed: draw });

/** Undefined while another screen is shown. @type {ReviewWalk | undefined} */
let walk;
/** The item that the address has named, until one of its values is selected. */
let firstItem = '';
/** What the last drawing shows for the selected mark. @type {{ item?: ReviewItem, value?: Value }} */
let drawn = {};
/** Names the selection and the page that are drawn, and says since when the browser has painted them. */
let painted = { name: '', since: Infinity };
/** The ways in which a clicked text can be read, if there are several. @type {string[]} */
let readings = [];
/** The selection for which the viewer and the readings were reset. */
let step = -1;

/** @param {Place} place */
export function reviewScreen({ name, query }) {
  const path = `${query.get('kind') === 'tables' ? 'tables' : 'tasks'}/${encodeURIComponent(name)}`;
  if (walk?.path !== path) {
    input.open(undefined);
    [walk, firstItem, step] = [new ReviewWalk(path, input), query.get('item') ?? '', -1];
  }
  walk.list = live(`${path}/review`, `${versionOfCorrections(path)} ${Math.floor(Date.now() / AGE_OF_MARKS)}`);
  // The screen can be measured and focused only once the page has it.
  queueMicrotask(draw);
  return root;
}

function draw() {
  if (!walk || !root.isConnected) return;
  const marks = walk.marks;
  if (!input.cell) selectFirst(walk, marks);
  const isNew = step !== walk.steps;
  if (isNew) {
    [step, readings] = [walk.steps, []];
    viewer.reset();
  }
  render(view(walk, marks), root);
  viewer.scrollToValue(root);
  notePainting(input.cell && drawn.item && viewer.showing ? `${step} ${drawn.item.digest} ${viewer.showing}` : '');
  if (isNew && input.cell) {
    history.replaceState(null, '', withQuery({ item: input.cell.item }));
    input.focus();
  }
  prefetch(walk, marks);
}

/** @param {ReviewWalk} walk @param {Mark[]} marks */
function selectFirst(walk, marks) {
  if (!walk.list.value) return;
  let first = firstItem ? marks.find(({ item }) => item === firstItem) : marks[0];
  if (firstItem && !first) {
    const { value, error } = requests.item(walk.path, firstItem, walk.list.asked ?? 0, NOW);
    if (!value && !error) return;
    first = value ? { position: value.position, item: firstItem, pointer: value.values[0]?.pointer ?? '' } : marks[0];
  }
  firstItem = '';
  if (first) walk.select(first);
}

/** A frame is on the screen when the frame after it begins. @param {string} name */
function notePainting(name) {
  if (name === painted.name) return;
  const next = painted = { name, since: Infinity };
  delete root.dataset.visible;
  if (!name) return;
  const list = root.querySelector('.values');
  const selected = list?.querySelector('[aria-current=true]');
  if (list && selected) list.scrollBy(0, selected.getBoundingClientRect().y - list.getBoundingClientRect().y - list.clientHeight / 2);
  requestAnimationFrame(() => requestAnimationFrame(() => {
    next.since = performance.now();
    if (painted === next) root.dataset.visible = input.cell?.item;
  }));
}

/** @param {ReviewWalk} walk @param {Mark[]} marks */
function prefetch(walk, marks) {
  const { path } = walk;
  const pages = walk.following(marks).slice(0, PREFETCHED_MARKS).flatMap(({ item, pointer }) => {
    const { value } = requests.item(path, item, 0, SOON);
    const name = { path, item, ...pageOf(value, pointer) };
    return requests.document(name, SOON).value?.state === 'pages' && value && requests.picture(name, SOON).value ? [name] : [];
  });
  pages.forEach(name => requests.words(name, SOON));
}

/** @param {Event} event @param {boolean} [takesProposal] */
function enter(event, takesProposal) {
  if (!walk || walk.list.value?.refusal) return;
  const paper = root.querySelector('.paper')?.getBoundingClientRect();
  // The key may have been pressed before the page appeared, and handled only afterwards.
  const isSeen = event.timeStamp > painted.since && paper && paper.bottom > 0 && paper.top < innerHeight;
  if (takesProposal && isSeen) {
    if (typeof drawn.value?.proposal !== 'string') return;
    input.put(drawn.value.proposal);
  }
  walk.enter(isSeen ? drawn.item : undefined);
  draw();
}

/** Shows a clicked text at once, and then its reading by the field's type, unless the person has gone on. @param {ClickedText} clicked */
async function take(clicked) {
  const { cell } = input;
  if (!cell?.pointer) return;
  const text = clicked.line.slice(clicked.start, clicked.end).trim();
  input.put(text);
  readings = [];
  draw();
  /** @type {{ values: string[] }} */
  const { values } = await send('POST', `${cell.path}/review/readings`, { item: cell.item, pointer: cell.pointer, ...clicked }).catch(() => ({ values: [] }));
  if (input.cell !== cell || input.element.value !== text) return;
  if (values.length === 1) input.put(values[0]);
  else readings = values;
  draw();
}

/** @param {string} pointer */
function selectValue(pointer) {
  if (input.cell) walk?.select({ ...input.cell, pointer });
  draw();
}

/** @param {number} distance */
function selectNeighbour(distance) {
  const values = drawn.item?.values ?? [];
  const next = values[values.findIndex(({ pointer }) => pointer === input.cell?.pointer) + distance];
  if (next) selectValue(next.pointer);
}

/** @param {KeyboardEvent} event @param {ReviewWalk} walk @returns {(() => void) | undefined} */
function actionOf({ key, code, altKey, ctrlKey, metaKey, target }, walk) {
  // In a text of several lines and in the document, the arrows keep their usual meaning.
  const hasArrows = target instanceof Element && target.matches('.paper') || input.element.value.includes('\n');
  if (ctrlKey || metaKey) return key === 'z' && !input.isChanged ? () => walk.undo() : undefined;
  if (altKey && (key === '+' || code === 'Equal')) return () => viewer.zoom(1);
  if (altKey && (key === '-' || code === 'Minus')) return () => viewer.zoom(-1);
  switch (key) {
    case 'ArrowDown': return altKey ? () => selectNeighbour(1) : hasArrows ? undefined : () => walk.skip();
    case 'ArrowUp': return altKey ? () => selectNeighbour(-1) : hasArrows ? undefined : () => walk.back();
    case 'PageDown': return () => viewer.turn(1);
    case 'PageUp': return () => viewer.turn(-1);
    case 'Escape': return () => input.reset();
    default: return undefined;
  }
}

addEventListener('keydown', event => {
  if (!walk || !root.isConnected || event.isComposing) return;
  const action = actionOf(event, walk);
  if (action) {
    event.preventDefault();
    action();
    draw();
  } else if (/^\S$/u.test(event.key) && !event.ctrlKey && !event.metaKey) {
    // The character then arrives in the field, wherever the focus was.
    input.element.focus({ preventScroll: true });
  }
});
root.addEventListener('click', ({ target }) => target instanceof Element && !target.closest('a, label') && input.focus());
addEventListener('hashchange', () => {
  input.open(undefined);
  walk = undefined;
});

/** @param {ReviewWalk} walk @param {Mark[]} marks */
function view(walk, marks) {
  const { path, list } = walk;
  const { cell } = input;
  /** @type {Loaded<ReviewItem>} */
  const { value: item, error, asked = 0 } = cell ? requests.item(path, cell.item, list.asked ?? 0, NOW) : {};
  const edits = editsSince(path, asked).get(cell?.item ?? '');
  const value = item?.values.find(({ pointer }) => pointer === cell?.pointer);
  drawn = { item: value || !cell?.pointer ? item : undefined, value };
  if (value) input.show(shownValue(value, edits), labelOf(value.pointer));
  else if (cell && !cell.pointer) input.show({ text: '', state: '' }, labelOf(''));
  input.element.placeholder = cell?.pointer === '' ? 'Press Enter to accept the document' : '';
  input.element.readOnly = Boolean(list.value?.refusal);
  const table = linkTo(path.split('/')[0], currentPlace().name);
  const problems = [list.error, error, list.value?.refusal && `You cannot correct this table: ${list.value.refusal}`, ...list.value?.warnings ?? []];
  return html`
    <div class="review-bar">
      <a href=${table}>‹ Table</a>
      <h2 role="status">${list.value ? `${counted(marks.length, 'mark')} left` : 'Loading…'}</h2>
      ${savesView(path)}${unsavedView(walk)}
      <span class="moves">
        <button ?disabled=${!walk.undos.length} @click=${then(() => walk.undo())}>Undo</button>
        <button ?disabled=${!walk.trail.length} @click=${then(() => walk.back())}>Back</button>
        <button ?disabled=${!cell} @click=${then(() => walk.skip())}>Skip</button></span>
    </div>
    ${problems.map(problem => problem ? html`<p class="error">${sentence(problem)}</p>` : nothing)}
    ${!cell && list.value && !firstItem ? endView(path, table) : nothing}
    <div class="review-desk" ?hidden=${!cell}>
      ${cell ? viewer.view({ path, item: cell.item, ...pageOf(item, cell.pointer) }, value, Boolean(item)) : nothing}
      <div class="review-side">
        <section class="question">
          ${cell ? questionView(cell, item, value, value ? shownValue(value, edits).state === 'to-check' : true) : nothing}
          ${input.view(value, value?.choices.length ? value.choices : readings, draw)}
          ${list.value?.refusal ? nothing : actionsView(cell, value)}
          <p class="remark" role="status">${walk.remark}</p>
        </section>
        <section class="values" aria-label="Values of the document">${item && cell ? valuesView(item, edits, cell.pointer, selectValue) : nothing}</section>
      </div>
    </div>
    <p class="keys" ?hidden=${!cell}>${KEYS.map(([key, meaning]) => html`<span><kbd>${key}</kbd> ${meaning}</span>`)}</p>`;
}

/** A listener that draws the screen after an action. @param {() => void} action */
const then = action => () => {
  action();
  draw();
};

/** @param {Cell} cell @param {ReviewItem | undefined} item @param {Value | undefined} value @param {boolean} isToCheck */
function questionView({ pointer }, item, value, isToCheck) {
  const ofItem = item?.doubts.length ? item.doubts.map(sentence) : ['Check all values of this document.'];
  const isOutdated = value && !isToCheck && value.source?.found === false;
  const reasons = !item || isOutdated ? [] : value ? [reasonOf(value)] : ofItem;
  return html`<h3>${labelOf(pointer)}</h3>${reasons.map(reason => html`<p class="reason ${isToCheck ? 'warn' : 'plain'}">${reason}</p>`)}`;
}

/** The second click of a double click would hit the next mark. @param {Cell | undefined} cell @param {Value | undefined} value */
function actionsView(cell, value) {
  const click = (/** @type {boolean} */ takesProposal) => (/** @type {MouseEvent} */ event) => event.detail < 2 && enter(event, takesProposal);
  const label = cell?.pointer === '' ? 'Accept with all its values' : input.isChanged ? 'Save' : 'Confirm';
  return html`<p class="actions">
    <button class="primary" ?disabled=${!viewer.showing} @click=${click(false)}>${label}</button>
    ${typeof value?.proposal === 'string' ? html`<button ?disabled=${!viewer.showing} @click=${click(true)}>Use ${value.proposal}</button>` : nothing}
    ${cell?.pointer === '' && cell.path.startsWith('tables/') ? html`<button class="danger" @click=${() => remove(cell)}>Remove from the table</button>` : nothing}</p>`;
}

/** @param {Cell} cell */
async function remove({ path, item }) {
  if (!confirm(`Remove ${item} and its rows from the table? Your own file stays where it is.`)) return;
  const removal = allSaved(path).then(() => send('DELETE', `${path}/documents?${new URLSearchParams({ path: item })}`));
  if (await report(removal, 'The document is removed.')) walk?.forget(item);
  draw();
}

/** Leads to the first typed text that is not saved, which may be many documents back. @param {ReviewWalk} walk */
function unsavedView(walk) {
  const { kept } = progressOfSaves(walk.path);
  if (!kept.length) return nothing;
  const [{ position, item, pointers: [pointer] }] = kept;
  return html`<button class="unsaved" @click=${then(() => walk.select({ position, item, pointer }))}>${counted(kept.length, 'value')} not saved</button>`;
}

/** @param {string} path @param {string} table its address */
function endView(path, table) {
  return progressOfSaves(path).waiting
    ? verdict('busy', 'Your last changes are being saved.')
    : verdict('good', 'Nothing is left to check.', html`<p>All your changes are saved. <a href=${table}>Go to the table</a> to download it.</p>`);
}
