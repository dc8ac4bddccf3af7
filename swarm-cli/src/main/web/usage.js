// What did it cost?
/** @import { Place, Usage, UsageReport } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { live } from './api.js';
import { taskLink, withQuery } from './place.js';
import { card, grouped, table, verdict, whenLoaded } from './widgets.js';

const COLUMNS = ['Calls', 'Input tokens', 'Of them cached', 'Output tokens', 'Cost'];

/** @param {number | undefined} cost */
export const costText = cost =>
  cost?.toLocaleString('en', cost < 1 ? { maximumSignificantDigits: 3 } : { minimumFractionDigits: 2, maximumFractionDigits: 2 });

/** @param {Usage} usage */
const cells = usage =>
  [...[usage.calls, usage.inputTokens, usage.cachedTokens, usage.outputTokens].map(count => grouped(count ?? 0)), costText(usage.cost) ?? 'no price'];

/** @param {unknown} _state @param {Place} place */
export function usageScreen(_state, place) {
  const by = place.query.get('by') ?? '';
  return whenLoaded(live(`usage?by=${encodeURIComponent(by)}`), (/** @type {UsageReport} */ { summary, budget, usage, tasks, people = [] }) => html`
    ${verdict(budget?.left === 0 ? 'bad' : 'plain', summary,
      budget ? html`<p><progress aria-label="Spent share of the budget" max=${budget.tokens} value=${budget.tokens - budget.left}></progress></p>` : nothing)}
    ${card('By model', table(['Model', ...COLUMNS], (usage.models ?? []).map(one => [one.model, ...cells(one)]), 'No model was called.'))}
    ${people.length || by ? card('By person, for the tasks that the hive-mind still keeps', html`${table(['Person', ...COLUMNS], people.map(({ name, usage }) =>
      [name ? html`<a href=${withQuery({ by: name })}>${name}</a>` : 'unknown', ...cells(usage)]), 'This person has no such task.')}
      ${by ? html`<p><a href=${withQuery({ by: '' })}>Show all people</a></p>` : nothing}`) : nothing}
    ${card('The tasks that have used the most', table(['Task', ...COLUMNS],
      tasks.map(task => [html`<a href=${taskLink(task.uid, task.name)}>${task.name}</a>`, ...cells(task.usage)]),
      'The hive-mind keeps no task that has called a model.'))}`);
}
