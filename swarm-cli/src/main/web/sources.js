// Where the values of a table's cell were found in their document.
/** @import { Marks, Source } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { counted } from './widgets.js';

/** @param {Source} source @param {string} label */
function place({ found, explained, place, before, match, after }, label) {
  if (explained && !match) return html`<p><b>${label}</b> ${place}.</p>`;
  if (!found && !explained) return html`<p><b>${label}</b> Not found in the text. It may be in a picture, or the model has calculated, reworded or invented it.</p>`;
  return html`<p><b>${label}</b> ${place}.</p><pre tabindex="0" aria-label="Text around the value">${before}<mark>${match}</mark>${after}</pre>`;
}

/** @param {Marks} marks @param {string} heading */
export const sourcesView = ({ sources, omitted }, heading) => html`
  ${sources.map(source => place(source, `${sources.length > 1 ? source.pointer : heading}:`))}
  ${omitted ? html`<p>The download in JSON Lines has ${counted(omitted, 'further value')}.</p>` : nothing}`;
