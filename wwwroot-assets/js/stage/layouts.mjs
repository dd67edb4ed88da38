/**
 * Computes the positions of the nodes for a stage of a given size in CSS px. Independent of the camera.
 * @typedef {object} Layout
 * @property {string} name      ring | squares | cloud | drawn | hops
 * @property {Float64Array} x
 * @property {Float64Array} y
 * @property {number} r         radius of a disc
 * @property {Float64Array} lx  direction from a node to its name, a unit vector
 * @property {Float64Array} ly
 * @property {{ zone: number, x: number, y: number, rx: number, ry: number }[]} zones
 * @property {number} width
 * @property {number} height
 * @property {number} [columns] of squares
 * @property {number} [maxR]    of squares: the radius that leaves no room for badges
 * @property {import('./partition-field.mjs').Field[]} [partitionLines] the partitions that are drawn as lines
 * @property {import('./partition-field.mjs').Field[]} [partitionAreas] the groups that are drawn as hatched areas
 * @property {boolean} [isRow] whether the nodes stand in one row, without messages, as in a race
 * @property {import('./hop-layout.mjs').Band[]} [bands] the rows of a broadcast
 * @property {import('./row-routes.mjs').RowRoutes} [routes] the ways of the links among those rows
 * @property {{ x: number, y: number }[]} [centers] the center of the ring of each node, if there are several
 * @property {boolean} [isSquare] whether the nodes are tiles; the radius is then half their side
 *
 * @typedef {{ width: number, height: number, surround?: number }} Size
 */

const MaxStretch = 1.3;
const GoldenAngle = Math.PI * (3 - Math.sqrt(5));

const MaxLabeled = 64;
const MaxRadius = 50;
/** A ring with smaller discs could not show their values; rows have room for larger ones. */
const MinRadiusOfRing = 12;
/** A few nodes stay in a ring as long as their discs can have a text, because no link passes behind a disc there. */
const MaxFew = 8;
const MinRadiusOfFew = 10;
/** In squares, larger discs leave room for their rings between them and their names. */
export const MaxTightRadius = 20;
/** The discs of squares shrink to this share of their possible size, to keep their rows or to make room for badges. */
const MinShareOfKept = 0.75;
/** A narrower stage has no room for the timer of a suspicion beside the discs, CSS px. */
const MinWidthWithNote = 620;

/**
 * @param {string} name auto | ring | squares | row | cloud
 * @param {number} n
 * @param {Size} size
 * @param {number[] | null} zones
 * @param {Layout | null} before the layout on the stage, whose rows are kept if only the height has changed
 * @returns {Layout}
 */
export function layOut(name, n, size, zones = null, before = null) {
  if (name === 'cloud' || (name === 'auto' && n > MaxLabeled)) return cloud(n, size, zones);
  const order = byZone(n, zones);
  if (name === 'squares') return steadySquares(n, size, order, before);
  if (name === 'row') return row(n, size);
  const round = ring(n, size, order);
  const least = n <= MaxFew ? MinRadiusOfFew : MinRadiusOfRing;
  const rows = name === 'auto' && round.r < least ? steadySquares(n, size, order, before) : round;
  return rows.r > round.r ? rows : round;
}

/** Returns the order of the nodes with those of one zone next to each other. */
export function byZone(n, zones) {
  const order = Array.from({ length: n }, (_, i) => i);
  return zones ? order.sort((a, b) => zones[a] - zones[b] || a - b) : order;
}

export function empty(name, n, size) {
  return {
    name, x: new Float64Array(n), y: new Float64Array(n), r: 11, lx: new Float64Array(n), ly: new Float64Array(n),
    zones: [], width: size.width, height: size.height,
  };
}

/** @returns {Layout} */
function ring(n, size, order) {
  const layout = empty('ring', n, size);
  let share = 0.42;
  if (n <= 10) share = 0.25;
  else if (n <= 20) share = 0.37;
  else if (n <= 40) share = 0.39;
  let r = Math.min(MaxRadius, size.height / 9);

  // The sizes of discs and ring depend on each other. The disc never grows beyond the room that the ring left for it.
  for (let round = 0; round < 4; round++) {
    const { rx, ry } = frame(n, size, r);
    aroundEllipse(rx, ry, n).forEach((point, place) => {
      const index = order[place];
      const length = Math.hypot(point.x / rx / rx, point.y / ry / ry);
      layout.x[index] = size.width / 2 + (n > 1 ? point.x : 0);
      layout.y[index] = size.height / 2 + (n > 1 ? point.y : 0);
      layout.lx[index] = point.x / rx / rx / length;
      layout.ly[index] = point.y / ry / ry / length;
    });
    const most = Math.min(MaxRadius * (1 + (size.surround ?? 0) / 60), size.width / 10, size.height / 9);
    r = Math.max(2, Math.min(round === 3 ? r : most, nearestGap(layout) * share));
  }
  layout.r = r;
  return layout;
}

