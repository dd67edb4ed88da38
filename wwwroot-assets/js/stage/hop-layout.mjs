/**
 * Places the nodes of a broadcast in rows by hop, each below the node that gave it its first copy. A row with more
 * nodes than fit side by side has several lines.
 * @typedef {{ row: number, top: number, bottom: number }} Band  the room of a row; the row -1 has all other nodes
 */
import { MinRadiusWithText } from './disc.mjs';
import { empty } from './layouts.mjs';
import { RowRoutes } from './row-routes.mjs';

const MaxRadius = 23;
const MaxRadiusInCloud = 9;
const MinRadius = 1.5;
const RadiusWithName = 10.5;
/** The radius as a share of the distance between two neighbors in a line. */
const RadiusShare = 0.4;
/** The least room for the arrows between two rows, and the distance between the lines of a row, in radii. */
const MinGap = 1.5;
const MinGapInCloud = 4;
/** The arrows may be this short if only then the names fit into the discs, CSS px. */
const MinGapForNames = 10;
const LineStep = 2.1;
/** The room above the nodes without a hop, as a share of that between other rows. */
const GapWithoutArrows = 0.5;
/** The room below them, for the names of those that are down, CSS px. */
const RoomForNames = 6;
/** Rows are no further apart than this, CSS px. */
const MaxGapPx = 170;
/** From this width on, the names of the rows have one line, CSS px. */
export const MinWideWidth = 560;

/** Returns the height of the counters below the rows, CSS px. @param {import('./layouts.mjs').Size} size */
export const countersHeightOf = size => (size.height < 300 ? 22 : 38) + (size.surround ?? 0);

/**
 * @param {import('./broadcast.mjs').BroadcastNode[]} nodes
 * @param {number} count the number of places
 * @param {import('./layouts.mjs').Size} size
 * @param {boolean} isCloud
 * @param {number[]} side the nodes on one side of a partition. They stand at the left, so that one line parts them.
 * @returns {import('./layouts.mjs').Layout}
 */
export function layOutHops(nodes, count, size, isCloud, side = []) {
  const layout = empty(isCloud ? 'cloud' : 'hops', count, size);
  const isWide = size.width >= MinWideWidth;
  const left = isWide ? 62 : 26;
  const width = Math.max(20, size.width - left - (isWide ? 24 : 7));
  const wanted = besideEachOther(spreadLeaves(nodes, count), side);
  const rows = rowsOf(nodes, wanted);
  const below = !isCloud && rows.at(-1)?.row < 0 ? RoomForNames : 0;
  const height = Math.max(20, size.height - countersHeightOf(size) - 12 - below);
  const linesOf = (members, r) => Math.ceil(members.length / Math.max(1, Math.floor((width * RadiusShare) / r)));
  const thicknessOf = (members, r) => r * (2 + LineStep * (linesOf(members, r) - 1));
  // The links within the last row hang below it.
  const roomOf = r => height - r - rows.reduce((sum, { members }) => sum + thicknessOf(members, r), 0);
  const gapAbove = place => (rows[place]?.row < 0 ? GapWithoutArrows : 1);
  const allGaps = rows.slice(1).reduce((sum, _, place) => sum + gapAbove(place + 1), 0);
  const gaps = Math.max(1, allGaps);
  const fits = (r, minGap) => roomOf(r) >= gaps * Math.max(minGap * r, Math.min(14, height / gaps / 3));

  const roomy = isCloud
    ? largestRadius(MaxRadiusInCloud, r => fits(r, MinGapInCloud)) : largestRadius(MaxRadius, r => fits(r, MinGap));
  const mayHaveNames = !isCloud && roomOf(MinRadiusWithText) >= gaps * MinGapForNames;
  const largest = mayHaveNames ? Math.max(roomy, MinRadiusWithText) : roomy;
  const longest = Math.max(1, ...rows.map(({ members }) => members.length));
  const inOneLine = (width * RadiusShare) / longest - 1e-6;
  // Single lines show a tree best, as long as the names fit into the discs.
  const hasSingleLines = inOneLine >= Math.min(largest * 0.8, RadiusWithName);
  layout.r = Math.min(largest, hasSingleLines ? inOneLine : Math.max(RadiusWithName, height / 34));

  const { r } = layout;
  const gap = Math.min(MaxGapPx, roomOf(r) / gaps);
  let top = 8 + (roomOf(r) - gap * allGaps) / 2;
  layout.bands = rows.map(({ row, members }, order) => {
    const lines = linesOf(members, r);
    const shares = members.map(index => wanted[index]);
    const pitch = Math.min(r / RadiusShare / lines, (width - 2 * r) / Math.max(1, members.length - 1));
    keepApart(shares.map(share => share * width), pitch, r, width - r).forEach((x, place) => {
      layout.x[members[place]] = left + x;
      layout.y[members[place]] = top + r + (place % lines) * LineStep * r;
    });
    const band = { row, top, bottom: top + thicknessOf(members, r) };
    top = band.bottom + gap * gapAbove(order + 1);
    return band;
  });
  layout.lx.fill(1);
  if (!isCloud) layout.routes = new RowRoutes(layout);
  return layout;
}

