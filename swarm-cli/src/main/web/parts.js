// How a wide failure is divided, and what each part has done.
/** @import { DivisionBudget, Part, Place, Task } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { patchOf, patchView } from './changes.js';
import { conversationOf } from './conversation.js';
import { withQuery } from './place.js';
import { costText } from './usage.js';
import { badge, block, card, counted, grouped, sentenceEnd } from './widgets.js';

const NAMED_FILES = 3;
/** @type {Record<string, string>} */
const WITHOUT_PARTS = {
  Completed: 'The coordinator has kept the work in one part.',
  Failed: 'The work is not divided, because the coordinator has failed.',
  Cancelled: 'The coordinator was stopped.',
};

/** @param {string} path @param {Place} place @param {Task} task @param {string} version */
export function parts(path, place, task, version) {
  const { division } = task.status;
  if (!division) return nothing;
  const coordinatorIsOpen = place.query.has('coordinator');
  return card('Parts, side by side', html`
    ${task.parts.length ? html`<table class="candidates parts">
      <thead><tr>${['Part', 'State', 'Findings and files', 'Cost'].map(column => html`<th scope="col">${column}</th>`)}</tr></thead>
      <tbody>${task.parts.map(one => rows(path, place, task, one, version))}</tbody>
    </table>` : html`<p>${WITHOUT_PARTS[division.coordinator] ?? 'A coordinator divides the work …'}</p>`}
    ${division.budget ? html`<p class="muted">${limits(division.budget)}</p>` : nothing}
    <p class="candidates"><a href=${withQuery({ coordinator: coordinatorIsOpen ? '' : 'open' })} aria-expanded=${String(coordinatorIsOpen)}>The coordinator's conversation</a></p>
    ${coordinatorIsOpen ? conversationOf(path, 'coordinator', version) : nothing}`);
}

/** @param {DivisionBudget} budget */
function limits({ tokens, cost, currency, grown }) {
  const amounts = [costText({ cost, costBasis: { currency } }), tokens && `${grouped(tokens)} tokens`].filter(Boolean);
  if (!amounts.length) return '';
  return `The budget of the whole task ${grown ? 'has grown with the parts to' : 'is'} ${amounts.join(' and ')}.`;
}

/** @param {string} path @param {Place} place @param {Task} task @param {Part} one @param {string} version */
function rows(path, place, task, one, version) {
  const open = place.query.get('part') === one.name;
  const unnamed = one.files.length - NAMED_FILES;
  return html`
    <tr>
      <td><a href=${withQuery({ part: open ? '' : one.name })} aria-expanded=${String(open)}>${one.name}</a>
        ${one.model ? html`<div class="muted">${one.model}</div>` : nothing}</td>
      <td>${one.leftOut ? html`<span class="badge warn">${one.state}</span>` : badge(one.phase)}
        ${one.phase === 'Running' && one.turns ? html`<div class="muted">Turn ${one.turns}: <code>${one.lastCommand.slice(0, 40)}</code></div>` : nothing}</td>
      <td><b>${counted(one.findings, 'finding')}</b> in ${one.files.slice(0, NAMED_FILES).join(', ')}${unnamed > 0 ? ` and ${unnamed} more` : ''}</td>
      <td>${one.cost}${one.tokens ? html`<div class="muted">${grouped(one.tokens)} tokens</div>` : nothing}</td>
    </tr>
    ${one.leftOut ? html`<tr><td colspan="4" class="why-not">It is ${one.state}, because ${sentenceEnd(one.leftOut)}</td></tr>` : nothing}
    ${open ? html`<tr><td colspan="4" class="unfolded">${details(path, task, one, version)}</td></tr>` : nothing}`;
}

/** @param {string} path @param {Task} task @param {Part} one @param {string} version */
const details = (path, task, one, version) => html`
  <h3>Its files</h3>${block(one.files.join('\n'), 'Files')}
  ${one.instruction ? html`<p>The coordinator says: ${one.instruction}</p>` : nothing}
  ${one.patchBytes ? html`<h3>Patch</h3>${patchView(patchOf(path, one.name, `${task.uid} ${task.status.startedAt} ${one.tokens} ${one.patchBytes}`))}` : nothing}
  <h3>Conversation <small>${one.agent}</small></h3>
  ${conversationOf(path, one.name, version)}`;
