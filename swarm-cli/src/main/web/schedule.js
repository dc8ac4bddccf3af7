// A SwarmTask that is a template: its times and its runs.
/** @import { Place, Spec, Task } from './types.js' */
/** @import { SwarmState } from './state.js' */
import { html, nothing } from './lib/lit-html.js';
import { linkTo } from './place.js';
import { act, badge, card, facts, moment, paged, sentence, table, took, verdict } from './widgets.js';

/** @param {string} path @param {Spec} spec */
export const scheduleActions = (path, { suspend, cancel, repositories }) => html`
  ${cancel ? nothing : html`<button @click=${() => act(`${path}/suspend`, { suspend: !suspend }, suspend ? 'The schedule goes on.' : 'The schedule is paused.')}>${suspend ? 'Resume' : 'Pause'}</button>`}
  ${repositories?.issueLabel ? nothing : html`<button class="primary" @click=${() => act(`${path}/copy`, {}, 'A run has been created.')}>Run now</button>`}`;

/** @param {SwarmState} state @param {Place} place @param {Task} task @param {Spec} spec */
export function scheduleRuns(state, place, { status }, { schedule, repositories }) {
  const { cron = '', timeZone = 'UTC', concurrencyPolicy = 'Allow' } = schedule ?? {};
  const { nextRunAt, lastRunAt } = status.schedule ?? {};
  if (repositories?.issueLabel) {
    return html`${status.message ? verdict('plain', sentence(status.message)) : nothing}
      ${facts({ 'Looks for issues': html`<code>${cron}</code>`, 'Next time': moment(nextRunAt) })}`;
  }
  const { shown, links } = paged(state.tasks.filter(run => run.schedule === place.name).sort((a, b) => Date.parse(b.submitted) - Date.parse(a.submitted)), 50, place);
  return html`
    ${nextRunAt || !status.message ? nothing : verdict('warn', sentence(status.message))}
    ${facts({ Times: html`<code>${cron}</code> ${timeZone}`, 'Next run': moment(nextRunAt), 'Last due': moment(lastRunAt), 'Overlapping runs': concurrencyPolicy })}
    ${card('Runs', html`${table(['Name', 'Phase', 'Created', 'Took', 'Message'], shown.map(run => [
      html`<a href=${linkTo('tasks', run.name)}>${run.name}</a>`, badge(run.phase), moment(run.submitted), took(run.duration), run.message,
    ]), 'It has no runs.')}${links}`)}`;
}
