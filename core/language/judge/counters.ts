import { formatList } from '../../text/sentence.ts';
import { nameOf } from '../../text/names.ts';
import { formatDuration } from '../../text/duration.ts';
import { stepsOf, type RunView } from '../../frame/figure/run.ts';
import type { Interval } from '../../frame/figure/spans.ts';
import { breakerOf } from '../../lanes/breaker.ts';
import type { Holding } from '../../lanes/holdings.ts';
import { asksIn, isAnswered } from '../../lanes/messages.ts';
import { holdersOf, strayWrites, wrongOf } from './happened.ts';
import type { Counter } from '../parse/events.ts';
import { atWork, jobsDone } from './jobs.ts';
import type { Setup } from '../build/setup.ts';

/** How many there are of something, and who and when: a number alone would say too little of it. */
export interface CountResult {
  count: number;
  /** A sentence without its end. */
  says: string;
  atMs?: number;
  /** There are as many if one believes them. */
  isClose?: boolean;
}

const tallies = {
  holder: holdersAtOnce,
  leader: holdersAtOnce,
  worker: workersAtOnce,
  job: jobs,
  failedCall: failedCalls,
} as const;

/** @returns undefined for what is counted one by one. @param part of the run that counts: all of it, unless said. */
export function tallyOf(
  id: Counter['id'],
  run: RunView,
  setup: Setup,
  part: Interval = { fromMs: 0, toMs: Infinity },
): CountResult | undefined {
  return id in tallies ? tallies[id as keyof typeof tallies](run, setup, part) : undefined;
}

/** The most holders of one lock at the same time, according to the grantor. */
function holdersAtOnce(run: RunView, setup: Setup, part: Interval): CountResult {
  const { paths = [], permits, holds } = setup;
  const has = holds === 'election' ? 'leads' : permits > 1 ? 'has a permit' : 'has the lock';
  const most = (paths.length > 1 ? paths : [undefined])
    .map((path) => mostAtOnce(holdersOf(run, setup, path), part))
    .reduce((a, b) => (b.length > a.length ? b : a));
  const last = most.at(-1);
  if (!last) return { count: 0, says: `nobody ever ${has}` };
  const atMs = last.fromMs;
  if (most.length > 1) {
    const all = most.map(({ participant }) => nameOf(participant));
    const have = holds === 'election' ? 'lead' : permits > 1 ? 'have a permit' : 'have the lock';
    const who = all.length > 3 ? `${all.length}, from ${all[0]} to ${all.at(-1)},` : formatList(all);
    return { count: most.length, says: `${who} ${have} at ${formatDuration(atMs)}`, atMs };
  }
  const [wrong] = wrongOf(run, setup);
  if (wrong) {
    const next = holdersOf(run, setup).find(
      (holder) => holder.fromMs >= wrong.fromMs - 1000 && holder.participant !== wrong.who,
    );
    const real = next
      ? `only ${nameOf(next.participant)} ${has} from ${formatDuration(next.fromMs)} on`
      : `nobody else ${has}`;
    const says = `${real}: ${nameOf(wrong.who)} has lost it and doesn’t know that`;
    return { count: 1, says, atMs: wrong.fromMs, isClose: true };
  }
  const all = holdersOf(run, setup).filter(
    ({ participant }, at, { [at - 1]: before }) => participant !== before?.participant,
  );
  const turns = all
    .slice(0, 3)
    .map((holding) => `${nameOf(holding.participant)} from ${formatDuration(holding.fromMs)}`);
  const [stray] = holds === 'lock' && setup.isGuarded !== false ? strayWrites(run, setup) : [];
  const but = stray ? `. But ${nameOf(stray.who)} writes without it at ${formatDuration(stray.atMs)}` : '';
  return {
    count: 1,
    says: `only one at a time ${has}: ${turns.join(', ')}${but}`,
    atMs,
    ...(stray && { isClose: true }),
  };
}

