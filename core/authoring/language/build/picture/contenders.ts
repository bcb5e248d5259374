/** The bars of those who compete for a lock, for the lead or for an entry. */
import type { Band, Timeline, Lane, Span } from '../../../../pictures/timeline/timeline.ts';
import type { RunView } from '../../../../pictures/timeline/run-view.ts';
import { ground } from '../../../../pictures/timeline/spans.ts';
import type { Setup } from '../setup.ts';

export function withContenders(figure: Timeline, setup: Setup, run: RunView): Timeline {
  const { holds, names, paths = [], permits } = setup;
  const harmers = new Set(figure.arrows.flatMap(({ from, tone }) => (tone === 'harm' ? from : [])));
  const isContender = ({ id }: Lane): boolean => names.includes(id) && (!setup.served || `${id}/lock` in setup.actors);
  const lanes = figure.lanes.map((lane) =>
    isContender(lane) ? withEndings(withBeliefs(lane, setup, harmers.has(lane.id)), setup, run) : lane,
  );
  const overlaps = figure.bands.map((band) =>
    holds === 'lock' && permits === 1 && bothWork(band, lanes)
      ? { ...band, label: 'both work at once', short: 'both work' }
      : band,
  );
  const takeTurns = holds === 'election' || (holds === 'lock' && paths.length === 1 && permits === 1);
  const gaps = takeTurns
    ? gapsBetween(lanes.filter(isContender), holds === 'lock' ? 'nobody works' : 'no leader', run)
    : [];
  return { ...figure, lanes, bands: [...overlaps, ...gaps] };
}

/** A false belief has the colour of harm if it does any. */
function withBeliefs(lane: Lane, { holds, permits }: Setup, doesHarm: boolean): Lane {
  const spans = lane.spans.map((span): Span => {
    const isAwake = span.look === 'bar';
    const words =
      holds === 'lock'
        ? lockWords(span, permits > 1 ? 'permit' : 'lock')
        : holds === 'registrar' && isAwake
          ? serviceWords(span)
          : {};
    return { ...span, ...words, ...(span.wrong && doesHarm && { tone: 'harm' }) };
  });
  return { ...lane, spans };
}

function lockWords({ look, wrong, short }: Span, what: string): Partial<Span> {
  if (look !== 'bar') return {};
  if (wrong) return { label: `still works, unaware that its ${what} is gone`, short: `still works, no ${what}` };
  return { short: short ?? 'holds' };
}

/** Only the lane of its entry says whether a service is registered. */
function serviceWords({ wrong }: Span): Partial<Span> {
  return wrong ? { label: 'running, but not listed', short: 'not listed' } : { label: 'running' };
}

/** A dead process gets a bar in place of its cross and its bracket, and so does a false leader that has found out. */
function withEndings(lane: Lane, { holds, permits }: Setup, { instant, endMs }: RunView): Lane {
  // One that is asked to stop has words of its own.
  const deaths = lane.marks.filter(({ look, says }) => look === 'cross' && says === undefined);
  const diesAt = (atMs: number): boolean => deaths.some((death) => death.atMs === atMs);
  const spans = lane.spans.map((span, at): Span => {
    const before = lane.spans[at - 1];
    if (span.look !== 'none' || !before) return span;
    if (!diesAt(span.fromMs))
      return holds === 'election' && before.wrong ? { ...span, ...ground('done', 'has stepped down') } : span;
    const down = { ...span, look: 'gap', isTimed: true } as const;
    if (span.toMs < endMs) return { ...down, label: 'down' };
    const hasLock = holds === 'lock' && before.tone === 'holds' && !before.wrong;
    const remark = hasLock && { remark: `it never releases ${permits > 1 ? 'its permit' : 'the lock'}` };
    return { ...down, label: `killed at ${instant(span.fromMs)}`, short: 'killed', ...remark };
  });
  const isDrawn = (atMs: number): boolean => spans.some(({ look, fromMs }) => look === 'gap' && fromMs === atMs);
  const faults = lane.faults?.filter(({ fromMs, label }) => label !== 'down' || !isDrawn(fromMs));
  const marks = lane.marks.filter((mark) => !deaths.includes(mark) || !isDrawn(mark.atMs));
  return { ...lane, spans, marks, faults: faults?.length ? faults : undefined };
}

/** Two who think that they hold a lock both work, unless one is frozen. */
function bothWork(band: Band, lanes: readonly Lane[]): boolean {
  const spans = lanes.filter(({ id }) => band.between.includes(id)).flatMap((lane) => lane.spans);
  const within = spans.filter(({ fromMs, toMs }) => fromMs < band.toMs && toMs > band.fromMs);
  return within.some(({ wrong }) => wrong) && within.every(({ look }) => look === 'bar');
}

/** A shorter gap, as a share of the time axis, is just a handover. */
const leastGapShare = 0.04;

/** @returns a band wherever one has stopped, and the next is kept waiting. */
function gapsBetween(contenders: readonly Lane[], label: string, { endMs }: RunView): Band[] {
  const turns = contenders
    .flatMap(({ id, spans }) =>
      spans.filter(({ look }) => look === 'bar' || look === 'hatched').map((span) => ({ ...span, id })),
    )
    .filter(({ tone, wrong }) => tone === 'holds' || wrong)
    .sort((a, b) => a.fromMs - b.fromMs);
  return turns.flatMap((next, at): Band[] => {
    const last = turns.slice(0, at).reduce((latest, turn) => (turn.toMs > latest.toMs ? turn : latest), turns[0]!);
    const waits = contenders.find(({ id }) => id === next.id)!.spans.filter(({ look }) => look === 'thin');
    const hasWaited = waits.some(({ fromMs, toMs }) => fromMs <= last.toMs && toMs > last.toMs);
    const isGap = last.id !== next.id && hasWaited && next.fromMs - last.toMs >= leastGapShare * endMs;
    return isGap ? [{ between: [last.id, next.id], fromMs: last.toMs, toMs: next.fromMs, label }] : [];
  });
}
