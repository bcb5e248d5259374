/** A fallacy's run: a simulation of its system, reduced to what the verdict and the picture read. */

import type { Actor, Actors } from '../../../core/kernel/actor.ts';
import type { Work } from '../../../core/machines/plan.ts';
import { sessionActor } from '../../../core/simulator/cast/session.ts';
import type { SessionInput } from '../../../core/machines/session/events.ts';
import { Replay } from '../../../core/simulator/play/replay.ts';
import type { Scenario } from '../../../core/simulator/scenario/scenario.ts';
import type { Feed } from '../../../core/trace/feed.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { SessionRecord, Typed, ZnodeRecord } from '../../../core/trace/record.ts';

/** What the reader has chosen. */
export interface FallacyChoice {
  /** One of the fallacy's `levels`. */
  level: number;
  /** The id of a fix. Undefined for the code as written. */
  fix?: string | undefined;
}

/** Something that a participant did, such as `shipped`. */
export interface FallacyNote {
  what: string;
  /** The order, page or other item that it concerns. */
  item: number;
  value: string;
  by: string;
  atMs: number;
}

export interface FallacyMessage {
  from: string;
  to: string;
  body: Typed;
  sentMs: number;
  /** Infinity if it never arrives. */
  arrivedMs: number;
}

export interface FallacyRun {
  level: number;
  /** The lists have what has happened up to this instant. */
  nowMs: number;
  notes: FallacyNote[];
  messages: FallacyMessage[];
  zooKeeper: (ZnodeRecord | SessionRecord)[];
}

export interface FallacyVerdict {
  /** Whether all of the work was done, and nobody was harmed. */
  isGood: boolean;
  heading: string;
  why: string;
}

/** An instant that the reader can step to, and what happens then. */
export interface FallacyStep {
  atMs: number;
  text: string;
}

export interface FallacySystem {
  /** The figure begins here, once the participants have connected. */
  startMs: number;
  /** Simulated time per unit of the reader's time. */
  speed: number;
  scenario: (choice: FallacyChoice) => Scenario;
  /** When the figure ends, if that is before the scenario does. */
  endOf?: (run: FallacyRun) => number;
  judge: (run: FallacyRun) => FallacyVerdict;
  /** In any order. */
  narrate: (run: FallacyRun) => FallacyStep[];
}

/** @param seed the page's scenarios have fixed delays and faults, so their verdicts don't depend on it. */
export function runFallacy(system: FallacySystem, choice: FallacyChoice, seed = 1): FallacyRun {
  const scenario = system.scenario(choice);
  const replay = new Replay({ seed, scenario, observe });
  replay.advanceTo(scenario.endMs, []);
  return { level: choice.level, nowMs: scenario.endMs, ...replay.view };
}

function observe(feed: Feed): Pick<FallacyRun, 'notes' | 'messages' | 'zooKeeper'> {
  const view: ReturnType<typeof observe> = { notes: [], messages: [], zooKeeper: [] };
  const sent = new Map<number | null, FallacyMessage>();
  feed.records('step').forEach(({ effects, actor, atMs }) => {
    for (const effect of effects)
      if (effect.type === 'note') view.notes.push({ ...(effect as NoteEffect), by: participantOf(actor), atMs });
  });
  feed.records('send').forEach(({ seq, actor, to, message: body, atMs }) => {
    const message = { from: participantOf(actor), to: participantOf(to), body, sentMs: atMs, arrivedMs: Infinity };
    sent.set(seq, message);
    view.messages.push(message);
  });
  feed.records('arrive').forEach(({ cause, atMs }) => {
    const message = sent.get(cause);
    if (message) message.arrivedMs = atMs;
  });
  for (const kind of ['znode', 'session'] as const) feed.records(kind).forEach((record) => view.zooKeeper.push(record));
  return view;
}

/** @returns the run as it stood at an earlier instant. */
export function runUntil({ level, notes, messages, zooKeeper }: FallacyRun, nowMs: number): FallacyRun {
  return {
    level,
    nowMs,
    notes: notes.filter(({ atMs }) => atMs <= nowMs),
    messages: messages.filter(({ sentMs }) => sentMs <= nowMs),
    zooKeeper: zooKeeper.filter(({ atMs }) => atMs <= nowMs),
  };
}

export function notesOf({ notes }: FallacyRun, what: string, item?: number): FallacyNote[] {
  return notes.filter((own) => own.what === what && (item === undefined || own.item === item));
}

/** @returns a step for each note. */
export function stepsAt(notes: readonly FallacyNote[], describe: (note: FallacyNote) => string): FallacyStep[] {
  return notes.map((own) => ({ atMs: own.atMs, text: describe(own) }));
}

/** @returns the znode's data, or undefined if it doesn't exist. */
export function znodeData({ zooKeeper }: FallacyRun, path: string): string | undefined {
  return zooKeeper.filter((record) => record.kind === 'znode').findLast((record) => record.path === path)?.data;
}

type NoteEffect = { type: 'note' } & Pick<FallacyNote, 'what' | 'item' | 'value'>;

/** The effect that puts a `FallacyNote` into the trace. */
export function note(what: string, item = 0, value: string | number = ''): NoteEffect {
  return { type: 'note', what, item, value: String(value) };
}

/** The effect that sets a timer. It fires as the event `worked`. */
export function timer(id: string | number, forMs: number): Work {
  return { type: 'work', id: String(id), forMs };
}

export function participant(machine: Actor['machine'], state: object = {}): Actor {
  return { machine, input: state, clocked: true, wires: { note: [] } };
}

/** A participant at `name/app`, with a ZooKeeper session of its own. */
export function withSession(name: string, app: Actor, client: Partial<SessionInput> = {}): Actors {
  return {
    [`${name}/app`]: { ...app, wires: { ...app.wires, submit: [`${name}/session`] } },
    ...sessionActor(name, { timeoutMs: 30_000, servers: 1, ...client }, [`${name}/app`]),
  };
}

export function steadyNetwork(latencyMs: number): Scenario['network'] {
  return { latencyMs: [latencyMs, latencyMs], loss: 0 };
}
