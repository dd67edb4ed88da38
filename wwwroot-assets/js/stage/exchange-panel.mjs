/**
 * Draws one exchange large: what the nodes compare, their cells in two rows, and a line for each message.
 * @typedef {{ left: number, top: number, width: number, height: number }} Area
 *
 * @typedef {object} Sheet  What all parts of the panel draw with.
 * @property {CanvasRenderingContext2D} ctx
 * @property {import('./palette.mjs').Palette} palette
 * @property {import('./scene.mjs').Scene} scene
 * @property {import('./items.mjs').Exchange} exchange
 * @property {number} font    size of its texts, CSS px
 * @property {number} gutter  width of the column with the names of the nodes
 */
import { drawFigure, write } from './exchange-figures.mjs';
import { drawCell } from './key-cells.mjs';
import { nameOf } from './scene-names.mjs';

/** A lower panel lists its messages in two columns, and has their total in its title. CSS px. */
const MinRoomyHeight = { withFigure: 340, plain: 170 };
const MaxLines = 8;
/** In less room, the texts of a figure would cover each other. Multiples of the size of a text. */
const MinFigureLines = 6;

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture with a panel
 */
export function drawExchange(ctx, { panel, palette, cluster }) {
  const { scene } = cluster;
  const { exchange } = cluster.items;
  const isRoomy = panel.height >= MinRoomyHeight[scene.items.hasFigure ? 'withFigure' : 'plain'];
  const font = isRoomy ? Math.min(palette.nameSize - 1.5, panel.width / 29) : 11;
  const longest = Math.max(2, ...(exchange?.nodes ?? []).map(node => nameOf(scene, node).length));
  const sheet = { ctx, palette, scene, exchange, font, gutter: font * (0.7 * Math.min(6, longest) + 0.7) };
  ctx.beginPath();
  ctx.roundRect(panel.left, panel.top, panel.width, panel.height, 10);
  ctx.fillStyle = palette.css('page');
  ctx.fill();
  ctx.lineWidth = 1;
  ctx.strokeStyle = palette.css('border');
  ctx.stroke();
  if (!exchange) {
    const middle = { x: panel.left + panel.width / 2, y: panel.top + panel.height / 2 };
    write(sheet, 'The first exchange will be shown here.', { ...middle, color: 'text2', align: 'center' });
    return;
  }

  const [title, figure, rows, note, lines] = divide(sheet, panel, isRoomy);
  drawTitle(sheet, title, isRoomy);
  if (scene.items.hasFigure && figure.height >= MinFigureLines * font) drawFigure(sheet, figure);
  drawRows(sheet, rows);
  const text = `The keys before the exchange.${exchange.sent.length > 0 ? ' Framed ones are sent.' : ''}`;
  write(sheet, text, { x: note.left + sheet.gutter, y: middleOf(note), color: 'text2', scale: isRoomy ? 0.85 : 0.95 });
  if (isRoomy) drawTable(sheet, lines);
  else drawColumns(sheet, lines);
}

const middleOf = ({ top, height }) => top + height / 2;

/** Returns the areas from top to bottom. They keep their size while messages are added. */
function divide({ scene, font, gutter }, panel, isRoomy) {
  const pad = isRoomy ? font : 7;
  const width = panel.width - 2 * pad;
  const count = Math.min(MaxLines, scene.items.exchangeLines);
  const cell = Math.max(12, Math.min(isRoomy ? 26 : 19, (width - gutter) / scene.items.names.length));
  const line = font * Math.max(1.45, Math.min(1.9, panel.height / 260));
  const heights = isRoomy
    ? [font * 2, 0, 2 * cell + 10, font * 1.7, (count + 1) * line]
    : [17, 0, 2 * cell + 6, 14, Math.ceil(count / 2) * 14.5];
  const spare = panel.height - 1.4 * pad - heights.reduce((sum, height) => sum + height);
  heights[1] = Math.max(0, scene.items.hasFigure ? spare : spare / 2);
  let top = panel.top + pad * 0.7;
  return heights.map(height => {
    top += height;
    return { left: panel.left + pad, top: top - height, width, height };
  });
}

/** @param {Sheet} sheet @param {Area} area @param {boolean} isRoomy */
function drawTitle(sheet, area, isRoomy) {
  const { exchange } = sheet;
  const y = area.top + sheet.font * 0.7;
  const side = isRoomy ? { color: 'text2', scale: 0.88 } : { weight: 700 };
  const used = write(sheet, isRoomy ? exchange.method : `this exchange: ${exchange.total}`,
    { x: area.left + area.width, y, align: 'right', ...side });
  write(sheet, exchange.title, { x: area.left, y, weight: 700, scale: 1.1, maxWidth: area.width - used - 10 });
}

