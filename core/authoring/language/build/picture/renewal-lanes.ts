/** A lock with a TTL expires when its renewals stop arriving, and not before. They get a lane if some are missed, or if they go on while the work hangs. */
import { hangOf } from '../../../../analysis/facts/sessions.ts';
import { type Arrow, emptyLane, type Lane, type Mark, type Span } from '../../../../pictures/timeline/timeline.ts';
import type { RunView } from '../../../../pictures/timeline/run-view.ts';
import { blank, ground, inTurn, laneUntil } from '../../../../pictures/timeline/spans.ts';
import { arrowsOf } from '../../../../pictures/timeline/lanes/messages.ts';
import { serviceAddress, type Setup } from '../setup.ts';

/** A renewal that takes longer than this is as good as lost. */
const lateMs = 1000;

const isOnTime = ({ sentMs, arrivedMs }: Arrow): boolean => (arrivedMs ?? Infinity) - sentMs < lateMs;

export function renewalLanes({ names, actors }: Setup, run: RunView): Lane[] {
  if (!(serviceAddress in actors)) return [];
  const renewals = arrowsOf(run, serviceAddress, ({ sent }) => (sent.message.type === 'renew' ? {} : undefined));
  return names.flatMap((who) => {
    const own = renewals.filter(({ from, sentMs }) => from === who && sentMs + lateMs < run.endMs);
    if (own.length === 0 || (own.every(isOnTime) && !hangOf(run.trace, who))) return [];
    const marks = own.filter(isOnTime).map(({ sentMs }): Mark => {
      return { atMs: sentMs, look: 'dot', tone: 'holds', says: 'renewed', means: 'a renewal arrives' };
    });
    const heading = { id: `${who}/renewals`, name: 'Renewals', qualifier: `by ${run.nameOf(who)}` };
    return laneUntil({ ...emptyLane, ...heading, spans: failuresIn(own), marks }, run.endMs);
  });
}

/** A client repeats a renewal that gets no answer, so those that fail in a row share a bar. */
function failuresIn(renewals: readonly Arrow[]): Span[] {
  const failing = ground('waits', 'don’t arrive', 'lost');
  return inTurn([
    { atMs: 0, ...blank },
    ...renewals.map((renewal) => ({ atMs: renewal.sentMs, ...(isOnTime(renewal) ? blank : failing) })),
    { atMs: renewals.at(-1)!.sentMs + lateMs / 2, ...blank },
  ]);
}
