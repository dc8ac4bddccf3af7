// The commands that the page recommends. Each gets the options with which the console has selected its swarm.
import { html } from './lib/lit-html.js';

/** A command in a message of the server. The options follow its verb, because its arguments have no recognizable end. */
const RECOMMENDED = /(?:: |'|run )swarm (?:task|llm|memory|decision|knowledge|backup) [a-z|]+|(?:: |')swarm (?:status|describe)\b/g;

/** Such as " --data-dir /data -n shop". */
let selection = '';

/** @param {string} options */
export function selectSwarm(options) {
  selection = options;
}

/** @param {string} words those after `swarm` @param {string} [pipe] what follows the options */
export const command = (words, pipe = '') => html`<code>swarm ${words}${selection}${pipe}</code>`;

/** @param {string} message */
export const withSelection = message => message.includes(selection) ? message : message.replace(RECOMMENDED, found => found + selection);

/** One word for a shell. @param {string} word */
export const quoted = word => /^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
