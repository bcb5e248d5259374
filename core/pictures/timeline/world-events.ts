import { recordsOfKind, stepsOn } from '../../analysis/facts/steps.ts';
import type { RecordOf, Trace } from '../../trace/record.ts';
import type { Timeline } from './timeline.ts';
import { simulatedFaults } from '../../simulator/scenario/faults.ts';
import { formatDuration } from '../../text/duration.ts';
import { numberOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { sessionsOf } from '../../analysis/facts/sessions.ts';
import { affectedBy, isEmptyFault } from '../../analysis/facts/faults.ts';
import { type Naming, plainNaming } from '../../text/names.ts';

/** A participant's own lane shows these faults or their effects. Any other fault always gets a caption. */
const shownByLanes = ['pause', 'kill', 'partition', 'disconnect', 'expire', 'cut', 'skew', 'slowDisk'];

/** Captions for expired sessions, and for what happens to participants without a lane. @param shown ids of the lanes. */
export function worldEvents(trace: Trace, shown: readonly string[], naming: Naming): Timeline['told'] {
  const { nameOf, whoIs } = naming;
  const expiries = recordsOfKind(trace, 'session').filter(({ change }) => change === 'expired');
  const records = [...expiries, ...stepsOn(trace, 'slow'), ...recordsOfKind(trace, 'fault')].sort(
    (a, b) => a.seq - b.seq,
  );
  return records.flatMap((record): Timeline['told'] => {
    const { atMs } = record;
    if (record.kind === 'session') {
      const whose = nameOf(sessionsOf(trace).owners.get(record.session) ?? 'a client');
      return [{ atMs, text: `ZooKeeper ends ${whose}’s session`, decisive: true }];
    }
    if (record.kind === 'step' && !shown.includes(participantOf(record.actor))) {
      const takes = formatDuration(numberOf(record.event, 'serviceMs') ?? 0);
      return [{ atMs, text: `a call to ${whoIs(participantOf(record.actor))} now takes ${takes}`, decisive: true }];
    }
    if (record.kind !== 'fault' || isEmptyFault(record)) return [];
    const isShown = shownByLanes.includes(record.fault.type) && affectedBy(record).some((who) => shown.includes(who));
    return isShown ? [] : [{ atMs, text: faultWords(record, naming), decisive: true }];
  });
}

/** @returns what a fault does and to which actor, or that it has ended: a sentence without its capital and full stop. */
export function faultWords(record: RecordOf<'fault'>, { whoIs } = plainNaming): string {
  const { fault, change } = record;
  const [who = '', other = ''] = affectedBy(record).map(whoIs);
  // A trace from elsewhere may have faults that the catalogue lacks.
  const captions = simulatedFaults.get(fault.type)?.caption(who, other);
  return captions?.[change === 'begins' ? 0 : 1] ?? `${fault.type} of ${who} ${change}`;
}
