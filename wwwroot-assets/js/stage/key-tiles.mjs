/**
 * Draws a node of a payload as a tile: one cell for each key, at the same place in every node. The frame around the
 * cells shows that the process is killed, paused or has left.
 */
import { haltOf } from './disc.mjs';
import { drawCell } from './key-cells.mjs';
import { nameOf } from './scene-names.mjs';
import { Badge } from './frame-format.mjs';

/** Up to this number of keys, the cells fill the tile. */
const MaxLarge = 4;
/** The width of the frame as a share of half the tile. */
const FrameShare = 0.13;

/** Returns the radius of the corners of a tile. @param {number} r half its side */
export const cornerOf = r => Math.min(12, r * 0.2);

/**
 * @param {{ x: number, y: number, r: number }} tile
 * @param {number} count the number of cells
 * @returns {import('./labels.mjs').Box[]}
 */
export function cellBoxesOf({ x, y, r }, count) {
  const columns = count < MaxLarge ? 1 : Math.ceil(Math.sqrt(count));
  const rows = Math.ceil(count / columns);
  const side = 2 * (r - Math.max(2.5, r * FrameShare));
  const across = side / columns;
  const down = count <= MaxLarge ? side / rows : across;
  const gap = Math.max(1, Math.min(3, across * 0.12));
  return Array.from({ length: count }, (_, cell) => ({
    x: x + ((cell % columns) - (columns - 1) / 2) * across,
    y: y + (Math.floor(cell / columns) - (rows - 1) / 2) * down,
    width: across - gap, height: down - gap,
  }));
}

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture
 * @param {number} index
 */
export function drawTile(ctx, { cluster, layout, palette }, index) {
  const tile = { x: layout.x[index], y: layout.y[index], r: layout.r };
  const halt = haltOf(cluster.badges[index]);
  const isCompared = cluster.items.exchange?.nodes.includes(index);
  ctx.beginPath();
  ctx.roundRect(tile.x - tile.r, tile.y - tile.r, 2 * tile.r, 2 * tile.r, cornerOf(tile.r));
  ctx.fillStyle = palette.css(halt?.color ?? 'canvas');
  ctx.fill();
  ctx.lineWidth = isCompared ? 2.2 : 1.2;
  ctx.strokeStyle = palette.css(halt?.color ?? (isCompared ? 'text' : 'none'));
  ctx.stroke();

  // A process that has ended holds its keys only on its disk.
  const base = ctx.globalAlpha;
  if (halt && halt.badge !== Badge.Paused) ctx.globalAlpha = base * 0.5;
  const { names } = cluster.scene.items;
  const looks = cluster.items.cells[index] ?? [];
  cellBoxesOf(tile, names.length).slice(0, looks.length).forEach((box, cell) =>
    drawCell(ctx, palette, box, { look: looks[cell], name: names[cell], value: cluster.items.values[index]?.[cell] }));
  ctx.globalAlpha = base;
}

/**
 * Returns the texts that a tile may have as its name, the longest first. They say what its cells have no room for.
 * @param {import('./cluster-state.mjs').ClusterState} cluster
 * @param {number} index
 */
export function titlesOf(cluster, index) {
  const name = nameOf(cluster.scene, index);
  const word = haltOf(cluster.badges[index])?.word;
  const clock = cluster.states[index] ?? '';
  const titles = [[name, word, clock], [name, word, clock.replace(/^\w+ /, '')], [name, word], [name]];
  return titles.map(parts => parts.filter(Boolean).join(' '));
}
