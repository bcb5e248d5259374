import { participantOf } from '../../trace/participant-of.ts';
import { effectsIn, faultIntervals, stepsOf, type RunView, type Step } from '../../frame/figure/run.ts';
import type { Interval } from '../../frame/figure/spans.ts';
import { breakerOf } from '../../lanes/breaker.ts';
import { byZnodes, type Holding, resourceOf } from '../../lanes/holdings.ts';
import { listingsOf } from '../../lanes/session.ts';
import type { ScriptEvent } from '../parse/events.ts';
import { jobsDone } from './jobs.ts';
import type { Setup } from '../build/setup.ts';

/** Of `somebody`, it says who. */
interface Time extends Interval {
  who?: string;
}

/** @returns when this happened or was true, according to the authority on it, not to what an actor believes. */
export function timesOf(event: ScriptEvent, run: RunView, setup: Setup): Time[] {
  const { who, count, isAgain, does, isState } = event;
  if (count) return timesTogether(event, count, run, setup);
  if (who === 'somebody')
    return setup.names
      .flatMap((name) => timesOf({ ...event, who: name }, run, setup).map((time) => ({ ...time, who: name })))
      .sort((a, b) => a.fromMs - b.fromMs);
  const all = allTimesOf(event, run, setup);
  // A breaker is closed before it ever opens: the first time that it closes, it is closed again.
  return isAgain && (does !== 'close' || isState) ? all.slice(1) : all;
}

/** When so many are in a state at the same time; or, of what isn't one, when so many have done it. */
function timesTogether(
  { count: _, ...event }: ScriptEvent,
  { least, most }: { least: number; most: number },
  run: RunView,
  setup: Setup,
): Interval[] {
  const [all, isState] = [setup.names, event.isState];
  const times = all.map((who) => {
    const own = timesOf({ ...event, who }, run, setup);
    return isState ? own : own.slice(0, 1).map(({ fromMs }) => ({ fromMs, toMs: Infinity }));
  });
  const edges = times.flat().flatMap(({ fromMs, toMs }) => [fromMs, toMs]);
  const moments = [...new Set([0, ...edges])].filter((atMs) => atMs <= run.endMs).sort((a, b) => a - b);
  const together: Interval[] = [];
  for (const [at, fromMs] of moments.entries()) {
    const there = times.filter((own) =>
      own.some((interval) => interval.fromMs <= fromMs && fromMs < interval.toMs),
    ).length;
    if (there < Math.min(least, all.length) || there > most) continue;
    const last = together.at(-1);
    const toMs = moments[at + 1] ?? Infinity;
    if (last?.toMs === fromMs) last.toMs = toMs;
    else together.push({ fromMs, toMs });
  }
  return together;
}

function allTimesOf({ who, does, path, isState, lasts }: ScriptEvent, run: RunView, setup: Setup): Interval[] {
  const at = (...instants: number[]) => instants.map((atMs) => ({ fromMs: atMs, toMs: atMs }));
  const own = ({ participant }: { participant: string }) => participant === who;
  switch (does) {
    case 'hold':
    case 'lead': {
      const holders = holdersOf(run, setup, path).map((holder) => (does === 'lead' ? whileAlive(holder, run) : holder));
      return who === 'nobody' ? freeTimes(holders, run) : holders.filter(own);
    }
    case 'write':
      return at(...writesOf(run, setup).flatMap((write) => (write.who === who && write.taken ? [write.atMs] : [])));
    case 'expire':
      return at(
        ...run.trace.records.flatMap((record) => {
          const isOwn = record.kind === 'session' && run.index.sessions.owners.get(record.session) === who;
          return isOwn && record.change === 'expired' ? [record.atMs] : [];
        }),
      );
    case 'giveUp':
      return at(...effectsIn(locksOf(run, who), 'failed').map(({ atMs }) => atMs), ...settledOf(run, who, 'failed'));
    case 'succeed':
      return at(...settledOf(run, who, 'succeeded'));
    case 'letGo':
      return at(...lettingGo(run, who, holdersOf(run, setup).filter(own)));
    case 'done': {
      const done = jobsDone(run, setup).filter((other) => other.who === who);
      const ends = done.slice((setup.rounds?.[who] ?? 1) - 1);
      // Who is done stays so.
      return ends.map(({ atMs }) => ({ fromMs: atMs, toMs: isState ? Infinity : atMs }));
    }
    case 'refuse':
      return at(...writesOf(run, setup).flatMap((write) => (write.who === who && !write.taken ? [write.atMs] : [])));
    case 'lose': {
      const own = holdersOf(run, setup).filter(({ participant }) => participant === who);
      const letGo = lettingGo(run, who, own);
      return at(...own.flatMap(({ toMs }) => (toMs >= run.endMs || letGo.includes(toMs) ? [] : [toMs])));
    }
    case 'findable':
      return listingsOf(run).filter(own);
    case 'missing':
      return gapsIn(listingsOf(run).filter(own));
    case 'open':
    case 'close':
      return switchedTo(run, does === 'open' ? 'open' : 'closed', isState, lasts);
    case 'charge':
      return at(...effectsIn(stepsOf(run, `${who}/charges`), 'charged').map(({ atMs }) => atMs));
  }
}

/** A dead leader leads nobody, although its znode stays until its session ends. */
function whileAlive(office: Holding, run: RunView): Holding {
  const death = faultIntervals(run, 'kill', office.participant).find(({ toMs }) => toMs > office.fromMs);
  return { ...office, toMs: Math.max(office.fromMs, Math.min(office.toMs, death?.fromMs ?? Infinity)) };
}

