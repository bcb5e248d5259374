import type { AnyStateMachine } from 'xstate';
import { type ChartGraph, shownMoves } from '../../../core/pictures/statechart/chart.ts';
import type { MachineMove } from '../../../core/pictures/stage/stage.ts';
import type { Trace } from '../../../core/trace/record.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import { actorsIn } from '../../../lessons/kit/run.ts';
import { shownTries } from '../../../lessons/kit/source/finished/pick.ts';
import { pickedRun, type StorySimulator } from '../../../lessons/kit/source/finished/picked-run.ts';
import type { Beat, BeatScript, ReaderPick, StoryMoves } from '../../../lessons/kit/story/story.ts';
import { distinctMoves } from './foreseen-chart.ts';
import { graphOf } from './graph.ts';

/** Limitation: a reader who drags a fault beyond what the goals ask for may cause another move, and the chart then grows. */
export function storyMoves(lesson: Lesson, beats: readonly Beat[], simulate: StorySimulator): StoryMoves {
  const traces = beats
    .flatMap(scriptsOf)
    .flatMap((script) => picksOf(script).map((pick) => pickedRun(lesson, script, pick, simulate).trace));
  const entries = [...movesIn(lesson, new Set(traces))].map(([machine, moves]): [string, MachineMove[]] => [
    machine.id,
    layoutMoves(graphOf(machine), [...moves.values()]),
  ]);
  return Object.fromEntries(entries);
}

/** An arrow gets room for the words of its first move, so those with the longest word go first. */
function layoutMoves(graph: ChartGraph, moves: readonly MachineMove[]): MachineMove[] {
  const longestWord = (move: MachineMove): number =>
    Math.max(
      ...shownMoves(graph, [move])[0]!
        .words.split(' ')
        .map(({ length }) => length),
    );
  return distinctMoves(
    graph,
    moves.toSorted((a, b) => longestWord(b) - longestWord(a)),
  );
}

function scriptsOf(beat: Beat): BeatScript[] {
  if (beat.kind === 'end') return beat.runs.map(({ script }) => script);
  return 'script' in beat ? [beat.script] : [];
}

function picksOf(script: BeatScript): ReaderPick[] {
  const { shown, options } = script;
  return [{}, shown, ...options.map(({ id }) => ({ ...shown, option: id })), ...shownTries(script).flat()];
}

function movesIn(lesson: Lesson, traces: Iterable<Trace>): Map<AnyStateMachine, Map<string, MachineMove>> {
  const found = new Map<AnyStateMachine, Map<string, MachineMove>>();
  for (const trace of traces) {
    const actors = actorsIn(lesson, trace);
    for (const { actor, from, to, event, guard } of trace.records.filter((record) => record.kind === 'step')) {
      const machine = actors[actor]?.machine;
      if (!machine || from === null || from === to) continue;
      const move = { from, to, event: event.type, ...(guard !== undefined && { guard }) };
      if (!found.has(machine)) found.set(machine, new Map());
      found.get(machine)!.set(JSON.stringify(move), move);
    }
  }
  return found;
}
