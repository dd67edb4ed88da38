/**
 * Places texts so that they do not overlap each other, a disc or the edge of the stage, and draws them as pills.
 * @typedef {{ x: number, y: number, width: number, height: number }} Box  center and size, in layout coordinates
 */

const Gap = 2;
/** A badge that is nearer to another disc could be taken for a badge of that one. */
const BadgeGap = 4;
const MinFont = 11;

export class LabelBoard {
  #layout;
  /** @type {Box[]} */
  #taken;

  /** @param {import('./layouts.mjs').Layout} layout @param {Box[]} [taken] */
  constructor(layout, taken = []) {
    this.#layout = layout;
    this.#taken = taken;
  }

  /** Returns a board with the same texts, to which others can be added. */
  copy() {
    return new LabelBoard(this.#layout, [...this.#taken]);
  }

  /** Erases what was drawn over the texts of the board. @param {CanvasRenderingContext2D} ctx */
  erase(ctx) {
    for (const { x, y, width, height } of this.#taken) ctx.clearRect(x - width / 2, y - height / 2, width, height);
  }

  /** Keeps texts away from some boxes. @param {Box[]} boxes */
  reserve(boxes) {
    this.#taken.push(...boxes);
  }

  /**
   * Takes the first free one of some boxes.
   * @param {Box[]} boxes
   * @param {number} [owner] a node whose disc the box may cover
   * @returns {Box | undefined}
   */
  place(boxes, owner = -1) {
    const box = boxes.find(one => this.#isFree(one, owner));
    if (box) this.#taken.push(box);
    return box;
  }

  /**
   * Replaces a box of the board by the first free one of some others, if there is one.
   * @param {Box} old
   * @param {Box[]} boxes
   * @param {number} owner a node whose disc the box may cover
   * @returns {Box} the new box, or else the old one
   */
  replace(old, boxes, owner) {
    this.#taken = this.#taken.filter(box => box !== old);
    const box = this.place(boxes, owner);
    if (!box) this.#taken.push(old);
    return box ?? old;
  }

  #isFree({ x, y, width, height }, owner) {
    const layout = this.#layout;
    if (x < width / 2 + 1 || y < height / 2 + 1) return false;
    if (x > layout.width - width / 2 - 1 || y > layout.height - height / 2 - 1) return false;
    for (const other of this.#taken) {
      if (Math.abs(other.x - x) < (other.width + width) / 2 + Gap
        && Math.abs(other.y - y) < (other.height + height) / 2 + Gap) return false;
    }
    const beyond = (distance, size) => Math.max(0, Math.abs(distance) - size / 2);
    const clear = layout.r + (owner < 0 ? 1 : BadgeGap);
    const distanceOf = layout.isSquare ? Math.max : Math.hypot;
    return layout.x.every((discX, i) =>
      i === owner || distanceOf(beyond(discX - x, width), beyond(layout.y[i] - y, height)) > clear);
  }
}

/**
 * Returns the box of a size that touches a circle around a node in a direction.
 * @param {{ x: number, y: number }} center
 * @param {[number, number]} direction a unit vector
 * @param {number} radius
 * @param {{ width: number, height: number }} size
 * @returns {Box}
 */
export function beside(center, [ux, uy], radius, { width, height }) {
  const push = part => Math.max(-1, Math.min(1, part * 2));
  return {
    x: center.x + ux * radius + (push(ux) * width) / 2, y: center.y + uy * radius + (push(uy) * height) / 2,
    width, height,
  };
}

/** Returns the font size of pills, which follows that of the discs. @param {import('./picture.mjs').Picture} picture */
export function pillFontOf({ layout, palette }) {
  return Math.max(MinFont, Math.min(1, layout.r / 34) * (palette.nameSize - 1.5));
}

/** Sets the font of pills and returns the size of one. */
export function measurePill(ctx, picture, text, scale = 1) {
  const size = Math.max(MinFont, pillFontOf(picture) * scale);
  ctx.font = `600 ${size.toFixed(1)}px ${picture.palette.font}`;
  return { width: ctx.measureText(text).width + size * 1.4, height: size * 1.85 };
}

/**
 * Draws a pill with the current font.
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./palette.mjs').Palette} palette
 * @param {Box} box
 * @param {{ text: string, color: string, isSolid?: boolean }} look
 */
export function drawPill(ctx, palette, { x, y, width, height }, { text, color, isSolid }) {
  const word = palette.wordOf(color);
  ctx.beginPath();
  ctx.roundRect(x - width / 2, y - height / 2, width, height, height / 2);
  ctx.fillStyle = palette.css(isSolid ? word : 'canvas');
  ctx.fill();
  ctx.lineWidth = 1.4;
  ctx.strokeStyle = palette.css(word);
  ctx.stroke();
  ctx.fillStyle = isSolid ? palette.ink(word) : palette.css(word);
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.fillText(text, x, y + 0.5);
}

/**
 * Returns the boxes of all texts that a function draws, in device pixels. It measures the calls of the canvas, not what
 * a board has planned, so that tests can check the board.
 * @param {CanvasRenderingContext2D[]} contexts
 * @param {() => void} draw
 */
export function recordTexts(contexts, draw) {
  const boxes = [];
  for (const ctx of contexts) {
    ctx.fillText = (text, x, y, maxWidth) => {
      const size = ctx.measureText(text);
      const { a, d, e, f } = ctx.getTransform();
      const squeeze = Math.min(1, (maxWidth ?? Infinity) / size.width);
      boxes.push({
        text, left: (x - size.actualBoundingBoxLeft * squeeze) * a + e,
        right: (x + size.actualBoundingBoxRight * squeeze) * a + e,
        top: (y - size.actualBoundingBoxAscent) * d + f, bottom: (y + size.actualBoundingBoxDescent) * d + f,
      });
      Object.getPrototypeOf(ctx).fillText.call(ctx, text, x, y, maxWidth);
    };
  }
  draw();
  for (const ctx of contexts) delete ctx.fillText;
  return boxes;
}
