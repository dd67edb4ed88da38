/**
 * What the stage draws besides its nodes: the estimates of an aggregate, or the links of partial views. The server
 * decides all of it, and sends the named parts that have changed; see EstimatePicture.cs and LinkPicture.cs.
 *
 * @typedef {(number | null)[]} Sample  time in ms, truth, lowest and highest estimate, and an estimate for each line
 *
 * @typedef {object} Chart
 * @property {string} title
 * @property {string} note
 * @property {boolean} hasBand     whether only some nodes have a line
 * @property {number[]} times      the ends of the horizontal axis, ms
 * @property {string[]} timeTexts
 * @property {number[]} range      the ends of the vertical axis
 * @property {string[]} rangeTexts
 * @property {string} truth        the label of the dashed line
 * @property {string} agreed       the label of a bundle that has closed beside it, or ''
 * @property {number[]} steps      the distances from the truth at which the steps of the color begin
 * @property {number | null} selected the line of the selected node
 *
 * @typedef {object} Balance
 * @property {string} title
 * @property {number} due          what the parts add up to under a correct rule
 * @property {[text: string, amount: number][]} parts held, in flight, lost and, if there is any, queued; an amount
 *   can be negative
 * @property {string} change       what the rule has created or destroyed, why a loss made the sum grow, the
 *   weight that was lost, or ''
 *
 * @typedef {{ title: string, note: string, width: number, counts: number[] }} Histogram
 */

/** The numbers of FigureKind in IStageFigure.cs. */
export const FigureKind = Object.freeze({ None: 0, Estimates: 1, Links: 2, LinksAndHistogram: 3 });

const Margin = 6;
/** From this width on, the panel stands beside the nodes, CSS px. */
const MinWidthBeside = 640;
/** In a smaller disc, three digits and a point are hard to read, CSS px. */
const MinRadiusOfEstimate = 16;
/** The room of a disc that is just large enough for a text, with its name, CSS px. */
const Cell = { width: 27, height: 42 };
/** The room of a disc whose estimate is easy to read, with its name, CSS px. */
const LargeCell = { width: 43, height: 50 };
/** The chart gives way to rows of such discs down to this height, CSS px. */
const MinHeightBesideLargeRows = 145;
/** The chart takes the room that rows of small discs leave, up to this height, CSS px. */
const MaxHeightBesideRows = 200;
/** A disc that nobody lists keeps this share of the radius. */
const MinRadiusShare = 0.45;

const list = value => (Array.isArray(value) ? value : []);
const arePairs = (...values) => values.every(value => list(value).length === 2);

export class Figure {
  /** @type {Map<string, any>} */
  #parts = new Map();
  #isChanged = false;

  /** @returns {Chart | null} */
  get chart() {
    const chart = this.#parts.get('chart');
    const isWhole = arePairs(chart?.times, chart?.timeTexts, chart?.range, chart?.rangeTexts);
    return isWhole ? { ...chart, steps: list(chart.steps) } : null;
  }

