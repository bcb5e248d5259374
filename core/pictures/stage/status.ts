/** What boxes and the drawings that replace them have in common. */
import type { Tone } from '../timeline/timeline.ts';
import type { Instant } from './track.ts';

/** A few words and their colour. */
export interface Status {
  text: string;
  /** Says the same in about 14 characters, for when the text is too long. */
  short?: string;
  tone: Tone;
  /** What is believed, if it is a belief: `I hold the lock`. */
  belief?: string;
  /** A belief that is no longer true. Its tone is `waits` until it does harm, then `harm`. */
  isFalse?: boolean;
  /** It is a service's bad health, and tints the whole box. */
  isAiling?: boolean;
  /** What that does to calls: `answers nothing`. */
  symptom?: string;
  /** How long a slow service takes for a call. */
  serviceMs?: number;
}

/** Something that exists from one record until another, or to the end of the run. */
export interface Lifetime {
  from: Instant;
  to?: Instant;
}

export interface StageWatch extends Lifetime {
  /** The box that set it. */
  owner: string;
  path: string;
  /** How it ends: it fires, or it goes with its session. */
  end?: 'fired' | 'lost';
}
