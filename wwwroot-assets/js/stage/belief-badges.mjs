/**
 * What a node believes about the subject, as a badge at its rim: the name of that member and a sign, or only the sign
 * where there is no room. In a cloud or grid it is a dot. A belief never changes the disc.
 * @typedef {import('./labels.mjs').Box} Box
 * @typedef {{ boxes: Box[], name: string, fontSize: number }} BeliefPlan  a square box has room only for the sign
 */
import { Ring } from './frame-format.mjs';
import { nameOf } from './scene-names.mjs';

const MinFont = 9.5;
/** A name would hide too much of a smaller disc. */
const MinRadiusWithName = 10;
/** A badge below a disc covers this much of it, so that it clearly belongs to that disc. CSS px. */
const MinOverlap = 5;
/** Sizes of the badges with a name, in order of preference. */
const Scales = [1, 0.85, 0.7];
/**
 * Places at the rim, in order of preference: where the inner corner or edge of a badge is, in radii to the right and
 * down. They spare the texts of the disc.
 * @type {[number, number][]}
 */
const Sides = [
  [0.1, -0.58], [0.48, -0.4], [-0.1, -0.58], [-0.48, -0.4], [0, -0.66],
  [0.8, 0], [-0.8, 0], [0.1, 0.74], [-0.1, 0.74], [0, 0.76],
];
/** The same at the frame of a tile, whose cells stay visible. @type {[number, number][]} */
const TileSides = [[0.45, -0.94], [0.45, 0.94], [0.1, 0.94], [0.1, -0.94], [-0.1, 0.94], [-0.1, -0.94], [0.9, 0]];

/** In a row, a badge at a corner would be as near to the next tile. @type {[number, number][]} */
const RowSides = [[0, 0.94], [0, -0.94]];

/** @param {import('./layouts.mjs').Layout} layout */
function sidesOf({ isSquare, isRow }) {
  if (!isSquare) return Sides;
  return isRow ? RowSides : TileSides;
}

/**
 * Finds a place for the badge of each node. It does not depend on the belief, so that no badge moves when that changes.
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture
 * @param {import('./labels.mjs').LabelBoard} board receives the badges
 * @returns {BeliefPlan}
 */
export function placeBeliefs(ctx, picture, board) {
  const { cluster, layout, palette } = picture;
  const name = nameOf(cluster.scene, cluster.scene.member);
  for (const scale of Scales) {
    const fontSize = Math.max(MinFont, scale * Math.min(palette.nameSize, 4 + layout.r * 0.34));
    const size = sizeWithName(ctx, palette, name, fontSize);
    const fits = placeAll(picture, board.copy(), size).every(Boolean);
    if (fits) return { boxes: placeAll(picture, board, size), name, fontSize };
  }
  const diameter = Math.max(8, Math.min(20, layout.r * 0.9));
  const size = { width: diameter, height: diameter };
  const sides = sidesOf(layout);
  const signs = placeAll(picture, board, size).map((box, index) => box ?? atRim(layout, index, sides[0], size));
  if (layout.r < MinRadiusWithName) return { boxes: signs, name, fontSize: MinFont };

  // A cross alone can be taken for the state of its own disc, so each badge that has room still gets the name.
  const named = sizeWithName(ctx, palette, name, MinFont);
  const boxes = signs.map((box, index) =>
    board.replace(box, sides.map(side => atRim(layout, index, side, named)), index));
  return { boxes, name, fontSize: MinFont };
}

/** Whether a badge has room only for its sign. @param {{ width: number, height: number } | undefined} box */
export const lacksName = box => box !== undefined && box.width <= box.height;

function sizeWithName(ctx, palette, name, fontSize) {
  setFont(ctx, palette, fontSize);
  return { width: ctx.measureText(name).width + fontSize * 1.9, height: fontSize * 1.55 };
}

/** Returns a box for each node except the subject; undefined where there is no room. */
function placeAll({ cluster, layout }, board, size) {
  const boxes = [];
  for (let index = 0; index < Math.min(cluster.count, layout.x.length); index++) {
    if (index === cluster.scene.member) continue;
    boxes[index] = board.place(sidesOf(layout).map(side => atRim(layout, index, side, size)), index);
  }
  return boxes;
}

function atRim({ x, y, r }, index, [right, down], { width, height }) {
  const rim = r < MinRadiusWithName ? down * r : Math.min(down * r, r - MinOverlap);
  return {
    x: x[index] + right * r + (Math.sign(right) * width) / 2, y: y[index] + rim + (Math.sign(down) * height) / 2,
    width, height,
  };
}

function setFont(ctx, palette, size) {
  ctx.font = `700 ${size.toFixed(1)}px ${palette.font}`;
}

