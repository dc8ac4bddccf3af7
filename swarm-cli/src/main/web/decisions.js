// Why was it decided so?
/** @import { Decision, DecisionDetails } from './types.js' */
import { html, nothing } from './lib/lit-html.js';
import { live } from './api.js';
import { command, withSelection } from './commands.js';
import { linkTo } from './place.js';
import { act, ago, badge, card, onSubmit, table, toneOf, verdict, whenLoaded } from './widgets.js';

/** @param {Decision} decision */
const turnout = ({ electorate }) => `${electorate.filter(voter => voter.voted).length} of ${electorate.length}`;

export const decisionList = () => card('The latest 100', whenLoaded(live('decisions'), (/** @type {{decisions: Decision[]}} */ { decisions }) =>
  table(['Question', 'State', 'Choice', 'Voted', 'Opened'], decisions.map(one => [
    html`<a href=${linkTo('decisions', one.id)}>${one.question}</a>`, badge(one.outcome ?? one.state), one.option?.slice(0, 80), turnout(one), ago(one.openedAt),
  ]), withSelection('There is no decision yet. Ask the agents with: swarm decision propose QUESTION'))));

/** @param {string} id */
export function decisionScreen(id) {
  const path = `decisions/${encodeURIComponent(id)}`;
  return whenLoaded(live(path), (/** @type {DecisionDetails} */ details) => {
    const { decision, explanation } = details;
    return html`
      <h2 class="title">${decision.question} ${badge(decision.outcome ?? decision.state)}</h2>
      ${explanation.length
        ? verdict(toneOf(decision.outcome ?? ''), explanation.at(-1), explanation.slice(0, -1).map(line => html`<p>${line}</p>`))
        : verdict('busy', `${turnout(decision)} agents have voted.`, decision.closes ? html`<p>The choices are secret until it closes, in ${decision.closes} at the latest.</p>` : nothing)}
      ${decision.state === 'Open' && decision.electorate.some(voter => !voter.voted) ? vote(path, decision) : nothing}
      ${details.ballots ? result(details) : card('Voters', table(['Agent', 'Ballot'],
        decision.electorate.map(voter => [voter.agent, voter.voted ? 'has voted' : voter.lost ? 'was lost' : 'has not voted']), ''))}`;
  });
}

/** @param {string} path @param {Decision} decision */
const vote = (path, { electorate, options }) => card('Vote in the name of an agent', html`
  <form class="toolbar" @submit=${onSubmit(({ agent, choice, reason }) =>
    act(`${path}/ballots?${new URLSearchParams({ agent })}`, { choice, reason }, `The ballot of ${agent} has been counted.`))}>
    <label>Agent <select name="agent" required>${electorate.filter(voter => !voter.voted).map(voter => html`<option>${voter.agent}</option>`)}</select></label>
    <label>Choice <select name="choice">${[...options.map(option => option.name), 'abstain'].map(name => html`<option .value=${name}>${name}</option>`)}</select></label>
    <label class="wide">Reason <input name="reason"></label>
    <button class="primary">Vote</button>
  </form>`);

/** @param {DecisionDetails} details */
function result({ decision, ballots, recount }) {
  const votes = Object.entries(decision.tally?.votes ?? {});
  const total = votes.reduce((sum, [, count]) => sum + count, 0);
  const names = new Map(ballots?.electorate.map(voter => [voter.uid, voter.agent]));
  return html`
    ${card('Votes', html`
      ${table(['Option', 'Votes', 'Share'], votes.map(([option, count]) => [option, count, html`<progress max=${total || 1} value=${count} aria-label=${option}></progress>`]), '')}
      ${recount?.right
        ? html`<p class="muted">Recounted on your machine: no ballot is missing or changed, and the result is the same.</p>`
        : html`<p class="error">The recount on your machine differs. For details, run ${command(`decision recount ${decision.id}`)}</p>`}`)}
    ${card('Ballots', table(['Round', 'Agent', 'Choice', 'Reason'],
      ballots?.ballots.map(ballot => [ballot.round, names.get(ballot.agentUid), ballot.choice, ballot.reason]) ?? [], 'Nobody has voted.'))}`;
}
