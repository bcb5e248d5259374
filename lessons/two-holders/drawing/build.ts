import type { DrawingBuilder } from '../../../core/pictures/stage/read/drawing-builder.ts';
import { runMsOf, screenMsOf } from '../../../core/pictures/stage/screen-clock.ts';
import type { CardBox, PartOf, Stage } from '../../../core/pictures/stage/stage.ts';
import { hasHappened, indexAt, instantOf, type Track, valueAt } from '../../../core/pictures/stage/track.ts';
import type { Dashboard, Query, ReportWrite } from './data.ts';

/** The counts are made up. They grow with the time at which a query begins, and are those of the story's opening. */
const orders = { before: 1250, atFirstQuery: 1274, perSecond: 3 };
/** How long a write is on its way, on screen. It is the event that the lesson is about. */
const tripMs = 1200;

const builder: DrawingBuilder<Dashboard> = {
  isForSomeRuns: true,
  stream(plain, _run, _options, _speed, usual) {
    const cards = plain.boxes.filter((box) => box.kind === 'card');
    const page = plain.boxes
      .flatMap((box) => (box.kind === 'panel' ? box.parts : []))
      .find((part) => part.is === 'page');
    const jobs = cards.flatMap(({ parts }) => parts.filter((part) => part.is === 'heartbeats'));
    if (!page || jobs.length !== 2 || plain.boxes.length !== 4 || plain.boxes[0]!.kind !== 'zookeeper')
      return undefined;
    const firstMs = Math.min(...jobs.flatMap(({ work }) => work.flatMap(([, , job]) => job?.fromMs ?? [])));
    const queries = Object.fromEntries(jobs.map(({ owner, work }) => [owner, queriesOf(work, firstMs)]));
    const writes = cards.flatMap((card) => writesOf(plain, card, queries[card.id]!, page));
    writes.sort((a, b) => (a.arrives?.atMs ?? Number.MAX_VALUE) - (b.arrives?.atMs ?? Number.MAX_VALUE));
    return { stage: slowedAt(writes, usual(plain)), data: { queries, writes, first: orders.before } };
  },
};

export default builder;

function queriesOf(work: PartOf<'heartbeats'>['work'], firstMs: number): Track<Query | null> {
  const countAt = (atMs: number) => orders.atFirstQuery + Math.ceil((orders.perSecond * (atMs - firstMs)) / 1000);
  return work.map(([atMs, seq, job]) => [
    atMs,
    seq,
    job && { fromMs: job.fromMs, toMs: job.toMs, orders: countAt(job.fromMs) },
  ]);
}

function writesOf(
  { flights = [], wires, lock }: Stage,
  { id }: CardBox,
  queries: Track<Query | null>,
  { value, refusal, fence }: PartOf<'page'>,
): ReportWrite[] {
  const sends = flights.filter(({ kind, caller, isReply }) => kind === 'write' && caller === id && !isReply);
  return sends.map(({ from, to, wire, isLost }) => {
    const done = queries.findLast(
      ([atMs, seq, query]) => query && query.toMs <= from.atMs + 1 && hasHappened({ atMs, seq }, from),
    );
    const { state } = wires[wire]!;
    const isHeld = valueAt(state, from) === 'cut';
    /** The report's reaction is the record after the arrival. */
    const reactionIn = <Value>(track: Track<Value>) =>
      to && track.find(([atMs, seq, own]) => own && seq >= to.seq && atMs <= to.atMs + 1);
    const [stored, refused] = [reactionIn(value), reactionIn(refusal)];
    const [atMs, seq] = stored ?? refused ?? [];
    return {
      by: id,
      orders: done?.[2]!.orders ?? orders.before,
      token: fence && (refused?.[2]!.token ?? valueAt(lock?.tokens?.[lock.contenders.indexOf(id)] ?? [], from)),
      sent: instantOf(from),
      resumesMs: isHeld ? (state[indexAt(state, from) + 1]?.[0] ?? Number.MAX_VALUE) : from.atMs,
      arrives: atMs === undefined ? (isLost ? undefined : to) : { atMs, seq: seq! },
      fate: refused ? 'refused' : stored?.[2].tone === 'harm' ? 'late' : 'stored',
    };
  });
}

/** Gives each write's trip its time on screen, in place of whatever else had slowed the clock meanwhile. */
function slowedAt(writes: readonly ReportWrite[], stage: Stage): Stage {
  const before = stage.clock!;
  let { stretches } = before;
  for (const { resumesMs: fromMs, arrives } of writes) {
    if (!arrives || arrives.atMs <= fromMs) continue;
    const others = stretches.filter((own) => own.toMs <= fromMs || own.fromMs >= arrives.atMs);
    const extraMs = Math.max(0, tripMs - (arrives.atMs - fromMs) / before.speed);
    stretches = [...others, { fromMs, toMs: arrives.atMs, extraMs }].sort((a, b) => a.fromMs - b.fromMs);
  }
  const clock = { ...before, stretches };
  const retimed = (screenMs: number) => screenMsOf(clock, runMsOf(before, screenMs));
  const flights = (stage.flights ?? []).map(({ onScreenMs, ...flight }) => ({
    ...flight,
    ...(onScreenMs && { onScreenMs: onScreenMs.map(retimed) as [number, number] }),
  }));
  return { ...stage, clock, flights };
}
