// Who does what now?
/** @import { Graph, GraphNode, Place } from './types.js' */
/** @import { SwarmState } from './state.js' */
import { html, nothing, svg } from './lib/lit-html.js';
import { live } from './api.js';
import { filterBy, taskLink } from './place.js';
import { timeline } from './timeline.js';
import { badge, card, counted, paged, span, toneOf, whenLoaded } from './widgets.js';

const WIDTH = 1100;
/** More agents are drawn as a grid of dots, without names and edges. */
const MOST_NAMED = 24;
const DOT = 18;

/** @param {SwarmState} state @param {Place} place */
export function agentsScreen(state, place) {
  const [words, minutes] = [place.query.get('q') ?? '', Number(place.query.get('minutes')) || 1];
  const [from, now] = [Date.now() - minutes * 60_000, Date.now()];
  const attempts = Map.groupBy(state.attempts.filter(attempt => (attempt.end ?? now) > from), attempt => attempt.agent);
  const busy = new Map([...state.running.values()].flatMap(steps => [...steps.values()]).map(attempt => [attempt.agent, attempt]));
  const prefix = `${state.cluster?.name}-`;
  const short = (/** @type {string} */ name) => name.startsWith(prefix) ? name.slice(prefix.length) : name;
  const order = new Intl.Collator('en', { numeric: true });
  const { shown, links } = paged([...state.agents.values()].filter(agent => `${agent.name} ${agent.type}`.includes(words))
    .sort((a, b) => order.compare(a.name, b.name)), 40, place);
  const lanes = shown.map(({ name, phase, message }) => {
    const attempt = busy.get(name);
    const doing = attempt ? html`<a href=${taskLink(attempt.uid, attempt.task)}>${attempt.task} ${attempt.step}</a>` : state.readsPast ? '' : 'idle';
    return {
      label: html`${short(name)} <small>${phase === 'Connected' ? doing : html`${badge(phase || 'Pending')} ${message}`}</small>`,
      attempts: attempts.get(name) ?? [],
    };
  });
  return html`
    ${whenLoaded(live('topology'), (/** @type {Graph} */ graph) => card(`${counted(graph.nodes.length, 'agent')}, ${state.cluster?.topology} topology`, topology(graph, new Set(busy.keys()), short)))}
    ${card('Steps', html`
      <div class="toolbar">
        <input type="search" aria-label="Search agents" placeholder="Search names and types" .value=${words} @input=${filterBy('q')}>
        <select aria-label="Time" @change=${filterBy('minutes')}>${[1, 5, 15, 60].map(value => html`
          <option value=${value} ?selected=${value === minutes}>Last ${value === 1 ? 'minute' : `${value} minutes`}</option>`)}</select>
        <span class="legend">${['Running', 'Completed', 'Interrupted', 'Failed'].map(phase => html`<i class="dot ${toneOf(phase)}"></i>${phase}`)}</span>
      </div>
      ${timeline(lanes, from, now, time => time < now ? `${span(now - time)} ago` : 'now')}${links}`)}`;
}

/** The edges to an agent light up while it works. @param {Graph} graph @param {Set<string>} busy @param {(name: string) => string} short */
function topology(graph, busy, short) {
  const named = graph.nodes.length <= MOST_NAMED;
  const points = !named ? grid(graph.nodes) : graph.shape === 'FLOW' ? levels(graph.nodes) : ellipse(graph.nodes);
  const at = new Map(graph.nodes.map((node, index) => [node.name, points[index]]));
  const edges = !named ? [] : graph.nodes.flatMap(node => node.after.map(other => {
    const [[x1, y1], [x2, y2]] = [at.get(other) ?? [0, 0], at.get(node.name) ?? [0, 0]];
    const lit = busy.has(node.name) && (graph.shape !== 'MESH' || busy.has(other));
    return svg`<line class=${lit ? 'lit' : ''} x1=${x1} y1=${y1} x2=${x2} y2=${y2}></line>`;
  }));
  const height = points.reduce((lowest, [, y]) => Math.max(lowest, y), 0) + (named ? 48 : DOT);
  return html`<svg class="topology" viewBox="0 0 ${WIDTH} ${height}" role="img" aria-label=${graph.title}>${edges}
    ${graph.nodes.map((node, index) => svg`<g transform="translate(${points[index].join()})">
      <circle r=${named ? 15 : 6} class=${busy.has(node.name) ? 'busy' : node.phase === 'Connected' ? 'idle' : toneOf(node.phase)}><title>${node.name}: ${node.phase}</title></circle>
      ${named && node.name === graph.queen ? svg`<path d="M-8 5v-10l4.5 4.5 3.5-7 3.5 7 4.5-4.5v10z"></path>` : nothing}
      ${named ? svg`<text y="34">${short(node.name)}</text>` : nothing}</g>`)}</svg>`;
}

/** @param {GraphNode[]} nodes */
function grid(nodes) {
  const columns = Math.floor(WIDTH / DOT) - 1;
  return nodes.map((_, index) => [DOT * (1 + index % columns), DOT * (0.5 + Math.floor(index / columns))]);
}

/** @param {GraphNode[]} nodes */
function ellipse(nodes) {
  const angle = (/** @type {number} */ index) => 2 * Math.PI * index / nodes.length;
  const radius = Math.min(130, 25 * nodes.length);
  return nodes.map((_, index) => [WIDTH / 2 + 3.2 * radius * Math.sin(angle(index)), 22 + radius * (1 - Math.cos(angle(index)))]);
}

/** Each agent stands one row below its parent. A row of many agents is staggered, so that their names do not overlap. @param {GraphNode[]} nodes */
function levels(nodes) {
  const parents = new Map(nodes.map(node => [node.name, node.after[0]]));
  /** @type {(name: string | undefined) => string[]} */
  const line = name => name === undefined ? [] : [...line(parents.get(name)), name];
  const rows = Map.groupBy(nodes.toSorted((a, b) => line(a.name).join().localeCompare(line(b.name).join())), node => line(node.name).length);
  return nodes.map(node => {
    const depth = line(node.name).length;
    const row = rows.get(depth) ?? [];
    const index = row.indexOf(node);
    return [WIDTH * (index + 1) / (row.length + 1), 22 + 110 * (depth - 1) + (row.length > 10 ? 50 * (index % 2) : 0)];
  });
}
