/** What `zk.lock` does for a design, which the author's own library may not do. */

import { participantOf } from '../../trace/participant-of.ts';
import type { StepRecord, TraceRecord } from '../../trace/record.ts';
import { codeEffects } from './code-effects.ts';
import type { DesignRun } from './design.ts';
import { nameOf } from './findings.ts';

const rawCalls = 'if your library doesn’t, write its steps with zk.create and zk.delete.';

/** For a pass that covers many runs of a design that uses `zk.lock`. */
export const lockCaveat: string = `This relies on zk.lock, which retries a failed release and finds its znode again after a lost reply; ${rawCalls}`;

export interface LockService {
  /** Of the call that was helped. */
  line: number;
  /** A sentence for the diagram. */
  remark: string;
  /** The same, and what to do about it. */
  warning: string;
}

/** @returns what the lock has done about the requests that failed in this run. */
export function lockServices({ plan, records }: DesignRun): LockService[] {
  const services = records.filter(recoversFromLoss).map((step) => {
    const who = participantOf(step.actor);
    const { method, what } = serviceIn(step, nameOf(plan, who));
    const relies = `This relies on zk.lock, which ${what}`;
    const line = lineOfCall(records.slice(0, step.seq), who, method);
    return { line, remark: `${relies}.`, warning: `${relies}; ${rawCalls}` };
  });
  return [...new Map(services.map((service) => [`${service.line} ${service.remark}`, service])).values()];
}

function recoversFromLoss(record: TraceRecord): record is StepRecord {
  if (record.kind !== 'step' || !/\/lock[^/]*$/.test(record.actor)) return false;
  return record.event['error'] === 'ConnectionLoss' && record.effects.some(({ type }) => type === 'submit');
}

function serviceIn({ to }: StepRecord, name: string): { method: string; what: string } {
  if (to === 'releasing') return { method: 'release', what: `retries ${name}’s failed release` };
  if (to.startsWith('cleaning')) return { method: 'lock', what: `keeps trying to delete ${name}’s abandoned znode` };
  if (/^joining\.(seeking|recognising)/.test(to))
    return { method: 'lock', what: `looks for ${name}’s znode after a create without a reply` };
  return { method: 'lock', what: `repeats ${name}’s request after a lost connection` };
}

function lineOfCall(records: readonly TraceRecord[], who: string, method: string): number {
  const effects = records.filter(({ actor }) => participantOf(actor) === who).flatMap(codeEffects);
  const call = effects.findLast(
    (effect) => effect.type === 'marked' && effect.mark.is === 'zk' && effect.mark.method === method,
  );
  return call?.line ?? 1;
}
