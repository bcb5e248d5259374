import { groupBy } from '../../collections/group-by.ts';
import type { Harm } from '../../analysis/check/harm.ts';
import type { Trace } from '../../trace/record.ts';
import type { Words } from '../words/state-words.ts';
import { headingOf, type Naming, plainNaming } from '../../text/names.ts';
import { worldEvents } from './world-events.ts';
import { breakNotes, laneFaultsOf, partitionNotes } from './faults.ts';
import { emptyLane, type Timeline, type Lane, type Span } from './timeline.ts';
import { type BandOf, type LaneOf, viewOf } from './run-view.ts';
import { showHarms } from './show-harms.ts';
import { laneUntil } from './spans.ts';
import { counted } from '../../text/count.ts';

/** What a lesson's timelines show of its runs. */
export interface TimelineSpec {
  lanes: readonly LaneOf[];
  bands?: readonly BandOf[];
  words: Words;
  harms: readonly Harm[];
  naming?: Naming;
  /** Where the time axis begins and ends. Defaults to the start and end of the run. */
  startMs?: number;
  endMs?: number;
}

export function timelineOf(
  trace: Trace,
  { lanes, bands = [], words, harms, naming, startMs, endMs }: TimelineSpec,
): Timeline {
  const run = viewOf(trace, words, naming, endMs);
  const built = lanes.flatMap((lane) => lane(run) ?? []);
  const arrows = built.flatMap((lane) => lane.arrows ?? []).filter(({ sentMs }) => sentMs < run.endMs);
  const clipped = built.map(({ arrows: _, ...lane }) => {
    const faults = laneFaultsOf(run, lane.id);
    const notes = [...breakNotes(run, lane.id), ...(lane.notes ?? [])];
    return {
      ...laneUntil({ ...emptyLane, ...lane, ...(notes.length > 0 && { notes }) }, run.endMs),
      ...(faults.length > 0 && { faults }),
    };
  });
  const conflicts = bands
    .flatMap((band) => band(clipped, harms, run))
    .map((band) => ({ ...band, toMs: Math.min(band.toMs, run.endMs) }));
  const laneIds = clipped.map(({ id }) => id);
  const more = worldEvents(trace, laneIds, run);
  const timeline = {
    startMs,
    endMs: run.endMs,
    ...showHarms({ lanes: clipped, bands: conflicts, arrows }, harms, run.endMs),
  };
  const noted = timeline.lanes.map((lane) => ({
    ...lane,
    notes: [...partitionNotes(run, lane.id), ...(lane.notes ?? [])],
  }));
  const events = describeEvents({ ...timeline, lanes: noted }, more, run).filter(
    ({ atMs }) => atMs >= (startMs ?? 0) && atMs <= run.endMs,
  );
  const headed = timeline.lanes.map((lane) => ({ ...lane, ...headingOf(lane.name, run) }));
  return rounded({ ...timeline, lanes: headed, told: events } satisfies Timeline) as Timeline;
}

/**
 * Fractions of a millisecond are invisible, and dropping them halves the size of the data. Undefined fields go too.
 * A limit keeps its tenths, since it may be a rate such as 6.7 calls a second.
 */
function rounded(value: unknown, scale = 1): unknown {
  // The result must survive JSON, which has neither -0 nor Infinity.
  if (typeof value === 'number') return Number.isFinite(value) ? Math.round(value * scale) / scale + 0 : null;
  if (typeof value !== 'object' || value === null) return value ?? null;
  if (Array.isArray(value)) return value.map((item) => rounded(item, scale));
  const copy: Record<string, unknown> = {};
  for (const key in value) {
    const field: unknown = value[key as keyof object];
    if (field !== undefined) copy[key] = rounded(field, key === 'limit' ? 10 : scale);
  }
  return copy;
}

type TimelineEvent = Timeline['told'][number];

/**
 * Describes a timeline as a list of events, for the event list and for screen readers.
 *
 * @param more events that the timeline doesn’t draw.
 */
export function describeEvents(
  { lanes, bands, arrows, endMs }: Omit<Timeline, 'told'>,
  more: readonly TimelineEvent[],
  naming = plainNaming,
): TimelineEvent[] {
  const conflicts = bands.map(({ fromMs: atMs, label }) => ({ atMs, text: label, decisive: true }));
  const harms = arrows.flatMap(({ from, sentMs, arrivedMs, tone, label }): TimelineEvent[] => {
    const sender = lanes.find(({ id }) => id === from);
    const isReported = tone === 'harm' && sender && label && arrivedMs !== null;
    return isReported ? [{ atMs: Math.max(sentMs, arrivedMs), text: `${sender.name}: ${label}`, decisive: true }] : [];
  });
  const shown = lanes.flatMap((lane) => describeLane(lane, endMs));
  const all = [...more, ...harms, ...shown, ...conflicts].sort((a, b) => a.atMs - b.atMs);
  const events: TimelineEvent[] = [];
  for (const { atMs: exactMs, text, decisive } of all) {
    const [atMs, last, status] = [Math.round(exactMs), events.at(-1), sentence(text, naming)];
    if (last?.atMs !== atMs) events.push({ atMs, text: status, ...(decisive && { decisive }) });
    else Object.assign(last, { text: `${last.text} ${status}`, ...(decisive && { decisive }) });
  }
  return events;
}

