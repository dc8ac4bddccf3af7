// The pull request of a task, and the repositories or issues of a template.
/** @import { Loaded, Place, RepositoryRow, Spec, Task } from './types.js' */
/** @import { SwarmState } from './state.js' */
import { html, nothing } from './lib/lit-html.js';
import { live } from './api.js';
import { linkTo } from './place.js';
import { badge, card, grouped, paged, table, verdict, whenLoaded } from './widgets.js';

const PAGE_SIZE = 50;
/** @type {Record<string, string | undefined>} */
const DELIVERIES = { Delivering: 'Delivering', NoChanges: 'No changes', Refused: 'Refused', Failed: 'Not delivered' };

/** The address comes from another server, so any scheme but http and https stays text. @param {string} url @param {string} text */
const externalLink = (url, text) => /^https?:\/\//i.test(url) ? html`<a href=${url} target="_blank" rel="noopener noreferrer">${text}</a>` : url;

/** Whether the work has completed although the SwarmTask has not. @param {Task} task */
export const isUndelivered = ({ resource }) => ['Delivering', 'Failed'].includes(resource?.status?.pullRequest?.state ?? '');

/** The ledger knows only the work, so the SwarmTask says how a task with an undelivered patch stands. @param {Task} task @returns {Task} */
export function withDelivery(task) {
  if (!isUndelivered(task)) return task;
  const { phase, message, finishedAt } = task.resource?.status ?? {};
  return { ...task, status: { ...task.status, phase, message, finishedAt } };
}

/** @param {Task} task */
export function pullRequest({ resource }) {
  const { state, url, branch, base } = resource?.status?.pullRequest ?? {};
  if (state === 'NoChanges') return verdict('plain', 'No pull request was opened, because no file has changed.');
  if (!url) return nothing;
  return verdict(state === 'Delivered' ? 'good' : 'plain', html`<span class="address">Pull request: ${externalLink(url, url)}</span>`,
    branch && base ? html`<p class="address">From <code>${branch}</code> into <code>${base}</code></p>` : nothing);
}

/** @param {SwarmState} state @param {string} path @param {Place} place @param {Task} task @param {Spec} spec */
export function repositoryTable(state, path, place, { status }, spec) {
  const issues = Boolean(spec.repositories?.issueLabel);
  const round = (issues ? undefined : status.schedule?.lastRun) ?? place.name;
  // The rows change only with the template or one of its tasks, and reading a thousand tasks is expensive.
  const version = JSON.stringify(state.tasks.filter(task => task.name === round || task.schedule === round).map(task => [task.uid, task.phase, task.message]));
  /** @type {Loaded<RepositoryRow[]>} */
  const loaded = live(`${path}/repositories`, version);
  const title = issues ? `Issues with the label ${spec.repositories?.issueLabel}` : round === place.name ? 'Repositories' : 'Repositories of the last run';
  return card(title, whenLoaded(loaded, rows => {
    const { shown, links } = paged(rows, PAGE_SIZE, place);
    const tokens = rows.some(row => row.tokens);
    const columns = [issues ? 'Issue' : 'Repository', 'Phase', ...spec.pullRequest ? ['Pull request'] : [], ...tokens ? ['Tokens'] : [], 'Result or error'];
    const cells = shown.map(row => [
      nameCell(row), badge(row.phase), ...spec.pullRequest ? [deliveryCell(row)] : [],
      ...tokens ? [row.tokens ? `${grouped(row.tokens)} tokens` : ''] : [], row.message ?? row.result,
    ]);
    return html`<div class="repositories">${table(columns, cells, 'No issue has a task.')}</div>${links}`;
  }));
}

/** @param {RepositoryRow} row */
function nameCell({ repository, issue, task }) {
  const name = repository.replace(/^https?:\/\//, '') + (issue ? ` #${issue}` : '');
  return task ? html`<a href=${linkTo('tasks', task)}>${name}</a>` : name;
}

/** @param {RepositoryRow} row */
function deliveryCell({ delivery = '', pullRequest: url }) {
  if (delivery !== 'Delivered' || !url) return DELIVERIES[delivery];
  return externalLink(url, `#${url.split('/').at(-1)}`);
}
