/** Draws the harm of an exercise's run in the lane of the code that is blamed for it. */

import type { Harm } from '../../../core/analysis/check/harm.ts';
import { intersect } from '../../../core/analysis/facts/intervals.ts';
import { noticeableMs } from '../../../core/analysis/facts/beliefs.ts';
import { actsOf, firstOverlap } from '../../../core/analysis/facts/programs.ts';
import { endMsOf } from '../../../core/analysis/facts/steps.ts';
import type { Lane, Tone } from '../../../core/pictures/timeline/timeline.ts';
import type { BandOf, LaneOf, LaneRead } from '../../../core/pictures/timeline/run-view.ts';
import { during, ground } from '../../../core/pictures/timeline/spans.ts';
import { bandsAt } from '../../../core/pictures/timeline/lanes/bands.ts';
import { excerpt } from '../../../core/text/excerpt.ts';
import { amendLane } from '../amend-lane.ts';
import type { ExerciseRun } from './play.ts';

const isHarm = ({ tone }: { tone: Tone }): boolean => tone === 'harm';

/** @returns the two jobs that run at once, if that is the run's failure. */
function blamedOverlap({ trace, failure }: ExerciseRun): ReturnType<typeof firstOverlap> {
  const overlap = failure?.verdict === 'broken' ? firstOverlap(trace) : undefined;
  return overlap?.job.seq === failure?.blame?.seq ? overlap : undefined;
}

/** A band between the job that is blamed and one that is still running. */
export function bothWork(run: ExerciseRun): BandOf {
  return () => {
    const { job, other } = blamedOverlap(run) ?? {};
    if (!job || !other) return [];
    return bandsAt(
      intersect([other], [job]),
      { between: [other.who, job.who], label: 'both work', short: 'two at once' },
      [job.fromMs],
    );
  };
}

/** The strip under a stage has no bands, so it shows the same in the two workers' lanes. */
export function withOverlap(laneOf: LaneOf, run: ExerciseRun): LaneOf {
  const { job, other } = blamedOverlap(run) ?? {};
  if (!job || !other) return laneOf;
  const look = ground('harm', 'two at once');
  return amendLane(laneOf, ({ id, spans }) =>
    id === job.who || id === other.who ? { spans: during(spans, intersect([other], [job]), look) } : {},
  );
}

/** Marks the failure in the culprit's lane or, if there is none, in a lane of its own. */
export function withBlame(lanes: readonly LaneOf[], run: ExerciseRun, harm: Harm): LaneOf[] {
  const blame = run.failure?.blame;
  const goal: LaneOf = (view) => {
    if (blame && lanes.some((lane) => lane(view)?.id === blame.who)) return undefined;
    const fromMs = Math.min(harm.atMs, endMsOf(run.trace) * 0.9);
    return { id: 'goal', name: 'The job', spans: [{ fromMs, toMs: Infinity, ...ground('harm', 'not done') }] };
  };
  return [...lanes.map((lane) => blamed(lane, run, harm)), goal];
}

/** If the blame falls on a watch event, those that came with it are marked too. */
function blamed(laneOf: LaneOf, run: ExerciseRun, harm: Harm): LaneOf {
  const blame = run.failure?.blame;
  if (!blame) return laneOf;
  const step = run.trace.records[blame.seq];
  const isWoken = run.failure?.verdict === 'broken' && step?.kind === 'step' && step.event.type === 'notified';
  return amendLane(laneOf, (lane) => {
    if (lane.id === blame.who) return culprit(lane, run, harm);
    const isInHerd = (atMs: number) => isWoken && Math.abs(atMs - blame.atMs) < noticeableMs;
    return { arrows: lane.arrows?.map((arrow) => (isInHerd(arrow.sentMs) ? { ...arrow, tone: 'harm' } : arrow)) };
  });
}

function culprit({ spans, marks }: Lane, { trace, failure }: ExerciseRun, harm: Harm): Partial<LaneRead> {
  const { who, atMs, seq, line, note } = failure!.blame!;
  const wait = spans.find(({ look, fromMs, toMs }) => look === 'thin' && fromMs <= atMs && atMs < toMs);
  if (failure!.verdict === 'incomplete' && wait) {
    const fromMs = Math.max(wait.fromMs, harm.atMs);
    return {
      spans: during(spans, [{ fromMs, toMs: wait.toMs }], { tone: 'harm' }),
      notes: [{ atMs: fromMs, text: note }],
    };
  }
  const crash = actsOf(trace, 'threw', who).find((act) => act.seq === seq);
  if (crash) {
    const before = spans.map((span) => ({ ...span, toMs: Math.min(span.toMs, atMs) }));
    const look = { ...ground('harm', 'has crashed', 'crashed'), label: `crashed: ${excerpt(crash.name)}` };
    return { spans: [...before, { fromMs: atMs, toMs: Infinity, ...look }] };
  }
  const requests = actsOf(trace, 'submit', who).filter((act) => act.line === line && act.seq >= seq);
  const untilMs = requests[0]?.seq === seq ? requests.at(-1)!.atMs : atMs;
  const ticks = marks.map((mark) =>
    atMs <= mark.atMs && mark.atMs <= untilMs ? { ...mark, tone: 'harm' as const } : mark,
  );
  return {
    marks: ticks.some(isHarm) ? ticks : [...marks, { atMs, look: 'dot', tone: 'harm' }],
    notes: [{ atMs, text: note }],
  };
}
