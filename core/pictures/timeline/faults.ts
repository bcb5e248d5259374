/** The faults that hit a participant, as spans for its lane and as events for the event list. */
import { affectedBy, faultIntervals, faultOf, faultRecordsOf, isEmptyFault } from '../../analysis/facts/faults.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { RecordOf } from '../../trace/record.ts';
import type { LaneFault, Lane } from './timeline.ts';
import type { RunView } from './run-view.ts';

type Note = NonNullable<Lane['notes']>[number];

/** @returns them in order. A death without a restart has no length, and is left to the lane's cross. */
export function laneFaultsOf(run: RunView, who: string): LaneFault[] {
  const changes = partitionNotes(run, who);
  const cuts = changes.flatMap(({ atMs, text }, at): LaneFault[] => {
    const toMs = changes[at + 1]?.atMs ?? Infinity;
    return text === back ? [] : [{ fromMs: atMs, toMs, label: text, short: 'cut off' }];
  });
  const pauses = faultIntervals(run.trace, 'pause', who).map((interval) => ({ ...interval, label: 'frozen' }));
  const outages = faultIntervals(run.trace, 'kill', who)
    .filter(({ toMs }) => toMs < Infinity)
    .map((interval) => ({ ...interval, label: 'down' }));
  return [...cuts, ...pauses, ...outages]
    .filter(({ fromMs, toMs }) => fromMs < Math.min(toMs, run.endMs))
    .map((fault) => ({ ...fault, toMs: Math.min(fault.toMs, run.endMs) }))
    .sort((a, b) => a.fromMs - b.fromMs);
}

/** A connection that is cut without a duration can be opened again at once. */
function isBreak(record: RecordOf<'fault'>): boolean {
  return record.fault.type === 'disconnect' && faultOf(record).toMs === undefined;
}

export function breakNotes({ trace }: RunView, who: string): Note[] {
  return faultRecordsOf(trace)
    .filter((record) => isBreak(record) && affectedBy(record).includes(who))
    .map(({ atMs }) => ({ atMs, text: 'connection breaks', short: 'cut' }));
}

const back = 'back';

/** @returns when the network cuts a participant off, and when it's back. A partition lists the isolated side first. */
export function partitionNotes({ trace, nameOf }: RunView, who: string): Note[] {
  const notes = new Map<string, Note>();
  const unreachable = new Set<string>();
  for (const record of faultRecordsOf(trace)) {
    if (!['partition', 'disconnect'].includes(record.fault.type) || isEmptyFault(record) || isBreak(record)) continue;
    const { atMs } = record;
    const [first, other = ''] = affectedBy(record);
    if (first !== who) continue;
    const isBack = record.change !== 'begins';
    unreachable[isBack ? 'delete' : 'add'](other);
    // A node that still reaches another node is not simply “cut off”, nor is a client that has another server.
    const isClientCut = !isServer(first) && isServer(other);
    const isPeer = isClientCut ? isServer : isNode;
    const isPartial =
      isPeer(other) &&
      trace.records.some(({ actor }) => {
        const name = participantOf(actor);
        return isPeer(name) && name !== who && !unreachable.has(name);
      });
    const whole = isClientCut ? 'cut off from ZooKeeper' : 'cut off';
    const text = isPartial ? `cut off from ${[...unreachable].map(nameOf).join(', ')}` : whole;
    // Being cut off from several servers takes one partition per server.
    notes.set(`${isBack} ${atMs}`, { atMs, text: isBack ? back : text });
  }
  return [...notes.values()];
}

/** A client that is cut off from ZooKeeper alone can still reach everything else, and keeps writing. */
const isServer = (name = '') => /^server-\d+$/.test(name);
const isNode = (name: string): boolean => name.startsWith('node-');