/** Returns the largest ellipse that leaves room for discs, names and a note, with a limited aspect ratio. */
function frame(n, size, r) {
  const more = size.surround ?? 0;
  const hasNote = n <= 20 && size.width >= MinWidthWithNote;
  const name = 16 + Math.min(16, r * 0.45) + more;
  const note = n > 10 ? 156 : Math.min(176, size.width * 0.18);
  const withoutNote = n <= 10 ? 14 : name + 6;
  const side = hasNote ? note + 4 * more : withoutNote;
  const top = name + (hasNote && size.height > 440 ? 30 : 2);
  const rx = Math.max(20, size.width / 2 - r - side);
  const ry = Math.max(20, size.height / 2 - r - top);
  const stretch = n <= 10 ? 1.4 : 1.6;
  return { rx: Math.min(rx, ry * stretch), ry: Math.min(ry, rx * stretch) };
}

/** Returns points at equal distances along an ellipse, clockwise from the top (two points are left and right). */
export function aroundEllipse(rx, ry, count) {
  const steps = 1440;
  const start = count === 2 ? Math.PI : -Math.PI / 2;
  const lengths = new Float64Array(steps + 1);
  const at = i => start + (i / steps) * 2 * Math.PI;
  for (let i = 1; i <= steps; i++) {
    const dx = rx * (Math.cos(at(i)) - Math.cos(at(i - 1)));
    const dy = ry * (Math.sin(at(i)) - Math.sin(at(i - 1)));
    lengths[i] = lengths[i - 1] + Math.hypot(dx, dy);
  }
  const points = [];
  for (let k = 0, i = 0; k < count; k++) {
    const wanted = (k / count) * lengths[steps];
    while (i < steps && lengths[i + 1] <= wanted) i++;
    const inside = i < steps ? (wanted - lengths[i]) / (lengths[i + 1] - lengths[i]) : 0;
    points.push({ x: rx * Math.cos(at(i + inside)), y: ry * Math.sin(at(i + inside)) });
  }
  return points;
}

function nearestGap(layout) {
  let gap = Infinity;
  for (let i = 0; i < layout.x.length; i++) {
    for (let j = i + 1; j < layout.x.length; j++) {
      gap = Math.min(gap, Math.hypot(layout.x[i] - layout.x[j], layout.y[i] - layout.y[j]));
    }
  }
  return gap;
}

/** Returns squares in which no node changes its row when text beside the stage grows or shrinks. */
function steadySquares(n, size, order, before) {
  const best = fittingSquares(n, size, order);
  if (!before?.columns || before.x.length !== n || before.width !== size.width) return best;
  const kept = squares(n, size, order, before.columns);
  const losesTexts = kept.r < MinRadiusOfFew && best.r >= MinRadiusOfFew;
  return kept.r >= best.r * MinShareOfKept && !losesTexts ? kept : best;
}

/** Returns squares in the shape of the stage, or with one row less if only then their discs have room for a text. */
function fittingSquares(n, size, order) {
  const columns = Math.max(1, Math.round(Math.sqrt((n * size.width * 1.25) / size.height)));
  const usual = squares(n, size, order, columns);
  const rows = Math.ceil(n / columns);
  if (usual.r >= MinRadiusOfFew || rows < 2) return usual;
  const flatter = squares(n, size, order, Math.ceil(n / (rows - 1)));
  return flatter.r >= MinRadiusOfFew ? flatter : usual;
}

