import type { RecordOf, Trace, TraceRecord } from '../../trace/record.ts';
import type { Figure } from '../figure/figure.ts';
import { simulatedFaults } from '../../scenario/faults.ts';
import { formatDuration } from '../../text/duration.ts';
import { numberOf } from '../../trace/fields.ts';
import { nameOf, whoIs } from '../../text/names.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Sessions } from '../../facts/sessions.ts';

/** Captions for expired sessions, and for what happens to participants without a lane. @param shown ids of the lanes. */
export function worldEvents({ records }: Trace, { owners }: Sessions, shown: readonly string[]): Figure['told'] {
  return records.filter(mayNeedCaption).flatMap((record): Figure['told'] => {
    const { atMs } = record;
    if (record.kind === 'session' && record.change === 'expired') {
      const whose = nameOf(owners.get(record.session) ?? 'a client');
      return [{ atMs, text: `ZooKeeper ends ${whose}’s session`, decisive: true }];
    }
    if (record.kind === 'step' && record.event.type === 'slow' && !shown.includes(participantOf(record.actor))) {
      const takes = formatDuration(numberOf(record.event, 'serviceMs') ?? 0);
      return [{ atMs, text: `a call to ${whoIs(participantOf(record.actor))} now takes ${takes}`, decisive: true }];
    }
    if (record.kind !== 'fault') return [];
    const { process, between = [process] } = record.fault as { process?: string; between?: string[] };
    const isShown = between.some((who) => shown.includes(who!));
    return isShown ? [] : [{ atMs, text: faultWords(record), decisive: true }];
  });
}

function mayNeedCaption(record: TraceRecord): boolean {
  return record.kind === 'step' ? record.event.type === 'slow' : record.kind === 'session' || record.kind === 'fault';
}

/** @returns what a fault does and to which actor, or that it has ended: a sentence without its capital and full stop. */
export function faultWords({ fault, change }: RecordOf<'fault'>): string {
  const { process, between } = fault;
  const targets: unknown[] = Array.isArray(between) ? between : [typeof process === 'string' ? process : ''];
  const [who = '', other = ''] = targets.map((target) => whoIs(String(target)));
  // A trace from elsewhere may have faults that the catalogue lacks.
  const captions = simulatedFaults.get(fault.type)?.caption(who, other);
  return captions?.[change === 'begins' ? 0 : 1] ?? `${fault.type} of ${who} ${change}`;
}
