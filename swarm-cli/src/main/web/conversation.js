// What a model has said and done, and what a person can tell it.
/** @import { Line, Spec, Task } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { live } from './api.js';
import { linkTo } from './place.js';
import { act, badge, block, card, moment, onSubmit, table, verdict, whenLoaded } from './widgets.js';

/** These could hide or reorder a part of a command. */
const INVISIBLE = /(?![\n\t])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** The arguments of a call if all are texts, because JavaScript would round a long number. @param {string} json @returns {[string, string][]} */
function texts(json) {
  try {
    const fields = json.trimStart().startsWith('{') ? Object.entries(JSON.parse(json)) : [];
    return fields.every(([, value]) => typeof value === 'string') ? fields : [];
  } catch {
    return [];
  }
}

/** Each argument gets a block of its own, so that no value can pose as another argument. @param {string} json */
function callArguments(json) {
  const visible = (/** @type {string} */ text) => text.replace(INVISIBLE, found => `<U+${found.codePointAt(0)?.toString(16).toUpperCase()}>`);
  const fields = texts(json);
  if (!fields.length) return block(visible(json), 'Arguments');
  return html`<div>${fields.map(([name, value]) => html`
    ${fields.length === 1 && name === 'command' ? nothing : html`<small>${visible(name)}</small>`}${block(visible(value), name)}`)}</div>`;
}

/** @param {Line} line */
function content({ kind, speaker, text }) {
  if (['MESSAGE', 'ANSWER'].includes(kind)) return html`<p>${text}</p>`;
  return kind === 'CALL' ? callArguments(text) : block(text, speaker);
}

/** @param {Line[]} lines */
const transcript = lines => html`<ol class="conversation">${lines.map(line => html`
  <li class=${['MESSAGE', 'OUTPUT'].includes(line.kind) ? '' : 'model'}><b>${line.speaker}</b>${content(line)}</li>`)}</ol>`;

/** Only the task's own conversation is unfolded. @param {Task} task */
export const conversations = task => task.conversations.map(({ title, lines }, at) => html`
  <details class="card" ?open=${at === 0 && !task.candidates.length}><summary>Conversation of ${title}</summary>${transcript(lines)}</details>`);

/** That of an item or a candidate. @param {string} path @param {string} step @param {string} version */
export const conversationOf = (path, step, version, attempt = 0) => whenLoaded(live(`${path}/conversation?${new URLSearchParams({ step, attempt: String(attempt) })}`, version),
  (/** @type {Line[]} */ lines) => lines.length ? transcript(lines) : html`<p class="empty">This step has no stored conversation.</p>`);

/** The id is a field of the form, so that a person decides on exactly the call that was shown. @param {string} path @param {{id: string, tool: string, arguments: string}} call */
export const approval = (path, call) => verdict('warn', `The model wants to call ${call.tool}.`, html`
  ${callArguments(call.arguments)}
  <form class="toolbar" @submit=${onSubmit(({ id, reason, choice }) =>
    act(`${path}/approvals`, { id, reason, approved: choice === 'approve' }, choice === 'approve' ? 'The call is approved.' : 'The call is rejected.'))}>
    <input type="hidden" name="id" value=${call.id}>
    <input name="reason" class="wide" aria-label="Reason" placeholder="If you reject it, tell the model why">
    <button name="choice" value="reject">Reject</button><button name="choice" value="approve" class="primary">Approve</button>
  </form>`);

/** @param {string} path @param {Task} task @param {Spec} spec */
export function followUp(path, task, spec) {
  if (task.status.phase !== 'Completed' || spec.executor !== 'llm' || spec.subtasks?.length || spec.repositories) return nothing;
  const send = async (/** @type {Record<string, string>} */ fields) => {
    const answer = await act(`${path}/continue`, fields, 'The conversation goes on in a new task.');
    if (answer) location.hash = linkTo('tasks', answer.name);
  };
  return card('Continue the conversation', html`<form class="toolbar" @submit=${onSubmit(send)}>
    <textarea name="message" class="wide" rows="2" required aria-label="Next message" placeholder="Your next message to the model"></textarea>
    <button class="primary">Continue</button></form>`);
}

/** @param {Task} task */
export function decidedApprovals({ status, resource }) {
  const all = resource?.status?.decidedApprovals ?? status.decidedApprovals ?? [];
  return all.length ? card('Approvals', table(['Tool', 'Decision', 'By', 'When', 'Call'], all.map(({ id, tool, approved, by, at, calls }) =>
    [tool, badge(approved ? 'Approved' : 'Rejected'), by, moment(at), calls > 1 ? `${id} and ${calls - 1} before it` : id]), '')) : nothing;
}
