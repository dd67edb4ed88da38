/**
 * Draws the partitions of the scene in the current layout. A partition is a line if every working link can be drawn
 * without crossing it. Otherwise, as when the sides alternate around a ring, the nodes that it cuts off stand on
 * hatched areas, and areas whose nodes reach each other have the same letter. Lines and areas
 * appear and disappear with an animation.
 */
import { drawPill, measurePill } from './labels.mjs';
import { areaOf, fieldOf, linesOf } from './partition-field.mjs';
import { easeOut, Lasts, progress } from './motion.mjs';
import { isDrawnTruly } from './links.mjs';

/** Above this number of nodes, partitions are not drawn, because there is no visible space between nodes. */
const MaxNodes = 1_000;
/** The directions in which the extent of a side in a cloud is measured. */
const Directions = Array.from({ length: 32 }, (_, index) => (index * Math.PI) / 16)
  .map(angle => ({ x: Math.cos(angle), y: Math.sin(angle) }));
/** Distance between the strokes of a hatched area, CSS px. */
const HatchGap = 9;
/** The number of letters, and of the areas of one group that have theirs. */
const MaxLettered = 26;
/** A letter is this many times as far from all other nodes as from one of its group. */
const MinClearness = 1.5;

/**
 * @typedef {object} Outline  The geometry of a partition or of a group in one layout.
 * @property {string} name  of the partition, or the letter of the group
 * @property {'partition' | 'cut-off' | 'groups'} look  a line, the area of a side, or that of a group
 * @property {import('./partition-field.mjs').Field} field
 * @property {import('./partition-field.mjs').Polyline[]} lines  its lines, or the outlines of its area
 * @property {{ x: number, y: number }[][]} [letterPlaces]  for each area of a group, the best place first
 *
 * @typedef {object} Appearance
 * @property {string} key  equal for the same partitions in the same layout
 * @property {string} places  equal for the same layout
 * @property {number} since  wall-clock ms
 * @property {number | null} endedAt  wall-clock ms of the removal
 *
 * @typedef {Outline & Appearance} PartitionShape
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
  if (old.length + scene.partitions.length === 0) return [];
  const places = `${layout.r} ${layout.x} ${layout.y}`;
  const key = `${JSON.stringify(scene.partitions)} ${places}`;
  const before = old.filter(shape => shape.endedAt === null);
  const outlines = before[0]?.key === key ? before : outlinesOf(layout, scene.partitions);
  const standing = outlines.map(outline => {
    const since = before.find(shape => shape.name === outline.name)?.since ?? wallMs;
    return { ...outline, key, places, since, endedAt: null };
  });

  // A line of another layout would fade out between other nodes.
  const gone = old.filter(shape => shape.places === places && !standing.some(({ name }) => name === shape.name))
    .map(shape => ({ ...shape, endedAt: shape.endedAt ?? wallMs }))
    .filter(shape => wallMs - shape.endedAt < Lasts.partitionOut);
  return [...standing, ...gone];
}

/**
 * Returns a scene in which no named side of a partition has a node. In a broadcast, "cut off" means from the sender.
 * @param {import('./scene.mjs').Scene} scene
 * @param {number} sender -1 for none
 * @returns {import('./scene.mjs').Scene}
 */
export function seenFrom(scene, sender) {
  if (scene.n > MaxNodes) return scene;
  const restOf = side => [...Array(scene.n).keys()].filter(node => !side.includes(node));
  const partitions = scene.partitions
    .map(({ name, side }) => ({ name, side: side.includes(sender) ? restOf(side) : side }));
  return { ...scene, partitions };
}

/**
 * Returns the layout in which links go around the partitions, and stopped messages end at them.
 * @param {import('./layouts.mjs').Layout} layout
 * @param {PartitionShape[]} partitions
 * @returns {import('./layouts.mjs').Layout}
 */
export function withPartitions(layout, partitions) {
  const standing = partitions.filter(({ endedAt }) => endedAt === null);
  return {
    ...layout,
    partitionLines: standing.filter(({ look }) => look === 'partition').map(({ field }) => field),
    partitionAreas: standing.filter(({ look }) => look !== 'partition').map(({ field }) => field),
  };
}

/** @returns {Outline[]} */
function outlinesOf(layout, partitions) {
  const sideOf = members => Uint8Array.from(layout.x, (_, node) => (members.includes(node) ? 1 : 0));
  const outline = (name, look, field) => ({ name, look, field, lines: linesOf(field) });
  const asLines = partitions.map(({ name, side }) => outline(name, 'partition', fieldOf(layout, sideOf(side))));
  if (asLines.length === 0 || areLinesTrue(layout, asLines)) return asLines;
  const groups = groupsOf(layout, asLines.map(({ field }) => field.side));
  const whole = outline('', 'cut-off', areaOf(layout, sideOf(groups.flat())));
  const needsNoLetter = groups.length === 1 && (layout.name === 'cloud' || whole.lines.length === 1);
  if (needsNoLetter || groups.length > MaxLettered) return [whole];
  return groups.map((members, index) => {
    const group = outline(String.fromCharCode(65 + index), 'groups', areaOf(layout, sideOf(members)));
    const areas = group.lines.slice(0, MaxLettered);
    return { ...group, letterPlaces: areas.map(line => letterPlacesOn(line, layout, group.field.side)) };
  });
}

