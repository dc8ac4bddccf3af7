// Signs in, follows the swarm, and draws the screen that the address names.
/** @import { Cluster, Place } from './types.js' */
import { html, nothing, render } from './lib/lit-html.js';
import { SignedOut, follow, forgetWanted, messageOf, pause, signIn, signals } from './api.js';
import { agentsScreen } from './agents.js';
import { decisionList, decisionScreen } from './decisions.js';
import { hivemindScreen } from './hivemind.js';
import { homeScreen } from './home.js';
import { memoryScreen } from './memory.js';
import { modelsScreen } from './models.js';
import { overview } from './overview.js';
import { currentPlace } from './place.js';
import { reviewScreen } from './review.js';
import { savedTableScreen } from './saved-table.js';
import { scalingScreen } from './scaling.js';
import { SwarmState } from './state.js';
import { taskScreen } from './task.js';
import { newTask, taskList } from './tasks.js';
import { usageScreen } from './usage.js';
import { badge, notice, sentence, verdict } from './widgets.js';

const SECTIONS = [['', 'Jobs'], ['models', 'Models'], ['overview', 'Swarm']];

/** These screens are also shown while the swarm is away. @type {[string, {title: string, view: (place: Place) => unknown}][]} */
const JOB_SCREENS = [
  ['', { title: 'Jobs', view: () => homeScreen(state) }],
  ['tables', { title: 'Table', view: place => place.name ? savedTableScreen(place) : homeScreen(state) }],
  ['review', { title: 'Review', view: reviewScreen }],
  ['models', { title: 'Models', view: modelsScreen }],
];

/** The screens of the section Swarm. @type {[string, {title: string, unlisted?: boolean, view: (cluster: Cluster, place: Place) => unknown}][]} */
const SCREENS = [
  ['overview', { title: 'Overview', view: cluster => overview(state, cluster, !disconnected && !state.errors.size) }],
  ['tasks', { title: 'Tasks', view: (_, place) => place.name ? taskScreen(state, place) : taskList(state, place) }],
  ['submit', { title: 'New task', unlisted: true, view: (_, place) => newTask(state, place) }],
  ['agents', { title: 'Agents', view: (_, place) => agentsScreen(state, place) }],
  ['decisions', { title: 'Decisions', view: (_, place) => place.name ? decisionScreen(place.name) : decisionList() }],
  ['memory', { title: 'Memory', view: memoryScreen }],
  ['hivemind', { title: 'Hive-mind', view: hivemindScreen }],
  ['scaling', { title: 'Scaling', view: cluster => scalingScreen(state, cluster) }],
  ['usage', { title: 'Usage', view: usageScreen }],
];

let state = new SwarmState();
/** Why the page gets no changes; empty if it does. */
let disconnected = '';
/** Whether the console has accepted this browser. */
let signedIn = false;
let scheduled = false;
let nextDrawing = 0;

function page() {
  const place = currentPlace();
  const ofJobs = JOB_SCREENS.find(([name]) => name === place.screen)?.[1];
  const screen = SCREENS.find(([name]) => name === place.screen)?.[1];
  const { cluster } = state;
  const [error] = disconnected ? [disconnected] : state.errors.values();
  const title = (ofJobs ?? screen)?.title;
  const section = !ofJobs ? 'overview' : place.screen === 'models' ? 'models' : '';
  document.title = [ofJobs ? '' : place.name, title, !ofJobs && cluster?.name || 'Swarm console'].filter(Boolean).join(' · ');
  return html`
    <header>
      <a class="brand" href="#/"><img src="icon.svg" alt="" width="24" height="24">${!ofJobs && cluster?.name || 'Console'}</a>
      <nav aria-label="Sections">${SECTIONS.map(([name, label]) => link(name, label, section))}</nav>
      ${cluster && !ofJobs ? html`<span class="muted">${cluster.namespace}</span>${badge(error ? 'Disconnected' : cluster.status.phase ?? 'Pending')}` : nothing}
      ${ofJobs ? nothing : html`<nav class="screens" aria-label="Screens">
        ${SCREENS.filter(([, { unlisted }]) => !unlisted).map(([name, { title }]) => link(name, title, place.screen))}</nav>`}
    </header>
    <main tabindex="-1">
      <h1 class="unseen">${title}</h1>
      <div role="alert">${!error ? nothing : ofJobs && !disconnected
        ? verdict('busy', 'The swarm is not ready yet.', html`<p>Nothing is lost, and this page goes on by itself. <a href="#/overview">Show the details</a></p>`)
        : verdict('warn', sentence(error), cluster ? html`<p>What you see may be out of date.</p>` : nothing)}</div>
      ${ofJobs ? signedIn ? ofJobs.view(place) : nothing : !cluster ? nothing : screen ? screen.view(cluster, place) : verdict('plain', 'There is no such screen.')}
    </main>
    <div role="status">${notice.text && notice.until > Date.now() ? html`<p class="notice ${notice.failed ? 'bad' : 'good'}">${notice.text}</p>` : nothing}</div>`;
}

/** @param {string} name @param {string} label @param {string} current */
const link = (name, label, current) => html`<a href="#/${name}" aria-current=${name === current ? 'page' : 'false'}>${label}</a>`;

/** Drawing takes at most a third of the time, so that the page stays usable while a large swarm is busy. */
function draw() {
  if (scheduled) return;
  scheduled = true;
  setTimeout(() => requestAnimationFrame(() => {
    const begun = performance.now();
    scheduled = false;
    forgetWanted();
    render(page(), document.body);
    nextDrawing = performance.now() + 2 * (performance.now() - begun);
  }), nextDrawing - performance.now());
}

/** Each connection begins with a new state, which replaces the old one once it has the cluster. */
async function connect() {
  const next = new SwarmState();
  await follow(changes => {
    signedIn = true;
    changes.forEach(change => next.apply(change));
    if (next.cluster || next.errors.size) [state, disconnected] = [next, ''];
    signals.dispatchEvent(new Event('change'));
  });
}

async function run() {
  const code = new URLSearchParams(location.hash.slice(1)).get('code');
  if (code) {
    history.replaceState(null, '', '#/');
    // A used link is no obstacle for a browser that has signed in before; any other one is told below.
    await signIn(code).catch(error => disconnected = messageOf(error));
  }
  for (;;) {
    const error = await connect().catch(error => error);
    disconnected = error instanceof SignedOut ? error.message : 'The connection to swarm console is lost. Trying again.';
    if (error instanceof SignedOut) signedIn = false;
    draw();
    // Another tab may sign in with the link of a restarted console, and its token serves this tab too.
    await (error instanceof SignedOut ? new Promise(resolve => addEventListener('storage', resolve, { once: true })) : pause(1000));
  }
}

addEventListener('hashchange', ({ oldURL, newURL }) => {
  if (location.hash.startsWith('#code=')) return location.reload();
  if (oldURL.split('?')[0] !== newURL.split('?')[0]) {
    document.querySelector('main')?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }
  draw();
});
signals.addEventListener('draw', draw);
signals.addEventListener('change', draw);
setInterval(draw, 1000);
void run();
