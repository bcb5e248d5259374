/** What `zk.lock` and `zk.semaphore` do for a design, which the author's own library may not do. */

import { recipeAddress } from '../../machines/program/protocol.ts';
import { textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { StepRecord, TraceRecord } from '../../trace/record.ts';
import { codeEffects } from './code-effects.ts';
import type { DesignRun } from './design.ts';
import { nameOf } from './findings.ts';

const rawCalls = 'if your library doesn’t, write its steps with zk.create and zk.delete.';

/** For a pass that covers many runs of a design that calls these methods. */
export function lockCaveat(methods: readonly string[]): string {
  const calls = methods.map((method) => `zk.${method}`).join(' or ');
  return `This relies on ${calls}, which retries a failed release and finds its znode again after a lost reply; ${rawCalls}`;
}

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
  const recoveries = records.filter(recoversFromLoss).filter((step) => !endsInExpiry(records, step));
  const services = recoveries.map((step) => {
    const who = participantOf(step.actor);
    const recipe = recipeOf(records, step);
    const relies = `This relies on zk.${recipe}, which ${serviceIn(step, nameOf(plan, who))}`;
    const line = lineOfCall(records.slice(0, step.seq), who, step.to === 'releasing' ? 'release' : recipe);
    return { line, remark: `${relies}.`, warning: `${relies}; ${rawCalls}` };
  });
  return [...new Map(services.map((service) => [`${service.line} ${service.remark}`, service])).values()];
}

function recoversFromLoss(record: TraceRecord): record is StepRecord {
  if (record.kind !== 'step' || !/\/lock[^/]*$/.test(record.actor)) return false;
  return record.event['error'] === 'ConnectionLoss' && record.effects.some(({ type }) => type === 'submit');
}

/** An expiry deletes the znode, so a library that had done nothing about the failure would have fared the same. */
function endsInExpiry(records: readonly TraceRecord[], { actor, seq }: StepRecord): boolean {
  const next = records
    .slice(seq + 1)
    .find(
      (record): record is StepRecord =>
        record.kind === 'step' &&
        record.actor === actor &&
        (record.event.type === 'connected' || record.event.type === 'expired'),
    );
  return next?.event.type === 'expired';
}

/** @returns the method that started this step's machine. Another call may have used its address before. */
function recipeOf(records: readonly TraceRecord[], { actor, seq }: StepRecord): string {
  const who = participantOf(actor);
  const inputs = records
    .slice(0, seq)
    .filter((record) => participantOf(record.actor) === who)
    .flatMap(codeEffects)
    .flatMap((effect) => ('slot' in effect && recipeAddress(who, 'lock', effect.slot) === actor ? [effect.input] : []));
  return textOf(inputs.at(-1), 'amongOthers') ?? 'lock';
}

function serviceIn({ to }: StepRecord, name: string): string {
  if (to === 'releasing') return `retries ${name}’s failed release`;
  if (to.startsWith('cleaning')) return `keeps trying to delete ${name}’s abandoned znode`;
  if (/^joining\.(seeking|recognising)/.test(to)) return `looks for ${name}’s znode after a create without a reply`;
  return `repeats ${name}’s request after a lost connection`;
}

function lineOfCall(records: readonly TraceRecord[], who: string, method: string): number {
  const effects = records.filter(({ actor }) => participantOf(actor) === who).flatMap(codeEffects);
  const call = effects.findLast(
    (effect) => effect.type === 'marked' && effect.mark.is === 'zk' && effect.mark.method === method,
  );
  return call?.line ?? 1;
}
