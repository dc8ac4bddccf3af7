// One task: why it waits, what went wrong, and what its model said and did.
/** @import { Attempt, Loaded, Manifest, Place, Placement, Spec, Task, TaskRow } from './types.js' */
/** @import { SwarmState } from './state.js' */
import { html, nothing } from './lib/lit-html.js';
import { download, live } from './api.js';
import { candidates, correction } from './candidates.js';
import { changes } from './changes.js';
import { withSelection } from './commands.js';
import { approval, conversations, decidedApprovals, followUp } from './conversation.js';
import { hasItemTable, itemTable, nounOf } from './items.js';
import { aboutJob } from './jobs.js';
import { linkTo } from './place.js';
import { pullRequest, repositoryTable, withDelivery } from './repositories.js';
import { rerunButton, rerunQuestion } from './rerun.js';
import { scheduleActions, scheduleRuns } from './schedule.js';
import { output, steps } from './steps.js';
import { timeline } from './timeline.js';
import { costByModel } from './usage.js';
import { act, badge, block, card, counted, facts, grouped, moment, report, sentence, span, table, toneOf, took, verdict, whenLoaded } from './widgets.js';

const MOST_LANES = 30;
const LATE_LOGS = 3000;
const TEMPLATE_LABEL = 'swarm.claudeflow.io/template';

/** @param {SwarmState} state @param {Place} place */
export function taskScreen(state, place) {
  const path = `tasks/${encodeURIComponent(place.name)}`;
  const row = state.tasks.find(task => task.uid === place.name || task.from === 'kubectl' && task.name === place.name);
  // Only a task that is under way changes without a change of its row. Its last log may arrive just after its end.
  const rests = row?.phase === 'Scheduled' || row?.ended && Date.now() - Date.parse(row.ended) > LATE_LOGS;
  const version = JSON.stringify(row) + (rests ? '' : Math.floor(Date.now() / 1000));
  return whenLoaded(live(path, version), (/** @type {Task} */ loaded) => {
    // The hive-mind knows nothing of a task that the operator has refused.
    const own = row?.phase === 'Refused' ? { ...loaded, status: { ...loaded.status, phase: row.phase, message: row.message } } : withDelivery(loaded);
    const whole = row?.job?.table ? state.tasksWithWholeTables.find(other => other.job?.table === row.job?.table) : undefined;
    const task = whole ? asWholeTable(own, whole) : own;
    /** @type {Loaded<Manifest>} */
    const { value: manifest } = task.resource ? live(`${path}/manifest`, `${task.uid} ${task.resource.metadata.generation}`) : {};
    const spec = manifest?.spec ?? {};
    const { phase = 'Pending', result, subtasks, approvals = [] } = task.status;
    const attempts = state.attempts.filter(attempt => attempt.uid === task.uid);
    const tabular = hasItemTable(task);
    const isPart = Boolean(row?.job?.table);
    const itemWork = tabular ? spec.subtasks?.[0] : undefined;
    return html`
      <div class="toolbar"><h2 class="title">${task.status.name ?? place.name} ${badge(spec.schedule && row ? row.phase : phase)}</h2>
        ${spec.schedule ? scheduleActions(path, spec) : actions(path, task, isPart)}${artifacts(path, place.name, task)}${task.resource ? deletion(path, spec, isPart) : nothing}</div>
      ${aboutJob(state, row)}
      ${isPart ? nothing : rerunQuestion(path, place, task, tabular ? nounOf(spec) : '')}
      ${spec.schedule ? scheduleRuns(state, place, task, spec) : html`
        ${approvals.length ? approvals.map(call => approval(path, call)) : summary(path, task, version)}
        ${pullRequest(task)}
        ${candidates(path, place, task, version)}
        ${tabular && result && (spec.task || task.conversations.length) ? card('Combined answer', block(result, 'Combined answer')) : nothing}
        ${tabular ? itemTable(path, place, task, spec, version) : nothing}
        ${warnings(task)}
        ${correction(path, task, spec)}
        ${figures(own, row?.schedule, row?.submittedBy, whole?.job?.cost)}`}
      ${spec.repositories ? repositoryTable(state, path, place, task, spec) : nothing}
      ${changes(path, task)}
      ${subtasks?.length && !tabular ? steps(path, place, task, spec, version) : nothing}
      ${conversations(task)}
      ${decidedApprovals(task)}
      ${attempts.length ? html`<details class="card" ?open=${!task.candidates.length && !tabular}><summary>Attempts</summary>${attemptLanes(attempts)}</details>` : nothing}
      ${!task.conversations.length && !task.candidates.length && !task.status.division && task.status.attempts && !tabular && !place.query.has('step') ? output(path, '', version) : nothing}
      <div class="columns even">
        ${result && !tabular ? card('Result', block(result, 'Result')) : nothing}
        ${itemWork ? card((itemWork.executor ?? spec.executor) === 'llm' ? 'Prompt' : 'Script', block(itemWork.task, 'Work for each item')) : nothing}
        ${spec.task && (!task.conversations.length || task.candidates.length) ? card(spec.executor === 'llm' ? 'Prompt' : 'Script', block(spec.task, 'Script')) : nothing}
        ${parameters(spec)}
      </div>
      ${followUp(path, task, spec)}
      ${manifest ? html`<details class="card"><summary>Manifest</summary>${block(manifest.yaml, 'Manifest')}</details>` : nothing}`;
  });
}

