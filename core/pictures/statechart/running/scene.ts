import { plural } from '../../../text/plural.ts';
import { formatFirst, formatList } from '../../../text/sentence.ts';
import { mostNamed } from '../../stage/has-chart.ts';
import type { MachineMove, Stage, StageBox, StageMachine, Status } from '../../stage/stage.ts';
import { hasHappened, indexAt, type Instant, valueAt } from '../../stage/track.ts';
import { firedTimer } from '../../words/fired-timer.ts';
import { arrowKey, type ChartGraph, type ChartState, type ShownMove, shownMoves } from '../chart.ts';
import { type ChartRemark, remarkOf } from './code.ts';
import { type ChartOutline, type OutlineArrow, outlineOf } from './outline.ts';
import { triggerWords } from '../words.ts';
import { machineWords, permitStates } from '../word-table.ts';

/** A machine's chart at one instant, before it is given a size. */
export interface ChartScene {
  /** What is laid out, which may be more than is shown. */
  outline: ChartOutline;
  /** The stage has only one process, so there is no need to say who is in a state. */
  isSolo?: boolean;
  states: SceneState[];
  /** By `arrowKey`. */
  arrows: Record<string, SceneArrow>;
  /** The arrows by which processes went wrong, for as long as they stay wrong in the state that they entered. */
  wrongArrows: string[];
  /** The keys of the arrows that only the story's other runs have. */
  unusedArrows?: string[];
  remark: ChartRemark | undefined;
  /** The transitions that are playing, and how far each has come, from 0 to 1. */
  flashes: { arrow: string; part: number }[];
  /** Absent until the first transition. With `still`, it is the last move of that process. */
  lit?: LitMove;
  /** Says that a process keeps its false belief, if nobody moves in this step. */
  still?: string;
  /** Says how the process that moved last can leave its state, or else the pressed one. Empty if no arrow leads on. */
  next: string;
  /** The pressed box's states as its trace spells them. */
  active: string[];
}

/** Its words are those of its latest move, or else of its first. */
export interface SceneArrow extends OutlineArrow {
  /** It needs a watch to fire, and nobody has one. */
  isBlocked?: boolean;
}

/** The last transition. */
interface LitMove {
  atMs: number;
  arrow: string | undefined;
  /** The path of the state that it entered. */
  state: string;
  /** It belongs to this step. */
  isNew: boolean;
  /** It belongs to this step, and leaves the process with a false belief or doing harm. */
  isWrong: boolean;
  sentence: string;
}

export interface SceneState extends ChartState {
  /** Who is in it. */
  names: string[];
  /** The ids of their boxes. */
  boxes: string[];
  /** How full it is drawn: its share of a crowd, or what is left of the timer that ends it. */
  share: number;
  /** `45 of 50`, if it has members of a crowd. */
  count?: string;
  /** Those of them who believe something false, or do harm. */
  wrongNames: string[];
  doesHarm?: boolean;
}

/** What a scene is of. */
export interface ChartPlace {
  stage: Stage;
  machine: StageMachine;
  /** Its moves in all runs of the story. With them, every run has the same states in the same places. */
  storyMoves?: readonly MachineMove[] | undefined;
  /** The id of the box that was pressed. */
  box: string;
  now: Instant;
  /** The previous step. In a live run, a moment ago. */
  since: Instant;
  /** How far a move since then has played, from 0 to 1. Absent at rest. */
  progressOf?: ((move: Instant) => number) | undefined;
}

type Actor = StageMachine['actors'][number];

/** A move between two states of the chart. */
interface Taken extends Instant {
  actor: Actor;
  move: ShownMove;
}

/** A card's move that is older than this is the aftermath of the previous step, such as a late reply. */
const justNowMs = 500;
/** How many moves a scene looks back, shared among the actors, so that a frame costs the same however long the run is. */
const recentMoves = 60;
/** How long a member of a live crowd stays in an outcome while others start new calls. */
const outcomeMs = 1000;

