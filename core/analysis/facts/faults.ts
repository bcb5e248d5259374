/** The faults of a run, and the outages that they cause. */

import { memoizeByKey } from '../../collections/memoize-by-key.ts';
import { type Interval, oncePerTrace, recordsOfKind, type Step, stepsOf } from './steps.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { RecordOf, Trace, TraceRecord } from '../../trace/record.ts';

/** The fields that readers use. A trace may come from another release, so its faults aren't limited to today's kinds. */
interface RecordedFault {
  type: string;
  process?: string;
  /** For a fault of the network; a partition lists the isolated side first. */
  between?: readonly string[];
  toMs?: number;
}

export function faultOf({ fault }: RecordOf<'fault'>): RecordedFault {
  return fault;
}

/** @returns the process that a fault hits, or both ends of the link. A file may have anything in these fields. */
export function affectedBy({ fault: { process, between } }: RecordOf<'fault'>): string[] {
  if (Array.isArray(between)) return between.map(String);
  return typeof process === 'string' ? [process] : [];
}

/** Whether it is a freeze or a partition that ends as it begins, and so has no effect. In a real run, its two records are a moment apart. */
export function isEmptyFault({ fault }: RecordOf<'fault'>): boolean {
  return (fault.type === 'pause' || fault.type === 'partition') && fault['toMs'] === fault['fromMs'];
}

export function faultRecordsOf(trace: Trace): readonly RecordOf<'fault'>[] {
  return recordsOfKind(trace, 'fault');
}

/** @returns when the fault that begins at this record ends, as announced or by a heal; Infinity if it never does. */
export function faultEndMs(trace: Trace, begins: RecordOf<'fault'>): number {
  const isEnd = ({ change, fault }: RecordOf<'fault'>) =>
    change === 'ends' && JSON.stringify(fault) === JSON.stringify(begins.fault);
  return faultOf(begins).toMs ?? faultRecordsOf(trace).find(isEnd)?.atMs ?? Infinity;
}

/** @returns when a process was dead, frozen or cut off. */
export function faultIntervals(trace: Trace, type: 'kill' | 'pause' | 'partition', process: string): Interval[] {
  const intervals: Interval[] = [];
  for (const record of faultRecordsOf(trace)) {
    if (record.fault.type !== type || isEmptyFault(record) || !affectedBy(record).includes(process)) continue;
    const last = intervals.at(-1);
    // A client cut off from several servers has one partition per server.
    if (record.change === 'begins' && last?.fromMs !== record.atMs)
      intervals.push({ fromMs: record.atMs, toMs: Infinity });
    else if (record.change === 'ends' && last) last.toMs = record.atMs;
  }
  return intervals;
}

/** @returns the participant that is killed at this record. Its machines get no event, so their last states are stale. */
export function killed(record: TraceRecord): string | undefined {
  const isKill = record.kind === 'fault' && record.change === 'begins' && record.fault.type === 'kill';
  return isKill ? faultOf(record).process : undefined;
}

/** The first event of a machine whose process was killed and started again, with its memory lost. */
export const restarted = 'restart-of-process';

/** @returns the record at which this participant was killed, unless it was restarted. */
export function deathOf(trace: Trace, who: string): TraceRecord | undefined {
  const death = faultRecordsOf(trace).findLast((record) => killed(record) === who);
  const isRestart = ({ seq, event, actor }: Step) =>
    seq > death!.seq && event.type === restarted && participantOf(actor) === who;
  return death && !stepsOf(trace).some(isRestart) ? death : undefined;
}

/** A period during which a service doesn't answer as it should. Two may overlap. */
export interface Outage extends Interval {
  seq: number;
  /** `cut`: the service may be healthy, but a client can't reach it. */
  how: 'broke' | 'hung' | 'lostInstance' | 'cut';
  /** The record that ended it. */
  over?: TraceRecord;
}

const outageByFault: Readonly<Record<string, Outage['how']>> = { kill: 'broke', pause: 'hung', partition: 'cut' };

/** @returns the outages in order, from the events sent to the service and the faults in its process and network. */
export function outagesOf(trace: Trace, service: string): readonly Outage[] {
  return outagesByService(trace)(service);
}

const outagesByService = oncePerTrace((trace) => memoizeByKey((service: string) => findOutages(trace, service)));

function findOutages({ records }: Trace, service: string): Outage[] {
  const outages: Outage[] = [];
  /** By cause: a fault, or `event` for what the scenario sent to the service. */
  const ongoing = new Map<string, Outage>();
  const end = (cause: string, over: TraceRecord) => {
    const outage = ongoing.get(cause);
    if (outage) Object.assign(outage, { toMs: over.atMs, over });
    ongoing.delete(cause);
  };
  const begin = (cause: string, how: Outage['how'], { seq, atMs }: TraceRecord) => {
    const outage: Outage = { seq, how, fromMs: atMs, toMs: Infinity };
    ongoing.set(cause, outage);
    outages.push(outage);
  };
  for (const record of records) {
    if (record.kind === 'step' && record.actor === service) {
      const { type } = record.event;
      const isFailure = type === 'broke' || type === 'hung' || type === 'lostInstance';
      if (isFailure || type === 'recovered' || type === 'restarted') end('event', record);
      if (isFailure) begin('event', type, record);
      // A restart ends every outage except those of the network.
      if (type === restarted) for (const [cause, { how }] of ongoing) if (how !== 'cut') end(cause, record);
    }
    if (record.kind !== 'fault' || isEmptyFault(record) || !affectedBy(record).includes(service)) continue;
    const [how, cause] = [outageByFault[record.fault.type], JSON.stringify(record.fault)];
    if (how && record.change === 'begins') begin(cause, how, record);
    else end(cause, record);
  }
  return outages;
}