/** @returns {Layout} */
function squares(n, size, order, columns) {
  const layout = { ...empty('squares', n, size), columns };
  const name = 12;
  const rows = Math.max(1, Math.ceil(n / columns));
  const across = Math.max(4, size.width - 12) / columns;
  const down = Math.max(4, size.height - 8) / rows;
  order.forEach((index, k) => {
    layout.x[index] = size.width / 2 + ((k % columns) - (columns - 1) / 2) * across;
    layout.y[index] = (size.height - name) / 2 + (Math.floor(k / columns) - (rows - 1) / 2) * down;
    layout.ly[index] = 1;
  });
  const tight = (down - name - 6) / 2;
  const withRing = Math.max(MaxTightRadius, tight / 1.16);
  const largest = Math.max(2, Math.min(40, across * 0.38, tight, withRing));
  const roomy = radiusWithBadge(across, down);
  layout.r = roomy >= Math.max(MinRadiusOfRing, largest * MinShareOfKept) ? Math.min(largest, roomy) : largest;
  return { ...layout, maxR: largest };
}

/** Returns the largest radius that leaves room for a badge with a name, above a disc or beside it. */
function radiusWithBadge(across, down) {
  const above = (down - 29.5) / 1.66;
  const beside = (across - 35) / 1.8;
  return Math.max(above, beside);
}

/** Returns squares in one row, with room for a name below each disc and a badge at its upper right. */
function row(n, size) {
  const layout = { ...empty('squares', n, size), isRow: true };
  const name = 22;
  const badgeHeight = 8;
  const badgeWidth = 10;
  const across = Math.max(4, size.width - badgeWidth) / Math.max(1, n);
  layout.r = Math.max(2, Math.min(across * 0.38, (size.height - name - badgeHeight) / 2));
  for (let index = 0; index < n; index++) {
    layout.x[index] = (index + 0.5) * across;
    layout.y[index] = (size.height - name + badgeHeight) / 2;
    layout.ly[index] = 1;
  }
  return layout;
}

/** @returns {Layout} */
function cloud(n, size, zones) {
  const layout = empty('cloud', n, size);
  const groups = groupByZone(n, zones);
  const boxes = boxesFor(groups.length, size);
  const largest = Math.max(1, ...groups.map(group => group.members.length));
  let pitch = Infinity;
  groups.forEach((group, k) => {
    const { members, zone } = group;
    const part = Math.sqrt(members.length / largest);
    const { x, y } = boxes[k];
    const rx = boxes[k].rx * part;
    const ry = boxes[k].ry * part;
    members.forEach((index, i) => {
      const away = Math.sqrt((i + 0.5) / members.length);
      layout.x[index] = x + rx * away * Math.cos(i * GoldenAngle);
      layout.y[index] = y + ry * away * Math.sin(i * GoldenAngle);
      layout.ly[index] = 1;
    });
    pitch = Math.min(pitch, Math.sqrt((rx * ry) / Math.max(1, members.length)));
    if (zones) layout.zones.push({ zone, x, y, rx: rx + 14, ry: ry + 14 });
  });
  layout.r = Math.max(2, Math.min(11, pitch * 0.62));
  return layout;
}

function groupByZone(n, zones) {
  const groups = new Map();
  for (let i = 0; i < n; i++) {
    const zone = zones ? zones[i] : 0;
    if (!groups.has(zone)) groups.set(zone, []);
    groups.get(zone).push(i);
  }
  return [...groups].sort((a, b) => a[0] - b[0]).map(([zone, members]) => ({ zone, members }));
}

/** Splits the stage into equal boxes and returns an ellipse for each, with a limited aspect ratio. */
function boxesFor(count, size) {
  const columns = Math.max(1, Math.round(Math.sqrt((count * size.width) / size.height)));
  const rows = Math.max(1, Math.ceil(count / columns));
  const width = size.width / columns;
  const height = size.height / rows;
  const rx = Math.max(10, width / 2 - (count > 1 ? 26 : 20));
  const ry = Math.max(10, height / 2 - (count > 1 ? 36 : 20));
  const boxes = [];
  for (let k = 0; k < count; k++) {
    const inRow = Math.min(columns, count - Math.floor(k / columns) * columns);
    boxes.push({
      x: size.width / 2 + ((k % columns) - (inRow - 1) / 2) * width,
      y: (Math.floor(k / columns) + 0.5) * height + (count > 1 ? 7 : 0),
      rx: Math.min(rx, ry * MaxStretch),
      ry: Math.min(ry, rx * MaxStretch),
    });
  }
  return boxes;
}