/** Of several locks, each has a machine. */
function locksOf(run: RunView, who: string): Step[] {
  return stepsOf(run).filter(({ actor }) => actor === `${who}/lock` || actor.startsWith(`${who}/lock-`));
}

/** The holdings that an actor ended on purpose. Releasing a lock that is already gone counts as losing it. */
function lettingGo(run: RunView, who: string, holdings: readonly Interval[]): number[] {
  const asked = locksOf(run, who).flatMap(({ atMs, event, to }) =>
    event.type === 'release' || (event.type === 'terminate' && to === 'releasing') ? [atMs] : [],
  );
  return holdings.flatMap(({ fromMs, toMs }) => (asked.some((atMs) => fromMs <= atMs && atMs <= toMs) ? [toMs] : []));
}

/** Who holds the lock or a permit, according to the grantor. */
export function holdersOf(run: RunView, { permits, holdings }: Setup, path?: string): Holding[] {
  const all = holdings?.(run, path) ?? byZnodes({ ...run.index.queue, permits }, run.endMs);
  return [...all].sort((a, b) => a.fromMs - b.fromMs);
}

export function writesOf(run: RunView, { written }: Setup) {
  return written ? (resourceOf(run, written.address)?.writes ?? []) : [];
}

/** By those who don't have the lock any more. */
export function strayWrites(run: RunView, setup: Setup) {
  const holders = holdersOf(run, setup);
  const isHis = (who: string, atMs: number) =>
    holders.some((holder) => holder.participant === who && holder.fromMs <= atMs && atMs <= holder.toMs);
  return writesOf(run, setup).filter(({ who, atMs, taken }) => taken && !isHis(who, atMs));
}

/** When the caller learned the outcome, or left. */
function settledOf(run: RunView, who: string, type: string): number[] {
  const breaker = stepsOf(run, `${who}/client`).length > 0 ? breakerOf(run) : null;
  // All who call through one are told alike.
  if (breaker) {
    const ended = breaker.calls.flatMap(({ endedMs, ok }) =>
      endedMs !== null && ok === (type === 'succeeded') ? [endedMs] : [],
    );
    return [...ended, ...(type === 'failed' ? breaker.rejectedMs : [])].sort((a, b) => a - b);
  }
  const heard = ['asker', 'calls', 'client'].flatMap((machine) => stepsOf(run, `${who}/${machine}`));
  if (heard.length === 0)
    return effectsIn(stepsOf(run, `${who}/retry`), 'settled').flatMap(({ atMs, effect }) =>
      typeOf(effect) === type ? [atMs] : [],
    );
  const isTold = ({ event }: Step) => event.type === 'settled' && typeOf(event) === type;
  return heard.flatMap((step) => (isTold(step) || (type === 'failed' && step.to === 'gone') ? [step.atMs] : []));
}

const typeOf = ({ outcome }: Record<string, unknown>) => (outcome as { type: string }).type;

function gapsIn(stretches: readonly Interval[]): Interval[] {
  return stretches.flatMap(({ toMs }, at) => {
    const next = stretches[at + 1]?.fromMs ?? Infinity;
    return toMs < next ? [{ fromMs: toMs, toMs: next }] : [];
  });
}

/** When nobody had it. @param holdings in order; with permits they overlap. */
function freeTimes(holdings: readonly Interval[], { trace, endMs }: RunView): Interval[] {
  const last = trace.records.at(-1);
  // A run that nothing stops ends when the last session has.
  const untilMs = last?.kind === 'end' && last.why === 'quiet' ? Infinity : endMs;
  const free: Interval[] = [];
  let fromMs = 0;
  for (const holding of [...holdings, { fromMs: untilMs, toMs: untilMs }]) {
    if (holding.fromMs - fromMs > worthSayingMs) free.push({ fromMs, toMs: holding.fromMs });
    fromMs = Math.max(fromMs, holding.toMs);
  }
  return free;
}

/**
 * @param isState to count how it begins, too.
 * @param lasts until it is closed: one that is half-open tries whether it can be.
 */
function switchedTo(run: RunView, to: string, isState = false, lasts = false): Interval[] {
  const all = breakerOf(run)?.moves ?? [];
  const turned = lasts
    ? all.filter((change) => change.to === 'closed' || (change.to === 'open' && change.from === 'closed'))
    : all;
  const moves = isState ? [{ atMs: 0, to: turned[0]?.from ?? 'closed' }, ...turned] : turned;
  return moves.flatMap((move, at) =>
    move.to === to ? [{ fromMs: move.atMs, toMs: moves[at + 1]?.atMs ?? Infinity }] : [],
  );
}

/** How long something has to last before that is worth a word: news always takes a moment. */
const worthSayingMs = 100;

/** @returns from when to when somebody thinks that they hold what they no longer have. @param part of the run that counts. */
export function wrongOf(
  run: RunView,
  { lanes, unseen = [], names }: Setup,
  part: Interval = { fromMs: 0, toMs: Infinity },
): { who: string; fromMs: number; toMs: number }[] {
  return [...lanes, ...unseen].flatMap((lane) => {
    const read = lane(run);
    if (!read || !names.includes(participantOf(read.id))) return [];
    const wrong = (read.spans ?? []).filter((span) => {
      const isLong = Math.min(span.toMs, run.endMs) - span.fromMs > worthSayingMs;
      return span.wrong && isLong && span.fromMs < part.toMs && span.toMs > part.fromMs;
    });
    return wrong.slice(0, 1).map(({ fromMs, toMs }) => ({ who: read.id, fromMs, toMs }));
  });
}
