// The subtasks of a task: their graph, their runs, and the step that the reader has chosen.
/** @import { Items, Loaded, Place, Run, Spec, Task } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { live } from './api.js';
import { patchOf, patchView } from './changes.js';
import { conversationOf } from './conversation.js';
import { flow } from './flow.js';
import { withQuery } from './place.js';
import { badge, block, card, facts, table, took, whenLoaded } from './widgets.js';

const NO_CHOICE = { step: '', item: '', pages: '' };

/** @param {string} path @param {Place} place @param {Task} task @param {Spec} spec @param {string} version of the logs */
export function steps(path, { query }, task, spec, version) {
  const [step, item, phase] = ['step', 'item', 'phase'].map(name => query.get(name) ?? '');
  // The cursors of the pages up to this one. A click on a run keeps the list as it is.
  const pages = query.get('pages')?.split(',') ?? [];
  const listed = new URLSearchParams({ subtask: query.get('only') ?? '', phase, after: pages.at(-1) ?? '' });
  /** @type {Loaded<Items>} */
  const runs = live(`${path}/items?${listed}`, JSON.stringify([task.uid, task.status.subtasks, task.status.attempts, task.status.assignedAgents]));
  const run = runs.value?.items.find(one => one.subtask === step && (one.item ?? '') === item);
  const script = spec.subtasks?.find(one => one.name === step)?.task;
  const label = item ? `${step}/${item}` : step;
  return html`
    ${card(html`Subtasks ${step ? html`<a href=${withQuery({ ...NO_CHOICE, only: '' })}>Show the whole task</a>` : nothing}`, graph(task, spec, step))}
    <div class="columns even">
      ${card(html`Runs <a href=${withQuery({ phase: phase ? '' : 'Failed', pages: '' })}>${phase ? 'Show all' : 'Show only the failed ones'}</a>`, whenLoaded(runs, page => list(page, pages)))}
      ${step ? stepDetails(path, label, label, run, task, script ?? '', version) : nothing}
    </div>`;
}

/** What one run has done. @param {string} shownPath @param {string} step as the logs name it @param {string} label @param {Run | undefined} run @param {Task} task
 * @param {string | undefined} script empty if it is unknown, and undefined if it is shown elsewhere @param {string} version */
export function stepDetails(shownPath, step, label, run, task, script, version) {
  // A table of several parts also shows the runs of its other tasks.
  const path = run?.task ? `tasks/${encodeURIComponent(run.task)}` : shownPath;
  const scriptView = script ? block(script, 'Script of the step') : html`<p class="empty">Only a SwarmTask shows its scripts.</p>`;
  return html`<div>
    ${card(html`${label} ${run ? badge(run.phase) : nothing}`, html`
      ${run ? facts({ Agent: run.agent, Attempts: run.attempts, Took: took(run.duration), Message: run.message }) : nothing}
      ${script === undefined ? nothing : scriptView}`)}
    ${run?.step && task.status.usage ? card(`Conversation of ${label}`, conversationOf(path, run.step, version, run.attempts)) : nothing}
    ${run?.step && run.phase === 'Completed' && task.status.data?.some(total => total.kind === 'changes')
      ? card(`Changes of ${label}`, patchView(patchOf(path, run.step.replace('sub/', ''), String(run.attempts)))) : nothing}
    ${output(path, step, version)}
    ${run?.result ? card(`Result of ${label}`, block(run.result, 'Result of the step')) : nothing}</div>`;
}

/** @param {Task} task @param {Spec} spec @param {string} step */
function graph({ status: { subtasks = [], phase = 'Pending' } }, spec, step) {
  const nodes = subtasks.map(({ name, phase, done = '' }) => {
    const { dependsOn = [], itemsFrom } = spec.subtasks?.find(one => one.name === name) ?? {};
    return {
      name, phase, detail: done.endsWith('/1') ? '' : done, after: [...new Set([...dependsOn, ...itemsFrom ? [itemsFrom] : []])],
      link: withQuery({ ...NO_CHOICE, step: name, only: name }), chosen: name === step,
    };
  });
  const reached = phase === 'Completed' || subtasks.every(one => ['Completed', 'Skipped'].includes(one.phase));
  const last = nodes.map(node => node.name).filter(name => !nodes.some(other => other.after.includes(name)));
  const own = { name: 'the task\'s script', phase: reached ? phase : 'Blocked', detail: '', after: last, link: withQuery({ ...NO_CHOICE, only: '' }), chosen: false };
  return flow(spec.task ? [...nodes, own] : nodes);
}

/** @param {Items} page @param {string[]} pages */
const list = ({ items, next }, pages) => html`
  <div class="scrolled">${table(['Step', 'Phase', 'Took', 'Result or error'], items.map(one => [
    html`<a href=${withQuery({ step: one.subtask, item: one.item ?? '' })}>${one.item ? `${one.subtask}/${one.item}` : one.subtask}</a>`,
    badge(one.phase), took(one.duration), (one.phase === 'Completed' ? one.result : one.message)?.slice(0, 200),
  ]), 'There is no such run.')}</div>
  ${next || pages.length ? html`<p class="pages">
    ${pages.length ? html`<a href=${withQuery({ pages: pages.slice(0, -1).join(), item: '' })}>Previous</a>` : nothing}
    <span>Page ${pages.length + 1}</span>
    ${next ? html`<a href=${withQuery({ pages: [...pages, next].join(), item: '' })}>Next</a>` : nothing}</p>` : nothing}`;

/** @param {string} path @param {string} item empty for all steps @param {string} version */
export const output = (path, item, version) => card('Last lines of output', lastLines(path, item, version));

/** @param {string} path @param {string} item @param {string} version */
export const lastLines = (path, item, version) =>
  whenLoaded(live(`${path}/output?${new URLSearchParams({ item })}`, version), (/** @type {string[]} */ lines) => block(lines.join('\n'), 'Output'));
