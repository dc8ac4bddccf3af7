// What did it cost?
/** @import { Place, Usage, UsageReport } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { live } from './api.js';
import { taskLink, withQuery } from './place.js';
import { card, grouped, table, verdict, whenLoaded } from './widgets.js';

const COLUMNS = ['Calls', 'Input tokens', 'Of them cached', 'Output tokens', 'Cost'];

/** Only dollars get a sign. @param {Usage} usage @returns {string | undefined} */
export function costText({ cost, costBasis = {}, models = [] }) {
  if (cost === undefined) {
    return leastCost(models);
  }
  const digits = cost.toLocaleString('en', cost < 1 ? { maximumSignificantDigits: 3 } : { minimumFractionDigits: 2, maximumFractionDigits: 2 });
  return `${costBasis.pricesOf || costBasis.estimatedTokens ? 'about ' : ''}${costBasis.currency === 'USD' ? '$' : ''}${digits}`;
}

/** The sum of the calls that had a price, in the latest currency. A call that was cut off may have none. @param {Usage[]} models */
function leastCost(models) {
  const priced = models.filter(one => one.cost !== undefined);
  const currency = priced.at(-1)?.costBasis?.currency;
  const cost = priced.filter(one => one.costBasis?.currency === currency).reduce((sum, one) => sum + (one.cost ?? 0), 0);
  return priced.length ? `at least ${costText({ cost, costBasis: { currency } })}` : undefined;
}

/** The cost of a task, with that of each model, and what an estimate is made from. @param {Usage} usage */
export function costByModel(usage) {
  const { models = [], costBasis = {} } = usage;
  if (usage.cost === undefined && models.every(one => one.cost === undefined)) {
    return undefined;
  }
  const parts = models.map(one => `${one.model}: ${costText(one) ?? 'no price'}`).join(', ');
  const sources = [costBasis.pricesOf && `the prices of ${costBasis.pricesOf}`, costBasis.estimatedTokens && 'the length of texts'].filter(Boolean);
  return costText(usage) + (new Set(models.map(one => one.model)).size > 1 ? ` (${parts})` : '') + (sources.length ? `, estimated from ${sources.join(' and ')}` : '');
}

/** @param {Usage} usage */
const cells = usage =>
  [...[usage.calls, usage.inputTokens, usage.cachedTokens, usage.outputTokens].map(count => grouped(count ?? 0)), costText(usage) ?? 'not known'];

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