/** @param {CanvasRenderingContext2D} ctx @param {import('./picture.mjs').Picture} picture */
export function drawBeliefs(ctx, picture) {
  const plan = picture.labels.beliefs;
  plan?.boxes.forEach((box, index) => {
    const look = Looks[picture.cluster.belief[index]];
    if (!look) return;
    ctx.globalAlpha = picture.isBright(index) ? 1 : 0.16;
    const text = lacksName(box) ? { name: '', fontSize: box.height / 1.3 } : plan;
    drawBadge(ctx, picture.palette, box, look, text);
  });
}

function drawBadge(ctx, palette, { x, y, width, height }, { color, isSolid, sign }, { name, fontSize }) {
  ctx.beginPath();
  ctx.roundRect(x - width / 2, y - height / 2, width, height, height / 2);
  ctx.lineWidth = isSolid ? 2.5 : 4;
  ctx.strokeStyle = palette.css('canvas');
  ctx.stroke();
  ctx.fillStyle = palette.css(isSolid ? color : 'canvas');
  ctx.fill();
  if (!isSolid) {
    ctx.lineWidth = 1.5;
    ctx.strokeStyle = palette.css(color);
    ctx.stroke();
  }
  const ink = isSolid ? palette.ink(color) : palette.css(color);
  if (name !== '') {
    setFont(ctx, palette, fontSize);
    ctx.textAlign = 'left';
    ctx.textBaseline = 'middle';
    ctx.fillStyle = ink;
    ctx.fillText(name, x - width / 2 + fontSize * 0.45, y + fontSize * 0.05);
  }
  drawSign(ctx, sign, { x: x + (width - height) / 2, y, size: fontSize * 0.28 }, ink);
}

/**
 * Draws a sign as lines, which are sharp at any size and need no font.
 * @param {CanvasRenderingContext2D} ctx
 * @param {number[][][]} sign lines through points from -1 to 1
 * @param {{ x: number, y: number, size: number }} place
 * @param {string} ink
 */
export function drawSign(ctx, sign, { x, y, size }, ink) {
  ctx.beginPath();
  for (const [first, ...others] of sign) {
    ctx.moveTo(x + first[0] * size, y + first[1] * size);
    for (const [right, down] of others) ctx.lineTo(x + right * size, y + down * size);
  }
  ctx.lineWidth = Math.max(1.2, size * 0.5);
  ctx.lineCap = 'round';
  ctx.lineJoin = 'round';
  ctx.strokeStyle = ink;
  ctx.stroke();
  ctx.lineCap = 'butt';
}

export const Signs = Object.freeze({
  check: [[[-1, 0.1], [-0.3, 0.8], [1, -0.8]]],
  question: [
    [[-0.65, -0.7], [-0.4, -1.15], [0.05, -1.28], [0.5, -1.1], [0.65, -0.65], [0.4, -0.25], [0, 0.05], [0, 0.35]],
    [[0, 1.2], [0, 1.25]],
  ],
  cross: [[[-0.85, -0.85], [0.85, 0.85]], [[0.85, -0.85], [-0.85, 0.85]]],
  arrow: [[[-1, 0], [1, 0]], [[0.2, -0.8], [1, 0], [0.2, 0.8]]],
  dash: [[[-0.8, 0], [0.8, 0]]],
  bars: [[[-0.55, -0.85], [-0.55, 0.85]], [[0.55, -0.85], [0.55, 0.85]]],
});

const Looks = {
  [Ring.Alive]: { color: 'aliveWord', isSolid: false, sign: Signs.check },
  [Ring.Suspect]: { color: 'suspectWord', isSolid: true, sign: Signs.question },
  [Ring.Dead]: { color: 'deadWord', isSolid: true, sign: Signs.cross },
  [Ring.Left]: { color: 'left', isSolid: true, sign: Signs.arrow },
  [Ring.Unknown]: { color: 'left', isSolid: false, sign: Signs.dash },
};

/** The colors of beliefs in a cloud or grid. A node that has heard of no problem has no dot. */
export const DotColors = Object.freeze({ [Ring.Suspect]: 'suspect', [Ring.Dead]: 'heard', [Ring.Left]: 'heard' });

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {{ x: number, y: number, r: number }} disc
 * @param {number} belief
 */
export function drawBeliefDot(ctx, palette, { x, y, r }, belief) {
  if (!DotColors[belief]) return;
  const radius = Math.max(1.3, r * 0.46);
  for (const [size, color] of [[radius + Math.min(1, r * 0.12), 'canvas'], [radius, DotColors[belief]]]) {
    ctx.beginPath();
    ctx.arc(x + r * 0.68, y - r * 0.68, size, 0, 2 * Math.PI);
    ctx.fillStyle = palette.css(color);
    ctx.fill();
  }
}
