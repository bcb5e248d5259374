/** The knobs and controls of the primers in which users call a service. */

import { healths } from '../../../../core/simulator/cast/visible-calls.ts';
import type { Tone } from '../../../../core/pictures/timeline/timeline.ts';
import { choice, count } from '../../knobs.ts';
import type { BeatControl } from './controls.ts';

const mostPerSecond = 8;

export const callKnobs = {
  send: count('Calls at once', 0, { min: 0, max: 50 }),
  traffic: count('Traffic', 0, { min: 0, max: mostPerSecond }, '1/s'),
  service: choice('The service', healths),
};

function health(name: (typeof healths)[number], label: string, tone: Tone): BeatControl {
  return { is: 'choice', label, at: 'service', knob: 'service', value: healths.indexOf(name), tone };
}

export const healthControls = {
  healthy: health('healthy', 'Healthy', 'holds'),
  slow: health('slow', 'Slow', 'waits'),
  down: health('down', 'Down', 'harm'),
  hung: health('hung', 'Hung', 'doubtful'),
  half: health('half-broken', 'Half-broken', 'harm'),
  flaky: health('flaky', 'Flaky', 'harm'),
};

export function trafficControl(at: string): BeatControl {
  return { is: 'slider', label: 'Traffic', at, knob: 'traffic', min: 1, max: mostPerSecond, unit: 'a second' };
}
