/**
 * The steps of a run.
 *
 *   records ──episodes.ts──▶ episodes ──tell.ts──▶ candidates ──fold.ts──▶ passages ──▶ steps
 */
import type { Transfer } from '../../../analysis/facts/messages.ts';
import { type Harm, isAct } from '../../../analysis/check/harm.ts';
import type { StageBox, StageMessage, StageStep, StageWire } from '../stage.ts';
import { instantOf, valueAt } from '../track.ts';
import { operationOf } from '../../../trace/fields.ts';
import type { TraceRecord } from '../../../trace/record.ts';
import type { Run } from './run.ts';
import { lastSentence, firstSentence } from './steps/bookends.ts';
import { stageCast, type StageCast } from './steps/cast.ts';
import { type Episodes, episodesOf } from './steps/episodes.ts';
import { fold, type Passage } from './steps/fold.ts';
import { isOnItsWay, pillsOf } from './steps/pills.ts';
import { countingSentence, verdictsIn } from './steps/summary.ts';
import { tellCue } from './steps/tell-faults.ts';
import { tellHarms } from './steps/tell-harms.ts';
import { type StepCandidate, candidatesOf } from './steps/tell.ts';

/** Everything that there is to say about a run, before it is folded into steps. */
export interface RunNarration {
  run: Run;
  cast: StageCast;
  episodes: Episodes;
  candidates: readonly StepCandidate[];
}

export function narrationOf(run: Run, boxes: readonly StageBox[]): RunNarration {
  const cast = stageCast(run, boxes);
  const episodes = episodesOf(cast);
  const candidates = candidatesOf(cast, episodes).filter(({ episode }) => episode.first.seq > 0);
  return { run, cast, episodes, candidates };
}

export function stageSteps({ run, cast, candidates }: RunNarration, wires: readonly StageWire[]): StageStep[] {
  const { boxes } = cast;
  const { records } = run.trace;
  const code = (boxes.find(({ tier }) => tier === 'client') ?? boxes[0])?.id ?? '';
  const start = lastAtRest(cast, candidates);
  const steps: StageStep[] = [
    { ...instantOf(start), text: run.capitalize(firstSentence(cast, wires)), focus: code, messages: [] },
  ];
  const waiting = new Set<Transfer>();
  const drawn = new Set<Transfer>();
  const verdicts = verdictsIn(candidates);
  for (const passage of fold(cast, candidates)) {
    const text =
      passage.is === 'single'
        ? passage.candidates.at(-1)!.told.text
        : countingSentence(cast, passage, steps.at(-1)!, verdicts);
    const step = stepOf(cast, passage, text, pillsOf(cast, passage, [...waiting], drawn));
    for (const transfer of waiting) if (!isOnItsWay(transfer, step.seq)) waiting.delete(transfer);
    for (const { told } of passage.candidates)
      for (const transfer of told.transfers)
        if (isOnItsWay(transfer, step.seq) && operationOf(transfer.body) !== 'ping') waiting.add(transfer);
    steps.push(step);
  }
  const end = records.at(-1);
  if (!end || end.seq <= steps.at(-1)!.seq) return steps;
  const told = new Set(harmsIn(candidates));
  const harm = run.harms.find((own) => !told.has(own));
  const focus =
    cast.boxOf(harm?.victim ?? run.harms[0]?.culprit ?? '')?.id ??
    steps.findLast(({ isHarm }) => isHarm)?.focus ??
    code;
  const text = run.capitalize(lastSentence(cast, candidates));
  return [...steps, { ...instantOf(end), text, focus, messages: [], ...(harm && { isHarm: true }) }];
}

function harmsIn(candidates: readonly StepCandidate[]): Harm[] {
  return candidates.filter(({ harms }) => harms.length > 0).flatMap(({ harms }) => harms);
}

/** @returns the last record before any code starts or anything is told. */
function lastAtRest({ run, machineAt }: StageCast, candidates: readonly StepCandidate[]) {
  const { records } = run.trace;
  const begins = (record: TraceRecord) =>
    record.kind === 'end' ||
    (record.kind === 'step' && record.from !== null && record.cause === null && machineAt(record.actor) !== 'session');
  const firstTold = candidates.reduce((least, { episode }) => Math.min(least, episode.first.seq), Infinity);
  return records[Math.min(records.find(begins)?.seq ?? records.length, firstTold) - 1] ?? { atMs: 0, seq: 0 };
}

function stepOf(cast: StageCast, passage: Passage, text: string, messages: StageMessage[]): StageStep {
  const { is, candidates } = passage;
  const last = candidates.at(-1)!;
  const line = is === 'single' ? lineOf(last) : undefined;
  const harm = candidates.find(({ harms }) => harms.length > 0);
  const untold = harmsIn(candidates).filter((own) => !isAct(own) && own.text !== text);
  const isFault = candidates.some(({ episode }) => episode.first.kind === 'fault' || tellCue(cast, episode));
  return {
    ...instantOf(last.episode.last),
    text: [cast.run.capitalize(text), ...tellHarms(cast, untold)].join(' '),
    focus: (harm ?? last).box.id,
    ...(line !== undefined && { line }),
    messages,
    ...(harm && { isHarm: true }),
    ...(isFault && { isFault }),
    ...(candidates.some(({ told }) => told.rank === 'change' || told.rank === 'always') && { isChange: true }),
  };
}

/** @returns the line that a sentence is about, if the code has moved on from it. */
function lineOf({ box, told, episode: { first, last } }: StepCandidate): number | undefined {
  if (box.kind !== 'card') return undefined;
  const line = valueAt(box.line, told.lineAt ?? { atMs: first.atMs, seq: first.seq - 1 }) ?? -1;
  return line === -1 || line === valueAt(box.line, last) ? undefined : line;
}
