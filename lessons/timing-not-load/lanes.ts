import { amendLane } from '../kit/amend-lane.ts';
import type { Span } from '../../core/pictures/timeline/timeline.ts';
import type { LaneOf } from '../../core/pictures/timeline/run-view.ts';
import { callsTo } from '../../core/analysis/facts/calls.ts';
import { callers } from '../../core/pictures/timeline/lanes/callers.ts';
import { named } from '../../core/simulator/cast/groups.ts';
import { stepsOf } from '../../core/analysis/facts/steps.ts';
import { counted } from '../../core/text/count.ts';
import { periodsMs, teamOf } from './teams.ts';

/** What share of the run a refused call takes in the figure: it's over too soon to be seen. */
export const refusalShare = 1 / 70;

/** The variants in which a refusal may be final. */
const givingUp = ['by-the-second', 'three-tries', 'local-three-tries', 'jitter-alone', 'paced-three-tries'];
/** The variants in which each caller calls several times. */
const repeating = ['drifting', 'on-timers', 'timers-three-tries'];

/** A row for each caller, with a block for each refused call, and the name of what they wait for. */
const callerRows = amendLane(callers('callers', 'The callers'), ({ spans, marks }, run) => {
  const { variant } = run.trace.header;
  const labelled = spans.map((span): Span => {
    if (span.look !== 'thin') return span;
    if (span.tone !== 'harm') return { ...span, label: `waits for ${awaited[variant] ?? 'its turn'}` };
    return { ...span, label: givingUp.includes(variant) ? 'refused' : 'refused, tries again' };
  });
  const refusals = marks.map(({ row = 0, atMs }): Span => {
    const toMs = atMs + run.endMs * refusalShare;
    return { row, fromMs: atMs, toMs, look: 'bar', tone: 'harm', says: 'is refused' };
  });
  return { spans: [...labelled, ...refusals] };
});

/** A row has room for only one answer. */
export const namedCallers: LaneOf = (run) =>
  repeating.includes(run.trace.header.variant) ? undefined : callerRows(run);

/** By variant. */
const awaited: Readonly<Record<string, string>> = { semaphore: 'a permit', lock: 'the lock' };

/** A team whose callers all start at once still needs a visible bar. */
const shortestRoundMs = 400;

/** A row for each team, with a bar from its first caller's start to its last one's, in each round. */
export const teams: LaneOf = ({ trace }) => {
  if (!repeating.includes(trace.header.variant)) return undefined;
  const names = named('caller', trace.header.knobs['callers']!);
  const spans = periodsMs.flatMap((_, row) => {
    const starts = names
      .filter((_, at) => teamOf(at, names.length) === row)
      .map((name) => stepsOf(trace, `${name}/caller`).filter(({ event }) => event.type === 'start'));
    return (starts[0] ?? []).map(({ atMs: fromMs }, round): Span => {
      const toMs = Math.max(fromMs + shortestRoundMs, ...starts.map((steps) => steps[round]?.atMs ?? fromMs));
      return { row, fromMs, toMs, look: 'bar', tone: 'calls', says: 'starts its calls' };
    });
  });
  return { id: 'teams', name: 'Four teams', rows: periodsMs.length, spans };
};

/** The calls that reach the model in each second, served or refused. */
export const modelLoad: LaneOf = ({ trace, endMs }) => {
  const { limit, serviceMs } = trace.header.knobs;
  const counts = Array<number>(Math.ceil(endMs / 1000) + 1).fill(0);
  for (const { atMs } of callsTo(trace, 'model')) if (atMs <= endMs) counts[Math.floor(atMs / 1000)]!++;
  const stairs = counts.map((count, second) => ({ atMs: 1000 * second, count }));
  const count = Number(((limit! * 1000) / serviceMs!).toPrecision(2));
  return {
    id: 'calls',
    name: 'The model',
    stairs,
    stairsAre: 'calls a second, served or refused',
    limit: { count, label: counted(limit!, 'slots') },
  };
};
