import * as drawings from '/js/design/drawing-store.mjs';
import * as labs from '/js/lab/saved-labs.mjs';
import { equal } from './check.mjs';

/** Stores a lab, and returns whether its page was told that the browser has refused it. */
function isRefused(id, run) {
  let reported = false;
  const page = { invokeMethodAsync: async (_, refused) => { reported = refused; } };
  labs.create('test', id, page).keep(JSON.stringify(run), '{}');
  return reported;
}

const runOf = id => JSON.parse(new TextDecoder().decode(labs.read('test', id)))?.run ?? null;

function withFullStorage(prepare, test) {
  localStorage.clear();
  try {
    prepare();
    for (let size = 1 << 23, key = 0; size > 0;) {
      try { localStorage.setItem(`${key++}`, 'x'.repeat(size)); } catch { size >>= 1; }
    }
    test();
  } finally {
    localStorage.clear();
  }
}

export function A_lab_that_does_not_fit_costs_no_other_lab() {
  withFullStorage(() => isRefused('a', 'small'), () => {
    equal(isRefused('b', 'x'.repeat(1000)), true);
    equal([runOf('a'), runOf('b')], ['small', null]);
  });
}

export function A_lab_that_fits_takes_the_place_of_the_oldest_one() {
  withFullStorage(() => isRefused('a', 'x'.repeat(1000)), () => {
    equal(isRefused('b', 'small'), false);
    equal([runOf('a'), runOf('b')], [null, 'small']);
  });
}

export function A_drawing_that_does_not_fit_is_refused_and_the_last_one_stays() {
  withFullStorage(() => equal(drawings.keep('drawing', '', 'old'), false), () => {
    equal(drawings.keep('drawing', '', 'x'.repeat(1000)), true);
    equal(new TextDecoder().decode(drawings.read('drawing', '')), 'old');
  });
}
