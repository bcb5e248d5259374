import { nameOf } from '../text/names.ts';
import type { Span, Wedge } from '../frame/figure/figure.ts';
import { faultIntervals, stepsOf, type LaneOf, type RunView } from '../frame/figure/run.ts';
import { cutAt, during } from '../frame/figure/spans.ts';
import { worthNamingMs } from './bands.ts';
import { holdingsOf, type Holding } from './holdings.ts';
import { silencesOf } from './silences.ts';
import { crossAt, statesOf } from './states.ts';

/** What a belief is about. */
export interface Matter {
  /** Whose states tell what somebody believes: `lock`. */
  machine: string;
  /** Who really has it, and when. */
  holdings: (run: RunView) => readonly Holding[];
  /** What the lane's head says of a false belief. */
  says: string;
  /** What is true instead. @param next the name of the one that has it then, or is about to get it. */
  truth?: (next?: string) => string;
  /** What runs out under this lane: none by default. */
  wedges?: (run: RunView, who: string) => Wedge[];
}

const theLock: Matter = { machine: 'lock', holdings: holdingsOf, says: 'still acts as holder' };

/** The holder of the lock leads. */
export const leading: Matter = {
  machine: 'election',
  holdings: holdingsOf,
  truth: (next = 'nobody') => `${next} leads`,
  says: 'still acts as leader',
  // There is no lane of the lock's own.
  wedges: (run, who) =>
    silencesOf(
      run,
      holdingsOf(run).filter(({ participant }) => participant === who),
    ),
};

const whoseIs = (next?: string) => `it’s ${next ?? 'nobody'}’s`;

/**
 * What somebody believes, as far as they run: a frozen process sees neither the time pass nor its session end.
 *
 * @param who a participant: `ana`. A run without has no such lane.
 * @param matter what the belief is about; by default, holding the lock.
 */
export function beliefs(who: string, matter = theLock): LaneOf {
  const { machine, holdings, says, truth = whoseIs, wedges } = matter;
  return (run) => {
    let spans = statesOf(run, `${who}/${machine}`);
    if (spans.length === 0) return undefined;
    const killed = faultIntervals(run, 'kill', who);
    const hangs = stepsOf(run, `${who}/caller`).filter(({ event }) => event.type === 'hang');
    const all = holdings(run);
    const own = all.filter(({ participant }) => participant === who);
    // A client that closes its session knows that the lock goes with it, a moment before the answer comes.
    const closesMs = stepsOf(run, `${who}/session`).find(({ event }) => event.type === 'close')?.atMs ?? Infinity;
    const over = own
      .map(({ toMs }, i) => ({ fromMs: toMs, toMs: own[i + 1]?.fromMs ?? Infinity }))
      .filter(({ fromMs }) => fromMs < closesMs);

    spans = during(spans, faultIntervals(run, 'pause', who), ({ look }) => {
      return look === 'none' ? { says: 'frozen' } : { look: 'hatched', label: 'frozen', says: 'frozen' };
    });
    const hanging = hangs.slice(0, 1).map(({ atMs }) => ({ fromMs: atMs, toMs: Infinity }));
    spans = during(spans, hanging, ({ look }) => look === 'bar' && { look: 'hatched', label: 'hangs', says: 'hangs' });
    spans = during(spans, killed, { look: 'none', tone: 'done', says: 'killed', label: undefined });
    spans = during(spans, over, ({ look, tone, says: now }) => {
      if (tone !== 'holds') return false;
      return { wrong: true, label: undefined, says: look === 'bar' ? says : now };
    });
    const others = all.filter(({ participant }) => participant !== who);
    spans = corrected(spans, others, run.endMs, truth);
    return {
      id: who,
      name: nameOf(who),
      spans,
      marks: killed.map(({ fromMs }) => crossAt({ atMs: fromMs })),
      wedges: wedges?.(run, who) ?? [],
    };
  };
}

/** Labels a false belief with what is true instead, and again whenever that changes. */
function corrected(spans: Span[], others: readonly Holding[], endMs: number, truth: (next?: string) => string): Span[] {
  const ownerAt = (atMs: number) =>
    others.find(({ fromMs, toMs }) => fromMs < atMs + worthNamingMs && toMs > atMs)?.participant;
  const changes = others.flatMap(({ fromMs, toMs }) => [fromMs, toMs]).filter((atMs) => atMs < endMs);
  let said: string | undefined;
  return spans.flatMap((span) => {
    if (!span.wrong) return [span];
    const parts: Span[] = [];
    for (const part of cutAt(span, changes)) {
      const owner = ownerAt(part.fromMs);
      const label = `wrong: ${truth(owner && nameOf(owner))}`;
      const isNews = said === undefined || (label !== said && span.toMs - part.fromMs >= worthNamingMs);
      if (isNews) parts.push({ ...part, label, ...(said === undefined && { short: 'wrong' }) });
      else parts.push({ ...(parts.pop() ?? part), toMs: part.toMs });
      if (isNews) said = label;
    }
    return parts;
  });
}