/** @returns the machines that a box flips to, its main one first. */
export function machinesOf({ machines = [] }: Stage, box: string): StageMachine[] {
  return machines.filter(({ actors }) => actors.some((actor) => actor.box === box));
}

/** @returns the chart in this machine's terms: a semaphore runs the lock's chart, but hands out permits. */
export function wordedFor<Graph extends ChartGraph>(chart: Graph, { isSemaphore }: StageMachine): Graph {
  if (!isSemaphore) return chart;
  const states = chart.states.map((state) => ({ ...state, words: permitStates[state.path] ?? state.words }));
  return { ...chart, states };
}

export function sceneOf(chart: ChartGraph, place: ChartPlace): ChartScene {
  const { machine, box, now } = place;
  const moves = shownMoves(chart, machine.moves);
  const known = [...shownMoves(chart, chart.foreseen ?? []), ...moves];
  const isCounted =
    machine.actors.length > mostNamed || machine.actors.some((actor) => boxOf(place.stage, actor)?.kind === 'crowd');
  const outline = outlineOf(chart, [...shownMoves(chart, place.storyMoves ?? []), ...known], isCounted);
  const remark = remarkOf(place.stage, machine, now);
  const taken = takenUntil(machine, moves, now);
  const own = machine.actors.filter((actor) => actor.box === box);
  const missteps = misstepsIn(taken, place);
  const isQuiet = !taken.some((one) => isInStep(one, place));
  const [still] = isQuiet
    ? [...own, ...machine.actors].flatMap((actor) => stillWrong(actor, moves, missteps, place))
    : [];
  const last = still ? taken.findLast(({ actor }) => actor === still.actor) : lastMove(taken, place);
  const arrows = arrowsOf(outline, place.storyMoves ? outlineOf(chart, known, isCounted) : outline, remark);
  // A crowd's words would flicker.
  for (const { move } of isCounted ? [] : taken) if (move.arrow) arrows[arrowKey(move.arrow)]!.words = move.words;
  const paths = machine.actors.map((actor) => stateOf(actor, moves, place)?.path);
  const shownPaths = isCounted && chart.foreseen ? withoutOldOutcomes(paths, taken, place) : paths;
  const states = outline.states.map((state) => {
    const inside = machine.actors.filter((_, i) => shownPaths[i] === state.path);
    const wrong = inside.filter((actor) => isWrongIn(actor, place));
    const exits = known.filter(({ arrow }) => arrow?.from === state.path);
    return {
      ...state,
      names: inside.map(({ name }) => name),
      boxes: inside.map((actor) => actor.box),
      share: isCounted ? inside.length / paths.length : timeLeft(inside, exits, place),
      ...(isCounted && { count: `${inside.length} of ${paths.length}` }),
      wrongNames: wrong.map(({ name }) => name),
      doesHarm: wrong.some((actor) => statusOf(boxOf(place.stage, actor), now)?.tone === 'harm'),
    };
  });
  const subjects = last ? [last.actor, ...own.slice(0, 1)] : own.slice(0, 1);
  const ways = subjects.flatMap((actor) =>
    wayOn(actor, stateOf(actor, moves, place), Object.values(arrows), chart, place),
  );
  return {
    outline: chart.reserved ? outlineOf(chart, [...shownMoves(chart, chart.reserved), ...known], isCounted) : outline,
    isSolo: paths.length === 1 && place.stage.boxes.filter(({ tier }) => tier === 'client').length === 1,
    states,
    flashes: flashesIn(taken, place),
    arrows: machine.actors.every((actor) => hasLostWatches(actor, place)) ? withoutWatches(arrows, chart) : arrows,
    unusedArrows: outline.arrows.map(arrowKey).filter((key) => !(key in arrows)),
    remark,
    wrongArrows: missteps.flatMap(({ move }) => (move.arrow ? arrowKey(move.arrow) : [])),
    ...(last && { lit: litMove(last, taken, place) }),
    ...(still && { still: still.sentence }),
    next: [...ways.slice(0, 1), ...frozenNote(place)].join(' '),
    active: own.flatMap((actor) => machine.moves[valueAt(actor.moves, now) ?? -1]?.to ?? []),
  };
}

