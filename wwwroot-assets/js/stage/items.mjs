/**
 * What a frame and a scene say about the keys of a payload. The server decides all of it; see ItemPicture.cs.
 * @typedef {object} ItemScene
 * @property {number} form           see Form
 * @property {number} count          number of keys
 * @property {string[]} names        the name of each cell; empty for a range
 * @property {number} exchangeLines  messages for which the panel of an exchange keeps room; 0 without the panel
 * @property {boolean} hasFigure     whether that panel has a tree or bars
 *
 * @typedef {object} ItemState
 * @property {number[][]} cells  for tiles: the look of each cell of each node
 * @property {string[][]} values for tiles with few keys: the value in each cell
 * @property {number[]} keys     for tiles: the key that each cell stands for
 * @property {number[]} looks    for one key: its look at each node
 * @property {number[]} levels   for shares: how full each disc is, in ninths
 * @property {string[]} texts    the text of each disc
 * @property {Exchange | null} exchange
 *
 * @typedef {object} Exchange
 * @property {number[]} nodes    the initiator and its partner
 * @property {string} title
 * @property {string} method
 * @property {number[][]} rows   the looks of the cells of both nodes, before a key was sent
 * @property {number[]} sent     the cells whose keys were sent
 * @property {{ from: number, to: number, text: string, brief: string, bytes: string, hasArrived: boolean,
 *   isLost: boolean }[]} lines
 * @property {string} total
 * @property {string[]} tree     a sign for each place: = equal, ! different, ? on its way, x lost, . not sent
 * @property {number[]} leafStarts the first key of each leaf, if the keys are in order
 * @property {{ different: number, equal: number, open: number, unsent: number }[]} levels of a tree too large to draw
 * @property {[label: string, first: number | null, second: number | null][]} bars
 * @property {number} moreBars
 * @property {{ from: number, text: string, share: number, items: string[], count: number, leftOut: string[],
 *   leftOutCount: number }[]} packets
 */

export const Form = Object.freeze({ Tiles: 0, Shares: 1, OneKey: 2 });

/** The numbers of CellLook in ItemCells.cs. */
export const Look = Object.freeze({
  Empty: 0, Tombstone: 1, Same: 2, Siblings: 3, NewTombstone: 4, NewSiblings: 5, Newest: 6, SomeSiblings: 7,
  OldTombstone: 8, Stale: 9, Missing: 10, Returned: 11,
});

const FullLevel = 9;
const MaxCells = 64;
/** A smaller disc has no room for "of 16", without which its count would look like a value. */
const MinRadiusWithCount = 19;

/** The word below the value of a key in a disc, by look. */
const Words = {
  [Look.Empty]: 'no value', [Look.Tombstone]: 'tombstone', [Look.NewTombstone]: 'tombstone',
  [Look.OldTombstone]: 'tombstone', [Look.Siblings]: 'siblings', [Look.NewSiblings]: 'siblings',
  [Look.Missing]: 'missing', [Look.Returned]: 'returned',
};

const list = value => (Array.isArray(value) ? value : []);
const digitsOf = (text, zero) => [...String(text ?? '')].map(sign => sign.charCodeAt(0) - zero.charCodeAt(0));
const looksOf = text => digitsOf(text, 'a');

/** @returns {ItemScene | null} */
export function toItemScene(raw) {
  const names = list(raw?.names).slice(0, MaxCells).map(String);
  if (names.length === 0) return null;
  return {
    form: Number(raw.form) || 0, count: Number(raw.count) || 1, names,
    exchangeLines: Number(raw.exchangeLines) || 0, hasFigure: raw.hasFigure === true,
  };
}

/** @returns {ItemState} */
export function toItemState(raw) {
  return {
    cells: list(raw?.cells).map(looksOf),
    values: list(raw?.values).map(values => list(values).map(String)),
    keys: list(raw?.keys).map(Number),
    looks: looksOf(raw?.looks),
    levels: digitsOf(raw?.levels, '0'),
    texts: list(raw?.texts).map(String),
    exchange: list(raw?.exchange?.nodes).length === 2 ? toExchange(raw.exchange) : null,
  };
}

/** @returns {Exchange} */
function toExchange(raw) {
  return {
    nodes: raw.nodes.map(Number), title: String(raw.title), method: String(raw.method),
    rows: list(raw.rows).map(looksOf), sent: list(raw.sent), lines: list(raw.lines).filter(Boolean),
    total: String(raw.total), tree: list(raw.tree).map(String), leafStarts: list(raw.leafStarts),
    levels: list(raw.levels).filter(Boolean), moreBars: Number(raw.moreBars) || 0,
    bars: list(raw.bars).map(list).map(([label, first, second]) => [String(label), first ?? null, second ?? null]),
    packets: list(raw.packets).filter(packet => Array.isArray(packet?.items) && Array.isArray(packet.leftOut)),
  };
}

/** @param {import('./scene.mjs').Scene} scene */
export const hasTiles = scene => scene.items?.form === Form.Tiles;

/**
 * Returns what the keys of a node add to its disc.
 * @param {import('./cluster-state.mjs').ClusterState} cluster with a payload
 * @param {number} index
 * @param {number} r the radius of the disc
 * @returns {Partial<import('./disc.mjs').Disc>}
 */
export function itemPartsOf({ scene, items }, index, r) {
  const text = items.texts[index] ?? '';
  if (scene.items.form === Form.Shares) {
    const below = `of ${scene.items.count.toLocaleString('en')}`;
    return { text: r >= MinRadiusWithCount ? text : '', below, level: items.levels[index] / FullLevel };
  }
  const look = items.looks[index];
  const isTombstone = [Look.Tombstone, Look.NewTombstone, Look.OldTombstone].some(one => one === look);
  return { text: text || (isTombstone ? '×' : '–'), below: Words[look] ?? '', isMissing: look === Look.Missing };
}
