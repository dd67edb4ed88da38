import { drawDisc } from '/js/stage/disc.mjs';
import { FillBit, Ring } from '/js/stage/frame-format.mjs';
import { equal } from './check.mjs';

function textsOf(fill, ring) {
  const texts = [];
  const ctx = document.createElement('canvas').getContext('2d');
  ctx.fillText = text => texts.push(text);
  const palette = { fills: ['none'], font: 'serif', css: () => 'gray', ink: () => 'black' };
  drawDisc(ctx, palette, { x: 50, y: 50, r: 30, fill, fillBefore: fill, blend: 1, ring, badges: 0, text: '' });
  return texts;
}

export function A_doubted_member_has_a_question_mark_only_if_it_does_not_answer() {
  equal(textsOf(FillBit.NoValue, Ring.Dead), ['?']);
  equal(textsOf(FillBit.NoValue | FillBit.Answers, Ring.Dead), ['up']);
}
