import { faultIntervals } from '../../../core/analysis/facts/faults.ts';
import {
  finallyStored,
  type ReplicaDecision,
  type ReplicaMessage,
  replicatedWritesOf,
} from '../../../core/analysis/facts/replicated-writes.ts';
import { stepsOf } from '../../../core/analysis/facts/steps.ts';
import type { Arrow } from '../../../core/pictures/timeline/timeline.ts';
import type { LaneOf } from '../../../core/pictures/timeline/run-view.ts';
import { blank, during, ground, inTurn, type Look, type LookChange } from '../../../core/pictures/timeline/spans.ts';
import { nameOf } from '../../../core/text/names.ts';
import { replicaStampText } from '../../../core/text/stamp.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { replicas } from './cast.ts';
import { lastSaveKept } from './checks.ts';

/** @returns the write that was made last, if the replicas give it up. */
function lostIn(trace: Trace): string | undefined {
  const { verdict, didNotOccur } = lastSaveKept(trace);
  return verdict === 'broken' && !didNotOccur
    ? replicatedWritesOf(trace).writes.findLast(({ saved }) => saved)?.id
    : undefined;
}

/** How long a clerk waits, and what the clerk is then told. */
export function clerkLane(who: string): LaneOf {
  return ({ trace }) => {
    const id = replicatedWritesOf(trace).writes.find((write) => write.who === who)?.id;
    const isLost = id !== undefined && id === lostIn(trace);
    const looks: Partial<Record<string, Look>> = {
      saving: { look: 'thin', tone: 'waits', label: 'waits', says: 'waits for an answer' },
      looking: {
        look: 'thin',
        tone: 'waits',
        label: 'refused, tries again',
        short: 'retries',
        says: 'is refused, and tries again',
      },
      refused: { ...blank, says: 'is refused' },
      saved: { look: 'bar', tone: 'holds', label: '“Saved”', says: `saved the ${id}` },
    };
    if (isLost) looks['saved'] = { ...looks['saved']!, wrong: true, says: 'thinks it’s saved' };
    const changes = stepsOf(trace, `${who}/clerk`)
      // The look at a conflict and the retry share one span, which leaves room for its label.
      .filter(({ from }) => from !== 'looking')
      .map(({ atMs, to }) => ({ atMs, ...(looks[to] ?? blank) }));
    const spans = during(inTurn(changes), faultIntervals(trace, 'pause', who), { look: 'hatched' });
    return { id: who, name: nameOf(who), spans };
  };
}

/** What a replica has stored, and when it refuses a write. */
export function replicaLane(replica: string): LaneOf {
  return ({ trace }) => {
    const facts = replicatedWritesOf(trace);
    const lost = lostIn(trace);
    const own = facts.decisions.filter((decision) => decision.replica === replica);
    const changes = own.map(({ step, stored, is, replaces }, index): LookChange => {
      const hasLost = own.slice(0, index + 1).some(({ id }) => id === lost) && !stored.includes(lost!);
      if (stored.length > 1) return { atMs: step.atMs, ...ground('waits', stored.join(' and '), 'both') };
      const isFinal = stored[0] === facts.writes.at(-1)?.id && finallyStored(facts, replica).includes(stored[0]!);
      const value = stored[0] ?? 'empty';
      const look = ground(hasLost ? 'harm' : isFinal ? 'holds' : 'done', value);
      const refusal = is === 'refused' && {
        label: `refuses v${replaces}`,
        short: value,
        says: `has ${value}, and refuses v${replaces}`,
      };
      return { atMs: step.atMs, ...look, ...refusal };
    });
    const arrows = [
      ...own.flatMap((decision) => stampArrow(trace, decision, lost)),
      ...facts.messages.filter(({ from }) => from === replica).map(messageArrow),
    ];
    const spans = inTurn([{ atMs: 0, ...blank, says: 'empty' }, ...changes]);
    return { id: replica, name: nameOf(replica), spans, arrows };
  };
}

function stampArrow(trace: Trace, { replica, id, step, stamp }: ReplicaDecision, lost: string | undefined): Arrow[] {
  if (step.event.type !== 'save' || !stamp) return [];
  const { who } = replicatedWritesOf(trace).writes.find((write) => write.id === id)!;
  const text = replicaStampText(stamp, replicas);
  const tone = id === lost ? 'harm' : 'calls';
  return [
    {
      from: who,
      to: replica,
      sentMs: step.atMs,
      arrivedMs: step.atMs,
      tone,
      label: `stamped ${text}`,
      short: text,
      says: 'writes',
    },
  ];
}

function messageArrow({ from, to, body, sentMs, arrivedMs }: ReplicaMessage): Arrow {
  const refused = body['isKept'] === false;
  return {
    from,
    to,
    sentMs,
    arrivedMs: arrivedMs < Infinity ? arrivedMs : null,
    tone: 'calls',
    ...(refused && { refused }),
  };
}
