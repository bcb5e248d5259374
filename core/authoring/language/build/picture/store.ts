/** The lane of the store that a text's clients write, and the arrows of their writes. */
import { writesOf } from '../../../../analysis/facts/writes.ts';
import type { Arrow, Timeline, Lane } from '../../../../pictures/timeline/timeline.ts';
import type { RunView } from '../../../../pictures/timeline/run-view.ts';
import { during, ground, inTurn, isIn, laneUntil } from '../../../../pictures/timeline/spans.ts';
import { findInAny, type Participants } from '../participants.ts';

export function withStore(figure: Timeline, { clients, resources }: Participants, run: RunView): Timeline {
  const everyMs = findInAny(clients, 'write')?.everyMs;
  if (everyMs !== undefined) return withSteadyWrites(figure, everyMs, run);
  const held = (findInAny(resources, 'permit')?.count ?? 1) > 1 ? 'a permit' : 'the lock';
  return { ...figure, lanes: withStoreBetweenRivals(figure), arrows: withUnguardedWrites(figure, held) };
}

/** Where leaders keep writing, the store's bars say who does, in place of an arrow for each write. */
function withSteadyWrites(figure: Timeline, everyMs: number, { trace, endMs }: RunView): Timeline {
  const { lanes, bands, arrows } = figure;
  const harmful = arrows.filter(({ tone }) => tone === 'harm');
  const contests = bands.filter((band) => harmful.filter(({ sentMs }) => isIn([band], sentMs)).length > 1);
  const timesMs = writesOf(trace).flatMap(({ atMs, isAccepted }) => (isAccepted ? Math.round(atMs) : []));
  const pauses = timesMs
    .map((fromMs, at) => ({ fromMs, toMs: timesMs[at + 1] ?? endMs }))
    .filter(({ fromMs, toMs }) => toMs - fromMs > 2 * everyMs);
  const plain = { remark: undefined, means: undefined };
  const contested = { ...plain, ...ground('harm', 'written by both', 'both'), remark: 'conflicting data' };
  const paused = { ...plain, ...ground('done', 'no writes'), look: 'gap', isTimed: true } as const;
  const summed = (lane: Lane): Lane => {
    const written = lane.spans
      .filter(({ look, fromMs }) => look !== 'none' && fromMs > 0)
      .map((span) => ({ ...span, short: 'written' }));
    const spans = during(during(written, contests, contested), pauses, paused);
    return laneUntil({ ...lane, spans: inTurn(spans.map((span) => ({ ...span, atMs: span.fromMs }))) }, endMs);
  };
  const goesWrong = ({ tone, refused, arrivedMs, sentMs }: Arrow): boolean =>
    tone === 'harm' ? !isIn(contests, sentMs) : (refused ?? arrivedMs === null);
  return {
    ...figure,
    lanes: lanes.map((lane) => (lane.id === 'resource' ? summed(lane) : lane)),
    arrows: arrows.filter(goesWrong),
  };
}

/** Labels the writes that a participant sends after losing its lock, and that have no label for worse. */
function withUnguardedWrites({ lanes, arrows }: Timeline, held: string): Arrow[] {
  const lapses = new Map(lanes.map(({ id, spans }) => [id, spans.filter(({ wrong }) => wrong)]));
  return arrows.map((arrow) => {
    const isPlainWrite = arrow.to === 'resource' && arrow.tone === 'calls' && arrow.label === undefined;
    // A write is often the last thing that a holder does, and times are rounded.
    const isUnguarded = isPlainWrite && isIn(lapses.get(arrow.from) ?? [], arrow.sentMs - 1);
    return isUnguarded ? { ...arrow, tone: 'waits', label: `writes without ${held}` } : arrow;
  });
}

/** More arrows than this across a lane would hide it. */
const mostCrossings = 3;

/** Two that keep writing get a side of the store each, so that no arrow crosses a lane. */
function withStoreBetweenRivals({ lanes, arrows }: Timeline): Lane[] {
  const [first, second, store] = lanes.slice(-3);
  if (!first || !second || store?.id !== 'resource') return lanes;
  const crossings = arrows.filter(({ from }) => from === first.id).length;
  const areRivals = arrows.every(({ from }) => from === first.id || from === second.id);
  return areRivals && crossings > mostCrossings ? [...lanes.slice(0, -3), first, store, second] : lanes;
}