/** @returns the transition that the pressed box makes in this step, as a sentence. */
export function newsOf(chart: ChartGraph, place: ChartPlace): string | undefined {
  const machine = { ...place.machine, actors: place.machine.actors.filter(({ box }) => box === place.box) };
  const taken = takenUntil(machine, shownMoves(chart, machine.moves), place.now);
  const last = taken.at(-1);
  return last && isInStep(last, place) ? litMove(last, taken, place).sentence : undefined;
}

/** @returns those of the arrows that this run has, in its own words, and the one that the remark is about. */
function arrowsOf({ arrows }: ChartOutline, own: ChartOutline, remark: ChartRemark | undefined): ChartScene['arrows'] {
  const ownByKey = new Map(own.arrows.map((arrow) => [arrowKey(arrow), arrow]));
  const shown = arrows.flatMap(
    (arrow) => ownByKey.get(arrowKey(arrow)) ?? (arrowKey(arrow) === remark?.arrow ? arrow : []),
  );
  return Object.fromEntries(shown.map((arrow) => [arrowKey(arrow), { ...arrow }]));
}

/** @returns the latest of each actor, in the order of the trace. */
function takenUntil({ actors }: StageMachine, moves: readonly ShownMove[], now: Instant): Taken[] {
  const taken: Taken[] = [];
  for (const actor of actors) {
    const enough = taken.length + Math.max(2, recentMoves / actors.length);
    for (let i = indexAt(actor.moves, now); i >= 0 && taken.length < enough; i--) {
      const [atMs, seq, index] = actor.moves[i]!;
      const move = moves[index];
      // A recording has a gap here, and no earlier move leads to the present state.
      if (!move) break;
      if (move.from && move.to && move.from !== move.to) taken.push({ atMs, seq, actor, move });
    }
  }
  return taken.sort((a, b) => a.seq - b.seq);
}

function flashesIn(taken: readonly Taken[], { since, progressOf }: ChartPlace): ChartScene['flashes'] {
  if (!progressOf) return [];
  return taken
    .filter((one) => one.move.arrow && !hasHappened(one, since))
    .map((one) => ({ arrow: arrowKey(one.move.arrow!), part: progressOf(one) }));
}

/** After a burst, outcomes are the result. Under steady traffic they would fill up, so `idle:failed` turns back into `idle`. */
function withoutOldOutcomes(
  paths: (string | undefined)[],
  taken: readonly Taken[],
  { machine, now }: ChartPlace,
): typeof paths {
  const lastLeftMs = new Map(taken.map(({ move, atMs }) => [move.from?.path, atMs]));
  return machine.actors.map(({ moves }, i) => {
    const plain = paths[i]?.split(':')[0];
    const enteredMs = moves[indexAt(moves, now)]?.[0] ?? 0;
    return (lastLeftMs.get(plain) ?? 0) > enteredMs + outcomeMs ? plain : paths[i];
  });
}

/** @returns the share that is left of the first timer to take one of these exits; 1 if none runs. */
function timeLeft(inside: readonly Actor[], exits: readonly ShownMove[], place: ChartPlace): number {
  const awake = inside.filter((actor) => conditionOf(actor, place) !== 'frozen');
  const shares = awake.flatMap(({ timers }) =>
    exits.flatMap(({ event }) => {
      const track = timers?.[firedTimer(event) ?? ''] ?? [];
      const [setMs = 0, , dueMs] = track[indexAt(track, place.now)] ?? [];
      return dueMs && dueMs > place.now.atMs ? (dueMs - place.now.atMs) / (dueMs - setMs) : [];
    }),
  );
  return Math.min(1, ...shares);
}

/** A crowd's step sums up a stretch of time, so all its moves since the previous step count. */
function isInStep(one: Taken, { stage, now, since }: ChartPlace): boolean {
  if (hasHappened(one, since)) return false;
  return now.atMs - one.atMs <= justNowMs || boxOf(stage, one.actor)?.kind === 'crowd';
}

