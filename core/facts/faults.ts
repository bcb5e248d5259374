import type { RecordOf, Trace, TraceRecord } from '../trace/record.ts';
import { restarted } from './steps.ts';

/** A period during which a service doesn't answer as it should. Two may overlap. */
export interface Outage {
  seq: number;
  /** `cut`: the service may be healthy, but a client can't reach it. */
  how: 'broke' | 'hung' | 'lostInstance' | 'cut';
  fromMs: number;
  /** Infinity if it lasts to the end of the run. */
  toMs: number;
  /** With which it ended. */
  over?: TraceRecord;
}

const byFault: Readonly<Record<string, Outage['how']>> = { kill: 'broke', pause: 'hung', partition: 'cut' };

/** @returns the outages in order, from the events sent to the service and the faults in its process and network. */
export function outagesOf({ records }: Trace, service: string): Outage[] {
  const outages: Outage[] = [];
  /** Ongoing outages, by cause. */
  const lasting = new Map<string, Outage>();
  const end = (cause: string, over: TraceRecord) => {
    const outage = lasting.get(cause);
    if (outage) Object.assign(outage, { toMs: over.atMs, over });
    lasting.delete(cause);
  };
  const begin = (cause: string, how: Outage['how'], { seq, atMs }: TraceRecord) => {
    const outage: Outage = { seq, how, fromMs: atMs, toMs: Infinity };
    lasting.set(cause, outage);
    outages.push(outage);
  };
  for (const record of records) {
    if (record.kind === 'step' && record.actor === service) {
      const { type } = record.event;
      const isSick = type === 'broke' || type === 'hung' || type === 'lostInstance';
      if (isSick || type === 'recovered' || type === 'restarted') end('told', record);
      if (isSick) begin('told', type, record);
      // A new process has forgotten what the old one was told, and nothing blocks it.
      if (type === restarted) for (const [cause, { how }] of lasting) if (how !== 'cut') end(cause, record);
    }
    const how = record.kind === 'fault' && strikes(record, service) ? byFault[record.fault.type] : undefined;
    if (record.kind !== 'fault' || !how) continue;
    const cause = JSON.stringify(record.fault);
    if (record.change === 'begins') begin(cause, how, record);
    else end(cause, record);
  }
  return outages;
}

function strikes({ fault }: RecordOf<'fault'>, service: string): boolean {
  const { process, between = [] } = fault as { process?: string; between?: readonly string[] };
  return process === service || between.includes(service);
}
