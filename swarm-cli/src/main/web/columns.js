// The form for the columns of a table, and its translation from and to the syntax of --fields.
/** @import { Column } from './tables.js' */
import { html, nothing } from './lib/lit-html.js';

export const INVOICE_FIELDS = 'seller:text, invoice number:text, date:date, currency:text, net:number, tax:number, total:number';
const LINE_ITEMS = 'line items[](description:text, quantity:number, amount:number)';
const TYPES = [['text', 'Text'], ['number', 'Number'], ['integer', 'Whole number'], ['date', 'Date'], ['boolean', 'Yes or no'],
  ['choice', 'Choice'], ['list', 'List of lines']];
/** A name may end with a note in parentheses, as "Net (EUR)" does. */
const NAME = /^[^,:;|()[\]]+(\([^,:;|()[\]]+\))?$/;

/** @returns {Column} */
const emptyColumn = () => ({ name: '', type: 'text', choices: '', parts: [] });

/** Splits at the commas that are outside parentheses. @param {string} fields */
function split(fields) {
  const parts = [''];
  let depth = 0;
  for (const sign of fields) {
    depth += Number(sign === '(') - Number(sign === ')');
    if (sign === ',' && depth === 0) parts.push('');
    else parts[parts.length - 1] += sign;
  }
  return parts.map(part => part.trim()).filter(Boolean);
}

/** @param {string} fields @returns {Column[]} */
export const columnsOf = fields => split(fields).map(field => {
  const list = field.match(/^(.*?)\[]\((.*)\)$/);
  if (list) return { ...emptyColumn(), name: list[1], type: 'list', parts: columnsOf(list[2]) };
  const [name, type = 'text'] = field.split(':');
  return type.includes('|') ? { ...emptyColumn(), name, type: 'choice', choices: type.replaceAll('|', ', ') } : { ...emptyColumn(), name, type };
});

/** Leaves out the columns without a name. Throws an error that says what to change. @param {Column[]} columns @param {string} [list] the name of their list @returns {string} */
export function fieldsOf(columns, list) {
  const named = columns.map(column => ({ ...column, name: column.name.trim() })).filter(({ name }) => name);
  if (!named.length) throw new Error(list ? `Name at least one column of the list “${list}”.` : 'Name at least one column.');
  return named.map(({ name, type, choices, parts }, at) => {
    if (!NAME.test(name)) throw new Error(`The name “${name}” cannot have brackets or one of the signs , : ; and |. Please change it.`);
    if (named.findIndex(other => other.name === name) < at) throw new Error(`Two columns have the name “${name}”.`);
    if (type === 'list') return `${name}[](${fieldsOf(parts, name)})`;
    if (type !== 'choice') return `${name}:${type}`;
    const words = [...new Set(choices.split(',').map(word => word.trim()).filter(Boolean))];
    if (words.length < 2 || /[:|()]/.test(choices)) throw new Error(`Give “${name}” two or more words with commas between them, such as: paid, open.`);
    return `${name}:${words.join('|')}`;
  }).join(', ');
}

/** The form changes the columns in place. @param {Column[]} columns @param {() => void} changed */
export function columnsForm(columns, changed) {
  const replace = (/** @type {Column[]} */ others) => () => {
    columns.splice(0, columns.length, ...others);
    changed();
  };
  return html`
    <p class="buttons"><span class="muted">Begin with</span>
      <button type="button" @click=${replace(columnsOf(INVOICE_FIELDS))}>Invoices and receipts</button>
      <button type="button" @click=${replace([emptyColumn()])}>No columns</button></p>
    ${columnRows(columns, changed, TYPES)}
    <p class="buttons">${addButton(columns, changed, 'Add a column')}
      ${columns.some(({ type }) => type === 'list') ? nothing
        : html`<button type="button" @click=${replace([...columns, ...columnsOf(LINE_ITEMS)])}>Add the line items</button>`}</p>`;
}

/** @param {Column[]} columns @param {() => void} changed @param {string} label */
const addButton = (columns, changed, label) => html`<button type="button" @click=${() => {
  columns.push(emptyColumn());
  changed();
}}>${label}</button>`;

/** @param {Column[]} columns @param {() => void} changed @param {string[][]} types @returns {unknown} */
const columnRows = (columns, changed, types) => html`<ol class="column-list">${columns.map((column, at) => {
  const set = (/** @type {'name' | 'type' | 'choices'} */ key) => (/** @type {Event} */ event) => {
    column[key] = /** @type {HTMLInputElement} */ (event.target).value;
    if (column.type === 'list' && !column.parts.length) column.parts.push(emptyColumn());
    changed();
  };
  const remove = () => {
    columns.splice(at, 1);
    changed();
  };
  return html`<li>
    <input aria-label="Name of column ${at + 1}" placeholder="Name of the column" .value=${column.name} @input=${set('name')}>
    <select aria-label="Type of column ${at + 1}" @change=${set('type')}>
      ${types.map(([type, label]) => html`<option value=${type} .selected=${type === column.type}>${label}</option>`)}</select>
    <button type="button" class="remove" aria-label="Remove column ${at + 1}" title="Remove" @click=${remove}>✕</button>
    ${column.type === 'choice' ? html`<input class="below" aria-label="Words of column ${at + 1}" placeholder="paid, open" .value=${column.choices} @input=${set('choices')}>` : nothing}
    ${column.type === 'list' ? html`<div class="below">${columnRows(column.parts, changed, types.filter(([type]) => type !== 'list'))}
      <p class="buttons">${addButton(column.parts, changed, 'Add a column to the list')}</p></div>` : nothing}</li>`;
})}</ol>`;