function describeLane(lane: Lane, endMs: number): TimelineEvent[] {
  const { name, notes = [] } = lane;
  const noteEvents = notes.map(({ atMs, text }) => ({ atMs, text, decisive: true }));
  const countsMarks = lane.counts && lane.marks.some(({ look }) => look !== 'stop');
  const changes = lane.rows > 1 ? firstRowEvents(lane) : countsMarks ? [] : stateEvents(lane);
  const events = [...noteEvents, ...changes, ...countEvents(lane, endMs)];
  return events.map((event) => ({ ...event, text: `${name}: ${event.text}` }));
}

/** An event is decisive when, for the first time, something is held, frozen, over, wrong or harmful. */
function stateEvents({ spans, marks }: Lane): TimelineEvent[] {
  const seen = new Set<string | undefined>([undefined]);
  const sorted = [...spans].sort((a, b) => a.fromMs - b.fromMs).filter(({ says: status }) => status !== '');
  // Within one millisecond, the last status wins.
  const last = sorted.filter(({ fromMs }, i) => Math.round(sorted[i + 1]?.fromMs ?? Infinity) !== Math.round(fromMs));
  const changes = last.filter(({ says: status }, i) => status !== last[i - 1]?.says);
  return changes.map((span) => {
    const { fromMs: atMs, says: text } = span;
    const milestone = marks.some((mark) => (mark.look === 'cross' || mark.look === 'stop') && mark.atMs === atMs)
      ? 'ends'
      : milestoneOf(span);
    const isFirst = atMs > 0 && !seen.has(milestone);
    seen.add(milestone);
    return { atMs, text, ...(isFirst && { decisive: true }) };
  });
}

function milestoneOf({ look, tone, wrong }: Span): string | undefined {
  if (wrong) return 'wrong';
  if (look === 'hatched' || look === 'silent') return look;
  return tone === 'harm' || (tone === 'holds' && look === 'bar') ? tone : undefined;
}

/** In a stack, only the first row to reach each state is reported. */
function firstRowEvents({ spans }: Lane): TimelineEvent[] {
  const sorted = [...spans].sort((a, b) => a.fromMs - b.fromMs);
  const firsts = [...groupBy(sorted, ({ says }) => says).values()].map(([first]) => first!);
  return firsts.map(({ fromMs: atMs, says: status, tone }) => {
    return { atMs, text: `one ${status}`, ...(tone === 'harm' && { decisive: true }) };
  });
}

/** Reports a lane's count each time it grows by half, and the total at the end. The first harmful one is decisive. */
function countEvents(lane: Lane, endMs: number): TimelineEvent[] {
  const { counts, marks } = lane;
  if (!counts) return [];
  const events: TimelineEvent[] = [];
  let last = 0;
  const amounts = amountsOf(lane);
  for (const { atMs, count } of amounts) {
    if (count === 0 || count < 1.5 * last) continue;
    if (Math.round(events.at(-1)?.atMs ?? -1) === Math.round(atMs)) events.pop();
    events.push({ atMs, text: counted(count, counts) });
    last = count;
  }
  const total = amounts.at(-1)?.count ?? 0;
  if (total > last) events.push({ atMs: endMs, text: counted(total, counts) });
  const harmsFromMs = Math.min(...marks.flatMap(({ tone, atMs }) => (tone === 'harm' ? [atMs] : [])));
  const first = events.find(({ atMs }) => atMs >= harmsFromMs);
  if (first) first.decisive = true;
  return events;
}

function amountsOf({ cells, stairs, spans, marks }: Lane): Lane['stairs'] {
  // A lane with both a bar and stairs is described by its bar.
  if (stairs.length > 0) return spans.length > 0 ? [] : stairs;
  let count = 0;
  if (cells) return cells.answers.map(({ atMs, got }) => ({ atMs, count: (count += got.replaceAll('+', '').length) }));
  const sorted = marks.toSorted((a, b) => a.atMs - b.atMs);
  return sorted.map(({ atMs }, i) => ({ atMs, count: i + 1 }));
}

function sentence(text: string, { capitalize }: Naming): string {
  return `${text.startsWith('etcd') ? text : capitalize(text)}${/[.”]$/.test(text) ? '' : '.'}`;
}