/** The screen of a part shows the rows of all parts, so it also has their phase. @param {Task} part @param {TaskRow} whole @returns {Task} */
const asWholeTable = (part, whole) => ({
  ...part, tableVersion: JSON.stringify(whole),
  status: whole.phase === part.status.phase ? part.status : { ...part.status, phase: whole.phase, reason: undefined, message: whole.message, finishedAt: whole.ended },
});

/** @param {Spec} spec */
function parameters(spec) {
  const all = Object.entries({ ...spec.parameters, ...spec.rerun?.parameters });
  return all.length ? card('Parameters', table(['Name', 'Value'], all, '')) : nothing;
}

/** @param {string} path @param {string} name @param {Task} task */
const artifacts = (path, name, { status: { data } }) => !data?.some(total => total.kind === 'artifacts') ? nothing
  : html`<button @click=${() => report(download(`${path}/artifacts`, `${name}.zip`), 'The artifacts are downloaded.')}>Download artifacts</button>`;

/** @param {string} path @param {Spec} spec @param {boolean} isPart */
function deletion(path, { schedule, repositories }, isPart) {
  const remove = async () => {
    const single = repositories ? 'Delete this task and the tasks of all its repositories?' : 'Delete this task with its logs and files?';
    const question = schedule ? 'Delete this schedule and all its runs?' : isPart ? 'Delete this table with all its parts?' : single;
    if (confirm(question) && await act(`${path}/delete`, {}, 'It has been deleted.')) location.hash = '#/tasks';
  };
  return html`<button @click=${remove}>Delete</button>`;
}

/** @param {string} path @param {Task} task @param {boolean} isPart */
function actions(path, task, isPart) {
  const { finishedAt, phase, subtasks, vote, repositories } = task.status;
  const cancel = () => confirm(`Cancel this ${isPart ? 'table' : 'task'}? Its running steps are stopped.`) && act(`${path}/cancel`, {}, 'The task is being cancelled.');
  const retry = () => act(`${path}/retry`, { all: false }, 'The task runs again.');
  if (!finishedAt) return html`<button @click=${cancel}>Cancel</button>`;
  // A decision is final, and only a command can share the budget of a table among its parts.
  if (phase === 'Completed' && vote || isPart) return nothing;
  if (phase === 'Completed' || hasItemTable(task)) return rerunButton('Run again');
  return html`${subtasks?.length || vote || repositories ? rerunButton('Run all again') : nothing}<button class="primary" @click=${retry}>Retry</button>`;
}

