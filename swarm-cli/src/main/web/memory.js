// What do they know?
/** @import { Cluster, Entry, Finding, Loaded, Place } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { get, live, messageOf, signals } from './api.js';
import { filterBy } from './place.js';
import { ago, badge, block, card, grouped, table, verdict, whenLoaded } from './widgets.js';

/** A value is read only on a click, because the gateway logs each read of an encrypted one. @type {Loaded<{text: string, cut: boolean}> & {key?: string}} */
let opened = {};

/** @param {Cluster} cluster @param {Place} place */
export function memoryScreen(cluster, place) {
  if (!cluster.status.endpoints?.memory) return verdict('plain', 'This swarm has no shared memory.', html`<p>Add spec.memory to its SwarmCluster.</p>`);
  /** @type {string[]} */
  const known = /** @type {Loaded<string[]>} */ (live('namespaces')).value ?? [];
  const [typed, prefix] = [place.query.get('namespace') ?? '', place.query.get('prefix') ?? ''];
  const namespace = typed || (known[0] ?? 'default');
  return html`
    ${card('Findings', whenLoaded(live('findings'), (/** @type {{findings: Finding[]}} */ { findings }) => table(['Finding', 'Status', 'Author', 'Added'],
      findings.map(one => [html`${one.text}${one.reason ? html`<br><small>${one.reason}</small>` : nothing}`, badge(one.status), one.author, ago(one.created)]),
      'The agents have shared no finding yet.')))}
    ${card('Entries', html`
      <div class="toolbar">
        <label>Namespace <input list="namespaces" placeholder=${namespace} .value=${typed} @input=${filterBy('namespace')}></label>
        <datalist id="namespaces">${known.map(name => html`<option>${name}</option>`)}</datalist>
        <label>Keys that begin with <input .value=${prefix} @input=${filterBy('prefix')}></label>
      </div>
      ${whenLoaded(live(`entries?${new URLSearchParams({ namespace, prefix })}`), (/** @type {{entries: Entry[], cursor?: string}} */ page) => html`
        ${table(['Key', 'Owner', 'Bytes', 'Written', 'Value'],
          page.entries.map(entry => [entry.key, entry.owner, grouped(entry.storedSize ?? 0), ago(entry.updated), value(namespace, entry)]),
          `There is no such entry in ${namespace}.`)}
        ${page.cursor ? html`<p class="pages">These are the first ${page.entries.length}. Type the beginning of a key to see others.</p>` : nothing}`)}`)}`;
}

/** @param {string} namespace @param {Entry} entry */
function value(namespace, { key, updated, encryption }) {
  const version = `${namespace}/${key} ${updated}`;
  if (opened.key === version) return whenLoaded(opened, ({ text, cut }) => block(cut ? `${text}…` : text, key));
  const open = async () => {
    opened = { key: version, ...await get(`value?${new URLSearchParams({ namespace, key })}`).then(value => ({ value }), error => ({ error: messageOf(error) })) };
    signals.dispatchEvent(new Event('draw'));
  };
  return html`<button @click=${open}>${encryption ? 'Decrypt (is logged)' : 'Show'}</button>`;
}
