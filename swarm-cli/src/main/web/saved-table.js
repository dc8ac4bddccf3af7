// A saved table, from its first documents to its workbook.
/** @import { Loaded, Place } from './types.js' */
/** @import { SavedTable, StoredDocument } from './tables.js' */
import { html, nothing } from './lib/lit-html.js';
import { live, post, send } from './api.js';
import { asksAnew, definitionForm, forgetForm, problemOf, saveForm } from './definition.js';
import { downloadButtons } from './downloads.js';
import { chooseFiles, dropZone } from './drop.js';
import { rowsCard } from './items.js';
import { liveModels } from './models.js';
import { linkTo, withQuery } from './place.js';
import { forgetUpload, isUploading, size, upload, uploadView } from './uploads.js';
import { card, counted, grouped, onSubmit, report, sentence, verdict, whenLoaded } from './widgets.js';

const SAMPLE = 5;
const SHOWN_DOCUMENTS = 200;
/** The tone and the words of each state. */
const STATES = {
  draft: ['plain', 'Not read yet'], sampling: ['busy', 'Reading'], sampled: ['warn', 'Waits for you'], running: ['busy', 'Reading'],
  stopped: ['warn', 'Stopped'], failed: ['bad', 'Failed'], done: ['good', 'Finished'],
};

/** @param {SavedTable} table */
export function stateBadge({ id, state, answered }) {
  const [tone, words] = isUploading(id) ? ['busy', 'Adding documents'] : state === 'draft' && answered ? ['warn', 'New documents'] : STATES[state];
  return html`<span class="badge ${tone}">${words}</span>`;
}

/** @param {SavedTable} table */
export const documentCount = ({ documents, answered }) =>
  answered && answered < documents ? `${grouped(answered)} of ${counted(documents, 'document')} read` : counted(documents, 'document');

/** @param {SavedTable} table */
const isAtWork = ({ state }) => state === 'sampling' || state === 'running';

/** @param {Place} place */
export function savedTableScreen(place) {
  const path = `tables/${encodeURIComponent(place.name)}`;
  /** @type {Loaded<SavedTable>} */
  const loaded = live(path);
  return whenLoaded(loaded, table => {
    const { id, name, state, answered, failed, fields, fixed } = table;
    const isNew = !answered && !fixed && !isAtWork(table);
    const showsForm = !isAtWork(table) && (place.query.has('edit') || asksAnew(table));
    const rows = answered + failed ? rowsCard(path, place, JSON.stringify([state, answered, failed, fields])) : nothing;
    return html`
      <div class="toolbar table-head">
        <h2 class="title">${name} ${stateBadge(table)}</h2>
        ${isNew ? nothing : html`<button @click=${chooseFiles}>Add documents</button>`}
        ${downloadButtons(path, name)}
      </div>
      ${uploadView(id)}
      ${isNew ? html`${documentsCard(table, place)}${definitionForm(table)}${nextStep(table, true)}${rows}`
        : html`${nextStep(table, showsForm)}${showsForm ? definitionForm(table) : nothing}${rows}${documentsCard(table, place)}`}
      <p class="buttons table-foot">
        ${isAtWork(table) || !fixed ? nothing
          : html`<a class="button" href=${withQuery({ edit: showsForm ? '' : '1' })} @click=${() => scrollTo(0, 0)}>${showsForm ? 'Hide' : 'Change'} the name and the model</a>`}
        <button class="danger" ?disabled=${isAtWork(table)} @click=${() => remove(table)}>Delete this table</button></p>`;
  });
}

