// Attempts as bars on lanes.
/** @import { Attempt } from './types.js' */
import { html, svg } from './lib/lit-html.js';
import { taskLink } from './place.js';
import { span, toneOf } from './widgets.js';

/** The narrowest bar, in percent of a lane. */
const NARROWEST = 0.3;

/** @param {Attempt} attempt */
export const describe = ({ task, step, number, start, end, phase }) =>
  `${task} ${step} (attempt ${number}): ${phase.toLowerCase()}, ${span((end ?? Date.now()) - start)}`;

/**
 * @param {{label: unknown, attempts: Attempt[]}[]} lanes
 * @param {number} from
 * @param {number} to
 * @param {(time: number) => string} tick
 */
export const timeline = (lanes, from, to, tick) => html`
  <div class="timeline">
    ${lanes.map(({ label, attempts }) => html`<div class="label">${label}</div><svg class="lane" aria-hidden="true">${bars(attempts, from, to)}</svg>`)}
    <div></div>
    <div class="ticks">${[0, 0.25, 0.5, 0.75, 1].map(share => html`<span>${tick(from + share * (to - from))}</span>`)}</div>
  </div>`;

/** A bar that the previous one of the same colour would hide is left out. @param {Attempt[]} attempts @param {number} from @param {number} to */
function bars(attempts, from, to) {
  const percent = (/** @type {number} */ time) => Math.max(0, 100 * (time - from) / Math.max(1, to - from));
  /** @type {Record<string, number>} */
  const covered = {};
  return attempts.flatMap(attempt => {
    const [start, end] = [percent(attempt.start), percent(attempt.end ?? to)];
    if (end < (covered[attempt.phase] ?? 0)) return [];
    const width = Math.max(NARROWEST, end - start);
    covered[attempt.phase] = start + width;
    return svg`<a href=${taskLink(attempt.uid, attempt.task)} tabindex="-1">
      <rect class=${toneOf(attempt.phase)} x="${Math.min(start, 100 - width)}%" width="${width}%" y="3" height="16" rx="3"><title>${describe(attempt)}</title></rect></a>`;
  });
}
