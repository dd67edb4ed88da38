/**
 * All data that painters need for one picture. Painters read it and change only their own state.
 * @typedef {object} Filter
 * @property {number[]} [slots]  value parts of the fill (0..4) that stay bright
 * @property {number[]} [rings]  health rings that stay bright
 * @property {number[]} [kinds]  message kinds that stay bright
 * @property {number[]} [nodes]  nodes that stay bright
 */
import { Lasts, progress } from './motion.mjs';

export class Picture {
  wallMs = 0;
  playheadMs = 0;
  isPlaying = false;
  /** Simulated ms per wall-clock ms. */
  speed = 0;
  /** Number of places in the layout, if more nodes are expected than exist. */
  places = 0;
  /** The texts around labeled discs. @type {import('./node-labels.mjs').NodeLabels | null} */
  labels = null;
  /** The room that is left beside these and the labels of arrows. @type {import('./labels.mjs').LabelBoard | null} */
  board = null;
  /** The place of the exchange that is shown large. @type {import('./exchange-panel.mjs').Area | null} */
  panel = null;
  isReduced = false;
  dpr = 1;
  size = { width: 1, height: 1 };
  hover = -1;
  /** @type {number | null} */
  hoverFlight = null;
  /** @type {number[]} */
  selected = [];
  /** Short texts on nodes. @type {{ index: number, text: string }[]} */
  tags = [];
  focus = -1;
  cueSince = 0;
  /**
   * The pointer position on the stage, CSS px; null while the pointer is elsewhere.
   * @type {{ x: number, y: number } | null}
   */
  pointer = null;
  /** @type {Filter | null} */
  #filter = null;
  #filterNodes = null;

  /**
   * @param {{ cluster: import('./cluster-state.mjs').ClusterState, flights: import('./flights.mjs').Flights,
   *   camera: import('./camera.mjs').Camera, palette: import('./palette.mjs').Palette }} parts
   */
  constructor({ cluster, flights, camera, palette }) {
    this.cluster = cluster;
    this.flights = flights;
    this.camera = camera;
    this.palette = palette;
    /** @type {import('./layouts.mjs').Layout} */
    this.layout = null;
    /** @type {import('./partitions.mjs').PartitionShape[]} */
    this.partitions = [];
  }

  get filter() { return this.#filter; }

  set filter(filter) {
    this.#filter = filter;
    this.#filterNodes = filter?.nodes ? new Set(filter.nodes) : null;
  }

  /** @param {number} index @returns {boolean} whether the node stays bright under the filter */
  isBright(index) {
    const filter = this.#filter;
    if (!filter) return true;
    return (!filter.slots || filter.slots.includes(this.cluster.slotOf(index)))
      && (!filter.rings || filter.rings.includes(this.cluster.ring[index]))
      && (!this.#filterNodes || this.#filterNodes.has(index));
  }

  /** @param {import('./flights.mjs').Flight} flight */
  isFlightBright(flight) {
    const filter = this.#filter;
    if (!filter) return true;
    return (!filter.kinds || filter.kinds.includes(flight.kind))
      && (!this.#filterNodes || this.#filterNodes.has(flight.from) || this.#filterNodes.has(flight.to));
  }

  /** Returns the progress of the fade to a node's newest value, 0..1. @param {number} index */
  fillShown(index) {
    return this.isReduced ? 1 : progress(this.wallMs - this.cluster.fillAt[index], Lasts.fill);
  }

  /** @param {number} index */
  ringShown(index) {
    return this.isReduced ? 1 : progress(this.wallMs - this.cluster.ringAt[index], Lasts.cross);
  }

  /** @param {number} index @returns {boolean} whether a transition of the node is running */
  isChanging(index) {
    const since = Math.max(this.cluster.fillAt[index], this.cluster.ringAt[index], this.cluster.beliefAt[index]);
    return !this.isReduced && this.wallMs - since < Lasts.ripple;
  }
}