/** This step's moves come before older ones, and among each, the pressed box's before those of others. */
function lastMove(taken: readonly Taken[], place: ChartPlace): Taken | undefined {
  const recent = taken.filter((one) => isInStep(one, place));
  const candidates = recent.length > 0 ? recent : taken;
  return candidates.findLast(({ actor }) => actor.box === place.box) ?? candidates.at(-1);
}

/** @returns the latest move of each actor that is wrong now, and already was after that move. */
function misstepsIn(taken: readonly Taken[], place: ChartPlace): Taken[] {
  const latest = new Map(taken.map((one) => [one.actor, one]));
  return [...latest.values()].filter(
    ({ actor, atMs }) => isWrongIn(actor, place) && isWrongIn(actor, { ...place, now: { atMs, seq: Infinity } }),
  );
}

/** If a card has several actors, it doesn't say which one is mistaken. */
function stillWrong(
  actor: Actor,
  moves: readonly ShownMove[],
  missteps: readonly Taken[],
  place: ChartPlace,
): { actor: Actor; sentence: string }[] {
  if (!isWrongIn(actor, place) || place.machine.actors.filter(({ box }) => box === actor.box).length > 1) return [];
  const [box, state] = [boxOf(place.stage, actor), stateOf(actor, moves, place)];
  if (!state || box?.kind !== 'card' || !valueAt(box.status, place.now)?.isFalse) return [];
  const isMisstep = missteps.some((one) => one.actor === actor);
  const why = isMisstep ? 'and got there by mistake' : 'but that is out of date';
  return [{ actor, sentence: `${actor.name} is still in “${state.words}”, ${why}.` }];
}

function litMove(last: Taken, taken: readonly Taken[], place: ChartPlace): LitMove {
  const { actor, move } = last;
  const isNew = isInStep(last, place);
  return {
    atMs: last.atMs,
    arrow: move.arrow && arrowKey(move.arrow),
    state: move.to!.path,
    isNew,
    isWrong: isNew && isWrongIn(actor, place),
    sentence: `${whoDoesWhat(last, taken, place)}, because ${move.words}.`,
  };
}

/**
 * @returns `Cleo waits`, or `Some of the 50 callers wait`. It gives no count: a lesson's compact stage loses the moves
 *   of those who leave a state and return to it between two samples.
 */
function whoDoesWhat({ actor, move }: Taken, taken: readonly Taken[], { stage, machine, since }: ChartPlace): string {
  // The trace tells apart moves that the chart shows as one.
  const isAlike = (other: ShownMove): boolean => other.to === move.to && other.words === move.words;
  const alike = taken.filter((one) => isAlike(one.move) && one.actor.box === actor.box && !hasHappened(one, since));
  const count = new Set(alike.map((one) => one.actor)).size;
  const box = boxOf(stage, actor);
  const { words } = move.to!;
  const subject = machine.actors.length === 1 ? machineWords[machine.id]?.subject : undefined;
  if (box?.kind !== 'crowd' || count <= 1) return `${subject ?? actor.name} ${words}`;
  const who = count === box.members.length ? box.name : `Some of ${box.name.replace(/^\d/, 'the $&')}`;
  return `${who} ${plural(words)}`;
}

/** @returns a sentence, unless the actor is frozen or no arrow leaves its state. */
function wayOn(
  actor: Actor,
  state: ChartState | undefined,
  arrows: readonly SceneArrow[],
  chart: ChartGraph,
  place: ChartPlace,
): string[] {
  const exits = new Set(arrows.filter(({ from }) => from === state?.path).map(({ words }) => words));
  if (!state || exits.size === 0 || conditionOf(actor, place) === 'frozen') return [];
  const who = boxOf(place.stage, actor)?.kind === 'crowd' ? `Those in “${state.words}”` : actor.name;
  const blocked = hasLostWatches(actor, place) ? watchWords(chart, state.path) : [];
  const open = [...exits].filter((words) => !blocked.includes(words));
  if (open.length === 0) return [`${who} waits for a watch to fire, but no watch is set.`];
  return [`${who} can move on when ${formatList(open, 'or')}.`];
}