function largestRadius(most, fits) {
  let r = most;
  while (r > MinRadius && !fits(r)) r *= 0.97;
  return r;
}

/** Returns for each node a share of the width: the leaves at equal distances, and each other node above its own. */
function spreadLeaves(nodes, count) {
  const indexes = Array.from({ length: count }, (_, index) => index);
  const children = indexes.map(() => []);
  const hasParent = index => nodes[index]?.parent >= 0 && nodes[index].parent < count;
  for (const index of indexes.filter(hasParent)) children[nodes[index].parent].push(index);

  const order = [];
  const open = indexes.filter(index => !hasParent(index) && nodes[index]?.row >= 0);
  while (open.length > 0) {
    const index = open.pop();
    order.push(index);
    open.push(...children[index].toReversed());
  }

  const shares = new Float64Array(count).fill(0.5);
  const leaves = order.filter(index => children[index].length === 0);
  leaves.forEach((index, place) => { shares[index] = (place + 0.5) / leaves.length; });
  for (const index of order.toReversed().filter(one => children[one].length > 0 && hasParent(one))) {
    shares[index] = (shares[children[index][0]] + shares[children[index].at(-1)]) / 2;
  }
  const apart = indexes.filter(index => !(nodes[index]?.row >= 0));
  apart.forEach((index, place) => { shares[index] = (place + 0.5) / apart.length; });
  return shares;
}

/** Returns the shares with one side of a partition at the left, and room for each side by its number of nodes. */
function besideEachOther(shares, side) {
  const left = new Set(side);
  const border = left.size / Math.max(1, shares.length);
  return shares.map((share, index) => (left.has(index) ? share * border : border + share * (1 - border)));
}

/** Returns the rows that have nodes, from the top, each with its nodes from the left. */
function rowsOf(nodes, wanted) {
  const byRow = new Map();
  for (const index of [...wanted.keys()].sort((one, other) => wanted[one] - wanted[other] || one - other)) {
    const row = nodes[index]?.row ?? -1;
    if (!byRow.has(row)) byRow.set(row, []);
    byRow.get(row).push(index);
  }
  const rankOf = row => (row < 0 ? Infinity : row);
  return [...byRow].map(([row, members]) => ({ row, members })).sort((a, b) => rankOf(a.row) - rankOf(b.row));
}

/** Returns the positions nearest to some rising ones that keep a distance and stay within limits. */
function keepApart(wanted, pitch, least, most) {
  const groups = [];
  const startOf = ({ sum, count }) => Math.max(least, Math.min(most - (count - 1) * pitch, sum / count));
  for (const x of wanted) {
    let group = { sum: x, count: 1 };
    while (groups.length > 0 && startOf(groups.at(-1)) + groups.at(-1).count * pitch > startOf(group)) {
      const before = groups.pop();
      const sum = before.sum + group.sum - group.count * before.count * pitch;
      group = { sum, count: before.count + group.count };
    }
    groups.push(group);
  }
  return groups.flatMap(group => Array.from({ length: group.count }, (_, place) => startOf(group) + place * pitch));
}
