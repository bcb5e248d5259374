import { seesZnodes } from '../../core/facts/lock-queue.ts';
import { askedPath, isComplete, oncePerTrace, znodeChanges } from '../../core/facts/steps.ts';
import { didNotHappen, type Check, type Finding } from '../../core/check/verdict.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { RecordOf, Trace, TraceRecord } from '../../core/trace/record.ts';
import { at, no, stepsWith, timeOf, topic } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';

/**
 * A read that begins after a change gives the changed value, or a newer one. Where the reader asked its server to catch up first, the
 * read begins with that. Measures how long ago the change was when the first such read began.
 */
export const readsLatest: Check = (trace) =>
  judged(trace, 'reads', (step) => {
    const read = step.effects.find(({ type }) => type === 'knows');
    return read && step.actor.endsWith('/reader')
      ? { began: readBegan(trace, step), version: Number(read['version']) }
      : undefined;
  });

/** Nobody acts on a value when there is a newer one. Measures how long there has been. */
export const actsOnLatest: Check = (trace) =>
  judged(trace, 'acts on', (step) => {
    const act = step.effects.find(({ type }) => type === 'acts');
    return act && { began: step, version: Number(act['version']) };
  });

/** A client that is told of a version reads until that one is there, or a newer one. */
export const readsTold: Check = (trace) => {
  const told = new Map<string, number>();
  let reads = 0;
  for (const record of trace.records) {
    if (record.kind !== 'step' || !record.actor.endsWith('/reader')) continue;
    const { actor, seq, event, effects } = record;
    if (event.type === 'told') told.set(actor, Number(event['version']));
    const read = effects.find(({ type }) => type === 'knows');
    const wanted = told.get(actor);
    if (!read || wanted === undefined) continue;
    reads++;
    if (Number(read['version']) >= wanted) continue;
    const why = `${participantOf(actor)} makes do with version ${Number(read['version'])}, and was told of ${wanted}`;
    return { verdict: 'broken', why, records: [seq] };
  }
  if (reads === 0) return didNotHappen(trace, 'nobody reads what they were told of');
  return { verdict: isComplete(trace) ? 'holds' : 'unknown' };
};

interface Use {
  /** From then on, it should have been the latest. */
  began: TraceRecord;
  version: number;
}

interface Change {
  seq: number;
  atMs: number;
  version: number;
  zxid: number;
}

function readBegan(trace: Trace, { seq, actor }: RecordOf<'step'>): TraceRecord {
  const own = trace.records.filter((record) => record.kind === 'step' && record.actor === actor && record.seq <= seq);
  const asked = own.findLastIndex((record) => record.kind === 'step' && record.seq < seq && record.to === 'reading');
  const synced = own[asked];
  const isSynced = synced?.kind === 'step' && synced.from === 'syncing';
  const sync = isSynced
    ? own.slice(0, asked).findLast((record) => record.kind === 'step' && record.to === 'syncing')
    : undefined;
  return sync ?? synced ?? own.at(-1)!;
}

/** @returns the changes to the value: by the znode, or, in a client's trace, by what its writer was told. */
function changesIn(trace: Trace): Change[] {
  const path = askedPath(trace, 'writer', 'write');
  if (path !== undefined && seesZnodes(trace))
    return znodeChanges(trace, path).map(({ seq, atMs, zxid }, version) => ({ seq, atMs, zxid, version }));
  return knownIn(trace).filter(({ isConfirmation }) => isConfirmation);
}

/** Somebody knows the value: it was read, or written and confirmed. */
export interface Known extends Change {
  who: string;
  value: string;
  /** ZooKeeper has confirmed it to its writer. */
  isConfirmation: boolean;
}

/** @returns who got to know the value, in order of time. */
export const knownIn = oncePerTrace((trace): readonly Known[] =>
  trace.records.flatMap((record) => {
    if (record.kind !== 'step' || !/\/(reader|writer)$/.test(record.actor)) return [];
    const { seq, atMs, actor, effects } = record;
    const found = { seq, atMs, who: participantOf(actor), isConfirmation: actor.endsWith('/writer') };
    return effects
      .filter(({ type }) => type === 'knows')
      .map(({ value, version, zxid }) => {
        return { ...found, value: String(value), version: Number(version), zxid: Number(zxid) };
      });
  }),
);

function judged(trace: Trace, does: string, useIn: (step: RecordOf<'step'>) => Use | undefined): Finding {
  const changes = changesIn(trace);
  let uses = 0;
  for (const record of trace.records) {
    const use = record.kind === 'step' ? useIn(record) : undefined;
    if (record.kind !== 'step' || !use) continue;
    uses++;
    const { began, version } = use;
    // A mark of their own is no newer value.
    const own = (record.event['body'] as { stat?: { mzxid: number } } | null | undefined)?.stat?.mzxid;
    const newer = changes.find((change) => change.seq < began.seq && change.version > version && change.zxid !== own);
    if (!newer) continue;
    const why = `${participantOf(record.actor)} ${does} version ${version} after version ${newer.version} was confirmed`;
    return { verdict: 'broken', why, records: [record.seq], measured: began.atMs - newer.atMs, unit: 'ms' };
  }
  const hasReader = trace.records.some(({ actor }) => actor.endsWith('/reader'));
  if (uses === 0 && hasReader) return didNotHappen(trace, `nobody ${does} a value`);
  return { verdict: isComplete(trace) && uses > 0 ? 'holds' : 'unknown' };
}

export const parcelAddress: OutcomeReader = (trace, { goal }) => {
  const [note, read] = [topic('parcel', 'The parcel goes to'), topic('stale-read', 'Stale read')];
  const staleMs = timeOf(trace, readsLatest(trace));
  const stale = staleMs === undefined ? no(trace, read) : read('open', `yes, ${at(staleMs)}`, undefined, staleMs);
  const atMs = timeOf(trace, goal);
  if (atMs !== undefined)
    return [note('harm', 'the old address', `Bo ships to the old address, ${at(atMs)}.`, atMs), stale];
  const sent = stepsWith(trace, 'acts')[0];
  if (sent) return [note('well', 'the latest address', 'Bo ships to the latest address.', sent.atMs), stale];
  return [
    topic('parcel', 'Parcel sent')(goal.verdict === 'broken' ? 'harm' : 'open', 'no', 'Bo never ships the parcel.'),
    stale,
  ];
};
