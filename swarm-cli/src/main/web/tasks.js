// The list of tasks, and the form for a new one.
/** @import { Place, TaskRow } from './types.js' */
/** @import { SwarmState } from './state.js' */
import { html, nothing } from './lib/lit-html.js';
import { jobTable, searchText } from './jobs.js';
import { filterBy, linkTo, taskLink, withQuery } from './place.js';
import { act, ago, badge, card, grouped, onSubmit, paged, span, table, took } from './widgets.js';

const PHASES = ['Pending', 'Running', 'Suspended', 'Completed', 'Failed', 'Refused', 'Cancelled', 'Scheduled'];

/** @param {SwarmState} state @param {Place} place */
export function taskList(state, place) {
  const [phase, words] = [place.query.get('phase') ?? '', place.query.get('q') ?? ''];
  const by = place.query.get('by') ?? '';
  const tasks = state.tasksWithWholeTables;
  const people = [...new Set([by, ...tasks.map(task => task.submittedBy ?? '')])].filter(Boolean).sort();
  const found = tasks.filter(task => !by || task.submittedBy === by)
    .filter(task => searchText(task).toLowerCase().includes(words.toLowerCase()));
  const matching = found.filter(task => !phase || task.phase === phase);
  const { shown, links } = paged(matching.sort((a, b) => a.submitted < b.submitted ? 1 : a.submitted > b.submitted ? -1 : a.name < b.name ? -1 : 1), 50, place);
  const tabs = ['', ...PHASES].map(name => ({ name, count: found.filter(task => !name || task.phase === name).length }));
  return html`
    <div class="toolbar">
      <nav class="tabs" aria-label="Phase">${tabs.filter(({ name, count }) => count || name === phase || !name).map(({ name, count }) => html`
        <a href=${withQuery({ phase: name, page: '' })} aria-current=${String(name === phase)}>${name || 'All'} <small>${grouped(count)}</small></a>`)}</nav>
      <input type="search" aria-label="Search tasks" placeholder="Search tasks and folders" .value=${words} @input=${filterBy('q')}>
      ${by || people.length > 1 ? html`<select aria-label="Person" @change=${filterBy('by')}><option value="">All people</option>
        ${people.map(name => html`<option value=${name} .selected=${name === by}>${name}</option>`)}</select>` : nothing}
      <a class="button" href="#/submit?prompt=1">New prompt</a>
      <a class="button primary" href="#/submit">New task</a>
    </div>
    <section class="card">
      ${shown.some(task => task.job) ? jobTable(state, shown)
        : table(['Name', 'Phase', 'From', 'Submitted', 'Took', 'Message'], shown.map(row), 'There is no such task.')}${links}
    </section>`;
}

/** @param {TaskRow} task */
const row = task => [
  html`<a href=${taskLink(task.uid, task.name)}>${task.name}</a>`, badge(task.phase), task.submittedBy || task.from, ago(task.submitted),
  took(task.duration) || (task.ended ? span(Date.parse(task.ended) - Date.parse(task.submitted)) : ''), task.message === 'completed' ? '' : task.message,
];

/** @param {SwarmState} state @param {Place} place */
export function newTask(state, place) {
  const prompt = place.query.has('prompt');
  return card(prompt ? 'Give a prompt to the model' : 'Run a script on an agent', html`
    <form class="stack" @submit=${onSubmit(submit)}>
      <input type="hidden" name="executor" value=${prompt ? 'llm' : 'shell'}>
      <label>${prompt ? 'Prompt' : 'Script for bash'}
        <textarea name="script" rows="9" required spellcheck="false" placeholder=${prompt ? '' : 'echo hello'}></textarea></label>
      <div class="toolbar">
        <label>Name <input name="name" placeholder="generated"></label>
        <label>Agent type <select name="agentType"><option value="">any</option>
          ${[...new Set([...state.agents.values()].map(agent => agent.type))].sort().map(type => html`<option>${type}</option>`)}</select></label>
        <label>Retries <input name="retries" type="number" min="0" placeholder="default"></label>
        ${prompt ? html`<label>Tool <select name="tool"><option value="">none</option>
          <option value="shell">a shell whose commands you approve</option></select></label>` : nothing}
        <button class="primary">Submit</button>
      </div>
    </form>`);
}

/** @param {Record<string, string>} fields */
async function submit(fields) {
  const answer = await act('tasks', fields, 'The task has been submitted.');
  if (answer) location.hash = linkTo('tasks', answer.name);
}
