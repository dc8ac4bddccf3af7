// The values of the document in the review, and the names by which a person knows them.
/** @import { QueuedEdit, ReviewItem, Value } from './review-types.js' */
import { html, nothing } from './lib/lit-html.js';
import { stateOf, withEdits } from './saves.js';
import { counted, sentence } from './widgets.js';

/** So many values are drawn before and after the selected one, because a list can have thousands. */
const NEIGHBOURS = 100;

/** Splits /lines/0/price into the element "lines 1" and the field "price". @param {string} pointer */
function namesOf(pointer) {
  const steps = pointer.split('/').slice(1).map(step => /^\d+$/.test(step) ? Number(step) + 1 : step.replaceAll('~1', '/').replaceAll('~0', '~'));
  const split = steps.slice(0, -1).findLastIndex(step => typeof step === 'number') + 1;
  return { element: steps.slice(0, split).join(' '), field: steps.slice(split).join(' ') };
}

/** @param {string} pointer */
export const labelOf = pointer => Object.values(namesOf(pointer)).filter(Boolean).join(', ') || 'The whole document';

/** @param {Value} value @param {QueuedEdit[] | undefined} edits */
export const shownValue = (value, edits) => withEdits(value.pointer, { text: value.text, state: stateOf(value) }, edits);

/** Says why a value is to check, or where it comes from. @param {Value} value */
export function reasonOf({ source }) {
  if (!source) return 'This value was not looked up in the document.';
  return source.found || source.explained ? sentence(source.place.replace(/^To check: /, '')) : 'This value was not found in the document.';
}

/** The file and the page of a value. A value that was not found is probably beside the nearest one that was. @param {ReviewItem | undefined} item @param {string} pointer */
export function pageOf(item, pointer) {
  const values = item?.values ?? [];
  const at = Math.max(0, values.findIndex(value => value.pointer === pointer));
  const hasPlace = (/** @type {Value} */ { source }) => Boolean(source?.match);
  const { element } = namesOf(pointer);
  const sibling = values.slice(at).find(hasPlace);
  const near = sibling && (sibling === values[at] || element && namesOf(sibling.pointer).element === element) ? sibling : values.slice(0, at).findLast(hasPlace) ?? sibling;
  return { file: near?.source?.file ?? '', page: near?.source?.page || 1 };
}

/** @param {ReviewItem} item @param {QueuedEdit[] | undefined} edits @param {string} selected @param {(pointer: string) => void} select */
export function valuesView({ values }, edits, selected, select) {
  const from = Math.max(0, values.findIndex(({ pointer }) => pointer === selected) - NEIGHBOURS);
  const some = values.slice(from, from + 2 * NEIGHBOURS);
  const after = values.length - from - some.length;
  const more = (/** @type {number} */ count, /** @type {number} */ nearest) =>
    count ? html`<button class="more" @click=${() => select(values[nearest].pointer)}>${counted(count, 'more value')}</button>` : nothing;
  return html`${more(from, from - 1)}${some.map((value, at) => {
    const { element, field } = namesOf(value.pointer);
    const { text, state, kept } = shownValue(value, edits);
    const isFirst = element !== (at ? namesOf(some[at - 1].pointer).element : '');
    return html`${isFirst ? html`<h3>${element}</h3>` : nothing}
      <button tabindex="-1" aria-current=${value.pointer === selected} @click=${() => select(value.pointer)}>
        <span>${field}</span><span class="value ${kept ? 'refused' : state}">${kept?.value ?? text}</span></button>`;
  })}${more(after, from + some.length)}`;
}
