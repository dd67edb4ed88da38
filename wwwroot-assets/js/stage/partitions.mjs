/** Draws the partitions of the scene as lines in the current layout. They appear and disappear with an animation. */
import { crossing, partitionLines } from './partition-field.mjs';
import { easeOut, Lasts, progress } from './motion.mjs';
import { linkBetween } from './links.mjs';

/** Above this number of nodes, partitions are not drawn as lines, because there is no visible space between nodes. */
const MaxNodes = 1_000;

/**
 * @typedef {object} PartitionShape
 * @property {string} name
 * @property {Uint8Array} side
 * @property {import('./partition-field.mjs').Polyline[]} lines
 * @property {number} since  wall-clock ms
 * @property {number | null} endedAt  wall-clock ms of the removal
 */

/**
 * @param {PartitionShape[]} old
 * @param {import('./scene.mjs').Scene} scene
 * @param {import('./layouts.mjs').Layout} layout
 * @param {number} wallMs
 * @returns {PartitionShape[]}
 */
export function buildPartitions(old, scene, layout, wallMs) {
  if (scene.n > MaxNodes || layout.x.length < scene.n) return [];
  const standing = scene.partitions.map(partition => {
    const before = old.find(shape => shape.name === partition.name && shape.endedAt === null);
    const side = new Uint8Array(scene.n);
    for (const index of partition.side) side[index] = 1;
    const lines = partitionLines(layout, side);
    return { name: partition.name, side, lines, since: before?.since ?? wallMs, endedAt: null };
  });
  const gone = old.filter(shape => !standing.some(partition => partition.name === shape.name))
    .map(shape => ({ ...shape, endedAt: shape.endedAt ?? wallMs }))
    .filter(shape => wallMs - shape.endedAt < Lasts.partitionOut);
  return [...standing, ...gone];
}

/** @param {PartitionShape[]} partitions @param {number} wallMs @returns {boolean} */
export function arePartitionsMoving(partitions, wallMs) {
  return partitions.some(partition => wallMs - partition.since < Lasts.partitionIn || partition.endedAt !== null);
}

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture
 */
export function drawPartitions(ctx, picture) {
  const { palette, wallMs } = picture;
  for (const partition of picture.partitions) {
    const shown = picture.isReduced ? 1 : easeOut(progress(wallMs - partition.since, Lasts.partitionIn));
    const left = partition.endedAt === null ? 1 : 1 - progress(wallMs - partition.endedAt, Lasts.partitionOut);
    if (left <= 0) continue;
    ctx.globalAlpha = left;
    for (const line of partition.lines) drawPartition(ctx, palette, line, shown);
    ctx.globalAlpha = 1;
  }
}

function drawPartition(ctx, palette, line, shown) {
  const last = Math.max(1, Math.round((line.length - 1) * shown));
  ctx.beginPath();
  line.slice(0, last + 1).forEach((point, i) => ctx[i ? 'lineTo' : 'moveTo'](point.x, point.y));
  ctx.lineJoin = 'round';
  ctx.lineCap = 'round';
  const strokes = [[13, palette.css('canvas')], [8, palette.css('text', 0.16)], [2.5, palette.css('text', 0.75)]];
  for (const [wide, color] of strokes) {
    ctx.lineWidth = wide;
    ctx.strokeStyle = color;
    ctx.stroke();
  }
  // Short cross strokes identify a partition without its color.
  ctx.setLineDash([2, 10]);
  ctx.lineCap = 'butt';
  ctx.lineWidth = 8;
  ctx.strokeStyle = palette.css('text', 0.55);
  ctx.stroke();
  ctx.setLineDash([]);
}

/**
 * Returns where on its link a message meets an active partition.
 * @param {import('./picture.mjs').Picture} picture
 * @param {{ from: number, to: number }} flight
 * @param {number} margin
 * @returns {number | null}
 */
export function stopShare(picture, flight, margin) {
  const { layout } = picture;
  for (const partition of picture.partitions) {
    if (partition.endedAt !== null) continue;
    const share = crossing(layout, partition.side, flight.from, flight.to);
    if (share === null) continue;
    const link = linkBetween(layout, flight.from, flight.to, margin);
    const dx = layout.x[flight.to] - layout.x[flight.from];
    const dy = layout.y[flight.to] - layout.y[flight.from];
    const distance = Math.hypot(dx, dy);
    const along = (share * distance - (distance - link.length) / 2 - 8) / Math.max(1, link.length);
    return Math.min(1, Math.max(0.04, along));
  }
  return null;
}
