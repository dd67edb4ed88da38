/** Draws the rulers and zone names of the heat grid: the first node of each row, and the column numbers. */
import { zoneNameOf } from './scene-names.mjs';

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {import('./picture.mjs').Picture} picture
 * @param {import('./heat-grid.mjs').HeatGrid} view  the layout as seen through the camera, device px
 */
export function drawRulers(ctx, picture, view) {
  const { palette, dpr, size } = picture;
  ctx.setTransform(dpr, 0, 0, dpr, 0, 0);
  ctx.clearRect(0, 0, size.width, size.height);
  ctx.font = `500 10px ${palette.font}`;
  ctx.fillStyle = palette.css('text2');
  ctx.strokeStyle = palette.css('border');
  ctx.lineWidth = 1;
  drawColumns(ctx, picture, view);
  drawRows(ctx, picture, view);
}

/** Returns the number of cells between two labels. */
function stepFor(cellPx, roomPx) {
  return [1, 2, 5, 10, 20, 50, 100, 200, 500].find(step => step * cellPx >= roomPx) ?? 1000;
}

function drawColumns(ctx, { dpr, size }, view) {
  const cell = view.cell / dpr;
  const top = Math.max(18, view.top / dpr);
  const step = stepFor(cell, 46);
  const columns = Math.min(view.columns, view.widest);
  ctx.textAlign = 'center';
  ctx.textBaseline = 'alphabetic';
  for (let column = 0; column < columns; column += step) {
    const x = view.left / dpr + (column + 0.45) * cell;
    if (x < 40 || x > size.width - 8) continue;
    ctx.fillText(column === 0 ? '0' : `+${column * view.perCell}`, x, top - 8);
    tick(ctx, x, top - 5, x, top - 2);
  }
}

function drawRows(ctx, { dpr, size, palette, cluster }, view) {
  const cell = view.cell / dpr;
  const left = Math.max(42, view.left / dpr);
  ctx.textAlign = 'right';
  ctx.textBaseline = 'middle';
  for (const band of view.bands) {
    const step = stepFor(cell, 17);
    for (let row = 0; row < band.rows; row += step) {
      const y = view.top / dpr + (band.row + row + 0.45) * cell;
      const first = view.order[view.first[(band.row + row) * view.columns]];
      if (y < 22 || y > size.height - 6 || first === undefined) continue;
      ctx.fillText(`n${first}`, left - 7, y);
      tick(ctx, left - 5, y, left - 2, y);
    }
    const name = zoneNameOf(cluster.scene, band.zone);
    if (view.bands.length > 1) drawBandName(ctx, palette, name, { band, cell, view, dpr });
  }
}

function drawBandName(ctx, palette, name, { band, cell, view, dpr }) {
  const isFirst = band.row === 0; // Its name stands above the column numbers.
  const top = view.top / dpr + band.row * cell;
  ctx.save();
  ctx.font = `600 10.5px ${palette.font}`;
  ctx.textAlign = isFirst ? 'center' : 'left';
  const width = (Math.min(view.columns, view.widest) * view.cell) / dpr;
  ctx.fillText(name, view.left / dpr + (isFirst ? width / 2 : 0), isFirst ? Math.max(7, top - 22) : top - 9);
  ctx.restore();
}

function tick(ctx, x1, y1, x2, y2) {
  ctx.beginPath();
  ctx.moveTo(x1, y1);
  ctx.lineTo(x2, y2);
  ctx.stroke();
}
