/** Divides the stage between the nodes of a payload and the panel of an exchange, and places tiles. */
import { aroundEllipse, byZone, empty } from './layouts.mjs';

const Margin = 6;
/** From this width on, the panel stands beside the nodes, CSS px. */
const MinWidthBeside = 640;
const MaxHalfSide = 66;
/** The tiles stay in a ring, where no message passes behind one, while they keep this share of their size in rows. */
const MinShareInRing = 0.72;
/** Half the side of a tile in a ring as a share of the distance to the next, which leaves room for messages. */
const RingShare = 0.37;

/**
 * @param {import('./layouts.mjs').Size} size
 * @param {import('./items.mjs').ItemScene | null} items
 * @returns {{ room: import('./layouts.mjs').Size, panel: import('./exchange-panel.mjs').Area | null }}
 */
export function divideStage(size, items) {
  if (!items?.exchangeLines) return { room: size, panel: null };
  const { width, height } = size;
  const scale = 1 + (size.surround ?? 0) / 40;
  if (width >= MinWidthBeside && width > 1.1 * height) {
    const across = Math.max(330, Math.min(470 * scale, width * 0.42));
    const down = Math.min(height - 2 * Margin, (items.hasFigure ? 560 : 250) * scale);
    const panel = { left: width - across - Margin, top: (height - down) / 2, width: across, height: down };
    return { room: { ...size, width: panel.left - Margin }, panel };
  }
  const least = items.hasFigure ? 218 : 118;
  const down = Math.min(height * 0.72, Math.max(least, Math.min(1.6 * least, height - width * 0.72)));
  const panel = { left: Margin, top: height - down - 2, width: width - 2 * Margin, height: down };
  return { room: { ...size, height: panel.top - 2 }, panel };
}

/**
 * @param {number} n
 * @param {import('./layouts.mjs').Size} size
 * @param {number[] | null} zones
 * @returns {import('./layouts.mjs').Layout} with half the side of a tile as its radius
 */
export function layOutTiles(n, size, zones) {
  const order = byZone(n, zones);
  const round = ring(n, size, order);
  const rows = Array.from({ length: n }, (_, less) => grid(n, size, order, n - less))
    .reduce((best, one) => (one.r >= best.r ? one : best), round);
  return { ...(round.r >= rows.r * MinShareInRing ? round : rows), isSquare: true };
}

/** Returns a layout with tiles in the places of its discs. @param {import('./layouts.mjs').Layout} layout */
export const withTiles = layout =>
  ({ ...layout, r: Math.min(layout.r, squareGap(layout) * RingShare), isSquare: true });

const nameHeightOf = size => 22 + (size.surround ?? 0) / 2;
const maxHalfSideOf = size => MaxHalfSide * (1 + (size.surround ?? 0) / 60);

/** Returns the least distance between two tiles, across or down. */
function squareGap({ x, y }) {
  let gap = Infinity;
  for (let i = 0; i < x.length; i++) {
    for (let j = 0; j < i; j++) gap = Math.min(gap, Math.max(Math.abs(x[i] - x[j]), Math.abs(y[i] - y[j])));
  }
  return gap;
}

/** Returns the ring with the largest tiles. */
function ring(n, size, order) {
  const layout = empty('ring', n, size);
  const name = nameHeightOf(size) + 3;
  for (let r = Math.min(maxHalfSideOf(size), size.width / 6); r >= 2; r -= 1) {
    const ry = Math.max(1, size.height / 2 - r - name);
    const rx = Math.max(1, Math.min(size.width / 2 - r - 12, n === 2 ? 4 * r : ry * 2.6));
    const points = aroundEllipse(rx, Math.min(ry, rx * 1.3), n);
    const lowest = Math.max(...points.map(point => point.y));
    const middle = (lowest + Math.min(...points.map(point => point.y))) / 2;
    points.forEach((point, place) => {
      layout.x[order[place]] = size.width / 2 + point.x;
      layout.y[order[place]] = size.height / 2 + point.y - middle;
      layout.lx[order[place]] = point.x / rx;
      layout.ly[order[place]] = point.y < 1 ? -1 : 1;
    });
    layout.r = r;
    if (size.height >= 2 * (r + name) && r <= squareGap(layout) * RingShare) break;
  }
  return layout;
}

/** In a single row, no message is drawn: it would pass behind the tiles between its ends. */
function grid(n, size, order, columns) {
  const rows = Math.ceil(n / columns);
  const layout = { ...empty('squares', n, size), isRow: rows === 1 && n > 2 };
  const name = nameHeightOf(size);
  const across = (size.width - 10) / columns;
  const down = (size.height - 4) / rows;
  const [share, gap] = rows === 1 ? [0.44, 6] : [0.35, down * 0.13];
  layout.r = Math.max(2, Math.min(maxHalfSideOf(size), across * share, (down - name - gap) / 2));
  order.forEach((index, place) => {
    const row = Math.floor(place / columns);
    const inRow = Math.min(columns, n - row * columns);
    layout.x[index] = size.width / 2 + ((place % columns) - (inRow - 1) / 2) * across;
    layout.y[index] = (size.height + name) / 2 - 2 + (row - (rows - 1) / 2) * down;
    layout.ly[index] = -1;
  });
  return layout;
}
