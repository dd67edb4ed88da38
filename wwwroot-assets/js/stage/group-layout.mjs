/** Places groups of nodes that no link connects apart from each other: each in a ring or a cloud of its own. */
import { empty, layOut } from './layouts.mjs';

/** The room that a group leaves toward its neighbors, CSS px. */
const Gap = 6;
/** More room between groups side by side, so that the line of a partition passes their names, CSS px. */
const Aisle = 24;

/**
 * @param {string} name ring | cloud
 * @param {import('./layouts.mjs').Size} size
 * @param {number[]} places the group of each node
 * @returns {import('./layouts.mjs').Layout} the arrangement with the largest discs
 */
export function layOutGroups(name, size, places) {
  const nodes = [...places.keys()];
  const groups = [...new Set(places)].sort((one, other) => one - other)
    .map(place => nodes.filter(node => places[node] === place));
  const layouts = groups.map((_, more) => arrange(name, size, inRows(groups, more + 1)));
  const best = layouts.reduce((one, other) => (other.r > one.r ? other : one));

  // Discs that grew in a split would look as if more nodes listed them.
  return { ...best, r: Math.min(best.r, layOut(name, places.length, size).r * 1.15) };
}

const inRows = (groups, columns) => Array.from(
  { length: Math.ceil(groups.length / columns) }, (_, row) => groups.slice(row * columns, (row + 1) * columns));

/** Divides a length into parts that grow with the square root of some counts. */
function divide(length, counts) {
  const total = counts.reduce((sum, count) => sum + Math.sqrt(count), 0);
  let start = 0;
  return counts.map(count => {
    const part = { start, length: (length * Math.sqrt(count)) / total };
    start += part.length;
    return part;
  });
}

/** @param {number[][][]} rows the nodes of each group of each row @returns {import('./layouts.mjs').Layout} */
function arrange(name, size, rows) {
  const layout = { ...empty(name, rows.flat(2).length, size), r: Infinity, centers: [] };
  const heights = divide(size.height, rows.map(row => Math.max(...row.map(group => group.length))));
  rows.forEach((row, line) => {
    const widths = divide(size.width - (row.length - 1) * Aisle, row.map(group => group.length));
    row.forEach((group, column) => {
      const box = { ...size, width: widths[column].length - Gap, height: heights[line].length - Gap };
      const left = widths[column].start + column * Aisle + Gap / 2;
      const top = heights[line].start + Gap / 2;
      const own = layOut(name, group.length, box);
      layout.r = Math.min(layout.r, own.r);
      group.forEach((node, place) => {
        layout.x[node] = left + own.x[place];
        layout.y[node] = top + own.y[place];
        layout.lx[node] = own.lx[place];
        layout.ly[node] = own.ly[place];
        layout.centers[node] = { x: left + box.width / 2, y: top + box.height / 2 };
      });
    });
  });
  return layout;
}
