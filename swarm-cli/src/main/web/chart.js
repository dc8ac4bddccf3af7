// A chart of values over time. uPlot is loaded only when one is shown.
/** @import { Series } from './types.js' */
import { html } from './lib/lit-html.js';

const HEIGHT = 200;

/** @param {string} label @param {number[]} times in milliseconds @param {Series[]} series */
export const chart = (label, times, series) => html`<time-chart role="img" aria-label=${label} .data=${{ times, series }}></time-chart>`;

class TimeChart extends HTMLElement {
  /** @type {import('./lib/uplot.js').default | undefined} */ #plot;
  /** @type {{times: number[], series: Series[]}} */ #data = { times: [], series: [] };
  #sizes = new ResizeObserver(() => this.#plot?.setSize({ width: this.clientWidth, height: HEIGHT }));

  /** @param {{times: number[], series: Series[]}} data */
  set data(data) {
    this.#data = data;
    this.#plot?.setData(this.#columns());
  }

  /** @returns {[number[], ...(number | null)[][]]} */
  #columns() {
    return [this.#data.times.map(time => time / 1000), ...this.#data.series.map(one => one.values)];
  }

  async connectedCallback() {
    const { default: Plot } = await import('./lib/uplot.js');
    if (!this.isConnected || this.#plot) return;
    const colour = (/** @type {string} */ name) => () => getComputedStyle(this).getPropertyValue(`--${name}`);
    const axis = { stroke: colour('muted'), grid: { stroke: colour('line'), width: 1 }, ticks: { show: false } };
    /** @type {(plot: unknown, splits: number[], axis: number, space: number, step: number) => string[]} */
    const clock = (_plot, splits, _axis, _space, step) =>
      splits.map(time => new Date(time * 1000).toLocaleTimeString('en-GB', { timeStyle: step < 60 ? 'medium' : 'short' }));
    this.#plot = new Plot({
      width: this.clientWidth,
      height: HEIGHT,
      cursor: { y: false, drag: { x: false } },
      legend: { live: false },
      scales: { y: { range: (_plot, _least, most) => [0, Math.max(4, most * 1.15)] } },
      axes: [{ ...axis, space: 90, size: 30, values: clock }, { ...axis, size: 44, incrs: [1, 2, 5, 10, 20, 50, 100, 200, 500, 1e3, 5e3, 2e4, 1e5] }],
      series: [{}, ...this.#data.series.map(one => ({
        label: one.label,
        stroke: colour(one.colour),
        fill: one.filled ? colour(`${one.colour}-soft`) : undefined,
        dash: one.dashed ? [6, 4] : undefined,
        width: 2,
        points: { show: false },
        paths: Plot.paths.stepped?.({ align: 1 }),
      }))],
    }, this.#columns(), this);
    this.#sizes.observe(this);
  }

  disconnectedCallback() {
    this.#sizes.disconnect();
    this.#plot?.destroy();
    this.#plot = undefined;
  }
}

customElements.define('time-chart', TimeChart);
