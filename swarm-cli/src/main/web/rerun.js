// Asks what is to run again, and says what that would cost.
/** @import { Loaded, Place, Task } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { live } from './api.js';
import { withQuery } from './place.js';
import { act, counted, whenLoaded } from './widgets.js';

/** @typedef {{ kind: 'unanswered' | 'to-check' | 'all', count: number, cost: string, all: boolean, items: string[] }} Rerun */

/** @param {string} label */
export const rerunButton = label => html`<a class="button" href=${withQuery({ again: 'ask' })}>${label}</a>`;

/** @param {string} path @param {Place} place @param {Task} task @param {string} noun what the items of its table are called; empty: it has no table */
export function rerunQuestion(path, place, { status }, noun) {
  if (!place.query.has('again') || !status.finishedAt) return nothing;
  /** @type {Loaded<Rerun[]>} */
  const loaded = live(`${path}/reruns?table=${noun}`, status.finishedAt);
  return html`<section class="card rerun"><h2>What should run again?</h2>
    ${whenLoaded(loaded, ways => html`
      ${noun && ways[0]?.all ? html`<p>Every ${noun} has its answer, and none is to check, so nothing has to run again.</p>` : nothing}
      ${ways.map((way, at) => html`<p>
        <button class=${at === 0 && !way.all ? 'primary' : ''} @click=${() => run(path, way)}>${label(way, ways[0], noun)}</button>
        ${way.cost ? `This costs ${way.cost}.` : ''} ${way.all && way.cost ? 'Earlier answers are paid for again.' : ''}</p>`)}`)}
    <p><a class="button" href=${withQuery({ again: '' })}>Run nothing</a></p></section>`;
}

/** @param {Rerun} way @param {Rerun} cheapest @param {string} noun */
function label({ kind, count }, cheapest, noun) {
  if (kind === 'all') return noun ? `Run all ${counted(count, noun)}` : 'Run everything';
  if (kind === 'unanswered') return `Run the ${counted(count, noun)} without an answer`;
  return `Run the ${counted(count, noun)} to check${cheapest.kind === 'unanswered' ? ' or without an answer' : ''}`;
}

/** @param {string} path @param {Rerun} way */
function run(path, { all, items }) {
  // The question closes at once, so that a second click cannot send the retry twice.
  location.replace(withQuery({ again: '' }));
  return act(`${path}/retry`, { all, items }, 'The task runs again.');
}
