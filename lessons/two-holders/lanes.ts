import { writesOf } from '../../core/facts/writes.ts';
import type { LaneOf } from '../../core/frame/figure/run.ts';
import type { Span } from '../../core/frame/figure/figure.ts';
import { blank, inTurn, type Look } from '../../core/frame/figure/spans.ts';
import { beliefs } from '../../core/lanes/beliefs.ts';
import { amendLane } from '../kit/amend-lane.ts';

/** Whether a worker waits, holds the lock or only believes so. The freeze has a row of its own in the story. */
export function turnOf(who: string): LaneOf {
  return amendLane(beliefs(who), ({ spans }, run) => {
    const turns = spans.map((span) => ({ atMs: span.fromMs, ...lookOf(span) }));
    const refusal = writesOf(run.trace).find((write) => write.who === who && !write.isAccepted);
    if (!refusal) return { spans: inTurn(turns) };
    const refused: Look = { look: 'bar', tone: 'done', ...words(`${run.nameOf(who)} is refused`, 'refused') };
    return { spans: inTurn([...turns.filter(({ atMs }) => atMs < refusal.atMs), { atMs: refusal.atMs, ...refused }]) };
  });
}

/** Leaves an empty store blank, so that each write starts a bar. */
export function writtenTo(store: LaneOf): LaneOf {
  return amendLane(store, ({ spans }) => ({
    spans: spans.slice(1).map((span) => (span.tone === 'done' ? { ...span, tone: 'calls' } : span)),
  }));
}

function lookOf({ tone, wrong }: Span): Look {
  if (wrong) return { look: 'bar', tone, wrong, ...words('only believes she holds it', 'believes') };
  if (tone === 'holds') return { look: 'bar', tone, ...words('holds the lock', 'holds') };
  return tone === 'waits' ? { look: 'thin', tone: 'done', ...words('waits') } : blank;
}

const words = (says: string, short?: string) => ({ says, label: says, short });