/** Says where the table stands, and offers what can be done next. @param {SavedTable} table @param {boolean} showsForm */
function nextStep(table, showsForm) {
  const { id, state, message, documents, waiting, answered, failed, toCheck, cost, projectedCost, fixed } = table;
  const review = toCheck ? html`<a class="button ${waiting ? '' : 'primary'}" href="${linkTo('review', id)}?kind=tables">Review ${counted(toCheck, 'mark')}</a>` : nothing;
  /** @param {string} tone @param {string} title @param {string[]} notes @param {unknown} buttons @param {unknown} [progress] */
  const step = (tone, title, notes, buttons, progress = nothing) => html`<div class="next-step">${verdict(tone, title, html`${progress}
    <p>${[message && sentence(message), cost && `Cost so far: ${cost}.`, ...notes].filter(Boolean).join(' ')}</p>
    <div class="buttons">${buttons}${review}</div>`)}</div>`;
  if (isAtWork(table)) {
    const stop = html`<button @click=${() => report(post(`tables/${id}/stop`, {}), '')}>Stop</button>`;
    return state === 'sampling' ? step('busy', 'Reading the first documents…', [], stop, html`<progress aria-label="Progress"></progress>`)
      : step('busy', `Reading: ${grouped(answered + failed)} of ${counted(documents, 'document')}`, ['You can close this page meanwhile.'], stop,
        html`<progress aria-label="Progress" max=${documents} value=${answered + failed}></progress>`);
  }
  const obstacle = obstacleOf(table);
  const begin = (/** @type {'sample' | 'run'} */ action, /** @type {string} */ label, primary = true) =>
    html`<button class=${primary ? 'primary' : ''} ?disabled=${Boolean(obstacle)} @click=${() => start(table, action, {})}>${label}</button>`;
  const first = documents > SAMPLE ? `Try ${SAMPLE} documents` : `Read ${counted(documents, 'document')}`;
  if (!fixed && answered && asksAnew(table)) {
    return step('plain', 'Your changes are not in the rows yet.', [obstacle], html`${begin('sample', `${first} again`)}<button @click=${() => closeForm(id)}>Undo the changes</button>`);
  }
  if (!fixed && !answered) {
    return step(state === 'failed' ? 'bad' : 'plain', state === 'failed' ? 'No document could be read.' : 'See the first rows',
      [obstacle || (documents > SAMPLE ? 'You see these rows and the cost of the others before you go on.' : '')], begin('sample', first));
  }
  const change = fixed || showsForm ? nothing : html`<a class="button" href=${withQuery({ edit: '1' })}>Change the columns</a>`;
  const price = projectedCost ? `The ${counted(waiting, 'remaining document')} will cost ${projectedCost}.` : 'The cost of the remaining documents is not known.';
  if (!waiting) {
    return step(state === 'failed' ? 'bad' : failed || toCheck ? 'warn' : 'good', `${documentCount(table)}${answered === documents ? ' read' : ''}`,
      [toCheck ? 'Some values need a look before you download the table.' : ''],
      html`${failed ? begin('run', `Try the ${grouped(failed)} failed again`, false) : nothing}${change}`);
  }
  if (state === 'sampled') return step('good', 'Are these rows right?', [price, obstacle], html`${begin('run', `Read the other ${grouped(waiting)}`)}${change}`);
  if (state === 'draft') return step('plain', `${counted(waiting, 'new document')}`, [price, obstacle], html`${begin('run', `Read ${counted(waiting, 'new document')}`)}${change}`);
  return step(STATES[state][0], `${STATES[state][1]} after ${grouped(answered)} of ${counted(documents, 'document')}`, [price, obstacle],
    table.budgetSpent ? limitForm(table) : html`${begin('run', 'Go on')}${change}`);
}

/** Why the table cannot be run now; empty: it can. @param {SavedTable} table */
function obstacleOf(table) {
  const { value } = liveModels();
  if (isUploading(table.id)) return 'The documents are still being added.';
  if (!table.documents) return 'Add documents first.';
  if (value?.attempt.running) return 'The model is still being checked.';
  return value && !value.models.length ? 'Connect a model first.' : problemOf(table);
}

/** @param {SavedTable} table */
const limitForm = table => html`
  <form class="toolbar" @submit=${onSubmit(({ maxCost }) => start(table, 'run', maxCost ? { maxCost: Number(maxCost) } : {}))}>
    <label>Spend at most, in dollars <input name="maxCost" type="number" min="0.01" step="0.01"></label>
    <button class="primary">Go on</button></form>`;

/** @param {SavedTable} table @param {'sample' | 'run'} action @param {object} body */
async function start(table, action, body) {
  if (await report(saveForm(table).then(() => post(`tables/${table.id}/${action}`, body)), '')) {
    forgetUpload(table.id);
    closeForm(table.id);
  }
}

/** @param {string} id */
function closeForm(id) {
  forgetForm(id);
  location.replace(withQuery({ edit: '' }));
}

/** @param {SavedTable} table */
async function remove({ id, name, documents }) {
  if (!confirm(`Delete the table “${name}” with its rows and its copies of ${counted(documents, 'document')}? Your own files stay where they are.`)) return;
  forgetUpload(id);
  forgetForm(id);
  if (await report(send('DELETE', `tables/${id}`), 'The table is deleted.')) location.hash = '#/';
}

/** @param {SavedTable} table @param {Place} place */
function documentsCard(table, place) {
  const { id, documents, answered } = table;
  const unread = documents - answered;
  const listed = place.query.has('documents') && unread > 0;
  const toggle = unread ? html`<a href=${withQuery({ documents: listed ? '' : '1' })}>${listed ? 'Hide' : 'Show'} ${answered ? `the ${grouped(unread)} unread` : 'them'}</a>` : nothing;
  return card(html`<span>${counted(documents, 'document')}</span> ${toggle}`, html`
    ${listed ? waitingList(table) : nothing}
    ${dropZone('Add documents: drop them here', files => upload(files, id))}`);
}

/** @param {SavedTable} table */
function waitingList(table) {
  const path = `tables/${table.id}/documents`;
  /** @type {Loaded<{ documents: StoredDocument[] }>} */
  const loaded = live(path, `${table.documents} ${table.waiting} ${table.failed}`);
  const more = table.documents - table.answered - SHOWN_DOCUMENTS;
  const removeDocument = (/** @type {string} */ name) => () => report(send('DELETE', `${path}?${new URLSearchParams({ path: name })}`), '');
  return whenLoaded(loaded, ({ documents }) => html`<ul class="plain-list scrolled">
    ${documents.filter(({ waiting, failed }) => waiting || failed).slice(0, SHOWN_DOCUMENTS).map(({ path, size: bytes, failed }) => html`<li>
      <span>${path} ${failed ? html`<span class="badge bad">Failed</span>` : nothing}</span><small>${size(bytes)}</small>
      <button class="remove" aria-label="Remove ${path}" title="Remove" ?disabled=${isAtWork(table)} @click=${removeDocument(path)}>✕</button></li>`)}
    ${more > 0 ? html`<li class="muted">There are ${grouped(more)} more.</li>` : nothing}</ul>`);
}
