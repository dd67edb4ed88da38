/**
 * Finds the way of each link among the rows of a broadcast. A link that passes behind a disc would seem to end there,
 * so a flat one leaves its discs at the top or the bottom and runs between the rows. Both directions have one way, so
 * that a message follows the link that is drawn.
 * @typedef {object} Route
 * @property {number} slant 0: the ends point at the control point; 1: they point straight up or down
 * @property {number} bend  how far the control point is to the left, seen from the lower number, in radii
 */

const Slants = [0, 0.35, 0.65, 1];
/** The bends with which a link tries to pass the discs of a row in between, in radii. */
const Detours = [0.8, 1.6, 2.4, 3.2, 4, 5, 6].flatMap(bend => [bend, -bend]);
/** Within this distance from the center of a disc, in radii, a link could be taken for one of that node. */
const Near = 1.45;
/** A point behind a disc counts as this number of points near one. */
const HiddenCost = 20;
/** The distance between the points at which a link is tested, CSS px. */
const ProbeStep = 4;

export class RowRoutes {
  #rest;
  /** @type {Map<number, Route>} */
  #chosen = new Map();

  /** @param {import('./layouts.mjs').Layout} rest the nodes at rest; a link keeps its route while they move there */
  constructor(rest) {
    this.#rest = rest;
  }

  /**
   * @param {import('./layouts.mjs').Layout} layout the nodes as they are drawn now
   * @param {number} from
   * @param {number} to
   * @param {number} margin distance between the rim of a disc and the link
   * @returns {import('./links.mjs').Link}
   */
  linkOn(layout, from, to, margin) {
    const [low, high] = from < to ? [from, to] : [to, from];
    const link = this.#follow(layout, [low, high], this.#routeOf(low, high), margin);
    return from === low ? link : { ...link, x: link.endX, y: link.endY, endX: link.x, endY: link.y };
  }

  /** Returns how far the control point of a link is to the left, CSS px. */
  bendOf(from, to) {
    return this.#rest.r * (from < to ? this.#routeOf(from, to).bend : -this.#routeOf(to, from).bend);
  }

  #routeOf(low, high) {
    const key = low * this.#rest.x.length + high;
    if (!this.#chosen.has(key)) this.#chosen.set(key, this.#choose([low, high]));
    return this.#chosen.get(key);
  }

  /** Returns the first route that is clear, or else the one with the lowest cost. */
  #choose(ends) {
    let best = { route: { slant: 0, bend: 0 }, cost: Infinity };
    for (const route of this.#candidatesOf(ends)) {
      const cost = costOf(this.#rest, this.#follow(this.#rest, ends, route, 0), ends, best.cost);
      if (cost < best.cost) best = { route, cost };
      if (cost === 0) break;
    }
    return best.route;
  }

  /** @returns {Route[]} */
  #candidatesOf([low, high]) {
    const { x, y, r } = this.#rest;
    const apart = Math.abs(this.#rowOf(low) - this.#rowOf(high));
    if (apart === 1) return Slants.map(slant => ({ slant, bend: 0 }));
    if (apart > 1) return [0, ...Detours].flatMap(bend => [0, 0.65].map(slant => ({ slant, bend })));

    // Within a row, a link hangs below the discs between its ends.
    const distance = Math.hypot(x[high] - x[low], y[high] - y[low]) / r;
    const sag = (x[high] >= x[low] ? -1 : 1) * Math.min(2.2, 0.8 + distance * 0.08);
    return [{ slant: 0.65, bend: sag }, { slant: 1, bend: sag }, { slant: 1, bend: sag / 2 }];
  }

  #rowOf(node) {
    return this.#rest.bands.findLastIndex(band => band.top <= this.#rest.y[node]);
  }

  /** @returns {import('./links.mjs').Link} */
  #follow({ x, y, r }, [low, high], { slant, bend }, margin) {
    const distance = Math.hypot(x[high] - x[low], y[high] - y[low]) || 1;
    const shiftX = ((y[high] - y[low]) / distance) * bend * r;
    const shiftY = ((x[low] - x[high]) / distance) * bend * r;
    const aim = { x: (x[low] + x[high]) / 2 + shiftX, y: (y[low] + y[high]) / 2 + shiftY };
    const rimOf = (node, other) => {
      const down = this.#rowOf(other) < this.#rowOf(node) ? -1 : 1;
      const length = Math.hypot(aim.x - x[node], aim.y - y[node]) || 1;
      const dx = ((1 - slant) * (aim.x - x[node])) / length;
      const dy = ((1 - slant) * (aim.y - y[node])) / length + slant * down;
      const scale = Math.min(r + margin, 0.45 * distance) / (Math.hypot(dx, dy) || 1);
      return { x: x[node] + dx * scale, y: y[node] + dy * scale };
    };
    const start = rimOf(low, high);
    const end = rimOf(high, low);
    return {
      ...start, viaX: (start.x + end.x) / 2 + shiftX, viaY: (start.y + end.y) / 2 + shiftY, endX: end.x, endY: end.y,
      length: Math.hypot(end.x - start.x, end.y - start.y),
    };
  }
}

/** Counts the points of a link that are near other discs, behind them or off the stage, up to a limit. */
function costOf({ x, y, r, width, height }, link, [low, high], limit) {
  const probes = Math.ceil(link.length / ProbeStep) + 2;
  let cost = 0;
  for (let probe = 0; probe <= probes && cost < limit; probe++) {
    const share = probe / probes;
    const along = (start, via, end) => (1 - share) ** 2 * start + 2 * share * (1 - share) * via + share ** 2 * end;
    const pointX = along(link.x, link.viaX, link.endX);
    const pointY = along(link.y, link.viaY, link.endY);
    const isWithin = reach => x.some((discX, node) =>
      node !== low && node !== high && (discX - pointX) ** 2 + (y[node] - pointY) ** 2 < reach ** 2);
    if (pointX < 0 || pointX > width || pointY > height) cost += HiddenCost;
    else if (isWithin(Near * r)) cost += isWithin(r + 1.5) ? HiddenCost : 1;
  }
  return cost;
}
