// Is my swarm all right?
/** @import { Cluster, Loaded, SwarmEvent, TaskRow } from './types.js' */
/** @import { SwarmState } from './state.js' */
import { html, nothing } from './lib/lit-html.js';
import { live } from './api.js';
import { chart } from './chart.js';
import { jobTable } from './jobs.js';
import { linkTo, taskLink } from './place.js';
import { ago, card, counted, grouped, sentence, table, tile, toneOf, verdict } from './widgets.js';

const WINDOW = 15 * 60_000;
const BUCKET = 10_000;
const LATEST_JOBS = 5;

/** @param {SwarmState} state @param {Cluster} cluster @param {boolean} current whether the page gets its changes */
export function overview(state, cluster, current) {
  const { mesh = {}, agents = {} } = cluster.status;
  const tasks = state.tasksWithWholeTables;
  const count = (/** @type {string} */ phase) => tasks.filter(task => task.phase === phase).length;
  const ended = tasks.filter(task => task.ended && Date.parse(task.ended) > Date.now() - WINDOW);
  const failed = ended.filter(task => task.phase === 'Failed').sort((a, b) => Date.parse(b.ended ?? '') - Date.parse(a.ended ?? ''));
  return html`
    ${current ? health(cluster) : verdict('plain', `The state of ${cluster.name} is not known.`)}
    ${approvals(state)}
    <div class="tiles">
      ${tile('Hive-mind', mesh.leader ? counted(mesh.voters?.length ?? 1, 'replica') : 'No leader', mesh.leader ? `leader: ${mesh.leader.slice(cluster.name.length + 1)}` : 'no task can start', '#/hivemind')}
      ${tile('Agents', `${grouped(agents.connected ?? 0)} of ${grouped(agents.wanted ?? 0)}`, `connected, ${cluster.topology}`, '#/agents')}
      ${tile('Running', grouped(count('Running')), `${grouped(count('Suspended'))} suspended`, '#/tasks?phase=Running')}
      ${tile('Queue', grouped(Math.max(count('Pending'), state.queue.at(-1)?.[1] ?? 0)), 'steps wait to start', '#/tasks?phase=Pending')}
      ${tile('Failed', grouped(failed.length), `of ${grouped(ended.length)} in 15 minutes`, '#/tasks?phase=Failed')}
    </div>
    ${latestJobs(state, tasks)}
    <div class="columns">
      <div>
        ${card('Tasks that ended, per 10 seconds', throughput(ended))}
        ${card('Failures of the last 15 minutes', table(['Task', 'Cause', 'Ended'],
          failed.slice(0, 5).map(task => [html`<a href=${taskLink(task.uid, task.name)}>${task.name}</a>`, task.job ? `${task.job.place}: ${task.job.outcome.verdict}` : task.message, ago(task.ended ?? '')]),
          'No task has failed.'))}
      </div>
      ${card('Latest events', state.events.length ? html`<ol class="feed">${state.events.map(event)}</ol>` : html`<p class="empty">${state.readsPast ? 'Loading…' : 'Nothing has happened in the last hour.'}</p>`)}
    </div>`;
}

/** @param {SwarmState} state @param {TaskRow[]} tasks */
function latestJobs(state, tasks) {
  const jobs = tasks.filter(task => task.job).sort((a, b) => Number(!b.ended) - Number(!a.ended) || Date.parse(b.submitted) - Date.parse(a.submitted));
  return jobs.length ? card(html`Latest jobs <a href="#/tasks">All tasks</a>`, jobTable(state, jobs.slice(0, LATEST_JOBS))) : nothing;
}

/** No event says that the task of a client waits for a person, so the page asks while one is under way. @param {SwarmState} state */
function approvals(state) {
  /** @type {Loaded<TaskRow[]>} */
  const ofClients = [...state.clientTasks.values()].some(task => !task.ended) ? live('approvals', String(Math.floor(Date.now() / 2000))) : {};
  const waiting = [...state.resources.values(), ...ofClients.value ?? []].filter(task => task.inputRequired);
  if (!waiting.length) return nothing;
  return verdict('warn', `${counted(waiting.length, 'task')} ${waiting.length === 1 ? 'waits' : 'wait'} for your approval.`,
    waiting.slice(0, 10).map(task => html`<p><a href=${taskLink(task.uid, task.name)}>${task.name}</a></p>`));
}

/** @param {Cluster} cluster */
function health({ name, status, problems }) {
  const ready = status.conditions?.find(condition => condition.type === 'Ready');
  const reasons = [...new Set(problems.map(problem => sentence(problem.message || problem.reason)))].map(reason => html`<p>${reason}</p>`);
  if (ready?.status !== 'True') return verdict(status.phase === 'Degraded' ? 'bad' : 'warn', `${name} is not ready.`, reasons);
  return reasons.length
    ? verdict('warn', `${name} runs tasks, but needs attention.`, reasons)
    : verdict('good', `${name} is all right.`, html`<p>${sentence(ready.message)}</p>`);
}

/** @param {TaskRow[]} ended */
function throughput(ended) {
  const last = Math.floor(Date.now() / BUCKET) + 1;
  const buckets = ended.map(task => Math.floor(Date.parse(task.ended ?? '') / BUCKET));
  const first = buckets.reduce((least, bucket) => Math.min(least, bucket - 1), last - 12);
  const series = [['Failed', 'bad'], ['Completed', 'good']].map(([label, colour]) => {
    const values = new Array(last - first + 1).fill(0);
    ended.forEach((task, at) => values[Math.min(last, buckets[at]) - first] += Number(task.phase === label));
    return { label, colour, values, filled: true };
  });
  return chart('Completed and failed tasks over time', series[0].values.map((_, at) => (first + at) * BUCKET), series);
}

/** @param {SwarmEvent} event */
function event({ type, subject, time, data }) {
  const [, kind, verb] = type.split('.');
  const link = kind === 'decision' ? linkTo('decisions', subject) : ['task', 'step'].includes(kind) ? taskLink(data.uid ?? '', subject) : '#/agents';
  return html`<li><i class="dot ${toneOf(verb[0].toUpperCase() + verb.slice(1))}"></i>
    <span><a href=${link}>${data.question ?? subject}</a> <span class="muted">${kind} ${verb}</span></span>${ago(time)}</li>`;
}
