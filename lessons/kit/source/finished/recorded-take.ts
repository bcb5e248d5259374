import { range } from '../../../../core/collections/range.ts';
import { followsAtOnce } from '../../../../core/analysis/facts/messages.ts';
import type { Trace, TraceHeader } from '../../../../core/trace/record.ts';
import { defaultKnobs } from '../../knobs.ts';
import type { Lesson } from '../../lesson.ts';
import { type Variant, variantOf } from '../../model.ts';
import { verdicts } from '../../run.ts';
import type { BeatScript } from '../../story/story.ts';
import type { RunMoment } from './picked-run.ts';
import { type Take, takeOf } from './take.ts';

/** A run of an ending on a real ZooKeeper, as `npm run record` stores it. */
export interface EndingRecording {
  /** It has the server's side too, from the server's logs. */
  trace: Trace;
  quotes: LogQuote[];
}

export interface LogQuote {
  /** In the run. */
  atMs: number;
  says: string;
  /** From the server's log; trimmed, but not reworded. */
  line: string;
}

export interface RecordedTake {
  take: Take;
  /** `Apache ZooKeeper 3.8.0`. */
  ensemble: string | undefined;
  quotes: LogQuote[];
  /** It repeats the run on the reader's own servers. */
  command: string;
}

/** @param script of the ending's run that was recorded. */
export function recordedTake(lesson: Lesson, { trace, quotes }: EndingRecording, script: BeatScript): RecordedTake {
  const { ensemble, servers = 1 } = trace.header;
  // A number that is already filled in is the simulation's.
  const captions = script.captions.filter(({ html }) => !/\d/.test(html));
  const on = range(servers).map((index) => `127.0.0.1:${2181 + index}`);
  const take = takeOf(lesson, { ...script, captions }, {}, () => trace);
  const args = runArguments(lesson, { ...trace.header, variant: variantExpecting(lesson, trace).id });
  return {
    take: { ...take, until: settled(take.until, trace) },
    ensemble,
    quotes,
    command: `npx --offline zootrope run ${args.join(' ')} --on ${on.join(',')}`,
  };
}

/**
 * `zootrope run` exits with 1 unless the variant's claims hold. An ending may break a remedy that claims to be safe.
 *
 * @returns a variant that runs the same scenario and expects this result; if possible, the trace's own.
 */
function variantExpecting(lesson: Lesson, trace: Trace): Variant {
  const { variant, knobs, servers = 1 } = trace.header;
  const own = variantOf(lesson, variant);
  const expectsIt = (candidate: Variant): boolean =>
    verdicts(candidate, trace).every(({ verdict }) => verdict === 'holds');
  if (expectsIt(own)) return own;
  const scenarioKey = (candidate: Variant): string =>
    JSON.stringify(candidate.scenario(knobs, { servers }), (key, value: { id?: string }) =>
      key === 'machine' ? value.id : value,
    );
  return lesson.variants.find((other) => expectsIt(other) && scenarioKey(other) === scenarioKey(own)) ?? own;
}

/** A record's immediate effects share its instant in a simulation. In a recording they come just after it. */
function settled(moment: RunMoment, trace: Trace): RunMoment {
  if (moment.seq === undefined || moment.isJustBefore) return moment;
  const next = trace.records[moment.seq + 1];
  const isImmediate = next && (next.atMs === moment.atMs || followsAtOnce(trace, next));
  return isImmediate ? settled({ atMs: next.atMs, seq: next.seq }, trace) : moment;
}

/** @returns the arguments of `zootrope run` that choose this variant and these knobs. */
export function runArguments(lesson: Lesson, { variant, knobs }: TraceHeader): string[] {
  const defaults = defaultKnobs(lesson, variantOf(lesson, variant));
  const changed = Object.entries(knobs).filter(([id, value]) => value !== defaults[id]);
  return [`${lesson.id}/${variant}`, ...changed.flatMap(([id, value]) => ['--set', `${id}=${value}`])];
}
