/** Draws the harm of an exercise's run in the lane of the code that is blamed for it. */

import type { Harm } from '../../../core/check/harm.ts';
import { intersect } from '../../../core/facts/intervals.ts';
import { noticeableMs } from '../../../core/facts/overlaps.ts';
import { actsOf, jobsOf } from '../../../core/facts/programs.ts';
import { endMsOf } from '../../../core/facts/steps.ts';
import type { Lane, Tone } from '../../../core/frame/figure/figure.ts';
import type { BandOf, LaneOf, LaneRead } from '../../../core/frame/figure/run.ts';
import { during, ground } from '../../../core/frame/figure/spans.ts';
import { bandsAt } from '../../../core/lanes/bands.ts';
import { excerpt } from '../../../core/text/excerpt.ts';
import { amendLane } from '../amend-lane.ts';
import type { ExerciseRun } from './play.ts';

const isHarm = ({ tone }: { tone: Tone }): boolean => tone === 'harm';

/** A band between the job that is blamed and one that is still running. */
export function bothWork({ trace, failure }: ExerciseRun): BandOf {
  return () => {
    const jobs = failure?.verdict === 'broken' ? jobsOf(trace) : [];
    const late = jobs.find(({ seq }) => seq === failure?.blame?.seq);
    const other = late && jobs.find(({ who, seq, toMs }) => who !== late.who && seq < late.seq && toMs > late.fromMs);
    if (!other) return [];
    return bandsAt(
      intersect([other], [late]),
      { between: [other.who, late.who], label: 'both work', short: 'two at once' },
      [late.fromMs],
    );
  };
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
