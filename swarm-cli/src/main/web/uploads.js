// Sends dropped files to a saved table. An upload goes on while the person looks at other screens.
/** @import { DroppedFile, Limits, SavedTables, Stored, StoredDocument } from './tables.js' */
import { html, nothing } from './lib/lit-html.js';
import { get, messageOf, pause, send, signals } from './api.js';
import { counted, grouped, sentence, verdict } from './widgets.js';

/** A browser has six connections to a server, and the screen needs some of them. */
const PARALLEL = 3;
/** The pauses before a file is sent again, in milliseconds. */
const RETRIES = [500, 2000, 5000, 10_000];
/** The page is blocked while the browser looks up the size of a file. */
const SIZES_AT_ONCE = 100;
const SHOWN_PROBLEMS = 100;
const INTERRUPTED = 'swarm-console-interrupted-';

/** The files of one table that this page has taken. */
class Upload {
  /** @type {DroppedFile[]} */ queue = [];
  /** The files that were not stored, each with the reason. @type {string[]} */ problems = [];
  total = 0;
  finished = 0;
  added = 0;
  known = 0;
  senders = 0;
  /** Why the upload rests until the person goes on with it; empty: it does not. */
  obstacle = '';

  /** @param {string} id */
  constructor(id) {
    this.id = id;
  }

  get open() {
    return this.finished < this.total;
  }

  start() {
    this.obstacle = '';
    while (this.senders < PARALLEL && this.queue.length) void this.#sendQueue();
  }

  /** The files that are on their way still arrive. */
  cancel() {
    this.total -= this.queue.splice(0).length;
  }

  async #sendQueue() {
    this.senders++;
    for (let next; !this.obstacle && (next = this.queue.shift());) {
      try {
        await this.#sendFile(next);
        this.finished++;
      } catch (error) {
        this.queue.unshift(next);
        this.obstacle = messageOf(error);
      }
    }
    this.senders--;
    signals.dispatchEvent(new Event('change'));
  }

  /** Rejects if the console does not answer, or fails each time. Sending twice is safe, because a table takes a content once. @param {DroppedFile} dropped */
  async #sendFile({ path, file }) {
    for (let attempt = 0; ; attempt++) {
      try {
        /** @type {Stored} */
        const { added, known, skipped } = await send('PUT', `tables/${this.id}/documents?${new URLSearchParams({ path })}`, file);
        this.added += added;
        this.known += known;
        this.problems.push(...skipped);
        return;
      } catch (error) {
        const status = Number(/** @type {Error} */ (error).cause);
        if (status >= 400 && status < 500 && status !== 401 && status !== 429) {
          this.problems.push(messageOf(error).includes(path) ? messageOf(error) : `${path}: ${messageOf(error)}`);
          return;
        }
        if (!await isReadable(file)) {
          this.problems.push(`${path} cannot be read. It may have been moved or changed.`);
          return;
        }
        if (attempt === RETRIES.length) throw error;
        await pause(RETRIES[attempt] * (0.5 + Math.random()));
      }
    }
  }
}

/** @param {File} file */
const isReadable = file => file.slice(0, 1).arrayBuffer().then(() => true, () => false);

/** By the id of their table. @type {Map<string, Upload>} */
const uploads = new Map();

/** @param {string} id */
export const isUploading = id => Boolean(uploads.get(id)?.open);

/** @param {number} bytes */
export function size(bytes) {
  /** @type {[number, string][]} */
  const units = [[2 ** 30, 'GB'], [2 ** 20, 'MB'], [2 ** 10, 'KB']];
  const [unit, name] = units.find(([least]) => bytes >= least) ?? [1, 'bytes'];
  // Rounding up keeps a file that is just beyond a limit from showing the limit's own size.
  return `${Math.ceil(10 * bytes / unit) / 10} ${name}`;
}

/** Leaves out the files that are too large. Throws if none is left, or if the others do not fit into the table.
 * @param {DroppedFile[]} files @param {Limits} limits @param {{path: string, size: number}[]} present */
