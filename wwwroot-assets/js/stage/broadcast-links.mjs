/**
 * Draws the links of a broadcast under its nodes: which ones carry messages, who gave whom the first copy, who waits
 * for whom, and the copies that an uplink is still sending.
 */
import { Edge, showsMessage } from './broadcast.mjs';
import { Badge } from './frame-format.mjs';
import { drawLink, isPartitioned, linkBetween } from './links.mjs';

/** More faint links than this for each node would hide the tree, so only those of a selected node are drawn. */
const MaxFaintPerNode = 3;
/** Of more strong links than both of these, a sample is drawn. Without them a flood would look like a tree. */
const MaxStrong = 400;
const MaxStrongPerNode = 5;
/** Above this number of nodes, faint links are never all drawn. */
const MaxNodesWithFaint = 64;
/** A smaller disc has no room for the head of an arrow. */
const MinRadiusWithHead = 5;
/** A dash pattern whose gap is longer than any link. */
const NoLine = [0, 1e5];

/**
 * @typedef {[from: number, to: number]} Ends
 * @typedef {object} LinkPlan  The lines of one picture. Two nodes are in at most one of the first seven lists.
 * @property {Ends[]} asks    from the node that asks
 * @property {Ends[]} closed
 * @property {Ends[]} arrows  from the sender of a first copy
 * @property {Ends[]} loose   the same, where the link does not carry whole messages now
 * @property {Ends[]} heard   from the node that has announced the message
 * @property {Ends[]} strong
 * @property {Ends[]} faint
 * @property {Ends[]} pastCopies  the closed links that had brought a first copy
 * @property {Ends[]} answers the arrows whose receiver had asked for the copy
 * @property {{ ends: Ends, share: number }[]} bands
 * @property {boolean} hasMore whether links are left out
 */

/** @param {import('./picture.mjs').Picture} picture @returns {LinkPlan} */
export function planLinks({ cluster, layout, selected }) {
  const { nodes, links, summary } = cluster.broadcast;
  const count = Math.min(cluster.count, layout.x.length);
  const taken = new Set();
  const take = pairs => pairs.filter(([from, to]) => {
    const key = Math.min(from, to) * count + Math.max(from, to);
    const isFree = from >= 0 && Math.max(from, to) < count && !taken.has(key);
    if (isFree) taken.add(key);
    return isFree;
  });
  const runs = index => !(cluster.badges[index] & (Badge.Down | Badge.Left));
  const holders = showsMessage(cluster) ? nodes : [];
  const waits = hasAsked => holders.flatMap(({ wait }, to) => (wait?.hasAsked === hasAsked ? [[wait.peer, to]] : []));
  const edges = kind => nodes.flatMap(({ parent, edge }, to) => (edge === kind ? [[parent, to]] : []));
  const peers = kind => links.flatMap((own, from) => own[kind].map(to => [from, to]));
  const firstCopies = holders.flatMap(({ from }, to) => (from >= 0 ? [[from, to]] : []));

  const asks = take(waits(true).map(ends => ends.toReversed()));
  const living = take(firstCopies.filter(ends => ends.every(runs)));
  const closed = take(edges(Edge.Closed));
  const arrows = [...living, ...take(firstCopies)];
  const heard = take(waits(false));
  const treeLinks = take(edges(Edge.Strong));
  const strong = take(peers('strong'));
  const faint = take([...edges(Edge.Faint), ...peers('faint')]);
  const oneIn = Math.ceil(strong.length / Math.max(MaxStrong, MaxStrongPerNode * count));
  const hasManyFaint = count > MaxNodesWithFaint || faint.length > MaxFaintPerNode * count;
  const isOfSelected = ends => ends.some(end => selected.includes(end));
  const shownStrong = strong.filter(ends => (ends[0] + ends[1]) % oneIn === 0 || isOfSelected(ends));
  const shownFaint = hasManyFaint ? faint.filter(isOfSelected) : faint;
  const isLoose = ([, to]) => nodes[to].fromEdge !== Edge.Strong;
  return {
    asks, closed, heard, strong: [...treeLinks, ...shownStrong], faint: shownFaint,
    arrows: arrows.filter(ends => !isLoose(ends)), loose: arrows.filter(isLoose),
    pastCopies: closed.filter(([from, to]) => holders[to]?.from === from),
    answers: arrows.filter(([, to]) => nodes[to].hadAsked),
    bands: holders
      .flatMap(({ bands }, from) => bands.map(({ to, share }) => ({ ends: /** @type {Ends} */ ([from, to]), share })))
      .filter(({ ends }) => Math.max(...ends) < count),
    hasMore: !summary.hasAllLinks || shownStrong.length + shownFaint.length < strong.length + faint.length,
  };
}

