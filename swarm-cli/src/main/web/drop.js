// The place where a person drops or chooses files and folders.
/** @import { DroppedFile } from './tables.js' */
import { html } from './lib/lit-html.js';
import { signals } from './api.js';
import { report } from './widgets.js';

/** @typedef {(files: DroppedFile[]) => Promise<unknown>} Receiver */

/** How many drops are being looked through, which takes seconds for thousands of files. */
let preparing = 0;

/** @param {string} title @param {Receiver} receive @param {boolean} [large] */
export function dropZone(title, receive, large) {
  const choose = (/** @type {Event} */ event) => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    const files = [...input.files ?? []].map(file => ({ path: file.webkitRelativePath || file.name, file }));
    // Otherwise the same files could not be chosen again.
    input.value = '';
    void deliver(Promise.resolve(files), receive);
  };
  const dropped = (/** @type {CustomEvent<DataTransfer>} */ event) => void deliver(filesOf(event.detail), receive);
  return html`
    <div class="drop ${large ? 'large' : ''}" @dropped=${dropped}>
      <strong role="status">${preparing ? 'Looking through the files…' : title}</strong>
      <span class="muted">PDFs, photos, office files and mails, also as a folder or a zip file</span>
      <span class="buttons">
        <label class="button ${large ? 'primary' : ''}">Choose files<input class="unseen" type="file" multiple @change=${choose}></label>
        <label class="button">Choose a folder<input class="unseen" type="file" webkitdirectory @change=${choose}></label>
      </span>
    </div>`;
}

/** Opens the file chooser of the screen's drop zone. */
export const chooseFiles = () => /** @type {HTMLElement | null} */ (document.querySelector('.drop input'))?.click();

/** @param {Promise<DroppedFile[]>} found @param {Receiver} receive */
async function deliver(found, receive) {
  preparing++;
  signals.dispatchEvent(new Event('draw'));
  await report(found.then(all => {
    // Hidden files, such as .DS_Store, come along with a folder.
    const files = all.filter(({ path }) => !/(^|\/)\./.test(path));
    if (!files.length) throw new Error('There is no document among these files.');
    return receive(files);
  }), '');
  preparing--;
}

/** A browser gives the entries only while the event lasts, so they are taken before anything is awaited. @param {DataTransfer} transfer */
async function filesOf(transfer) {
  // Each entry blocks the page for a moment, so only an item that may be a folder is taken as one.
  const items = [...transfer.items].filter(item => item.kind === 'file').map(item => !item.type && item.webkitGetAsEntry() || item.getAsFile());
  return (await Promise.all(items.map(item => item instanceof File ? [{ path: item.name, file: item }] : item ? filesIn(item) : []))).flat();
}

/** @param {FileSystemEntry} entry @returns {Promise<DroppedFile[]>} */
async function filesIn(entry) {
  if (entry.name.startsWith('.')) return [];
  if (entry.isFile) {
    const file = await new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject));
    return [{ path: entry.fullPath.slice(1), file }];
  }
  const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
  const found = [];
  for (;;) {
    // Each call returns at most 100 entries.
    /** @type {FileSystemEntry[]} */
    const entries = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (!entries.length) return found.flat();
    found.push(...await Promise.all(entries.map(filesIn)));
  }
}

// A file that misses the drop zone must not be opened by the browser in place of the page, so the whole page takes drops.
addEventListener('dragover', event => {
  if (!event.dataTransfer?.types.includes('Files')) return;
  event.preventDefault();
  document.documentElement.classList.add('dragging');
});
addEventListener('dragleave', event => {
  if (!event.relatedTarget) document.documentElement.classList.remove('dragging');
});
addEventListener('drop', event => {
  document.documentElement.classList.remove('dragging');
  if (!event.dataTransfer?.types.includes('Files') || event.defaultPrevented) return;
  event.preventDefault();
  document.querySelector('.drop')?.dispatchEvent(new CustomEvent('dropped', { detail: event.dataTransfer }));
});
