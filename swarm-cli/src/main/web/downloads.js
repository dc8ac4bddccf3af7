// A table as a file.
import { html, nothing } from './lib/lit-html.js';
import { download } from './api.js';
import { allSaved } from './saves.js';
import { report, sentence } from './widgets.js';

const FORMATS = [['xlsx', 'Excel'], ['csv', 'CSV'], ['jsonl', 'JSON Lines']];

/** What the last file lacks. It stays beside the buttons of its table until the next download. */
let last = { path: '', warnings: /** @type {string[]} */ ([]) };

/** @param {string} path @param {string} name @param {string} format */
async function save(path, name, format) {
  await allSaved(path);
  const headers = await download(`${path}/table-file?format=${format}`, `${name}.${format}`);
  last = { path, warnings: decodeURIComponent(headers.get('Swarm-Warnings') ?? '').split('\n').filter(Boolean) };
}

/** @param {string} path that of a task or a saved table @param {string} name that of the file, without its extension */
export const downloadButtons = (path, name) => html`
  <span class="downloads">Download ${FORMATS.map(([format, label]) =>
    html`<button @click=${() => report(save(path, name, format), 'The table is downloaded.')}>${label}</button>`)}</span>
  ${last.path === path && last.warnings.length ? html`<section class="verdict warn download-warnings" role="status">
    <strong>The downloaded file is not complete.</strong>${last.warnings.map(warning => html`<p>${sentence(warning)}</p>`)}</section>` : nothing}`;