/** Returns the width of an arrow, CSS px. @param {import('./layouts.mjs').Layout} layout */
export const lineWidthOf = ({ r }) => Math.max(0.6, Math.min(2.8, r * 0.15));

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture
 */
export function drawBroadcastLinks(ctx, picture) {
  const { layout, palette, cluster } = picture;
  const plan = planLinks(picture);
  const width = lineWidthOf(layout);
  const head = layout.r < MinRadiusWithHead ? 0 : Math.max(5, Math.min(11, layout.r * 0.55));
  const blend = (color, share) => `rgb(${palette.over(color, share)})`;
  const dash = [2 * width + 1, 2 * width + 1];
  // The more lines there are, the lighter each one is.
  const crowd = Math.min(1, Math.sqrt(26 / Math.max(1, plan.strong.length + plan.bands.length)));
  const isTreeLink = ([from, to]) => cluster.broadcast.nodes[to]?.parent === from;
  const hasCycles = plan.strong.some(ends => !isTreeLink(ends));
  // Where cycles outnumber the arrows, the links are the picture, and the arrows must not pass for a tree.
  const isMeshed = layout.name === 'cloud' && plan.strong.length > cluster.count;

  drawLines(ctx, picture, plan.faint, { color: blend('none', 0.42), width: Math.min(1, width), dash: [3, 3] });
  drawLines(ctx, picture, plan.strong.filter(ends => !isTreeLink(ends)),
    { color: blend('none', isMeshed ? 0.75 : 0.35 + 0.4 * crowd), width: Math.max(0.6, width * 0.7 * crowd) });
  drawLines(ctx, picture, plan.strong.filter(isTreeLink),
    { color: blend('none', head > 0 ? 0.9 : 0.5), width: hasCycles ? width * 0.8 : width });
  drawLines(ctx, picture, plan.heard, { color: blend('suspect', 0.75), width: Math.min(1.2, width), dash: [5, 4] });
  drawLines(ctx, picture, plan.closed, { color: palette.css('dead'), width: Math.max(1, width * 0.7), dash });
  // The head of the arrow stays, or the copy would seem to have come from nowhere.
  drawLines(ctx, picture, plan.pastCopies, { color: blend('a', 0.85), width, head, dash: NoLine });
  drawLines(ctx, picture, plan.answers, { color: blend('suspect', 0.4), width: width * 4 });
  const arrow = { color: blend('a', head > 0 ? 0.85 : 0.45), width: isMeshed ? 0.6 : width, head };
  drawLines(ctx, picture, plan.loose, { ...arrow, width: width * 0.65, dash: [width, 2 * width] });
  drawLines(ctx, picture, plan.arrows, arrow);
  drawBands(ctx, picture, plan.bands);
  const asking = { color: palette.css('suspect'), width: Math.max(1, width * (plan.asks.length > 8 ? 0.6 : 1.3)) };
  drawLines(ctx, picture, plan.asks, { ...asking, head: head * 1.1 });
  ctx.globalAlpha = 1;
}

/** A line that crosses a partition is from before it. */
function drawLines(ctx, picture, pairs, { color, width, head = 0, dash = [] }) {
  const { layout } = picture;
  ctx.strokeStyle = color;
  ctx.fillStyle = color;
  for (const [from, to] of pairs) {
    ctx.globalAlpha = picture.isBright(to) && !isPartitioned(layout, from, to) ? 1 : 0.2;
    drawLink(ctx, linkBetween(layout, from, to, layout.r < MinRadiusWithHead ? 0 : 1.5), { width, head, dash });
  }
}

/** A band is as long as the part of its copy that has left. */
function drawBands(ctx, { layout, palette, cluster }, bands) {
  const width = Math.max(1.5, Math.min(7, layout.r * 0.36)) * (bands.length > 100 ? 0.5 : 1);
  ctx.globalAlpha = 1;
  for (const { ends: [from, to], share } of bands) {
    const link = linkBetween(layout, from, to, 0);
    const color = cluster.slotOf(to) === 0 ? 'a' : 'b';
    ctx.strokeStyle = palette.css(color, 0.2);
    drawLink(ctx, link, { width: 0.8 });
    ctx.strokeStyle = palette.css(color, color === 'a' ? 0.45 : 0.25);
    if (share > 0) drawLink(ctx, link, { width, until: share });
  }
}
