// The form for a table's name, columns and model. Its edits survive a reload, also while they are incomplete.
/** @import { Column, Definition, SavedTable } from './tables.js' */
import { html, nothing } from './lib/lit-html.js';
import { messageOf, post, signals } from './api.js';
import { columnsForm, columnsOf, fieldsOf } from './columns.js';
import { modelChoice } from './models.js';
import { card, sentence } from './widgets.js';

const STORED = 'swarm-console-form-';
/** A table without rows is saved this long after the last edit, in milliseconds. */
const SAVE_DELAY = 500;

/** @typedef {{ name: string, columns: Column[], prompt: string, model: string }} Form */

/** By the id of their table. @type {Map<string, Form>} */
const forms = new Map();
/** Saves take turns, so that an earlier one cannot replace a later one. @type {Promise<unknown>} */
let saving = Promise.resolve();
/** @type {Map<string, number>} */
const timers = new Map();

/** The edited form, or else the form of the saved definition. @param {SavedTable} table @returns {Form} */
function formOf({ id, name, fields, prompt, model }) {
  const stored = localStorage.getItem(STORED + id);
  if (stored && !forms.has(id)) forms.set(id, JSON.parse(stored));
  return forms.get(id) ?? { name, columns: columnsOf(fields), prompt, model };
}

/** Throws an error that says what to change. @param {SavedTable} table @returns {Definition} */
function definitionOf(table) {
  const { name, columns, prompt, model } = formOf(table);
  if (!name.trim()) throw new Error('Give the table a name.');
  return { name: name.trim(), model, ...table.fixed ? { fields: table.fields, prompt: table.prompt } : { fields: fieldsOf(columns), prompt } };
}

/** What keeps the form from being saved; empty: nothing. @param {SavedTable} table */
export function problemOf(table) {
  try {
    definitionOf(table);
    return '';
  } catch (error) {
    return messageOf(error);
  }
}

/** Whether the form asks for other rows than the saved definition gives. @param {SavedTable} table */
export function asksAnew(table) {
  if (table.fixed || problemOf(table)) return !table.fixed;
  const { fields, prompt, model } = definitionOf(table);
  return forms.has(table.id) && (fields !== table.fields || prompt.trim() !== table.prompt.trim() || model !== table.model);
}

/** Saves the form if it was edited. @param {SavedTable} table */
export function saveForm(table) {
  clearTimeout(timers.get(table.id));
  const saved = saving.then(async () => {
    const edits = localStorage.getItem(STORED + table.id);
    if (!edits) return;
    await post(`tables/${table.id}`, definitionOf(table)).catch(error => Promise.reject(new Error(messageOf(error).replace('--fields: ', '').replace('in --prompt', 'in the hints'))));
    if (localStorage.getItem(STORED + table.id) === edits) localStorage.removeItem(STORED + table.id);
  });
  saving = saved.catch(() => undefined);
  return saved;
}

/** Returns to the saved definition. @param {string} id */
export function forgetForm(id) {
  clearTimeout(timers.get(id));
  forms.delete(id);
  localStorage.removeItem(STORED + id);
  signals.dispatchEvent(new Event('draw'));
}

/** @param {SavedTable} table */
export function definitionForm(table) {
  const form = formOf(table);
  const changed = () => {
    forms.set(table.id, form);
    localStorage.setItem(STORED + table.id, JSON.stringify(form));
    clearTimeout(timers.get(table.id));
    // A save would discard the rows of a sample, which the person wants to see while changing the columns.
    // A failed save is tried again, and reported, when the table is run.
    if (table.fixed || !table.answered) timers.set(table.id, setTimeout(() => saveForm(table).catch(() => undefined), SAVE_DELAY));
    signals.dispatchEvent(new Event('draw'));
  };
  const set = (/** @type {'name' | 'prompt' | 'model'} */ key, /** @type {string} */ value) => {
    form[key] = value;
    changed();
  };
  const typed = (/** @type {'name' | 'prompt'} */ key) => (/** @type {Event} */ event) => set(key, /** @type {HTMLInputElement} */ (event.target).value);
  const problem = problemOf(table);
  return html`<div class="columns even definition">
    ${card(table.fixed ? 'Name' : 'Name and columns', html`<div class="stack">
      <label>Name of the table <input name="name" maxlength="100" .value=${form.name} @input=${typed('name')}></label>
      ${table.fixed ? html`<p class="empty">The columns stay as they are: ${form.columns.map(({ name }) => name).join(', ')}.</p>` : html`
        ${columnsForm(form.columns, changed)}
        <label>Hints for the model, if a column needs explaining
          <textarea name="prompt" rows="2" placeholder="The date is that of the invoice, not of the delivery." .value=${form.prompt} @input=${typed('prompt')}></textarea></label>`}
      ${problem ? html`<p class="error" role="alert">${sentence(problem)}</p>` : nothing}</div>`)}
    ${card('Model', modelChoice(form.model, model => set('model', model)))}</div>`;
}
