import { FrameKind } from '/js/stage/frame-format.mjs';
import { create } from '/js/stage/stage.mjs';
import { equal } from './check.mjs';
import { frame, scene } from './frames.mjs';

const Snapshot = { kind: FrameKind.Snapshot, flags: 0 };

const nextPaint = () => new Promise(resolve => requestAnimationFrame(resolve));

async function drawAfter(stage, draws) {
  while (stage.report().draws <= draws) await nextPaint();
}

export async function A_new_run_is_not_drawn_before_its_first_frame() {
  const root = document.body.appendChild(document.createElement('div'));
  Object.assign(root.style, { position: 'fixed', inset: '0' });
  const stage = create(root);
  stage.push(scene({ n: 4, epoch: 1 }));
  stage.push(frame(Snapshot));
  await drawAfter(stage, 0);
  const { draws } = stage.report();

  stage.push(scene({ n: 4, epoch: 2 }));
  await nextPaint();
  await nextPaint();

  equal(stage.report().draws, draws);
  stage.push(frame(Snapshot));
  await drawAfter(stage, draws);
  stage.dispose();
}