/** @returns the words of the ways out of a state that need a watch to fire. */
function watchWords({ id, arrows }: ChartGraph, path: string): string[] {
  return arrows
    .filter(({ from }) => from === path)
    .flatMap(({ to, triggers }) =>
      triggers.filter(({ event }) => event === 'notified').map((trigger) => triggerWords(id, trigger, to).text),
    );
}

/** Blocks the arrows that need a watch to fire. */
function withoutWatches(arrows: ChartScene['arrows'], chart: ChartGraph): ChartScene['arrows'] {
  return Object.fromEntries(
    Object.entries(arrows).map(([key, arrow]) => [
      key,
      { ...arrow, isBlocked: watchWords(chart, arrow.from).includes(arrow.words) },
    ]),
  );
}

/** Whether the session of its latest watch has ended. Until then, even a watch that has fired may still notify it. */
function hasLostWatches({ box }: Actor, { stage, now }: ChartPlace): boolean {
  const zookeeper = stage.boxes.find((other) => other.kind === 'zookeeper');
  const latest = zookeeper?.watches.findLast(({ owner, from }) => owner === box && hasHappened(from, now));
  if (!zookeeper || !latest) return false;
  if (latest.end === 'lost') return hasHappened(latest.to, now);
  const session = zookeeper.sessions.findLast(({ owner, from }) => owner === box && hasHappened(from, latest.from));
  return hasHappened(session?.to, now);
}

/** Explains why a process stands still, even if another one moved last. */
function frozenNote(place: ChartPlace): string[] {
  const frozen = place.machine.actors.filter((actor) => conditionOf(actor, place) === 'frozen');
  const names = [...new Set(frozen.map(({ name }) => name))];
  if (names.length === 0) return [];
  return [`${formatFirst(names, 3)} ${names.length === 1 ? 'is' : 'are'} frozen, and can’t move.`];
}

/** @returns undefined before the actor starts, and while it is dead. */
function stateOf(actor: Actor, moves: readonly ShownMove[], place: ChartPlace): ChartState | undefined {
  return conditionOf(actor, place) === 'dead' ? undefined : moves[valueAt(actor.moves, place.now) ?? -1]?.to;
}

/** A card's belief is about its main machine. Its session may be perfectly well. */
function isWrongIn(actor: Actor, { stage, machine, now }: ChartPlace): boolean {
  const box = boxOf(stage, actor);
  return box !== undefined && isMistaken(box, now) && machinesOf(stage, box.id)[0] === machine;
}

function boxOf({ boxes }: Stage, actor: Actor): StageBox | undefined {
  return boxes.find(({ id }) => id === actor.box);
}

function conditionOf(actor: Actor, { stage, now }: ChartPlace): 'frozen' | 'hung' | 'dead' | null | undefined {
  const box = boxOf(stage, actor);
  return box && valueAt(box.condition, now);
}

function statusOf(box: StageBox | undefined, now: Instant): Status | undefined {
  return box?.kind === 'card' ? valueAt(box.status, now) : undefined;
}

function isMistaken(box: StageBox, now: Instant): boolean {
  const status = statusOf(box, now);
  return status?.isFalse === true || status?.tone === 'harm';
}

/** @returns a sentence for each state: who is in it, and how to leave it. It is the chart for a screen reader. */
export function describeScene({ states, arrows }: ChartScene): string[] {
  return states.map(({ path, words, names, count, wrongNames }) => {
    const who = names.length === 0 ? 'nobody' : (count ?? names.join(', '));
    const exits = states.flatMap((next) =>
      Object.values(arrows)
        .filter(({ from, to }) => from === path && to === next.path)
        .map((arrow) => ` To “${next.words}” when ${arrow.words}.`),
    );
    const wrong = wrongNames.length > 0 ? ` Something is wrong for ${formatList(wrongNames, 'and')}.` : '';
    return `“${words}”: ${who}.${wrong}${exits.join('')}`;
  });
}
