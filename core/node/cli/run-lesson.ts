import { type RunRequest, choose, editionOf, findLesson } from '../../../lessons/kit/choose.ts';
import { missedDecisions } from '../../../lessons/kit/missed-decisions.ts';
import { compareLessonRuns, simulationFor } from '../../../lessons/kit/compare-runs.ts';
import { withFullSize, type FullSize, type Model } from '../../../lessons/kit/model.ts';
import { headerOf, playKeeping, scenarioOf, type Choices } from '../../../lessons/kit/run.ts';
import { lessons } from '../../../lessons/index.ts';
import { primerModels } from '../../../lessons/primer-models.ts';
import { isSet, namedBy } from '../../../lessons/extras/playground/set.ts';
import { allSets } from '../../../lessons/extras/playground/sets.ts';
import type { Comparison } from '../../analysis/check/comparison.ts';
import { endMsOf } from '../../analysis/facts/steps.ts';
import { formatCount } from '../../text/count.ts';
import type { Trace, TraceRecord } from '../../trace/record.ts';
import { UsageError } from '../../text/usage-error.ts';
import { serverNames } from '../../simulator/scenario/faults.ts';
import { refuseUnsupported } from '../live/faults.ts';
import { runLive } from '../live/run-live.ts';
import { readDecisions } from '../views/decisions.ts';
import { readOnOption } from '../wire/servers.ts';
import { onEnsemble } from './on-ensemble.ts';
import { type Options, readSetting } from './options.ts';
import { isStandardOutput, traceFile } from './out-file.ts';
import { type Progress, withProgress } from './progress.ts';
import { report } from './report.ts';
import { recordsPerUpdate, simulateShowing } from './simulate-showing.ts';

/** `zootrope run LESSON[/VARIANT]` */
export async function runLesson(what: string, options: Options): Promise<number> {
  const [id, variant] = namedBy(what);
  const knobs = (options.set ?? []).map(readSetting);
  const current = findLesson<Model>(isSet({ id }) ? allSets : [...lessons, ...primerModels], id);
  if (options['full-size']) return atFullSize(current, { variant, seed: options.seed, knobs }, options);
  const lesson = editionOf(current, variant, [...new Map(knobs).keys()]);
  const { on = 'sim', out, json, decide = [] } = options;
  const servers = on === 'sim' ? undefined : readOnOption(on).servers.length;
  const decisions = readDecisions(lesson, { variant, knobs }, decide, servers);
  const choices = choose(lesson, { variant, seed: options.seed, knobs, decisions });
  const real = on === 'sim' ? undefined : await live(lesson, choices, on, options);
  const trace = real?.trace ?? simulated(lesson, choices, out);
  const output = out !== undefined && isStandardOutput(out) ? 'stderr' : 'stdout';
  const stage = options.steps ? (await import('../../../lessons/kit/stage.ts')).stageFor(lesson, trace) : undefined;
  // No two real runs are the same, so their simulations are compared.
  const simulate = (others: Choices): Trace => simulationOf(lesson, others, servers);
  const untested = missedDecisions(lesson, choices, real?.simulation ?? trace, simulate);
  return report(lesson, choices.variant, trace, json, output, stage?.steps, real && { ...real, out }, untested);
}

/** `--set` can't change the knobs that the full size fixes. */
function atFullSize(current: Model, request: RunRequest, { on, out, decide, steps, json }: Options): number {
  const lesson = withFullSize(current);
  if (!lesson) throw new UsageError(`"${current.id}" has no run at full size`);
  if ([request.variant, on, out, decide, steps].some((given) => given !== undefined))
    throw new UsageError('--full-size can only be combined with --seed, --set and --json, and takes no variant');
  const chosen = choose(lesson, request);
  const choices = { ...chosen, knobs: { ...chosen.knobs, ...lesson.fullSize.knobs } };
  const trace = withProgress((bar) => playFullSize(lesson, choices, bar));
  return report(lesson, { ...choices.variant, claims: lesson.fullSize.claims }, trace, json);
}

function playFullSize(lesson: Model & { fullSize: FullSize }, choices: Choices, bar: Progress): Trace {
  const { keeps, work } = lesson.fullSize;
  const isWork = (record: TraceRecord) =>
    record.kind === 'step' && record.effects.some(({ type }) => type === work.effect);
  let [seen, done] = [0, 0];
  let last: Trace | undefined;
  for (last of playKeeping(lesson, choices, keeps, recordsPerUpdate)) {
    const added = last.records.slice(seen);
    seen += added.length;
    done += added.filter(isWork).length;
    const counts = `${formatCount(done)} of ${formatCount(work.count)} ${work.unit}`;
    bar.update(`${counts} done · ${Math.floor(performance.now() / 1000)} s`, done / work.count);
  }
  return last!;
}

function simulated(lesson: Model, choices: Choices, out: string | undefined): Trace {
  const header = headerOf(lesson, choices, { world: 'sim' });
  const file = out === undefined ? undefined : traceFile(out, header);
  try {
    const trace = withProgress((bar) =>
      simulateShowing(bar)({ header, scenario: scenarioOf(lesson, choices, header) }),
    );
    file?.addAll(trace.records);
    file?.keep();
    return trace;
  } catch (error) {
    file?.discard();
    throw error;
  }
}

/** @param servers the size of the real ensemble that it stands for, if any. */
function simulationOf(lesson: Model, choices: Choices, servers: number | undefined): Trace {
  if (servers === undefined) return simulated(lesson, choices, undefined);
  return withProgress((bar) => simulateShowing(bar)(simulationFor({ servers }, lesson, choices)));
}

async function live(
  lesson: Model,
  choices: Choices,
  on: string,
  options: Options,
): Promise<{ trace: Trace; simulation: Trace; comparison: Comparison }> {
  if (choices.decisions.some(({ type }) => type === 'drop' || type === 'delay' || type === 'twice'))
    throw new UsageError('drop, delay and twice work only in simulation: leave out --on or --decide');
  const target = readOnOption(on);
  const servers = target.servers.length;
  const scenario = scenarioOf(lesson, choices, { servers });
  for (const fault of scenario.faults) refuseUnsupported(fault, serverNames(servers));
  const simulation = simulationOf(lesson, choices, servers);
  const trace = await onEnsemble(target, options, {
    expectedMs: endMsOf(simulation),
    sessionTimeoutMs: choices.knobs['sessionTimeoutMs'] ?? 10_000,
    callers: choices.knobs['callers'],
    headerIn: (environment) => headerOf(lesson, choices, environment),
    play: (run) => runLive({ ...run, scenario }),
  });
  return { trace, simulation, comparison: compareLessonRuns(lesson, choices.variant, simulation, trace) };
}
