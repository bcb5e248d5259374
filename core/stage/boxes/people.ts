/** What those who ask are told. */

import { isSuccess } from '../../facts/calls.ts';
import { stepsOf } from '../../facts/steps.ts';
import type { StagePart, Status } from '../../frame/stage/stage.ts';
import { type Instant, setValue, type Track, valueAt } from '../../frame/stage/track.ts';
import type { BoxRole } from '../roles.ts';
import type { Run } from '../run.ts';
import { errorIn, isRefusal } from '../steps/labels.ts';
import { copyOf } from './copies.ts';
import { toneOfKind, withHarms } from './harmed.ts';
import { type Member, membersOf } from './members.ts';
import { laneStatusOf, machineStatusOf } from './states.ts';
import { laneOf, spansOf } from './timeline.ts';
import { derived, startingWith, totalOf, trackOf } from './tracks.ts';

/** A person's state, or a parcel's. */
export function stateParts(run: Run, member: Member, role: BoxRole): StagePart[] {
  return [{ is: 'value', value: laneStatusOf(run, role, member, machineStatusOf(run, member)) }];
}

/** A customer who pays is told whether it worked, and that may be untrue. */
export function askerParts(run: Run, member: Member, role: BoxRole): StagePart[] {
  const bank = membersOf(run).find(({ machine }) => machine === 'charge');
  if (!bank) return stateParts(run, member, role);
  const states = machineStatusOf(run, member);
  const hasPaid = trackOf(bank.steps, ({ effects }) => effects.some(({ type }) => type === 'charged') || undefined);
  const isToldPaid = trackOf(member.steps, ({ event, from, to }) => {
    return event.type === 'settled' && from !== to ? isSuccess(event) : undefined;
  });
  const value = derived([states, hasPaid, isToldPaid], (now): (Status & { note?: string }) | undefined => {
    const [told, truth] = [valueAt(isToldPaid, now), valueAt(hasPaid, now) ?? false];
    if (told === undefined) return valueAt(states, now);
    const words = told
      ? { text: 'is told it worked', short: 'told: paid' }
      : { text: 'is told it failed', short: 'told: failed' };
    if (told === truth) return { ...words, tone: told ? 'holds' : 'done' };
    return { ...words, tone: 'waits', isFalse: true, note: truth ? 'but has paid' : 'but hasn’t paid' };
  });
  return [{ is: 'value', value: withHarms(run, role.id, value) }];
}

/**
 * The calls of a stream of customers. Their outcomes may be only recorded, and never delivered. Behind a breaker, the calls
 * that it refuses are counted apart from those that fail.
 */
export function arrivalParts(run: Run, { address }: Member): StagePart[] {
  const { trace, actors } = run;
  const tone = toneOfKind(run, 'failed-call');
  const [open, answered, failed, refused] = [startingWith(0), startingWith(0), startingWith(0), startingWith(0)];
  const add = (track: Track<number>, at: Instant, change: number) => setValue(track, at, track.at(-1)![2] + change);
  let areAllRefusals = true;
  for (const step of stepsOf(trace))
    for (const effect of step.effects) {
      if (effect.type === 'call' && step.actor === address) add(open, step, 1);
      if (effect.type !== 'settled' || effect['to'] !== address) continue;
      const isRefused = step.event.type === 'call' && actors[step.actor]?.machine.id === 'breaker';
      areAllRefusals &&= isSuccess(effect) || isRefusal(errorIn(effect) ?? '');
      add(open, step, -1);
      add(isSuccess(effect) ? answered : isRefused ? refused : failed, step, 1);
    }
  if (refused.length > 1)
    return [
      { is: 'count', label: 'answered', tone: 'done', count: answered },
      { is: 'count', label: 'failed', tone: 'waits', count: failed },
      { is: 'count', label: 'refused', tone, count: refused },
    ];
  const parts: StagePart[] = [
    { is: 'count', label: 'waiting', tone: 'waits', count: open },
    { is: 'count', label: 'answered', tone: 'done', count: answered },
  ];
  const label = areAllRefusals ? 'refused' : 'failed';
  return failed.length > 1 ? [...parts, { is: 'count', label, tone, count: failed }] : parts;
}

export function pollerParts(run: Run, { steps }: Member): StagePart[] {
  const failures = steps.filter(({ event }) => event.type === 'settled' && !isSuccess(event));
  return [{ is: 'count', label: 'failed', tone: toneOfKind(run, 'failed-call'), count: totalOf(failures, () => 1) }];
}

const mostOrders = 200;

/** What the code has done to the world outside the run: the orders that a follower fills, or the bills that a job sends. */
export function outputParts(run: Run, { id }: BoxRole): StagePart[] {
  const members = membersOf(run);
  const follower = members.find(({ machine }) => machine === 'follower');
  if (follower) return [{ is: 'entries', entries: copyOf(run, follower).uses.slice(0, mostOrders) }];
  const steps = members.flatMap((member) => (member.machine === 'scheduledJob' ? member.steps : []));
  const spans = spansOf(
    run,
    laneOf(run, id),
    steps.sort((a, b) => a.seq - b.seq),
  );
  const value = derived([spans], (now): Status | undefined => {
    const span = valueAt(spans, now);
    return span ? { text: span.says, tone: span.tone } : undefined;
  });
  return [{ is: 'value', value }];
}
