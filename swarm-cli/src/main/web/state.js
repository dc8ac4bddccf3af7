// What the page knows about the swarm, built from the stream of changes.
/** @import { Agent, Attempt, Change, Cluster, SwarmEvent, TaskRow } from './types.js' */
import { selectSwarm } from './commands.js';

const KEPT_ATTEMPTS = 50_000;
const KEPT_EVENTS = 12;
const KEPT_CLIENT_TASKS = 20_000;
const HOUR = 3_600_000;

/** @type {Record<string, string>} */
const PHASES = {
  submitted: 'Pending', started: 'Running', resumed: 'Running', suspended: 'Suspended', completed: 'Completed', failed: 'Failed',
  cancelled: 'Cancelled', skipped: 'Skipped', interrupted: 'Interrupted',
};

export class SwarmState {
  /** @type {Map<string, Cluster>} */ clusters = new Map();
  /** @type {Map<string, Agent>} */ agents = new Map();
  /** SwarmTasks by UID. @type {Map<string, TaskRow>} */ resources = new Map();
  /** One row for all parts of a table, by the table's id. @type {Map<string, TaskRow>} */ #tables = new Map();
  /** Tasks that came over HTTP, gRPC or the bus, by UID. @type {Map<string, TaskRow>} */ clientTasks = new Map();
  /** The oldest first. @type {Attempt[]} */ attempts = [];
  /** The attempts that run, by task and then by step. @type {Map<string, Map<string, Attempt>>} */ running = new Map();
  /** The newest first. @type {SwarmEvent[]} */ events = [];
  /** Time and number of the steps that have not started, at most once a second. @type {[number, number][]} */ queue = [];
  /** Why a source of changes is not up to date. @type {Map<string, string>} */ errors = new Map();
  /** How many of them each task has. @type {Map<string, number>} */ #waiting = new Map();
  #allWaiting = 0;
  /** Past events, which are applied together once all are there. @type {SwarmEvent[] | undefined} */ #past = [];

  get readsPast() {
    return this.#past !== undefined;
  }

  /** Undefined until it has been read, and after it was deleted. */
  get cluster() {
    return this.clusters.values().next().value;
  }

  get tasks() {
    // The command swarm llm check cancels its task when the check has passed.
    const ofClients = [...this.clientTasks.values()].filter(task => task.name !== 'llm-check' || task.phase !== 'Cancelled');
    return [...this.resources.values(), ...ofClients];
  }

  /** The tasks, with one row in place of the parts of a table. */
  get tasksWithWholeTables() {
    const tasks = this.tasks;
    const tables = new Set(tasks.map(task => task.job?.table ?? ''));
    return [...tasks.filter(task => !task.job?.table), ...[...tables].flatMap(id => this.#tables.get(id) ?? [])];
  }

  /** @param {Change} change */
  apply(change) {
    if ('error' in change) {
      this.errors.set(change.source, change.error);
      return;
    }
    this.errors.delete(change.source);
    if ('latest' in change) {
      if (this.#past) this.events = change.latest;
    } else if ('event' in change) {
      if (this.#past) this.#past.push(change.event);
      else this.#happened(change.event);
    } else if (change.source === 'cluster') {
      update(this.clusters, change);
      selectSwarm(this.cluster?.selection ?? '');
    } else if (change.source === 'agents') update(this.agents, change);
    else if (change.source === 'tasks') update(this.resources, change);
    else if (change.source === 'tables') change.items.forEach(row => this.#tables.set(row.job?.table ?? '', row));
    else {
      if (this.#past) this.events = [];
      this.#past?.forEach(event => this.#happened(event));
      this.#past = undefined;
      if (change.whole) this.#forgetRunning();
      update(this.clientTasks, change);
    }
  }

  /** After missed events, nobody knows when these ended. */
  #forgetRunning() {
    this.attempts = this.attempts.filter(attempt => attempt.end);
    this.running.clear();
    this.#waiting.clear();
    this.#allWaiting = 0;
  }

  /** @param {SwarmEvent} event */
  #happened(event) {
    const [, kind, verb] = event.type.split('.');
    if (kind === 'step') this.#step(verb, event);
    if (kind === 'task') this.#task(verb, event);
    if (kind !== 'step' && verb !== 'started' || verb === 'interrupted') this.events = [event, ...this.events.slice(0, KEPT_EVENTS - 1)];
  }

  /** @param {string} verb @param {SwarmEvent} event */
  #step(verb, { subject, time, data: { uid = '', step = '', attempt = 1, agent = '', message = '', remaining } }) {
    const steps = this.running.get(uid) ?? new Map();
    if (verb === 'assigned') {
      const begun = { uid, task: subject, step, number: attempt, agent, start: Date.parse(time), phase: 'Running', message };
      this.running.set(uid, steps.set(step, begun));
      if (this.attempts.push(begun) > 2 * KEPT_ATTEMPTS) this.attempts = this.attempts.slice(-KEPT_ATTEMPTS);
    } else if (verb !== 'started' && steps.has(step)) {
      Object.assign(steps.get(step), { end: Date.parse(time), phase: PHASES[verb], message });
      steps.delete(step);
    }
    if (remaining !== undefined) this.#sampleQueue(time, uid, Math.max(0, remaining - steps.size));
  }

  /** @param {string} verb @param {SwarmEvent} event */
  #task(verb, { subject, time, data: { uid = '', message = '', submittedBy } }) {
    const phase = PHASES[verb];
    const ended = ['completed', 'failed', 'cancelled'].includes(verb) ? time : undefined;
    if (ended) {
      this.running.get(uid)?.forEach(attempt => Object.assign(attempt, { end: Date.parse(time), phase, message }));
      this.running.delete(uid);
    }
    if (verb !== 'started' || this.#waiting.get(uid) === 1) this.#sampleQueue(time, uid, Number(verb === 'submitted'));
    // Only the UID of a SwarmTask has nothing after its UUID, and Kubernetes reports those.
    if (!uid.includes('.')) return;
    const known = this.clientTasks.get(uid) ?? { uid, name: subject, from: 'client', submitted: time, duration: '', submittedBy };
    this.clientTasks.set(uid, { ...known, phase, ended, message });
    if (this.clientTasks.size > KEPT_CLIENT_TASKS) this.clientTasks = new Map([...this.clientTasks].filter(recent(this.clientTasks.size)));
  }

  /** @param {string} time @param {string} uid @param {number} waiting steps of that task */
  #sampleQueue(time, uid, waiting) {
    const second = Math.floor(Date.parse(time) / 1000) * 1000;
    this.#allWaiting += waiting - (this.#waiting.get(uid) ?? 0);
    if (waiting) this.#waiting.set(uid, waiting);
    else this.#waiting.delete(uid);
    if (this.queue.at(-1)?.[0] === second) this.queue.pop();
    this.queue.push([second, this.#allWaiting]);
    while (this.queue.length > 1 && this.queue[1][0] < second - HOUR) this.queue.shift();
  }
}

/** Keeps the newer half of the tasks, and all that have not ended. @param {number} size @returns {(entry: [string, TaskRow], at: number) => boolean} */
const recent = size => ([, task], at) => at > size / 2 || !task.ended;

/** @template {{uid: string}} T @param {Map<string, T>} known @param {{whole: boolean, items: T[], removed: string[]}} change */
function update(known, { whole, items, removed }) {
  if (whole) known.clear();
  items.forEach(item => known.set(item.uid, item));
  removed.forEach(uid => known.delete(uid));
}
