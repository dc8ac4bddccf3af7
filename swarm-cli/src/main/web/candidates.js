// Who has won, and what each candidate has done.
/** @import { Candidate, Place, Proof, Spec, Task } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { diffBlock, patchButtons, patchOf, patchView } from './changes.js';
import { conversationOf } from './conversation.js';
import { parts } from './parts.js';
import { withQuery } from './place.js';
import { lastLines } from './steps.js';
import { act, badge, block, card, counted, grouped, onSubmit, sentenceEnd, verdict, whenLoaded } from './widgets.js';

const NAMED_FILES = 3;
/** @type {Record<string, string>} */
const REVIEW_TONES = { 'in review': 'busy', accepted: 'good', objection: 'bad' };

/** @param {Proof} [proof] */
function toneOfProof(proof) {
  if (proof?.review === 'Objected') return 'bad';
  return proof?.proven === false || proof?.review === 'Unanswered' ? 'warn' : 'good';
}

/** @param {string} path @param {Place} place @param {Task} task @param {string} version */
export function candidates(path, place, task, version) {
  const { winner = task.resource?.status?.decision?.winner, reason, baseline, proofOutput, inTurn, findings = 0, filesWithFindings = 0 } = task.status.vote ?? {};
  const proof = task.status.proof ?? task.resource?.status?.proof;
  const changed = task.status.data?.some(total => total.kind === 'changes');
  const ordered = inTurn ? task.candidates : task.candidates.toSorted((a, b) => Number(b.name === winner) - Number(a.name === winner));
  const rows = ordered.map(one => {
    const open = place.query.get('candidate') === one.name;
    return html`
      <tr>
        <td><a href=${withQuery({ candidate: open ? '' : one.name })} aria-expanded=${String(open)}>${one.name}</a>
          ${one.name === winner ? html`<span class="badge good">Winner</span>` : nothing}
          <div class="muted">${one.turn.merge ? 'the merged parts' : one.turn.model}</div></td>
        <td>${badge(one.check || one.phase)}
          ${one.turn.findings ? html`<span class="muted">${counted(one.turn.findings, 'finding')}</span>` : nothing}
          ${one.proof ? html`<span class="badge ${one.proof === 'proven' ? 'good' : 'warn'}" title=${one.proofMessage}>${one.proof}</span>` : nothing}
          ${one.turn.review ? html`<span class="badge ${REVIEW_TONES[one.turn.review] ?? 'warn'}">${one.turn.review}</span>` : nothing}
          ${one.failedRounds.length ? html`<span class="muted">round ${one.failedRounds.length + 1}</span>` : nothing}</td>
        <td>${one.patchBytes ? changedFiles(path, task, one) : activity(one)}</td>
        <td>${one.turns ? grouped(one.tokens) : nothing}</td>
      </tr>
      ${one.turn.whyNot ? html`<tr><td colspan="4" class="why-not">It did not count, because ${sentenceEnd(one.turn.whyNot)}</td></tr>` : nothing}
      ${open ? html`<tr><td colspan="4" class="unfolded">${details(path, task, one, version)}</td></tr>` : nothing}`;
  });
  const won = `${winner}${winner === task.status.division?.merge ? ' (the merged parts)' : ''} has won${reason ? `, because ${reason}` : ''}.`;
  const found = filesWithFindings > 1 ? `: ${counted(findings, 'finding')} in ${counted(filesWithFindings, 'file')}` : '';
  return html`
    ${winner ? verdict(toneOfProof(proof), proof?.message ?? won, html`
      ${proof ? html`<p>${won}</p>` : nothing}
      ${proof?.expectations ? html`<p>It changes these lines of existing tests:</p>${diffBlock(proof.expectations.trimEnd(), 'Changed expectations')}` : nothing}
      ${!changed && task.status.result ? html`<p>It says: ${task.status.result}</p>` : nothing}
      ${changed ? whenLoaded(patchOf(path, '', task.status.finishedAt ?? version), patchButtons) : nothing}`) : nothing}
    ${parts(path, place, task, version)}
    ${rows.length || baseline ? card(inTurn ? 'Candidates, in turn' : 'Candidates', html`
      <table class="candidates" ?hidden=${!rows.length}>
        <thead><tr>${['Candidate', 'Check', 'Changed files', 'Tokens'].map(column => html`<th scope="col">${column}</th>`)}</tr></thead>
        <tbody>${rows}</tbody>
      </table>
      ${baseline ? html`<details class="baseline"><summary>The check before any change${found}</summary>${block(baseline, 'Baseline')}</details>` : nothing}
      ${proofOutput ? html`<details class="baseline"><summary>The check with the winner's tests, and without its fix</summary>${block(proofOutput, 'Proof')}</details>` : nothing}`) : nothing}`;
}

/** @param {Candidate} one */
const activity = one => one.phase === 'Running' && one.turns
  ? html`<span class="muted">Turn ${one.turns}: <code>${one.lastCommand.slice(0, 80)}</code></span>`
  : html`<span class="muted">none</span>`;

/** A patch changes only in a retry or a repair. @param {string} path @param {Task} task @param {Candidate} one */
const patch = (path, task, one) => patchOf(path, one.name, `${task.uid} ${task.status.generation} ${one.failedRounds.length} ${one.patchBytes}`);

/** @param {string} path @param {Task} task @param {Candidate} one */
function changedFiles(path, task, one) {
  const { value } = patch(path, task, one);
  if (!value) return `${grouped(one.patchBytes)} bytes`;
  return value.files.slice(0, NAMED_FILES).join(', ') + (value.fileCount > NAMED_FILES ? ` and ${value.fileCount - NAMED_FILES} more` : '');
}

/** @param {string} path @param {Task} task @param {Candidate} one @param {string} version */
const details = (path, task, one, version) => html`
  ${one.message ? html`<p class="error">${one.message}</p>` : nothing}
  ${one.proofMessage ? html`<p>${one.proofMessage}</p>` : nothing}
  ${one.failedRounds.length ? html`<h3>How the check has ended in earlier rounds</h3>
    ${block(one.failedRounds.map((why, index) => `Round ${index + 1}: ${why}`).join('\n'), 'Earlier rounds')}` : nothing}
  ${one.patchBytes ? html`<h3>Patch</h3>${patchView(patch(path, task, one))}` : nothing}
  ${one.check ? html`<h3>Output of its check</h3>${lastLines(path, one.name.replace('candidate', 'check'), version)}` : nothing}
  ${one.turn.review ? html`<h3>Review <small>${one.turn.reviewer}</small></h3>${conversationOf(path, one.name.replace('candidate', 'review'), version)}` : nothing}
  ${one.turn.merge ? nothing : html`<h3>${one.turns ? 'Conversation' : 'Output'} <small>${one.agent}</small></h3>
    ${one.turns ? conversationOf(path, one.name, version) : lastLines(path, one.name, version)}`}`;

/** @param {string} path @param {Task} task @param {Spec} spec */
export function correction(path, { status: { phase, vote } }, spec) {
  const check = spec.consensus?.check?.task;
  if (phase !== 'Failed' || !vote || vote.winner || !check) return nothing;
  return html`<details class="card"><summary>Retry with another check or set-up</summary>
    <form class="stack" @submit=${onSubmit(corrections => act(`${path}/retry`, { corrections }, 'The task runs again.'))}>
      <label>Check <textarea name="check" required spellcheck="false" .value=${check}></textarea></label>
      <label>Set-up <textarea name="setup" spellcheck="false" .value=${spec.setup ?? ''}></textarea></label>
      <div><button class="primary">Check again</button></div>
    </form></details>`;
}