/** Returns the points of an outline that are clearly nearest to a node of its group, from the center outward. */
function letterPlacesOn(outline, layout, side) {
  const nearest = ({ x, y }, isOwn) => layout.x.reduce((least, _, node) =>
    (side[node] === isOwn ? Math.min(least, Math.hypot(layout.x[node] - x, layout.y[node] - y)) : least), Infinity);
  const rated = outline.map(point => ({ point, clearness: nearest(point, 0) / nearest(point, 1) }));
  const enough = Math.min(MinClearness, Math.max(...rated.map(({ clearness }) => clearness)));
  const fromCenter = ({ x, y }) => Math.hypot(x - layout.width / 2, y - layout.height / 2);
  return rated.filter(({ clearness }) => clearness >= enough).map(({ point }) => point)
    .sort((one, other) => fromCenter(one) - fromCenter(other));
}

/** Returns the groups of nodes that reach each other, except for the nodes that no partition names. */
function groupsOf(layout, sides) {
  const byPattern = new Map();
  for (const node of layout.x.keys()) {
    const pattern = sides.map(side => side[node]).join('');
    if (!byPattern.has(pattern)) byPattern.set(pattern, []);
    byPattern.get(pattern).push(node);
  }
  byPattern.delete('0'.repeat(sides.length));
  return [...byPattern.values()];
}

/** Links in a cloud are too many to go around anything, so there no line may run between the nodes of one side. */
function areLinesTrue(layout, outlines) {
  const nodes = [...layout.x.keys()];
  if (layout.name === 'cloud') {
    const isAmong = (lines, members) => lines.flat().some(isWithinExtentOf(layout, members));
    return outlines.every(({ field, lines }) =>
      [0, 1].every(side => !isAmong(lines, nodes.filter(node => field.side[node] === side))));
  }
  const divided = { ...layout, partitionLines: outlines.map(({ field }) => field) };
  return nodes.every(from => nodes.every(to => from === to || isDrawnTruly(divided, from, to)));
}

/** Returns a test for points within a convex polygon around the nodes. */
function isWithinExtentOf(layout, nodes) {
  const extents = Directions.map(({ x, y }) => Math.max(...nodes.map(node => layout.x[node] * x + layout.y[node] * y)));
  return point => Directions.every(({ x, y }, index) => point.x * x + point.y * y <= extents[index]);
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
    const isLine = partition.look === 'partition';
    ctx.globalAlpha = isLine ? left : left * shown;
    if (isLine) partition.lines.forEach(line => drawLine(ctx, palette, line, shown));
    else drawArea(ctx, picture, partition.lines);
    ctx.globalAlpha = 1;
  }
}

/**
 * Writes the letters of the groups. They lie above the arrows of the stage.
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture
 */
export function drawGroupLetters(ctx, picture) {
  const groups = picture.partitions.filter(({ look, endedAt }) => look === 'groups' && endedAt === null);
  for (const { name, letterPlaces } of groups) {
    for (const places of letterPlaces ?? []) drawLetter(ctx, picture, name, places);
  }
}

function drawLine(ctx, palette, line, shown) {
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

function drawLetter(ctx, picture, text, places) {
  const { board, palette } = picture;
  const size = measurePill(ctx, picture, text);
  const boxes = places.map(at => ({ ...at, ...size }));
  drawPill(ctx, palette, board?.place(boxes) ?? boxes[0], { text, color: 'text' });
}

function drawArea(ctx, { palette, layout }, outlines) {
  ctx.save();
  ctx.beginPath();
  for (const outline of outlines) outline.forEach((point, i) => ctx[i ? 'lineTo' : 'moveTo'](point.x, point.y));
  ctx.fillStyle = palette.css('text', layout.name === 'cloud' ? 0.22 : 0.07); // A cloud has little room for strokes.
  ctx.fill('evenodd');
  ctx.lineWidth = 1;
  ctx.strokeStyle = palette.css('text', 0.3);
  ctx.stroke();
  ctx.clip('evenodd');
  ctx.translate(layout.width / 2, layout.height / 2);
  ctx.rotate(Math.PI / 4);
  const reach = Math.hypot(layout.width, layout.height);
  ctx.beginPath();
  for (let x = -reach; x < reach; x += HatchGap) {
    ctx.moveTo(x, -reach);
    ctx.lineTo(x, reach);
  }
  ctx.lineWidth = 1.5;
  ctx.strokeStyle = palette.css('text', 0.25);
  ctx.stroke();
  ctx.restore();
}
