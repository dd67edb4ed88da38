/**
 * What the frames say about the shown message of a broadcast. The server decides all of it; see BroadcastPicture.cs.
 * @typedef {object} BroadcastNode
 * @property {number} row     0 for the author; -1 without a row
 * @property {number} parent  the node below which it stands, or -1
 * @property {number} edge    the link to that node; see Edge
 * @property {number} from    the sender of its first copy, or -1
 * @property {number} fromEdge the link to that sender as it is now
 * @property {boolean} hadAsked whether it had asked that sender for it
 * @property {number} copies
 * @property {{ peer: number, hasAsked: boolean, sinceMs: number, untilMs: number } | null} wait
 * @property {number} level   how full its uplink is, 0..1
 * @property {{ to: number, share: number }[]} bands  the copies in its uplink, and how much of each has left
 *
 * @typedef {object} BroadcastSummary
 * @property {{ figure: string, name: string }[]} counters
 * @property {string} rowNote      what the rows are, unless they are the hops of the message
 * @property {boolean} hasRowNames false while a node that has the message stands in the row of another hop
 * @property {string} request      the name of a request
 * @property {boolean} hasAllLinks false if only the edges of the nodes are sent
 * @property {number} uplinkNode   the node with the fullest uplink, or -1
 * @property {string} uplinkText
 *
 * @typedef {{ strong: number[], faint: number[] }} Peers
 */
export const Edge = Object.freeze({ None: 0, Strong: 1, Faint: 2, Closed: 3 });

const MaxFading = 200;

const list = value => (Array.isArray(value) ? value : []);
const numberOf = (value, fallback = 0) => (Number.isFinite(value) ? value : fallback);

export class BroadcastState {
  /** @type {BroadcastNode[]} */
  nodes = [];
  /** @type {Peers[]} */
  links = [];
  summary = toSummary(null);
  /** Counts the changes of the rows; 0 before the first ones. */
  rowsVersion = 0;
  /** The links that have just become faint, and when, in wall-clock ms. @type {{ ends: number[], since: number }[]} */
  fading = [];

  /**
   * Takes the pieces that have changed.
   * @param {any} raw parsed JSON
   * @param {number} count the number of nodes
   * @param {number} wallMs -Infinity: without transitions
   */
  apply(raw, count, wallMs) {
    const isNode = index => Number.isInteger(index) && index >= 0 && index < count;
    const piecesOf = pieces => list(pieces).map(list).filter(([index]) => isNode(index));
    for (const [, piece] of list(raw?.summary).map(list)) this.summary = toSummary(piece);
    for (const [index, piece] of piecesOf(raw?.nodes)) this.#setNode(index, toNode(list(piece), isNode));
    for (const [index, piece] of piecesOf(raw?.links)) {
      const [strong, faint] = [0, 1].map(place => list(list(piece)[place]).filter(isNode));
      this.#setLinks(index, { strong, faint }, wallMs);
    }
    this.nodes.length = Math.min(this.nodes.length, count);
    this.links.length = Math.min(this.links.length, count);
  }

  /** Returns whether one end of a link sends whole messages over it. */
  isStrong(one, other) {
    return [[one, other], [other, one]].some(([node, peer]) => this.links[node]?.strong.includes(peer));
  }

  #setNode(index, node) {
    const old = this.nodes[index];
    if (old?.row !== node.row || old.parent !== node.parent) this.rowsVersion++;
    this.nodes[index] = node;
  }

  #setLinks(index, peers, wallMs) {
    const before = this.links[index]?.strong ?? [];
    this.links[index] = peers;
    for (const peer of before.filter(one => peers.faint.includes(one) && !this.isStrong(index, one))) {
      this.fading = [...this.fading.slice(1 - MaxFading), { ends: [index, peer], since: wallMs }];
    }
  }
}

/** @returns {BroadcastSummary} */
function toSummary(raw) {
  return {
    counters: list(raw?.counters).map(list).map(([figure, name]) => ({ figure: String(figure), name: String(name) })),
    rowNote: String(raw?.rowNote ?? ''), request: String(raw?.request ?? ''), hasAllLinks: raw?.hasAllLinks !== false,
    uplinkNode: numberOf(raw?.uplinkNode, -1), uplinkText: String(raw?.uplinkText ?? ''),
    hasRowNames: raw?.hasRowNames !== false,
  };
}

/** @param {any[]} piece @param {(index: any) => boolean} isNode @returns {BroadcastNode} */
function toNode([row, parent, edge, from, copies, wait, uplink, hadAsked, fromEdge], isNode) {
  const [peer, hasAsked, sinceMs, untilMs] = list(wait);
  const [level, bands] = list(uplink);
  return {
    row: numberOf(row, -1), parent: isNode(parent) ? parent : -1, edge: numberOf(edge),
    from: isNode(from) ? from : -1, fromEdge: numberOf(fromEdge), hadAsked: hadAsked === 1,
    copies: numberOf(copies), level: numberOf(level) / 100,
    wait: isNode(peer)
      ? { peer, hasAsked: hasAsked === 1, sinceMs: numberOf(sinceMs), untilMs: numberOf(untilMs) } : null,
    bands: list(bands).map(list).filter(([to]) => isNode(to))
      .map(([to, percent]) => ({ to, share: numberOf(percent) / 100 })),
  };
}

/** Whether the stage is about the message. While it is about a member, arrows and rings are about that one. */
export const showsMessage = ({ scene }) => scene.isBroadcast && scene.member === null;
