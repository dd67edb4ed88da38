/**
 * Places nodes and zones as a person drew them: scaled to the stage, with the same proportions. Nodes that were not
 * drawn are spread over their zone, or stand in a row below the drawing.
 * @typedef {object} Drawing
 * @property {[number, number][]} nodes                  centers by node
 * @property {[number, number, number, number][]} zones  x, y, width and height by zone
 */

/** Space between the edge of a zone and the nodes that are spread over it, as a share of its size. */
const Inset = 0.12;

/** Space between a zone without a rectangle and its nodes, CSS px. */
const Around = 26;

/** Space for the name of a zone above it, CSS px. */
const ZoneName = 18;

/** Sizes of discs: for up to 64 nodes, which need space for their names, and for more. */
const Radius = { few: { least: 9, most: 44, share: 0.4, name: 8 }, many: { least: 3, most: 9, share: 0.42, name: 0 } };

const FewNodes = 64;

/** Distance from the edge of a disc to the center of its name, CSS px. */
const NameAway = 13;

/**
 * @param {number} n
 * @param {import('./layouts.mjs').Size} size
 * @param {Drawing} drawing
 * @param {number[] | null} zones the zone of each node
 * @returns {import('./layouts.mjs').Layout}
 */
export function layOutDrawn(n, size, drawing, zones) {
  const points = placeAll(n, drawing, zones);
  const limits = n <= FewNodes ? Radius.few : Radius.many;
  let r = limits.most;
  let layout;
  // The scale depends on the size of the discs, and their size on the scale; three iterations are enough.
  for (let round = 0; round < 3; round++) {
    layout = scaled(points, drawing.zones, size, r);
    layout.zones.push(...undrawnZones(layout, drawing.zones.length, zones));
    const gap = nearestGap(layout);
    const least = Math.min(limits.least, Math.max(Radius.many.least, gap / 2)); // A disc must not hide another one.
    r = Math.max(least, Math.min(limits.most, gap * limits.share - limits.name));
  }
  layout.r = r;
  if (n <= FewNodes) for (let i = 0; i < n; i++) [layout.lx[i], layout.ly[i]] = nameSide(layout, i);
  return layout;
}

/** Returns the direction from a node to its name: below it, or else the first side where no other node stands. */
function nameSide({ x, y, r, width }, i) {
  const outward = x[i] < width / 2 ? -1 : 1;
  const sides = [[0, 1], [outward, 0], [0, -1], [-outward, 0]];
  const isFree = ([dx, dy]) => {
    const atX = x[i] + dx * (r + NameAway);
    const atY = y[i] + dy * (r + NameAway);
    return x.every((_, other) => other === i || Math.hypot(x[other] - atX, y[other] - atY) > r + NameAway / 4);
  };
  return sides.find(isFree) ?? sides[0];
}

function placeAll(n, { nodes, zones: areas }, zones) {
  const points = nodes.slice(0, n).map(([x, y]) => ({ x, y }));
  const missing = new Map();
  for (let i = points.length; i < n; i++) {
    const area = areas[zones ? zones[i] : 0] ?? null;
    missing.set(area, [...(missing.get(area) ?? []), i]);
  }
  const below = frameOf(points, areas);
  for (const [area, members] of missing) {
    const isFree = area !== null && !points.some((point, i) => i < nodes.length && isInside(point, area));
    let place;
    if (area === null) place = rowIn(below, members.length, 1.15);
    else if (isFree) place = gridIn(area, members.length);
    else place = rowIn(boxOf(area), members.length, 1 - Inset);
    members.forEach((index, k) => { points[index] = place(k); });
  }
  return points;
}

const boxOf = ([x, y, width, height]) => ({ left: x, top: y, width, height });

const isInside = (point, [x, y, width, height]) =>
  point.x >= x && point.y >= y && point.x <= x + width && point.y <= y + height;

/** Returns the box around everything that was drawn. */
function frameOf(points, areas) {
  const xs = [...points.map(point => point.x), ...areas.flatMap(([x, , width]) => [x, x + width])];
  const ys = [...points.map(point => point.y), ...areas.flatMap(([, y, , height]) => [y, y + height])];
  const left = least(xs);
  const top = least(ys);
  return { left, top, width: Math.max(1, greatest(xs) - left), height: Math.max(1, greatest(ys) - top) };
}

const least = numbers => (numbers.length > 0 ? Math.min(...numbers) : 0);

const greatest = numbers => (numbers.length > 0 ? Math.max(...numbers) : 0);

/** Returns the function that places member k of a row across a box, at a share of its height. */
function rowIn({ left, top, width, height }, count, share) {
  return k => ({ x: left + (width * (k + 0.5)) / count, y: top + height * share });
}

function gridIn([x, y, width, height], count) {
  const columns = Math.max(1, Math.min(count, Math.round(Math.sqrt((count * width) / height))));
  const rows = Math.ceil(count / columns);
  const inside = share => Inset + (1 - 2 * Inset) * share;
  return k => ({
    x: x + width * inside(((k % columns) + 0.5) / columns),
    y: y + height * inside((Math.floor(k / columns) + 0.5) / rows),
  });
}

function scaled(points, areas, size, r) {
  const frame = frameOf(points, areas);
  const names = areas.length > 0 ? ZoneName : 0;
  const edge = r + Math.min(33, size.height / 8) + (size.surround ?? 0);
  const room = { width: Math.max(1, size.width - 2 * edge), height: Math.max(1, size.height - 2 * edge - names) };
  const scale = Math.min(room.width / frame.width, room.height / frame.height);
  const toX = x => size.width / 2 + (x - frame.left - frame.width / 2) * scale;
  const toY = y => (size.height + names) / 2 + (y - frame.top - frame.height / 2) * scale;
  return {
    name: 'drawn', r, width: size.width, height: size.height,
    x: Float64Array.from(points, point => toX(point.x)),
    y: Float64Array.from(points, point => toY(point.y)),
    lx: new Float64Array(points.length), ly: new Float64Array(points.length),
    zones: areas.map(([x, y, width, height], zone) => ({
      zone, x: toX(x + width / 2), y: toY(y + height / 2), rx: (width * scale) / 2, ry: (height * scale) / 2,
    })),
  };
}

/** Returns a box around the nodes of each zone that has no rectangle. */
function undrawnZones(layout, drawn, zones) {
  const members = new Map();
  zones?.forEach((zone, i) => {
    if (zone >= drawn) members.set(zone, [...(members.get(zone) ?? []), { x: layout.x[i], y: layout.y[i] }]);
  });
  return [...members].map(([zone, points]) => {
    const { left, top, width, height } = frameOf(points, []);
    const edge = layout.r + Around;
    return { zone, x: left + width / 2, y: top + height / 2, rx: width / 2 + edge, ry: height / 2 + edge };
  });
}

function nearestGap({ x, y, width, height }) {
  let gap = Math.min(width, height) / 2.6;
  for (let i = 0; i < x.length; i++) {
    for (let j = i + 1; j < x.length; j++) gap = Math.min(gap, Math.hypot(x[i] - x[j], y[i] - y[j]));
  }
  return gap;
}
