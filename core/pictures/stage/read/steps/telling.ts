import type { Transfer } from '../../../../analysis/facts/messages.ts';
import { actsOf } from '../../../../analysis/facts/programs.ts';
import type { Step } from '../../../../analysis/facts/steps.ts';
import { type StateWords, wordsFor } from '../../../words/state-words.ts';
import { type Instant, valueAt } from '../../track.ts';
import type { MachineId } from '../../../../machines/catalogue.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import type { Typed } from '../../../../trace/record.ts';
import type { StageCast } from './cast.ts';
import type { Episode } from './episodes.ts';

/**
 * How hard it is to fold a telling away, from the least to the most important.
 *
 *   silent   only counted, when it is part of a burst or a sweep
 *   routine  a step the first time, and passed over when it repeats
 *   plain    a step the first time, and swept when it repeats
 *   change   a belief or a state changes: a step each time, unless the run has too many
 *   always   a fault, an expiry, a first harm
 */
export const ranks = ['silent', 'routine', 'plain', 'change', 'always'] as const;
export type TellingRank = (typeof ranks)[number];

/** Something that can be counted: `Ana` and `joins the line` give `12 workers join the line`. */
export interface Deed {
  /** An address. Without one, the subject is a call. */
  who: string | undefined;
  /** In the third person singular. */
  does: string;
  /** For when it is done repeatedly, with `#` for the count: `sets # watches`. */
  doesMany?: string;
  /** What a service does with the call, which is counted instead of the caller: `the model refuses 40 calls`. */
  verdict?: { by: string; verb: 'accepts' | 'refuses' };
}

/** A deed without its subject. */
export type Doing = string | Omit<Deed, 'who'>;

/** What there is to say about an episode, should it become a step. */
export interface Telling {
  /** The sentence, whose first letter is not yet a capital, because some names stay in lower case. */
  text: string;
  /** An address in the box that the step highlights. */
  focus: string;
  rank: TellingRank;
  /** Tellings with the same first deed repeat each other. */
  deeds: Deed[];
  /** What tells two of the same deed apart while there is room for both. For a card, it is the text by default. */
  detail?: string;
  transfers: Transfer[];
  /** An answer that nobody waits for. */
  unwanted?: Transfer;
  /** When the code was on the line that the sentence is about; just before the episode by default. */
  lineAt?: Instant;
}

/** Puts some kinds of episode into words. A teller is given, in order, every episode that no earlier teller has put into words. */
export type Teller = (episode: Episode) => Telling | undefined;

export function telling(who: string, text: string, doing: Doing, more?: Partial<Telling>): Telling {
  const deed = typeof doing === 'string' ? { who, does: doing } : { who, ...doing };
  return { text, focus: who, rank: 'plain', deeds: [deed], transfers: [], ...more };
}

/** What a teller returns for an episode that it recognises, but that is not worth a step. */
export const untold: Telling = { text: '', focus: '', rank: 'silent', deeds: [], transfers: [] };

/** @returns a message, after its request if it has one. */
export function exchange(transfer: Transfer): Transfer[] {
  return transfer.request ? [transfer.request, transfer] : [transfer];
}

export function effectIn({ steps }: Episode, type: string): { step: Step; effect: Typed } | undefined {
  for (const step of steps) for (const effect of step.effects) if (effect.type === type) return { step, effect };
  return undefined;
}

/** These machines have tellers of their own. */
const toldApart = new Set<MachineId | undefined>(['session', 'program']);

/** @returns the states that a participant's own code enters, if they read differently from those that it leaves. */
export function newStates({ run, machineAt }: StageCast, { steps }: Episode, who: string): StateWords[] {
  if (steps.every(({ from, to }) => from === to)) return [];
  const participant = participantOf(who);
  // A reader's code that crashes takes its locks with it, and the crash has been told.
  const crash =
    machineAt(`${participant}/caller`) === 'program' ? actsOf(run.trace, 'threw', participant)[0] : undefined;
  if (crash && steps.some(({ seq, to }) => seq > crash.seq && to === 'lost')) return [];
  const moves = new Map<string, { before: StateWords; after: StateWords }>();
  for (const { actor, from, to } of steps) {
    if (from === null || from === to || participantOf(actor) !== participant || toldApart.has(machineAt(actor)))
      continue;
    const before = moves.get(actor)?.before ?? wordsFor(run.words, actor, from);
    moves.set(actor, { before, after: wordsFor(run.words, actor, to) });
  }
  return [...moves.values()].filter(({ before, after }) => before.word !== after.word).map(({ after }) => after);
}

