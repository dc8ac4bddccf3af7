// The swarm's language models, and the form that connects one.
/** @import { Loaded } from './types.js' */
/** @import { Models } from './tables.js' */
import { html, nothing } from './lib/lit-html.js';
import { live, messageOf, post, signals } from './api.js';
import { card, onSubmit, sentence, verdict, whenLoaded } from './widgets.js';

/** The name of each provider in the server, its label, and one of its models. */
const PROVIDERS = [
  ['anthropic', 'Anthropic', 'claude-haiku-5-5'], ['openai', 'OpenAI', 'gpt-6-luna'], ['gemini', 'Google Gemini', 'gemini-flash-latest'],
  ['openrouter', 'OpenRouter', ''], ['ollama', 'Ollama on this computer', ''],
];
const OWN_SERVER = 'address';

/** The option that the person has chosen: `offer:LABEL`, `provider:NAME` or `address`. */
let chosen = '';
/** Why the server has not taken the form. */
let refusal = '';

/** @returns {Loaded<Models>} */
export const liveModels = () => live('models');

export const modelsScreen = () => html`<div class="narrow">
  <h2 class="title">Models</h2>
  ${whenLoaded(liveModels(), models => html`
    ${card('Connected', models.models.length ? html`<ul class="plain-list">${models.models.map(name => html`<li>${name}</li>`)}</ul>`
      : html`<p class="empty">No model is connected yet.</p>`)}
    ${card('Connect a model, or change its key', connectForm(models))}`)}</div>`;

/** Lets the person choose a model, or connect the first one. @param {string} model empty: the default @param {(model: string) => void} choose */
export const modelChoice = (model, choose) => whenLoaded(liveModels(), models => {
  const names = [...new Set([...models.models, model].filter(Boolean))];
  // A model is listed while it is being checked.
  if (!models.models.length || models.attempt.running) return connectForm(models);
  return html`<div class="stack">
    <label>Your documents are sent to this model
      <select name="chosen-model" @change=${(/** @type {Event} */ event) => choose(/** @type {HTMLSelectElement} */ (event.target).value)}>
        ${names.map(name => html`<option value=${name} .selected=${name === (model || names[0])}>${name}</option>`)}</select></label>
    <details ?open=${Boolean(models.attempt.problem)}><summary>Connect another model</summary>${connectForm(models)}</details></div>`;
});

/** @param {Models} models */
function connectForm({ offers, attempt }) {
  const options = [...offers.map(label => [`offer:${label}`, `Found on this computer: ${label}`]),
    ...PROVIDERS.map(([name, label]) => [`provider:${name}`, label]), [OWN_SERVER, 'Another server, by its address']];
  const option = chosen || options[0][0];
  const [, , example = ''] = PROVIDERS.find(([name]) => option === `provider:${name}` || option.startsWith(`offer:${name},`)) ?? [];
  const problem = refusal || attempt.problem;
  const choose = (/** @type {Event} */ event) => {
    const select = /** @type {HTMLSelectElement} */ (event.target);
    // A key that was typed for one provider must not go to the next one.
    select.form?.querySelectorAll('[name=key]').forEach(key => /** @type {HTMLInputElement} */ (key).value = '');
    [chosen, refusal] = [select.value, ''];
    signals.dispatchEvent(new Event('draw'));
  };
  return html`
    <form class="stack connect" method="post" @submit=${onSubmit(fields => connect(option, fields))}>
      <p class="empty">A language model reads your documents. They are sent to the provider that you choose, which may charge for that.</p>
      <label>Provider <select name="provider" @change=${choose}>
        ${options.map(([value, label]) => html`<option value=${value} .selected=${value === option}>${label}</option>`)}</select></label>
      ${option === OWN_SERVER ? html`<label>Address <input name="address" type="url" required placeholder="http://my-server:11434/v1"></label>` : nothing}
      <label>Name of the model <input name="model" required spellcheck="false" .value=${example}></label>
      ${option.startsWith('offer:') || option === 'provider:ollama' ? nothing : html`
        <label>${option === OWN_SERVER ? 'Key, if the server needs one' : 'Key, from your account with the provider'}
          <input name="key" type="password" autocomplete="off"></label>`}
      <div role="status">${attempt.running ? verdict('busy', 'Checking the model…', html`<p>This can take a minute.</p>`)
        : problem ? verdict('bad', 'The model was not connected.', html`<p>${sentence(problem)}</p>`)
        : attempt.model ? verdict('good', `${attempt.model} is connected.`) : nothing}</div>
      <p class="buttons"><button class="primary" ?disabled=${attempt.running}>Connect</button></p>
    </form>`;
}

/** The key stays in the page only until the server has it. @param {string} option @param {Record<string, string>} fields */
async function connect(option, { address, model, key }) {
  const [kind, value] = option.split(/:(.*)/);
  try {
    await post('models', { model, key, [kind]: value ?? address });
    refusal = '';
    document.querySelectorAll('.connect [name=key]').forEach(field => /** @type {HTMLInputElement} */ (field).value = '');
  } catch (error) {
    refusal = messageOf(error);
  }
  signals.dispatchEvent(new Event('change'));
}
