import { recordedTraceVersion, zootropeVersion, type Trace, type TraceHeader } from '../record.ts';
import { addressesOf } from './addresses.ts';
import { assemble } from './assemble.ts';
import type { Histories } from './histories.ts';
import type { HostPeriod } from './host-period.ts';
import type { Selection } from './select.ts';

/** @param period on the host's clock. It grows to take in the machines' entries. @param lock the one that pictures show. */
export function traceOf(
  histories: Histories,
  selection: Selection,
  period: HostPeriod,
  lock: string | undefined,
): Trace {
  const { entries, requests, processes, completeMs, locks } = selection;
  let zeroMs = Math.min(period.fromMs, period.toMs);
  let endMs = period.toMs;
  for (const { atMs, place } of [...entries, ...requests]) {
    // Whatever the observer saw before time 0 is there from the start.
    if (place) zeroMs = Math.min(zeroMs, atMs);
    endMs = Math.max(endMs, atMs);
  }
  for (const disturbance of selection.disturbances) endMs = Math.max(endMs, disturbance.fromMs);
  const addresses = addressesOf(new Set(entries.flatMap(({ place }) => place ?? [])));
  const header: TraceHeader = {
    schema: 'zootrope-trace',
    version: recordedTraceVersion,
    writtenBy: zootropeVersion,
    lesson: '',
    variant: '',
    seed: 0,
    knobs: {},
    cast: addresses.cast,
    recording: {
      zeroMs,
      fromMs: Math.round((Math.min(Math.max(zeroMs, completeMs), endMs) - zeroMs) * 1000) / 1000,
      isObserved: histories.observer.exists,
      locks: locks.map(({ path, turns, places }) => ({
        path,
        turns,
        ...(places && { machines: [...new Set(places.flatMap((place) => addresses.byPlace.get(place) ?? []))] }),
      })),
      ...(lock !== undefined && { lock }),
      pids: Object.fromEntries([...processes].map(([who, lives]) => [who, lives.map(({ pid }) => pid)])),
    },
    world: 'tap',
    vantage: 'client',
  };
  return { header, records: assemble(selection, addresses, { fromMs: zeroMs, toMs: endMs }) };
}
