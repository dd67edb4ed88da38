import { Look } from '/js/stage/items.mjs';
import { drawCell } from '/js/stage/key-cells.mjs';
import { equal } from './check.mjs';

const palette = { css: () => '#000', ink: () => '#fff', font: 'sans-serif' };

function countInk(height) {
  const ctx = new OffscreenCanvas(20, 20).getContext('2d');
  drawCell(ctx, palette, { x: 10, y: 10, width: 12, height }, { look: Look.Newest, name: '' });
  return ctx.getImageData(0, 0, 20, 20).data.filter(level => level > 0).length;
}

export function A_cell_that_has_no_room_is_left_out() {
  equal([countInk(12) > 0, countInk(0), countInk(-3)], [true, 0, 0]);
}
