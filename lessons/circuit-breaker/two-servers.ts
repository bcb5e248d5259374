/** A service that an open breaker helps: after a stall, a busy server can't catch up until the calls stop. */

import { balancedService, behindBreaker, type Traffic } from '../../core/simulator/cast/breaker.ts';
import { type Outage, outagesOf } from '../../core/analysis/facts/faults.ts';
import { oncePerTrace, stepsOf } from '../../core/analysis/facts/steps.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import type { BreakerRules } from '../../core/machines/breaker/rules.ts';
import type { Layer } from '../../core/machines/stack/stack.ts';
import type { Cue } from '../../core/simulator/scenario/scenario.ts';
import { numberOf } from '../../core/trace/fields.ts';
import type { Trace } from '../../core/trace/record.ts';

const stallingServer = 'service/server-2';

/** The servers only just keep up: at five calls a second, each gets one every 400 ms. More traffic gets faster servers. */
function serviceMsFor({ perSecond }: Traffic): number {
  return Math.floor(395 / Math.max(1, perSecond / 5));
}

/** Two trial calls for each server: a bad server fails the trial, and one stray failure doesn't. */
const fourTrials: BreakerRules['halfOpen'] = {
  permits: 4,
  permitsFor: 'admissions',
  extras: 'reject',
  reopens: [{ of: 'failures', calls: 2 }],
  closes: { completed: 4, noneInFlight: false },
};

export function twoServers(rules: BreakerRules, traffic: Traffic, around?: (breaker: Layer) => Layer): Actors {
  const open = { ...rules.open, since: 'opening' } as const;
  return {
    ...behindBreaker(['the-app'], { ...rules, open, halfOpen: fourTrials, stale: 'dropped' }, traffic, around),
    ...balancedService(traffic.failing, ['service/server-1', stallingServer], serviceMsFor(traffic)),
  };
}

/** The values of the knob `outage`, from 1. */
export const outages = ['broke', 'hung', 'lostInstance'] as const;

/** What a new value of that knob does. */
export function outageTurn(value: number): Omit<Cue, 'atMs'>[] {
  const how = outages[value - 1];
  const scale = (servers: number) => ({ to: stallingServer, event: { type: 'scale', servers } });
  if (how === 'lostInstance') return [scale(0)];
  return [{ to: 'service', event: { type: how ?? 'recovered' } }, scale(1)];
}

/** It lasts until the server has worked off its queue. */
interface Stall extends Outage {
  resumedMs: number;
}

export const stallsOf = oncePerTrace((trace): readonly Stall[] => {
  const stalls: Stall[] = [];
  let stall: Stall | undefined;
  let waiting = 0;
  for (const step of stepsOf(trace, stallingServer)) {
    const { seq, atMs, event, values } = step;
    const servers = numberOf(event, 'servers');
    waiting = numberOf(values, 'waiting') ?? waiting;
    if (servers === 0) {
      if (stall) stall.toMs = atMs;
      stall = { seq, how: 'lostInstance', fromMs: atMs, resumedMs: Infinity, toMs: Infinity };
      stalls.push(stall);
    } else if (stall && servers !== undefined) stall.resumedMs = Math.min(stall.resumedMs, atMs);
    if (stall && stall.resumedMs <= atMs && waiting === 0) {
      stall.toMs = atMs;
      stall.over = step;
      stall = undefined;
    }
  }
  return stalls;
});

export function serviceOutages(trace: Trace): Outage[] {
  return [...outagesOf(trace, 'service'), ...stallsOf(trace)].sort((a, b) => a.seq - b.seq);
}
