/**
 * Turns what the painters draw on canvases into SVG, so that a picture for a slide needs no painters of its own. It
 * listens to the calls of the real contexts, which keep the state. A layer that is made of pixels stays an image.
 * @typedef {{ width: number, height: number, elements: string, background: string, color: string, font: string }}
 *   SvgDrawing
 */

const Anchors = { center: 'middle', right: 'end', end: 'end' };

/** @param {string} text */
export const escapeXml = text => String(text).replace(/[&<>"]/g, sign => `&#${sign.charCodeAt(0)};`);

const short = number => Number(number.toFixed(2));

/**
 * @param {CanvasRenderingContext2D[]} contexts the layers, from bottom to top
 * @param {() => void} draw draws all layers anew
 * @returns {string} SVG elements in device pixels
 */
export function recordSvg(contexts, draw) {
  const layers = contexts.map((ctx, index) => new SvgLayer(ctx, `layer${index}`));
  try {
    draw();
  } finally {
    for (const layer of layers) layer.stop();
  }
  return layers.map(layer => layer.toString()).join('');
}

class SvgLayer {
  #ctx;
  #name;
  #calls;
  #elements = [];
  #path = '';
  #clip = null;
  #savedClips = [];
  #hasPixels = false;

  constructor(ctx, name) {
    this.#ctx = ctx;
    this.#name = name;
    this.#calls = { ...this.#pathCalls(), ...this.#paintCalls() };
    for (const [call, record] of Object.entries(this.#calls)) {
      ctx[call] = (...values) => {
        record(...values);
        Object.getPrototypeOf(ctx)[call].apply(ctx, values);
      };
    }
  }

  stop() {
    for (const call of Object.keys(this.#calls)) delete this.#ctx[call];
  }

  toString() {
    const { canvas } = this.#ctx;
    return this.#hasPixels ? `<image width="${canvas.width}" height="${canvas.height}" href="${canvas.toDataURL()}"/>`
      : this.#elements.join('');
  }

  #pathCalls() {
    return {
      beginPath: () => { this.#path = ''; },
      closePath: () => { this.#path += this.#path && 'Z'; },
      moveTo: (x, y) => { this.#path += `M${this.#point(x, y)}`; },
      lineTo: (x, y) => this.#lineTo(x, y),
      quadraticCurveTo: (cx, cy, x, y) => { this.#path += `Q${this.#point(cx, cy)} ${this.#point(x, y)}`; },
      arc: (x, y, r, from, to, isBack) => this.#arc({ x, y, rx: r, ry: r }, from, to, isBack),
      ellipse: (x, y, rx, ry, _, from, to) => this.#arc({ x, y, rx, ry }, from, to),
      roundRect: (x, y, width, height, radius) => this.#roundRect({ x, y, width, height }, radius),
    };
  }

  #paintCalls() {
    const usePixels = () => { this.#hasPixels = true; };
    const box = (x, y, width, height) =>
      `M${[[x, y], [x + width, y], [x + width, y + height], [x, y + height]].map(at => this.#point(...at)).join('L')}Z`;
    return {
      fill: rule => this.#add(`<path d="${this.#path}" ${this.#paint('fill')}${rule ? ` fill-rule="${rule}"` : ''}/>`),
      stroke: () => this.#add(`<path d="${this.#path}" ${this.#stroke(this.#scale())}/>`),
      fillRect: (...place) => this.#add(`<path d="${box(...place)}" ${this.#paint('fill')}/>`),
      strokeRect: (...place) => this.#add(`<path d="${box(...place)}" ${this.#stroke(this.#scale())}/>`),
      fillText: (text, x, y, maxWidth) => this.#text(text, { x, y, maxWidth }, this.#paint('fill')),
      strokeText: (text, x, y, maxWidth) => this.#text(text, { x, y, maxWidth }, this.#stroke(1)),
      save: () => this.#savedClips.push(this.#clip),
      restore: () => { this.#clip = this.#savedClips.pop() ?? null; },
      clip: (rule = 'nonzero') => {
        this.#clip = `${this.#name}-${this.#elements.length}`;
        this.#elements.push(`<clipPath id="${this.#clip}"><path d="${this.#path}" clip-rule="${rule}"/></clipPath>`);
      },
      drawImage: usePixels,
      putImageData: usePixels,
    };
  }

  #add(element) {
    this.#elements.push(this.#clip ? `<g clip-path="url(#${this.#clip})">${element}</g>` : element);
  }

  #scale() {
    const { a, b } = this.#ctx.getTransform();
    return Math.hypot(a, b);
  }

  #point(x, y) {
    const { a, b, c, d, e, f } = this.#ctx.getTransform();
    return `${short(a * x + c * y + e)} ${short(b * x + d * y + f)}`;
  }

  #lineTo(x, y) {
    this.#path += `${this.#path ? 'L' : 'M'}${this.#point(x, y)}`;
  }

  /** In two halves, because one arc of SVG cannot be a full circle. */
  #arc({ x, y, rx, ry }, from, to, isBack = false) {
    const turn = 2 * Math.PI;
    const asked = isBack ? from - to : to - from;
    const sweep = (asked >= turn - 1e-9 ? turn : ((asked % turn) + turn) % turn) * (isBack ? -1 : 1);
    const at = share => [x + rx * Math.cos(from + share * sweep), y + ry * Math.sin(from + share * sweep)];
    const radii = `${short(rx * this.#scale())} ${short(ry * this.#scale())}`;
    this.#lineTo(...at(0));
    for (const share of [0.5, 1]) this.#path += `A${radii} 0 0 ${isBack ? 0 : 1} ${this.#point(...at(share))}`;
  }

  #roundRect({ x, y, width, height }, radius) {
    const r = Math.min(radius, width / 2, height / 2);
    const corners = [[x + width - r, y + r], [x + width - r, y + height - r], [x + r, y + height - r], [x + r, y + r]];
    this.#path += `M${this.#point(x + r, y)}`;
    corners.forEach(([cx, cy], quarter) =>
      this.#arc({ x: cx, y: cy, rx: r, ry: r }, (quarter - 1) * Math.PI / 2, quarter * Math.PI / 2));
    this.#path += 'Z';
  }

  /** Programs for slides do not all know rgba(). @param {'fill' | 'stroke'} kind */
  #paint(kind) {
    const style = this.#ctx[`${kind}Style`];
    const [, rgb, alpha] = /^rgba\((.*), ([^,]*)\)$/.exec(style) ?? [];
    const opacity = short(this.#ctx.globalAlpha * Number(alpha ?? 1));
    return `${kind}="${rgb ? `rgb(${rgb})` : style}"${opacity < 1 ? ` ${kind}-opacity="${opacity}"` : ''}`;
  }

  #stroke(scale) {
    const ctx = this.#ctx;
    const dashes = ctx.getLineDash().map(length => short(length * scale)).join(' ');
    return `fill="none" ${this.#paint('stroke')} stroke-width="${short(ctx.lineWidth * scale)}" `
      + `stroke-linecap="${ctx.lineCap}" stroke-linejoin="${ctx.lineJoin}"${dashes && ` stroke-dasharray="${dashes}"`}`;
  }

  /** The baseline is computed here, because programs for slides ignore dominant-baseline. */
  #text(text, { x, y, maxWidth }, paint) {
    const ctx = this.#ctx;
    const { a, b, c, d, e, f } = ctx.getTransform();
    const { width, alphabeticBaseline } = ctx.measureText(text);
    const [, weight, size] = /(?:(\w+) )?([\d.]+)px/.exec(ctx.font);
    const squeezed = width > maxWidth ? ` textLength="${short(maxWidth)}" lengthAdjust="spacingAndGlyphs"` : '';
    this.#add(`<text transform="matrix(${[a, b, c, d, e, f].map(part => Number(part.toFixed(4))).join(' ')})" `
      + `x="${short(x)}" y="${short(y - (alphabeticBaseline ?? 0))}" font-size="${size}" `
      + `font-weight="${weight ?? 400}" text-anchor="${Anchors[ctx.textAlign] ?? 'start'}"${squeezed} ${paint}>`
      + `${escapeXml(text)}</text>`);
  }
}