/** The most who are in the middle of their work at the same time. */
function workersAtOnce(run: RunView, { names }: Setup, part: Interval): CountResult {
  const all = names.flatMap((who) =>
    atWork(run, who).map((interval) => ({ ...interval, participant: who, session: '' })),
  );
  const most = mostAtOnce(all, part);
  const last = most.at(-1);
  if (!last) return { count: 0, says: 'nobody is at work' };
  const at = formatDuration(last.fromMs);
  const who =
    most.length > 3 ? `${most.length} of them` : formatList(most.map(({ participant }) => nameOf(participant)));
  return most.length === 1
    ? { count: 1, says: 'only one at a time is at work' }
    : { count: most.length, says: `${who} are at work at ${at}`, atMs: last.fromMs };
}

function mostAtOnce(all: readonly Holding[], { fromMs, toMs }: Interval): readonly Holding[] {
  const holdings = all
    .map((holding) => ({ ...holding, fromMs: Math.max(holding.fromMs, fromMs), toMs: Math.min(holding.toMs, toMs) }))
    .filter((interval) => interval.fromMs < interval.toMs);
  return holdings
    .map(({ fromMs }) => holdings.filter((holding) => holding.fromMs <= fromMs && fromMs < holding.toMs))
    .reduce((a, b) => (b.length > a.length ? b : a), []);
}

function jobs(run: RunView, setup: Setup, { fromMs, toMs }: Interval): CountResult {
  const all = jobsDone(run, setup).filter(({ atMs }) => fromMs <= atMs && atMs < toMs);
  const [first] = all;
  if (!first) return { count: 0, says: 'nobody comes to the end of the work' };
  const shown = all.slice(0, 3).map(({ who, atMs }, at) => {
    return `${nameOf(who)} ${at === 0 ? 'has done the work ' : ''}at ${formatDuration(atMs)}`;
  });
  const more = all.length > 3 ? [`and ${all.length - 3} more`] : [];
  return { count: all.length, says: [...shown, ...more].join(', '), atMs: first.atMs };
}

/** Calls that end badly for their caller, or never end. Each counts when it ends. */
function failedCalls(run: RunView, { names }: Setup, { fromMs, toMs }: Interval): CountResult {
  const breaker = breakerOf(run);
  const isIn = ({ atMs }: Asked) => fromMs <= atMs && atMs < toMs;
  const refused = (breaker?.rejectedMs ?? []).map((atMs) => ({ atMs, failed: true })).filter(isIn);
  const ended = breaker?.calls.map(({ atMs, endedMs, ok }) => ({ atMs: endedMs ?? atMs, failed: !ok }));
  const made = [...(ended ?? names.flatMap((who) => callsOf(run, who))).filter(isIn), ...refused];
  const failed = made.filter((call) => call.failed);
  if (failed.length === 0)
    return { count: 0, says: made.length === 1 ? 'the call is answered' : `all ${made.length} calls are answered` };
  const atMs = Math.min(...failed.map((call) => call.atMs));
  const but = refused.length > 0 ? `; the breaker refuses ${refused.length} of them` : '';
  const of = made.length === 1 ? 'the call fails' : `${failed.length} of ${made.length} calls fail, the first`;
  return { count: failed.length, says: `${of} at ${formatDuration(atMs)}${but}`, atMs };
}

interface Asked {
  atMs: number;
  failed: boolean;
}

/** What somebody asks, and when they have to do without an answer. */
function callsOf(run: RunView, who: string): Asked[] {
  const asker = stepsOf(run, `${who}/asker`);
  const leftMs = asker.find(({ to }) => to === 'gone')?.atMs;
  const made = [asker, stepsOf(run, `${who}/calls`)].flatMap((steps) => asksIn(steps, 'call', 'settled'));
  return made.map((call) => {
    const endMs = call.toMs < Infinity ? call.toMs : call.fromMs;
    return { atMs: leftMs ?? endMs, failed: leftMs !== undefined || !isAnswered(call) };
  });
}