/** @param {string} path @param {Task} task @param {string} version */
function summary(path, task, version) {
  const { phase = 'Pending', reason, message, finishedAt, repositories } = task.status;
  if (phase === 'Completed') return nothing;
  if (phase === 'Cancelled') return cancellation(task);
  // The table has the name and the cause of each failure, so only the message's beginning with their number is shown.
  const count = hasItemTable(task) && reason === 'SubtaskFailed' ? message?.split(' (')[0] : undefined;
  if (count) return verdict('bad', sentence(count));
  /** @type {Loaded<Placement>} */
  const placement = finishedAt || repositories ? {} : live(`${path}/placement`, version);
  const waiting = placement.value?.waiting ?? [];
  const title = phase === 'Pending' ? placement.value?.message ?? message : message ?? placement.value?.message;
  // The table counts its own progress, and a second count would differ from it.
  const shown = hasItemTable(task) ? title?.replace(/^\d+ of \d+ \w+ have ended(; )?/, '') || (phase === 'Running' ? 'The table is being filled' : '') : title;
  return verdict(toneOf(phase), sentence(shown || phase),
    waiting.filter(part => part.subtask).slice(0, 10).map(part => html`<p>${hasItemTable(task) ? sentence(part.message) : `${part.subtask}: ${part.message}`}</p>`));
}

/** A cancellation on request needs no further reason. @param {Task} task */
function cancellation(task) {
  const { message = '' } = task.status;
  const reason = !message || /^(it was stopped on request|spec\.cancel is true)/.test(message) ? nothing : html`<p>${sentence(message)}</p>`;
  return hasItemTable(task)
    ? verdict('plain', 'This table was stopped before its end.', html`${reason}<p>The rows that have their answers are below, and you can download them.</p>`)
    : verdict('plain', 'This task was cancelled.', reason);
}

/** A SwarmTask also has the warnings of the operator. The verdict says that a patch is not proven, and only the table knows the corrections. @param {Task} task */
function warnings(task) {
  const { status, resource } = task;
  const all = (resource?.status?.warnings ?? status.warnings ?? [])
    .filter(text => text !== status.proof?.message && !(hasItemTable(task) && /^to check: \d+ of /.test(text)));
  return all.length ? verdict('warn', counted(all.length, 'warning'), all.map(text => html`<p>${withSelection(text)}</p>`)) : nothing;
}

/** @param {Task} task @param {string} [schedule] @param {string} [person] @param {string} [costOfAllParts] */
function figures({ status: { exitCode, attempts, duration, usage, traceId, submittedAt, startedAt, finishedAt, subtasks }, resource }, schedule, person, costOfAllParts) {
  const decision = resource?.status?.decisionId;
  return facts({
    Submitted: moment(submittedAt ?? resource?.metadata.creationTimestamp), 'Submitted by': person || undefined,
    Started: moment(startedAt), Ended: moment(finishedAt),
    'Exit code': exitCode, [subtasks?.length ? 'Attempts of all steps' : 'Attempts']: attempts, Duration: took(duration),
    [resource?.metadata.labels?.[TEMPLATE_LABEL] ? 'Template' : 'Schedule']: schedule ? html`<a href=${linkTo('tasks', schedule)}>${schedule}</a>` : undefined,
    Model: usage && `${counted(usage.calls ?? 0, 'call')}, ${grouped(usage.inputTokens ?? 0)} input and ${grouped(usage.outputTokens ?? 0)} output tokens`,
    'Answered by': usage?.models && [...new Set(usage.models.map(one => one.model))].join(', '),
    [costOfAllParts ? 'Cost of this part' : 'Cost']: usage && costByModel(usage), 'Cost of all parts': costOfAllParts,
    Decision: decision && html`<a href=${linkTo('decisions', decision)}>How the agents agreed</a>`,
    Trace: traceId && html`<code>${traceId}</code>`,
  });
}

/** A few attempts get a lane each, and many a lane for each agent. @param {Attempt[]} attempts */
function attemptLanes(attempts) {
  const from = attempts[0].start;
  const to = attempts.reduce((last, attempt) => Math.max(last, attempt.end ?? Date.now()), from);
  const lanes = attempts.length <= MOST_LANES
    ? attempts.map(one => ({ label: html`${one.step || 'Attempt'} #${one.number} <small>${one.agent}, ${one.message || one.phase.toLowerCase()}</small>`, attempts: [one] }))
    : [...Map.groupBy(attempts, one => one.agent)].slice(0, MOST_LANES).map(([label, attempts]) => ({ label, attempts }));
  return timeline(lanes, from, to, time => span(time - from, true));
}
