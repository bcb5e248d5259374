import type { Stage, StageBox, StageMachine } from '../stage/stage.ts';
import { hasHappened, indexAt, type Instant, valueAt } from '../stage/track.ts';
import {
  arrowKey,
  type Chart,
  type ChartState,
  type ChartUse,
  type ShownMove,
  shownMoves,
  useOf,
  type WholeChart,
} from './chart.ts';

/** A machine's chart at one instant, before it is given a size. */
export interface ChartScene {
  use: ChartUse;
  states: SceneState[];
  /** By `arrowKey`. `words` are those of the arrow's latest move, or else of its first. */
  arrows: Record<string, { words: string; isTaken: boolean }>;
  /** The last transition: its arrow, and the path of the state that it entered. */
  lit?: { arrow: string | undefined; state: string };
  /** Spells out the last transition. */
  sentence: string;
  /** The pressed box's states as its trace spells them. */
  active: string[];
}

export interface SceneState extends ChartState {
  /** Who is in it. */
  names: string[];
  /** `45 of 50`, if it has members of a crowd. */
  count?: string;
  /** Someone is in it who believes something false, or does harm. */
  isWrong: boolean;
}

/** What a scene is of. */
export interface ChartPlace {
  stage: Stage;
  machine: StageMachine;
  /** The id of the box that was pressed. */
  box: string;
  now: Instant;
  /** The previous step. */
  since: Instant;
}

type Actor = StageMachine['actors'][number];

/** A move between two states of the chart. */
interface Taken extends Instant {
  actor: Actor;
  move: ShownMove;
}

/** @returns the machines that a box flips to, its main one first. */
export function machinesOf({ machines = [] }: Stage, box: string): StageMachine[] {
  return machines.filter(({ actors }) => actors.some((actor) => actor.box === box));
}

export function sceneOf(chart: Chart, place: ChartPlace): ChartScene {
  const { machine, box, now } = place;
  const moves = shownMoves(chart, machine.moves);
  const use = useOf(chart, moves);
  const taken = takenUntil(machine, moves, now);
  const last = lastMove(taken, place);
  const own = machine.actors.filter((actor) => actor.box === box);
  return {
    use,
    states: chart.states.filter(({ path }) => use.states.includes(path)).map((state) => filled(state, moves, place)),
    arrows: Object.fromEntries([
      ...moves.toReversed().flatMap((move) => arrowEntry(move, false)),
      ...taken.flatMap(({ move }) => arrowEntry(move, true)),
    ]),
    ...(last && { lit: { arrow: last.move.arrow && arrowKey(last.move.arrow), state: last.move.to!.path } }),
    sentence: last
      ? sentenceOf(last, taken, place)
      : 'Each box is a state, and each arrow an event. None has happened yet.',
    active: own.flatMap((actor) => machine.moves[valueAt(actor.moves, now) ?? -1]?.to ?? []),
  };
}

function arrowEntry({ arrow, words }: ShownMove, isTaken: boolean): [string, ChartScene['arrows'][string]][] {
  return arrow ? [[arrowKey(arrow), { words, isTaken }]] : [];
}

/** @returns them in the order of the trace. */
function takenUntil({ actors }: StageMachine, moves: readonly ShownMove[], now: Instant): Taken[] {
  const all = actors.flatMap((actor) =>
    actor.moves
      .slice(0, indexAt(actor.moves, now) + 1)
      .map(([atMs, seq, index]) => ({ atMs, seq, actor, move: moves[index]! })),
  );
  return all.filter(({ move: { from, to } }) => from && to && from !== to).sort((a, b) => a.seq - b.seq);
}

/** The pressed box comes first if it moved in this step. */
function lastMove(taken: readonly Taken[], { box, since }: ChartPlace): Taken | undefined {
  return taken.findLast((one) => one.actor.box === box && !hasHappened(one, since)) ?? taken.at(-1);
}

function sentenceOf(last: Taken, taken: readonly Taken[], { stage, since }: ChartPlace): string {
  const { actor, move } = last;
  const isEarlier = hasHappened(last, since);
  const alike = taken.filter((one) => one.move === move && one.actor.box === actor.box && !hasHappened(one, since));
  const count = new Set(alike.map((one) => one.actor)).size;
  const box = boxOf(stage, actor);
  const who = box?.kind === 'crowd' && count > 1 ? `${count} of ${box.name}` : actor.name;
  return `${who}${isEarlier ? ', earlier' : ''}: ${move.from!.words} → ${move.to!.words}, when ${move.words}.`;
}

function filled(state: ChartState, moves: readonly ShownMove[], { stage, machine, now }: ChartPlace): SceneState {
  const inside = machine.actors.filter(
    (actor) => moves[valueAt(actor.moves, now) ?? -1]?.to === state && !isDead(boxOf(stage, actor), now),
  );
  const boxes = inside.flatMap((actor) => boxOf(stage, actor) ?? []);
  // A card's belief is about its main machine. Its session may be perfectly well.
  const isWrong = boxes.some((box) => isMistaken(box, now) && machinesOf(stage, box.id)[0] === machine);
  const isCounted = boxes.some(({ kind }) => kind === 'crowd');
  return {
    ...state,
    names: inside.map(({ name }) => name),
    ...(isCounted && { count: `${inside.length} of ${machine.actors.length}` }),
    isWrong,
  };
}

function boxOf({ boxes }: Stage, actor: Actor): StageBox | undefined {
  return boxes.find(({ id }) => id === actor.box);
}

function isDead(box: StageBox | undefined, now: Instant): boolean {
  return box !== undefined && valueAt(box.condition, now) === 'dead';
}

function isMistaken(box: StageBox, now: Instant): boolean {
  const status = box.kind === 'card' ? valueAt(box.status, now) : undefined;
  return status?.isFalse === true || status?.tone === 'harm';
}

/** @returns a sentence for each state: who is in it, and how to leave it. It is the chart for a screen reader. */
export function describeScene({ states, arrows }: ChartScene): string[] {
  return states.map(({ path, words, names, count, isWrong }) => {
    const who = names.length === 0 ? 'nobody' : (count ?? names.join(', '));
    const exits = states.flatMap((next) => {
      const arrow = arrows[arrowKey({ from: path, to: next.path })];
      return arrow ? [` To “${next.words}” when ${arrow.words}.`] : [];
    });
    return `“${words}”: ${who}.${isWrong ? ' Something is wrong here.' : ''}${exits.join('')}`;
  });
}

/** @returns a sentence for each transition of the whole machine. */
export function describeWhole({ layout, texts }: WholeChart): string[] {
  return Object.keys(layout.arrows).map((key) => {
    const [from, to] = key.replace('*', 'any state').replaceAll('.', ', ').split('>');
    return `From ${from} to ${to}: ${texts[key]!.join(' ')}.`;
  });
}
