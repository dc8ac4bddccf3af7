// The edits of a person on their way to the server. They are sent one by one in their order, and the browser stores each until it is saved.
/** @import { Loaded } from './types.js' */
/** @import { Cell, Edit, QueuedEdit, ShownValue, Value, ValueState } from './review-types.js' */
import { live, messageOf, pause, post, signals } from './api.js';
import { notice, sentence } from './widgets.js';

const STORED = 'swarm-console-edit ';
/** With these statuses, the same request would fail again. */
const REFUSALS = [400, 403, 404, 413, 422];
const LONGEST_PAUSE = 8000;

/** The oldest first. A saved edit stays, because an answer of the server may be older than the edit. @type {QueuedEdit[]} */
let edits = Object.keys(localStorage).filter(key => key.startsWith(STORED)).sort().map(key => JSON.parse(localStorage.getItem(key) ?? ''));
let lastTime = 0;
let sending = false;
/** Why the oldest edit is not saved yet. It is sent again. */
let obstacle = '';

/** @param {QueuedEdit} edit */
const waits = edit => !edit.refusal && edit.saved === undefined;

/** @param {Edit} one @param {Edit} other */
const sameCell = (one, other) => one.path === other.path && one.item === other.item && String(one.pointers) === String(other.pointers);

/** @param {QueuedEdit} edit */
export function discard(edit) {
  edits = edits.filter(other => other !== edit);
  localStorage.removeItem(edit.id);
}

/** @param {Edit & { done?: string, refusal?: string }} edit */
function add(edit) {
  edits.filter(other => other.refusal && sameCell(other, edit)).forEach(discard);
  // The ids give the order after a reload, and differ between tabs.
  lastTime = Math.max(lastTime + 1, Date.now());
  const queued = { ...edit, id: `${STORED}${lastTime} ${crypto.randomUUID()}` };
  edits.push(queued);
  localStorage.setItem(queued.id, JSON.stringify(queued));
}

/** @param {Edit} edit @param {string} [done] the notice for the person once the edit is saved */
export function save(edit, done) {
  add({ ...edit, done });
  void sendAll();
}

/** Keeps a typed text at its cell without saving it. @param {Cell} cell @param {string} value @param {string} refusal */
export const keep = (cell, value, refusal) => add({ ...editOf(cell, ''), value, refusal });

/** An edit that sets one value. @param {Cell} cell @param {string} digest @returns {Edit} */
export const editOf = ({ path, position, item, pointer }, digest) => ({ path, position, item, digest, action: 'set', pointers: [pointer], state: 'corrected' });

async function sendAll() {
  if (sending) return;
  sending = true;
  for (let failures = 0, edit = edits.find(waits); edit; edit = edits.find(waits)) {
    const next = edit;
    // Another tab may have found the same edit in the storage.
    obstacle = await navigator.locks.request(STORED, () => send(next));
    failures = obstacle ? failures + 1 : 0;
    signals.dispatchEvent(new Event('change'));
    if (obstacle) await pause(Math.min(LONGEST_PAUSE, 250 * 2 ** failures) * (0.5 + Math.random() / 2));
  }
  sending = false;
}

/** @param {QueuedEdit} edit @returns {Promise<string>} why the edit has to be sent again, or nothing */
async function send(edit) {
  const { path, item, digest, action, pointers, value, done } = edit;
  try {
    const { warning } = localStorage.getItem(edit.id) ? await post(`${path}/corrections`, { item, digest, action, pointers, value }) : { warning: '' };
    edit.saved = performance.now();
    localStorage.removeItem(edit.id);
    if (warning) tell(`${done ?? ''} ${sentence(warning)}`, true);
    else if (done) tell(done, false);
  } catch (error) {
    if (!(error instanceof Error && REFUSALS.includes(Number(error.cause)))) return sentence(messageOf(error));
    refuse(edit, sentence(error.message));
  }
  return '';
}

/** @param {QueuedEdit} edit @param {string} refusal */
function refuse(edit, refusal) {
  if (edit.action !== 'set') {
    tell(`${edit.item}: ${refusal}`, true);
    discard(edit);
  } else if (edits.findLast(other => sameCell(other, edit)) === edit) {
    localStorage.setItem(edit.id, JSON.stringify(Object.assign(edit, { refusal })));
  } else {
    discard(edit);
  }
}

/** @param {string} text @param {boolean} failed */
const tell = (text, failed) => Object.assign(notice, { text, failed, until: Date.now() + (failed ? 20_000 : 4000) });

/** How many edits of a table wait to be saved, and why, and which typed texts are only kept. @param {string} path */
export function progressOfSaves(path) {
  const own = edits.filter(edit => edit.path === path);
  return { waiting: own.filter(waits).length, obstacle, kept: own.filter(edit => edit.refusal) };
}

/** Waits until the server has all edits of a table, so that a download has them too. Rejects if the server does not take them. @param {string} path */
export async function allSaved(path) {
  while (progressOfSaves(path).waiting) {
    if (obstacle) throw new Error(`Your last corrections are not saved yet. ${obstacle}`);
    await pause(50);
  }
}

/** Changes with each save of this page, and soon after a correction from elsewhere. @param {string} path */
export function versionOfCorrections(path) {
  /** @type {Loaded<{ version: string }>} */
  const { value } = live(`${path}/corrections`);
  return `${edits.findLast(edit => edit.saved)?.id} ${value?.version}`;
}

/** The edits that an answer of the server may lack, by their items. @param {string} path @param {number} asked when that answer was asked for */
export const editsSince = (path, asked) => Map.groupBy(edits.filter(edit => edit.path === path && (edit.saved ?? Infinity) > asked), edit => edit.item);

/** @param {Value} value @returns {ValueState} */
export function stateOf({ source }) {
  if (!source) return '';
  if (!source.found) return 'to-check';
  if (source.corrected) return 'corrected';
  return source.confirmed ? 'confirmed' : 'found';
}

/** Applies the edits of an item to one of its values. @param {string} pointer @param {ShownValue} ofServer @param {QueuedEdit[]} [edits] */
export function withEdits(pointer, ofServer, edits = []) {
  const shown = { ...ofServer };
  for (const edit of edits) {
    const isNamed = edit.pointers.includes(pointer);
    if (edit.refusal) {
      if (isNamed) shown.kept = edit;
    } else if (edit.action === 'set' || edit.action === 'undo') {
      if (isNamed) Object.assign(shown, { text: edit.value ?? shown.text, state: edit.state });
    } else if ((isNamed || edit.pointers.includes('')) && shown.state !== 'corrected') {
      shown.state = edit.action === 'confirm' ? 'confirmed' : isNamed && edit.state || ofServer.state;
    }
  }
  return shown;
}

void sendAll();
