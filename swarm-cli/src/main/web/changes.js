// What a task has changed in its inputs.
/** @import { Loaded, Patch, Task } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { blob, download, live } from './api.js';
import { command, quoted } from './commands.js';
import { isUndelivered } from './repositories.js';
import { card, grouped, report, whenLoaded } from './widgets.js';

/** @type {[RegExp, string][]} */
const TONES = [[/^diff --git /, 'file'], [/^(@@ |--- (a|"a|\/dev)|\+\+\+ (b|"b|\/dev))/, 'muted'], [/^\+/, 'good'], [/^-/, 'bad']];

/** @param {string} patch */
const readable = patch => patch.replace(/^GIT binary patch\n(?:(?!diff --git ).*\n?)*/gm, '(binary content)\n').replace(/^index .*\n/gm, '').trimEnd();

/** @param {string} path @param {string} step empty for the whole task @param {string} version @returns {Loaded<Patch>} */
export const patchOf = (path, step, version) => live(`${path}/diff?${new URLSearchParams({ step })}`, version);

/** @param {string} diff @param {string} label */
export const diffBlock = (diff, label) => html`<pre class="patch" tabindex="0" aria-label=${label}>${diff.split('\n').map(line =>
  html`<span class=${TONES.find(([start]) => start.test(line))?.[1] ?? ''}>${line}\n</span>`)}</pre>`;

/** The page shows a patch shortened and simplified, so both buttons fetch the whole patch. @param {Patch} patch */
export function patchButtons({ task, step, distrust }) {
  const path = `tasks/${encodeURIComponent(task)}/patch?${new URLSearchParams({ step, yes: String(distrust.length > 0) })}`;
  const file = `${[task, step].filter(Boolean).join('-').replaceAll('/', '-')}.patch`;
  const agrees = () => !distrust.length || confirm(`The swarm distrusts this patch. ${distrust.join(' ')}\n\nDo you want it all the same?`);
  return html`<div class="toolbar patch-buttons">
    <button @click=${() => agrees() && report(download(path, file), 'The patch is downloaded.')}>Download the patch</button>
    <button @click=${() => agrees() && report(copy(`${path}&clipboard=true`), 'The patch is copied.')}>Copy the patch</button>
    <span class="muted">or run ${command(`task diff ${task}${step && ` --step ${quoted(step)}`}`, distrust.length ? '' : ' | git apply')}</span></div>`;
}

/** Safari lets a page write to the clipboard only during the click, so the clipboard gets a promise. @param {string} path */
const copy = path => navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob(path).then(bytes => new Blob([bytes], { type: 'text/plain' })) })]);

/** @param {Loaded<Patch>} loaded */
export const patchView = loaded => whenLoaded(loaded, patch => !patch.fileCount ? html`<p class="empty">No file has changed.</p>` : html`
  ${patchButtons(patch)}
  ${diffBlock(readable(patch.text), 'Patch')}
  ${new Blob([patch.text]).size < patch.bytes ? html`<p class="pages">The patch has ${grouped(patch.bytes)} bytes, so its longest files are shortened here. The buttons give all of it.</p>` : nothing}`);

/** @param {string} path @param {Task} task */
export function changes(path, task) {
  const { status: { phase, data, finishedAt = '' }, candidates } = task;
  if (phase !== 'Completed' && !isUndelivered(task) || candidates.length || !data?.some(total => total.kind === 'changes')) return nothing;
  return card('Changes', patchView(patchOf(path, '', finishedAt)));
}
