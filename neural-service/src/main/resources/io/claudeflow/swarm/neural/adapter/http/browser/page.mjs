// Runs a model with ONNX Runtime Web and at the service, and compares. The URL may end with #token=TOKEN&model=NAME.
import * as ort from './ort.wasm.bundle.min.mjs';

// Threads would need cross-origin isolation.
ort.env.wasm.numThreads = 1;

const TYPES = {FP32: 'float32', FP64: 'float64'};
const DRAWN = 2000;
const element = id => document.getElementById(id);
const say = (id, text) => { element(id).textContent = text; };
let loaded;

async function ask(path, body) {
  const headers = {Authorization: `Bearer ${element('token').value.trim()}`};
  const response = await fetch(path, body ? {method: 'POST', headers, body: JSON.stringify(body)} : {headers});
  if (!response.ok) throw new Error((await response.json()).detail);
  return response;
}

const json = async (path, body) => (await ask(path, body)).json();

async function listModels(chosen) {
  const {models} = await json('v1/models');
  element('model').replaceChildren(...models.filter(({type}) => type !== 'embedding')
      .map(({name}) => new Option(name, name, false, name === chosen)));
  await load();
}

async function load() {
  const name = element('model').value;
  await loaded?.session.release();
  loaded = undefined;
  await ask(`v2/models/${name}/ready`);
  const version = (await json(`v1/models/${name}`)).versions.find(({percent}) => percent > 0);
  const path = `models/${name}/versions/${version.number}`;
  loaded = {path, session: await ort.InferenceSession.create(await (await ask(`v1/${path}/file`)).arrayBuffer())};
  element('inputs').value = JSON.stringify(version.signature.inputs.map(example));
  await run();
}

function example({name, datatype, shape}) {
  const sizes = shape.map(size => size < 0 ? 1 : size);
  const value = (_, at) => datatype in TYPES ? Number(Math.sin(at * Math.PI / 12).toFixed(2)) : 1;
  return {name, datatype, shape: sizes, data: Array.from({length: sizes.reduce((a, b) => a * b, 1)}, value)};
}

async function timed(id, work) {
  const begin = performance.now();
  const result = await work();
  say(id, `${(performance.now() - begin).toFixed(1)} ms`);
  return result;
}

async function run() {
  if (!loaded) throw new Error('Enter a token, and choose a model.');
  const inputs = JSON.parse(element('inputs').value);
  const there = await timed('there', () => json(`v2/${loaded.path}/infer`, {inputs}));
  const feeds = Object.fromEntries(inputs.map(({name, datatype, shape, data}) =>
    [name, new ort.Tensor(TYPES[datatype] ?? datatype.toLowerCase(), data.flat(Infinity), shape)]));
  const here = await timed('here', () => loaded.session.run(feeds));
  const outputs = there.outputs.map(({name}) => Array.from(here[name].data, Number));
  const differences = outputs.flatMap((values, n) => values.map((value, at) => Math.abs(value - there.outputs[n].data[at])));
  say('difference', differences.reduce((a, b) => Math.max(a, b), 0).toExponential(1));
  say('outputs', outputs.map((values, n) => `${there.outputs[n].name}: ${values.map(value => +value.toPrecision(7)).join(', ')}`).join('\n'));
  draw((inputs[0]?.data ?? []).flat(Infinity).slice(-DRAWN), outputs[0].slice(0, DRAWN));
  say('status', `Version ${there.model_version} of ${there.model_name}.`);
  element('result').hidden = false;
}

function draw(input, output) {
  const all = [...input, ...output];
  const lowest = Math.min(...all);
  const range = Math.max(...all) - lowest || 1;
  const points = all.map((value, at) => `${800 * at / all.length},${195 - 190 * (value - lowest) / range}`);
  element('input-line').setAttribute('points', points.slice(0, input.length).join(' '));
  element('output-line').setAttribute('points', points.slice(Math.max(0, input.length - 1)).join(' '));
}

async function attempt(work) {
  element('result').hidden = element('form').inert = true;
  say('status', 'Working …');
  await work().catch(error => say('status', error.message));
  element('form').inert = false;
}

element('token').onchange = () => attempt(listModels);
element('model').onchange = () => attempt(load);
element('form').onsubmit = event => {
  event.preventDefault();
  if (!element('form').inert) attempt(run);
};

const given = new URLSearchParams(location.hash.slice(1));
history.replaceState(null, '', location.pathname);
if (given.has('token')) {
  element('token').value = given.get('token');
  attempt(() => listModels(given.get('model')));
}