interface Reaction {
  kind: 'leads' | 'acquires' | 'resumes' | 'loses';
  /** `takes the lock`, `gives up`. */
  does: string;
}

/** @returns what a participant does about an episode, if it matters. */
export function reactionOf(cast: StageCast, episode: Episode, who: string): Reaction | undefined {
  const emitters = emittersIn(episode, who);
  if (emitters.lead) return { kind: 'leads', does: 'takes the lead' };
  if (emitters.stepDown) return { kind: 'loses', does: 'steps down' };
  const holder = emitters.held;
  // A semaphore takes a lock only to count the permits.
  const next = holder && episode.steps.find(({ cause, event }) => cause === holder.seq && event.type === 'held');
  if (holder && cast.machineAt(next?.actor ?? '') !== 'semaphore')
    return holder.from?.startsWith('doubtful')
      ? { kind: 'resumes', does: 'carries on' }
      : { kind: 'acquires', does: `takes ${cast.heldBy(who)}` };
  const state = newStates(cast, episode, who).findLast(({ mark }) => mark === 'lost' || mark === 'doubtful');
  if (emitters.failed || state?.givesUp) return { kind: 'loses', does: 'gives up' };
  return state && { kind: 'loses', does: state.word };
}

type Emitters = Partial<Record<'lead' | 'stepDown' | 'held' | 'failed', Step>>;

/** @returns for each effect that is a reaction, the participant's last step that emits it. */
function emittersIn({ steps }: Episode, who: string): Emitters {
  const emitters: Emitters = {};
  for (const step of steps)
    for (const { type } of step.effects) {
      const isReaction = type === 'lead' || type === 'stepDown' || type === 'held' || type === 'failed';
      if (isReaction && participantOf(step.actor) === participantOf(who)) emitters[type] = step;
    }
  return emitters;
}

/** Ends a sentence about a participant with its reaction, which makes the telling a change. */
export function withReaction(cast: StageCast, episode: Episode, told: Telling, who = told.focus): Telling {
  const reaction = reactionOf(cast, episode, who);
  if (reaction === undefined || reaction.does === told.deeds[0]?.does) return { ...told, text: `${told.text}.` };
  const { kind, does } = reaction;
  // Only a single clause with the same subject can take another verb.
  const isOpen = told.text.startsWith(`${cast.name(who)} `) && !/[:.]|, and /.test(told.text);
  const text = isOpen ? `${told.text}, and ${does}.` : `${told.text}. ${cast.run.capitalize(cast.name(who))} ${does}.`;
  const rank = told.rank === 'always' ? 'always' : 'change';
  const clash = kind === 'leads' || kind === 'acquires' ? clashOf(cast, episode, who, reaction) : '';
  return { ...told, text: text + clash, rank, deeds: [{ who, does }, ...told.deeds] };
}

/** The timeline has a band between two cards for as long as both act as the holder. */
function clashOf({ run, boxOf, name }: StageCast, { first, last }: Episode, who: string, { kind }: Reaction): string {
  const id = participantOf(who);
  const band = run.figure.bands.find(
    ({ between, fromMs }) =>
      fromMs > first.atMs - 1 &&
      fromMs < last.atMs + 1 &&
      between.includes(id) &&
      between.every((lane) => boxOf(lane)?.kind === 'card'),
  );
  const other = band?.between.find((lane) => lane !== id);
  const belief = kind === 'leads' ? 'lead' : 'hold it';
  return other === undefined ? '' : ` Now ${name(other)} and ${name(who)} both believe that they ${belief}.`;
}

/** @returns what a store holds at an instant, as its box shows it. */
export function storedAt({ boxOf }: StageCast, store: string, now: Instant): string | undefined {
  const box = boxOf(store);
  const part =
    box?.kind === 'panel'
      ? box.parts.find((shown) => shown.is === 'value' || shown.is === 'page' || shown.is === 'stock')
      : undefined;
  return part && valueAt(part.value, now)?.text;
}

/** Sets a value off from the sentence around it, unless it is a number or a price. */
export function quoted(value: string): string {
  return /^\$?[\d.]+$/.test(value) ? value : `“${value}”`;
}

const ordinals = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth'];

/** @returns `a second charge`, and `another charge` beyond the tenth. */
export function nth(count: number, noun: string): string {
  const ordinal = ordinals[count - 1];
  return ordinal === undefined ? `another ${noun}` : `${count === 8 ? 'an' : 'a'} ${ordinal} ${noun}`;
}