/** @param {Sheet} sheet @param {Area} area */
function drawRows(sheet, area) {
  const { ctx, palette, exchange, scene, gutter } = sheet;
  const { names } = scene.items;
  const pitch = (area.width - gutter) / names.length;
  const height = (area.height - 6) / 2;
  const gap = Math.min(3.5, pitch * 0.2);
  exchange.rows.slice(0, 2).forEach((looks, row) => {
    const y = area.top + 3 + (row + 0.5) * height;
    write(sheet, nameOf(scene, exchange.nodes[row]), { x: area.left, y, weight: 700, maxWidth: gutter - 5 });
    looks.slice(0, names.length).forEach((look, cell) => {
      const box = { x: area.left + gutter + (cell + 0.5) * pitch, y, width: pitch - gap, height: height - 3 };
      drawCell(ctx, palette, box, { look, name: names[cell] });
    });
  });
  ctx.beginPath();
  for (const first of exchange.sent.filter(cell => !exchange.sent.includes(cell - 1))) {
    let count = 1;
    while (exchange.sent.includes(first + count)) count++;
    ctx.roundRect(area.left + gutter + first * pitch, area.top + 2, count * pitch, area.height - 4, 4);
  }
  ctx.lineWidth = Math.min(1.8, pitch * 0.2);
  ctx.strokeStyle = palette.css('a');
  ctx.stroke();
}

/** Returns the last lines that have room. The first of them then says how many are left out. */
function lastLines({ lines }, count) {
  const more = { text: `${lines.length - count + 1} earlier messages`, hasArrived: true };
  return lines.length <= count ? lines : [more, ...lines.slice(1 - count)];
}

/** @param {Sheet} sheet @param {Area} area */
function drawTable(sheet, area) {
  const { ctx, palette, exchange, scene } = sheet;
  const count = Math.min(MaxLines, scene.items.exchangeLines);
  const height = area.height / (count + 1);
  lastLines(exchange, count).forEach((line, place) =>
    drawLine(sheet, { ...area, top: area.top + place * height, height }, line));
  const y = area.top + (count + 0.5) * height + 2;
  ctx.fillStyle = palette.css('border');
  ctx.fillRect(area.left, y - height / 2, area.width, 1);
  write(sheet, 'This exchange', { x: area.left, y, weight: 700 });
  write(sheet, exchange.total, { x: area.left + area.width, y, weight: 700, align: 'right' });
}

/** @param {Sheet} sheet @param {Area} area */
function drawColumns(sheet, area) {
  const rows = Math.ceil(Math.min(MaxLines, sheet.scene.items.exchangeLines) / 2);
  const gap = 14;
  const width = (area.width - gap) / 2;
  const height = area.height / rows;
  lastLines(sheet.exchange, 2 * rows).forEach((line, place) => {
    const left = area.left + Math.floor(place / rows) * (width + gap);
    drawLine(sheet, { left, top: area.top + (place % rows) * height, width, height }, line);
  });
}

/** The line of a message that is on its way is highlighted. */
function drawLine(sheet, area, { from, to, text, brief = text, bytes = '', hasArrived, isLost = false }) {
  const { ctx, palette, scene, font } = sheet;
  const isOnItsWay = !hasArrived && !isLost;
  const y = middleOf(area);
  if (isOnItsWay) {
    ctx.beginPath();
    ctx.roundRect(area.left - 4, area.top, area.width + 8, area.height, 4);
    ctx.fillStyle = palette.css('a', 0.16);
    ctx.fill();
  }
  const weight = isOnItsWay ? 700 : 400;
  const ends = from === undefined ? '' : `${nameOf(scene, from)}→${nameOf(scene, to)}`;
  const start = write(sheet, ends, { x: area.left, y, color: 'text2', maxWidth: area.width / 3 });
  const end = write(sheet, bytes, { x: area.left + area.width, y, weight, align: 'right' });
  const indent = Math.max(start + 5, area.width > 22 * font ? 5 * font : 3.9 * font);
  const maxWidth = area.width - indent - end - 5;
  const words = (ctx.measureText(String(text)).width > maxWidth || isLost ? brief : text) + (isLost ? ', lost' : '');
  write(sheet, words, { x: area.left + indent, y, weight, maxWidth });
}
