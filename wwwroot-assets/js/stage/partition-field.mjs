/**
 * Computes the shape of a partition. A partition is two sets of nodes without a position. Each node contributes to a
 * field that decreases with distance, positive on one side and negative on the other; the line is where the field is
 * zero.
 * @typedef {{ x: number, y: number }[]} Polyline
 *
 * @typedef {object} Field  The field at the corners of square cells.
 * @property {Uint8Array} side  1 for nodes on the partition's side
 * @property {Float64Array} values  row by row; above 0 on the partition's side
 * @property {number} left  position of the first corner, CSS px
 * @property {number} top
 * @property {number} step  size of a cell, CSS px
 * @property {number} columns  number of cells
 * @property {number} rows
 */

/** The cells of the field are smaller than the radius of a disc, within these limits. CSS px. */
const MinStep = 3;
const MaxStep = 9;

/** Distance by which a line extends beyond the outermost nodes, CSS px. */
const Overhang = 44;

/** Distance by which an area extends beyond the rims of its nodes. It includes their names. CSS px. */
const AreaMargin = 30;

/**
 * Returns the field over the part of the stage that has nodes.
 * @param {import('./layouts.mjs').Layout} layout
 * @param {Uint8Array} side 1 for nodes on the partition's side
 * @returns {Field}
 */
export function fieldOf(layout, side) {
  const box = boxAround(layout, Overhang);
  return sample(layout, side, {
    left: Math.max(2, box.left), top: Math.max(2, box.top),
    right: Math.min(layout.width - 2, box.right), bottom: Math.min(layout.height - 2, box.bottom),
  });
}

/** Returns on which side of the line a point is: 1 on the partition's side, else 0. @param {Field} field */
export function sideAt({ values, left, top, step, columns, rows }, x, y) {
  const across = Math.max(0, Math.min(columns - 1e-6, (x - left) / step));
  const down = Math.max(0, Math.min(rows - 1e-6, (y - top) / step));
  const corner = Math.floor(down) * (columns + 1) + Math.floor(across);
  const between = first => values[first] + (values[first + 1] - values[first]) * (across % 1);
  const above = between(corner);
  const below = between(corner + columns + 1);
  return above + (below - above) * (down % 1) > 0 ? 1 : 0;
}

/** Returns the lines between the sides. @param {Field} field @returns {Polyline[]} */
export function linesOf(field) {
  return join(segments(field)).map(smooth);
}

/**
 * Returns the field of an area around the nodes on the partition's side. Its lines are closed, and a line within
 * another one is a hole.
 * @param {import('./layouts.mjs').Layout} layout
 * @param {Uint8Array} side
 * @returns {Field}
 */
export function areaOf(layout, side) {
  const radius = layout.r + Math.min(AreaMargin, 2 * layout.r);
  const field = sample(layout, side, boxAround(layout, 2 * radius));
  const least = 1 / radius ** 4;
  return { ...field, values: field.values.map(value => value - least) };
}

function pullAt(layout, side, x, y) {
  let pull = 0;
  for (let i = 0; i < side.length; i++) {
    const dx = layout.x[i] - x;
    const dy = layout.y[i] - y;
    const square = dx * dx + dy * dy + 1;
    pull += (side[i] ? 1 : -1) / (square * square);
  }
  return pull;
}

/** @returns {Field} */
function sample(layout, side, { left, top, right, bottom }) {
  const step = Math.max(MinStep, Math.min(MaxStep, layout.r * 0.7));
  const columns = Math.max(2, Math.ceil((right - left) / step));
  const rows = Math.max(2, Math.ceil((bottom - top) / step));
  const values = new Float64Array((columns + 1) * (rows + 1));
  for (let row = 0; row <= rows; row++) {
    for (let column = 0; column <= columns; column++) {
      values[row * (columns + 1) + column] = pullAt(layout, side, left + column * step, top + row * step);
    }
  }
  return { side, values, left, top, step, columns, rows };
}

function boxAround({ x, y }, margin) {
  return {
    left: Math.min(...x) - margin, top: Math.min(...y) - margin,
    right: Math.max(...x) + margin, bottom: Math.max(...y) + margin,
  };
}

/**
 * Marching squares: returns the segments of the zero line, one or two per cell. Points are identified by the cell edge
 * on which they are.
 */
function segments({ values, left, top, step, columns, rows }) {
  const wide = columns + 1;
  const found = [];
  const point = (a, b) => {
    const share = values[a] / (values[a] - values[b]);
    const ax = a % wide;
    const ay = Math.floor(a / wide);
    const bx = b % wide;
    const by = Math.floor(b / wide);
    return { x: left + (ax + (bx - ax) * share) * step, y: top + (ay + (by - ay) * share) * step };
  };
  for (let row = 0; row < rows; row++) {
    for (let column = 0; column < columns; column++) {
      const corner = row * wide + column;
      const ring = [corner, corner + 1, corner + wide + 1, corner + wide];
      const crossings = [];
      for (let e = 0; e < 4; e++) {
        const a = ring[e];
        const b = ring[(e + 1) % 4];
        if ((values[a] > 0) !== (values[b] > 0)) crossings.push([Math.min(a, b), Math.max(a, b)]);
      }
      for (let e = 0; e + 1 < crossings.length; e += 2) {
        const ends = crossings.slice(e, e + 2);
        found.push(ends.map(([a, b]) => ({ key: a * 4 + (b - a === 1 ? 0 : 1), at: point(a, b) })));
      }
    }
  }
  return found;
}

/** Joins segments that share an end. */
function join(pieces) {
  const ends = new Map();
  const note = (key, piece) => ends.set(key, [...(ends.get(key) ?? []), piece]);
  for (const piece of pieces) piece.forEach(end => note(end.key, piece));
  const used = new Set();
  const lines = [];
  const loose = pieces.filter(piece => piece.some(end => ends.get(end.key).length === 1));
  for (const start of [...loose, ...pieces]) {
    if (used.has(start)) continue;
    const [a, b] = ends.get(start[1].key).length === 1 ? [start[1], start[0]] : start;
    const line = [a.at, b.at];
    used.add(start);
    for (let key = b.key; ;) {
      const next = ends.get(key).find(piece => !used.has(piece));
      if (!next) break;
      used.add(next);
      const end = next[0].key === key ? next[1] : next[0];
      line.push(end.at);
      key = end.key;
    }
    lines.push(line);
  }
  return lines;
}

/** Smooths a line, so that the cells of the field are not visible. */
function smooth(line) {
  let points = line;
  for (let round = 0; round < 2; round++) {
    points = points.map((point, i) => {
      const before = points[i - 1];
      const after = points[i + 1];
      return before && after
        ? { x: (before.x + 2 * point.x + after.x) / 4, y: (before.y + 2 * point.y + after.y) / 4 } : point;
    });
  }
  return points;
}
