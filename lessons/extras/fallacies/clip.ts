/** Each fallacy's system and picture. This is all that its page loads late. */

import type { Shape } from '../../../core/pictures/shapes/shape.ts';
import type { Fallacy } from '../fallacies.ts';
import { drawAdministrator } from './administrator-picture.ts';
import { administrator } from './administrator.ts';
import { drawBandwidth } from './bandwidth-picture.ts';
import { bandwidth } from './bandwidth.ts';
import { drawCost } from './cost-picture.ts';
import { cost } from './cost.ts';
import { drawHomogeneous } from './homogeneous-picture.ts';
import { homogeneous } from './homogeneous.ts';
import { drawLatency } from './latency-picture.ts';
import { latency } from './latency.ts';
import { drawReliable } from './reliable-picture.ts';
import { reliable } from './reliable.ts';
import { drawSecure } from './secure-picture.ts';
import { secure } from './secure.ts';
import { drawTopology } from './topology-picture.ts';
import { topology } from './topology.ts';
import {
  type FallacyChoice,
  type FallacyRun,
  type FallacyStep,
  type FallacySystem,
  type FallacyVerdict,
  runFallacy,
  runUntil,
} from './run.ts';
import { FallacySheet } from './sheet.ts';

const figures: Record<Fallacy['id'], [FallacySystem, (sheet: FallacySheet, run: FallacyRun) => void]> = {
  reliable: [reliable, drawReliable],
  latency: [latency, drawLatency],
  bandwidth: [bandwidth, drawBandwidth],
  secure: [secure, drawSecure],
  topology: [topology, drawTopology],
  administrator: [administrator, drawAdministrator],
  cost: [cost, drawCost],
  homogeneous: [homogeneous, drawHomogeneous],
};

/** A finished run, ready to be played. */
export interface FallacyClip extends Pick<FallacySystem, 'startMs' | 'speed'> {
  endMs: number;
  verdict: FallacyVerdict;
  /** In order, each at an instant of its own. */
  steps: FallacyStep[];
  draw: (atMs: number, size: { width: number; height: number }) => Shape[];
}

/** Steps at the same instant become one. */
function inOrder(steps: readonly FallacyStep[]): FallacyStep[] {
  const instants = [...new Set(steps.map(({ atMs }) => atMs))].toSorted((a, b) => a - b);
  return instants.map((atMs) => ({
    atMs,
    text: steps.flatMap((step) => (step.atMs === atMs ? [step.text] : [])).join(' '),
  }));
}

export function fallacyClip(id: Fallacy['id'], choice: FallacyChoice): FallacyClip {
  const [system, drawRun] = figures[id];
  const run = runFallacy(system, choice);
  return {
    startMs: system.startMs,
    speed: system.speed,
    endMs: system.endOf?.(run) ?? run.nowMs,
    verdict: system.judge(run),
    steps: inOrder(system.narrate(run)),
    draw(atMs, { width, height }) {
      const sheet = new FallacySheet(width, height);
      drawRun(sheet, runUntil(run, atMs));
      return sheet.shapes;
    },
  };
}