async function withinLimits(files, limits, present) {
  const sizes = new Map(present.map(({ path, size }) => [path, size]));
  let [count, bytes] = [present.length, present.reduce((sum, { size }) => sum + size, 0)];
  const [taken, refusals] = [/** @type {DroppedFile[]} */ ([]), /** @type {string[]} */ ([])];
  for (const [at, { path, file }] of files.entries()) {
    if (at % SIZES_AT_ONCE === 0) await pause(0);
    const [limit, noun] = /\.zip$/i.test(path) ? [limits.zipBytes, 'zip file'] : [limits.fileBytes, 'document'];
    if (file.size > limit) {
      refusals.push(`${path} has ${size(file.size)}, and a ${noun} can have at most ${size(limit)}.`);
      continue;
    }
    // A file that seems to be in the table needs no room. It is sent all the same, because only its content can tell.
    if (sizes.get(path) !== file.size) [count, bytes] = [count + 1, bytes + file.size];
    const exceeded = count > limits.files ? counted(limits.files, 'document') : bytes > limits.totalBytes ? size(limits.totalBytes) : '';
    if (exceeded) throw new Error(`Nothing was added. A table takes at most ${exceeded}, and ${path} is the first file beyond that.`);
    taken.push({ path, file });
  }
  if (!taken.length) throw new Error(`Nothing was added. ${refusals[0]}`);
  return { taken, refusals };
}

/** Checks the files against the limits, and begins to send them. Returns the id of their table.
 * @param {DroppedFile[]} files @param {string | (() => Promise<string>)} table its id, or a function that creates it once the files are accepted */
export async function upload(files, table) {
  /** @type {[SavedTables, { documents: StoredDocument[] }]} */
  const [{ limits }, { documents }] = await Promise.all([get('tables'), typeof table === 'string' ? get(`tables/${table}/documents`) : { documents: [] }]);
  const queued = typeof table === 'string' ? uploads.get(table)?.queue ?? [] : [];
  const { taken, refusals } = await withinLimits(files, limits, [...documents, ...queued.map(({ path, file }) => ({ path, size: file.size }))]);
  const id = typeof table === 'string' ? table : await table();
  const earlier = uploads.get(id);
  const current = earlier?.open ? earlier : new Upload(id);
  uploads.set(id, current);
  localStorage.removeItem(INTERRUPTED + id);
  current.queue = current.queue.concat(taken);
  current.problems = current.problems.concat(refusals);
  current.total += taken.length;
  current.start();
  return id;
}

/** Sends no more files to the table, and takes its notes off the screen. @param {string} id */
export function forgetUpload(id) {
  uploads.get(id)?.cancel();
  uploads.delete(id);
  localStorage.removeItem(INTERRUPTED + id);
}

/** The progress of a table's upload, or its outcome. @param {string} id */
export function uploadView(id) {
  const current = uploads.get(id);
  const interrupted = localStorage.getItem(INTERRUPTED + id);
  if (!current) {
    return interrupted ? verdict('warn', `The upload was interrupted after ${interrupted}.`,
      html`<p>Drop the same files again. Only the missing ones are added.</p>`) : nothing;
  }
  const { open, obstacle, finished, total, added, known, problems } = current;
  const progress = `${grouped(finished)} of ${counted(total, 'file')}`;
  return html`
    ${!open ? html`<p class="outcome">${counted(added, 'document')} added.${known ? ` The table had ${grouped(known)} already.` : ''}</p>`
      : obstacle ? verdict('warn', `The upload has stopped after ${progress}.`, html`<p>${sentence(obstacle)}</p>
        <p class="buttons"><button @click=${() => current.start()}>Go on with the upload</button><button @click=${() => current.cancel()}>Leave out the rest</button></p>`)
      : html`<div class="card uploading"><label>Adding ${progress}. Keep this page open. <progress max=${total} value=${finished}></progress></label>
        <button @click=${() => current.cancel()}>Cancel</button></div>`}
    ${problems.length ? verdict('warn', 'Some files were left out.', html`<ul class="scrolled">
      ${problems.slice(0, SHOWN_PROBLEMS).map(problem => html`<li>${problem}</li>`)}
      ${problems.length > SHOWN_PROBLEMS ? html`<li>There are ${grouped(problems.length - SHOWN_PROBLEMS)} more.</li>` : nothing}</ul>`) : nothing}`;
}

// A page cannot keep its files across a reload, so it leaves a note for the next page.
addEventListener('pagehide', () => uploads.forEach(({ id, open, finished, total }) => {
  if (open) localStorage.setItem(INTERRUPTED + id, `${grouped(finished)} of ${counted(total, 'file')}`);
}));