  /** @returns {Sample[]} oldest first; the last one is the present */
  get samples() {
    const past = this.#numbered('sample').map(([, sample]) => sample).sort((one, other) => one[0] - other[0]);
    return [...past, list(this.#parts.get('now'))];
  }

  /** @returns {Balance | null} */
  get balance() {
    const balance = this.#parts.get('balance');
    return balance ? { ...balance, parts: list(balance.parts).filter(part => arePairs(part)) } : null;
  }

  /** @returns {Histogram | null} */
  get histogram() {
    const histogram = this.#parts.get('histogram');
    return list(histogram?.counts).length > 0 ? histogram : null;
  }

  /** @returns {Map<number, number[]>} the peers of each node, as far as its links are drawn */
  get links() {
    return new Map(this.#numbered('links'));
  }

  /** @returns {{ isDirected?: boolean, selected?: number | null }} */
  get style() {
    return this.#parts.get('style') ?? {};
  }

  /** @returns {number[]} the group with which each node stands; empty from shortly after they have united */
  get places() {
    return list(this.#parts.get('places'));
  }

  /** @returns {number[]} the running nodes without a link to a running node */
  get isolated() {
    return list(this.#parts.get('isolated'));
  }

  /** Returns the estimate of a node as text. @param {number} index */
  textOf(index) {
    return String(list(this.#parts.get('texts'))[index] ?? '');
  }

  /** Returns the radius of a disc as a share of the largest. Its area follows the in-degree. @param {number} index */
  radiusShareOf(index) {
    const area = list(this.#parts.get('areas'))[index];
    return area >= 0 ? Math.max(MinRadiusShare, Math.min(1, Math.sqrt(area))) : 1;
  }

  /** @param {object} changes null removes a part @param {boolean} isWhole whether it removes all that it lacks */
  apply(changes, isWhole) {
    if (isWhole) this.#parts.clear();
    for (const [name, part] of Object.entries(changes)) {
      if (part === null) this.#parts.delete(name);
      else this.#parts.set(name, part);
    }
    this.#isChanged = true;
  }

  /** @returns {boolean} whether a part has changed since the last call */
  takeChange() {
    const isChanged = this.#isChanged;
    this.#isChanged = false;
    return isChanged;
  }

  /** @returns {[number, any[]][]} the parts whose name is a word and a number */
  #numbered(word) {
    return [...this.#parts].filter(([name]) => name.startsWith(word))
      .map(([name, part]) => [Number(name.slice(word.length)), list(part)]);
  }
}

/**
 * Returns rows in place of a ring whose discs are too small for the digits of an estimate. The digits come before
 * room for badges.
 * @param {import('./layouts.mjs').Layout} usual
 * @param {() => import('./layouts.mjs').Layout} inRows
 */
export function withRoomForEstimates(usual, inRows) {
  if (usual.r >= MinRadiusOfEstimate) return usual;
  const rows = inRows();
  const r = Math.max(rows.r, Math.min(MinRadiusOfEstimate, rows.maxR ?? 0));
  return r > usual.r ? { ...rows, r } : usual;
}

/** Returns the radius of the disc of a node. @param {import('./picture.mjs').Picture} picture @param {number} index */
export const radiusOf = ({ layout, cluster }, index) => layout.r * cluster.figure.radiusShareOf(index);

/**
 * Returns the height of a chart below the nodes.
 * @param {import('./layouts.mjs').Size} size
 * @param {number} count the number of nodes
 */
function heightOfChart({ width, height }, count) {
  const spareBeside = cell => {
    const rows = Math.ceil(count / Math.floor((width - 2 * Margin) / cell.width));
    return height - rows * cell.height - 2 * Margin;
  };
  const least = Math.min(height * 0.62, Math.max(160, Math.min(280, height * 0.5)));
  const usual = Math.max(least, Math.min(MaxHeightBesideRows, spareBeside(Cell)));
  const besideLarge = spareBeside(LargeCell);
  return besideLarge >= MinHeightBesideLargeRows ? Math.min(usual, besideLarge) : usual;
}

/**
 * Divides the stage between the nodes and the panel of a figure.
 * @param {import('./layouts.mjs').Size} size
 * @param {number} kind
 * @param {number} count the number of nodes
 * @returns {{ room: import('./layouts.mjs').Size, panel: import('./exchange-panel.mjs').Area } | null} null if the
 *   figure has no panel
 */
export function divideForFigure(size, kind, count) {
  const isChart = kind === FigureKind.Estimates;
  if (!isChart && kind !== FigureKind.LinksAndHistogram) return null;
  const { width, height } = size;
  const scale = 1 + (size.surround ?? 0) / 40;
  if (width >= MinWidthBeside && width > 1.1 * height) {
    const across = isChart ? Math.max(330, Math.min(520 * scale, width * 0.44)) : Math.min(280 * scale, width * 0.3);
    const down = Math.min(height - 2 * Margin, (isChart ? 400 : 170) * scale);
    const panel = { left: width - across - Margin, top: (height - down) / 2, width: across, height: down };
    return { room: { ...size, width: panel.left - Margin }, panel };
  }
  const down = isChart ? heightOfChart(size, count) : Math.min(74, height / 4);
  const panel = { left: Margin, top: height - down - 2, width: width - 2 * Margin, height: down };
  return { room: { ...size, height: panel.top - 2 }, panel };
}
