import { store, warehouse } from './checks.ts';
import { nameOf } from '../../core/text/names.ts';
import type { LaneOf, RunView } from '../../core/pictures/timeline/run-view.ts';
import { sentMs, stepsOf } from '../../core/analysis/facts/steps.ts';
import { type LookChange, ground, inTurn, type Look, blank } from '../../core/pictures/timeline/spans.ts';
import { stampText } from '../../core/text/stamp.ts';
import type { Arrow } from '../../core/pictures/timeline/timeline.ts';
import { fieldOf, numberOf, textOf } from '../../core/trace/fields.ts';
import { participantOf } from '../../core/trace/participant-of.ts';

/** What a client has read or saved in a last-write-wins store, until it is replaced; or what it wrongly believes it saved. */
export function saved(who: string): LaneOf {
  return (run) => {
    const writes = stampedWrites(run);
    const seen = stampedReads(run).filter((read) => read.who === who);
    const beliefs = writes.flatMap(({ what, madeMs, isLost, ...write }, i): LookChange[] => {
      if (write.who !== who) return [];
      const belief: Look = { look: 'bar', tone: 'holds', label: what, says: `saved the ${what}` };
      if (write.isRefused) return [{ atMs: madeMs, look: 'thin', tone: 'waits', says: 'is refused, and looks' }];
      if (isLost) return [{ ...belief, atMs: madeMs, wrong: true, says: 'thinks it’s saved' }];
      const replaced = writes.slice(i).find(({ stored }) => !stored.includes(what));
      return [
        { ...belief, atMs: madeMs },
        { ...blank, atMs: replaced?.atMs ?? Infinity, says: belief.says },
      ];
    });
    const looked = seen.map(({ atMs, what }) => ({ ...blank, atMs, says: `has seen the ${what}` }));
    return { id: who, name: nameOf(who), spans: inTurn([{ ...blank, atMs: 0 }, ...looked, ...beliefs]) };
  };
}

/**
 * What is stored where the later stamp wins. A write’s arrow begins when the write was made, and ends at the moment
 * that its stamp claims: with a wrong clock it slants. It does harm when the last write is thrown away.
 */
export const stampedValue: LaneOf = (run) => {
  const writes = stampedWrites(run);
  const taken = writes.filter(({ isRefused }) => !isRefused);
  const changes = taken.map(({ atMs, stored, isLost, replaces }, i): LookChange => {
    const says = `${isLost ? 'still the ' : ''}${stored.join(' and ')}`;
    const tone = isLost ? 'harm' : stored.length > 1 ? 'waits' : i === 0 ? 'done' : 'holds';
    const number = replaces === undefined ? undefined : replaces + 1;
    return { atMs, ...ground(tone, says, stored.length > 1 ? 'both' : stored[0]), number };
  });
  // On a read, the reader's server learns what is stored.
  const reads = stampedReads(run).map(({ who, atMs }): Arrow => {
    const words = writes.some((write) => write.who === who) && { label: `${nameOf(who)} looks`, short: 'looks' };
    return { from: store, to: who, sentMs: atMs, arrivedMs: atMs, tone: 'calls', says: 'is read', ...words };
  });
  const spans = inTurn([{ atMs: 0, look: 'ground', tone: 'done', says: 'empty' }, ...changes]);
  return { id: store, name: 'The database', spans, arrows: [...writes.map(arrowOf), ...reads] };
};

/** Where the parcel goes. A run without a warehouse has no such lane. */
export const parcel: LaneOf = (run) => {
  const steps = stepsOf(run.trace, warehouse);
  const answers = steps.filter(({ from }) => from === 'reading');
  const changes = answers.map(({ atMs, to, event }): LookChange => {
    if (to === 'undecided') return { atMs, ...ground('waits', 'held: two addresses', 'held') };
    const look = event['id'] === 'correction' ? ground('holds', 'to the right address', 'right') : wrongAddress;
    return { atMs, ...look, look: 'bar' };
  });
  if (steps.length === 0) return undefined;
  return { id: warehouse, name: 'The parcel', spans: inTurn([{ atMs: 0, ...blank }, ...changes]) };
};

const wrongAddress = ground('harm', 'to the wrong address', 'wrong address');

function arrowOf(write: StampedWrite): Arrow {
  const { who, madeMs, atMs, stampedMs, stamp, count, replaces, isLost, isRefused } = write;
  const arrow: Arrow = {
    from: who,
    to: store,
    sentMs: madeMs,
    arrivedMs: atMs,
    tone: isLost ? 'harm' : 'calls',
    says: 'writes',
  };
  if (isRefused)
    return { ...arrow, number: replaces, refused: true, label: `${nameOf(who)} is refused`, short: 'refused' };
  if (replaces !== undefined) return { ...arrow, number: replaces };
  if (count !== undefined) return { ...arrow, number: count };
  return { ...arrow, arrivedMs: stampedMs ?? atMs, label: `stamped ${stamp}`, short: stamp };
}

/** A write to a store that keeps the one with the later stamp. */
interface StampedWrite {
  who: string;
  what: string;
  /** When it was really made. */
  madeMs: number;
  /** When the store got it. */
  atMs: number;
  /** What its stamp says: an instant by a wall clock or a hybrid one, a count by a counter, neither by a vector clock. */
  stampedMs: number | undefined;
  count: number | undefined;
  /** The stamp in words. */
  stamp: string;
  /** The version that it names instead, in a store that checks versions. */
  replaces: number | undefined;
  isRefused: boolean;
  /** All that is stored afterwards. */
  stored: readonly string[];
  /** It isn't stored, although everything that is stored is older. */
  isLost: boolean;
}

/** @returns the writes in the order in which they got there. */
function stampedWrites(run: RunView): StampedWrite[] {
  const writes = stepsOf(run.trace, store).flatMap((step) => {
    const outcome = step.effects.find(({ type }) => ['kept', 'dropped', 'refused'].includes(type));
    if (!outcome) return [];
    const time = numberOf(outcome, 'time');
    const isCount = textOf(outcome, 'clock') === 'lamport';
    return {
      who: participantOf(textOf(step.event, 'from') ?? ''),
      what: textOf(outcome, 'id') ?? '',
      madeMs: sentMs(run.trace, step),
      atMs: step.atMs,
      stampedMs: isCount ? undefined : time,
      count: isCount ? time : undefined,
      stamp: stampText(textOf(outcome, 'clock') ?? '', step.event['stamp']),
      replaces: numberOf(outcome, 'replaces'),
      isRefused: outcome.type === 'refused',
      stored: fieldOf(outcome, 'stored') as string[],
    };
  });
  return writes.map((write) => {
    const kept = writes.filter(({ what, isRefused }) => !isRefused && write.stored.includes(what));
    return { ...write, isLost: !write.isRefused && kept.every(({ madeMs }) => madeMs < write.madeMs) };
  });
}

/** The reads, and what each one returned. */
function stampedReads(run: RunView): { who: string; what: string; atMs: number }[] {
  return stepsOf(run.trace, store).flatMap(({ atMs, event, effects }) => {
    const [who, what] = [textOf(event, 'by'), textOf(fieldOf(effects[0], 'message'), 'id')];
    return event.type !== 'read' || who === undefined || what === undefined ? [] : [{ who, what, atMs }];
  });
}
