import { harmAt, neverHappens } from '../../core/analysis/check/harm.ts';
import { seesZnodes, requestedPath, znodeChanges } from '../../core/analysis/facts/znodes.ts';
import { isComplete, oncePerTrace, stepsWith, stepsOf, type Step, effectsIn } from '../../core/analysis/facts/steps.ts';
import { didNotHappen, type Check, type Finding, holdsSoFar } from '../../core/analysis/check/verdict.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Trace, TraceRecord } from '../../core/trace/record.ts';
import { at, no, topic, recordOf } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';

/** The order's first address, and those that Ana changes it to. */
export const streets = ['Elm St', 'Oak Ave', 'Pine Rd'] as const;

/**
 * A read that begins after a change gives the changed value, or a newer one. Where the reader asked its server to catch up first, the
 * read begins with that. Measures how long ago the change was when the first such read began.
 */
export const readsLatest: Check = (trace) =>
  judgeUses(trace, 'reads', (step) => {
    const read = step.effects.find(({ type }) => type === 'knows');
    return read && step.actor.endsWith('/reader')
      ? { began: readBegan(trace, step), version: Number(read['version']) }
      : undefined;
  });

/** No client acts on a value when there is a newer one. Measures how long the newer one has existed. */
export const actsOnLatest: Check = (trace) =>
  judgeUses(trace, 'acts on', (step) => {
    const act = step.effects.find(({ type }) => type === 'acts');
    return act && { began: step, version: Number(act['version']) };
  });

/** A client that is told of a version reads until that one is there, or a newer one. */
export const readsTold: Check = (trace) => {
  const versions = new Map<string, number>();
  let reads = 0;
  for (const { actor, seq, event, effects } of stepsOf(trace, 'reader')) {
    if (event.type === 'told') versions.set(actor, Number(event['version']));
    const read = effects.find(({ type }) => type === 'knows');
    const wanted = versions.get(actor);
    if (!read || wanted === undefined) continue;
    reads++;
    if (Number(read['version']) >= wanted) continue;
    const why = `${participantOf(actor)} makes do with version ${Number(read['version'])}, and was told of ${wanted}`;
    return { verdict: 'broken', why, records: [seq] };
  }
  if (reads === 0) return didNotHappen(trace, 'nobody reads what they were told of');
  return holdsSoFar(trace);
};

interface Use {
  /** The value should have been the latest one at this record. */
  began: TraceRecord;
  version: number;
}

interface Change {
  seq: number;
  atMs: number;
  version: number;
  zxid: number;
}

function readBegan(trace: Trace, { seq, actor }: Step): Step {
  const own = stepsOf(trace, actor).filter((step) => step.seq <= seq);
  const read = own.findLast((step) => step.seq < seq && step.to === 'reading');
  const sync =
    read?.from === 'syncing' ? own.findLast((step) => step.seq < read.seq && step.to === 'syncing') : undefined;
  return sync ?? read ?? own.at(-1)!;
}

/** @returns the changes to the value: by the znode, or, in a client's trace, by what its writer was told. */
function changesIn(trace: Trace): Change[] {
  const path = requestedPath(trace, 'writer', 'write');
  if (path !== undefined && seesZnodes(trace))
    return znodeChanges(trace, path).map(({ seq, atMs, zxid }, version) => ({ seq, atMs, zxid, version }));
  return knownIn(trace).filter(({ isConfirmation }) => isConfirmation);
}

/** A value that a client knows, because it read it or its write was confirmed. */
export interface Known extends Change {
  who: string;
  value: string;
  /** ZooKeeper has confirmed it to its writer. */
  isConfirmation: boolean;
}

/** @returns who got to know the value, in order of time. */
export const knownIn = oncePerTrace((trace): readonly Known[] =>
  stepsOf(trace).flatMap((step) => {
    if (!/\/(reader|writer)$/.test(step.actor)) return [];
    const found = { seq: step.seq, isConfirmation: step.actor.endsWith('/writer') };
    return effectsIn([step], 'knows').map(({ atMs, who, effect: { value, version, zxid } }) => {
      return { ...found, atMs, who, value: String(value), version: Number(version), zxid: Number(zxid) };
    });
  }),
);

function judgeUses(trace: Trace, does: string, useIn: (step: Step) => Use | undefined): Finding {
  const changes = changesIn(trace);
  let uses = 0;
  for (const record of stepsOf(trace)) {
    const use = useIn(record);
    if (!use) continue;
    uses++;
    const { began, version } = use;
    // The reader's own mark doesn't count as a newer value.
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

export const parcelAddress: OutcomeReader = (trace) => {
  // The earlier edition has no story, and so no goal is passed in.
  const goal = actsOnLatest(trace);
  const [note, read] = [topic('parcel', 'The parcel goes to'), topic('stale-read', 'Stale read')];
  const staleMs = recordOf(trace, readsLatest(trace))?.atMs;
  const stale = staleMs === undefined ? no(trace, read) : read('open', `yes, ${at(staleMs)}`, undefined, staleMs);
  const use = recordOf(trace, goal);
  if (use) {
    const harm = harmAt(use, 'stale-use', 'Bo ships to the old address.', { sinceMs: use.atMs - goal.measured! });
    return [note.harm([harm], 'the old address', ['Bo ships to the old address', `${at(use.atMs)}.`]), stale];
  }
  const sent = stepsWith(trace, 'acts')[0];
  if (sent) return [note('well', 'the latest address', 'Bo ships to the latest address.', sent.atMs), stale];
  const [unsent, text] = [topic('parcel', 'Parcel sent'), 'Bo never ships the parcel.'];
  return [
    goal.verdict === 'broken' ? unsent.harm([neverHappens(trace, 'bo', text)], 'no') : unsent('open', 'no', text),
    stale,
  ];
};
