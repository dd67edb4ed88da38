import { GaugeKind, gaugeText, toGauge } from '/js/stage/gauges.mjs';
import { equal } from './check.mjs';

const textOf = (kind, value, limit) => gaugeText({ ...toGauge({ index: 0, type: 0, value, limit }), kind }, '/');

export function A_gauge_never_shows_its_limit_before_the_value_has_reached_it() {
  equal([4.96, 5].map(value => textOf(GaugeKind.Timer, value, 5)), ['4.9/5 s', '5.0/5 s']);
  equal([19.99, 20].map(value => textOf(GaugeKind.Timer, value, 20)), ['19/20 s', '20/20 s']);
  equal([7.99, 8].map(value => textOf(GaugeKind.Level, value, 8)), ['7.9/8', '8.0/8']);
}

export function A_count_has_no_decimals_and_a_level_without_bound_stays_short() {
  equal(textOf(GaugeKind.Count, 3, 4), '3/4');
  equal(textOf(GaugeKind.Level, 52_000, 8), '>99/8');
}
