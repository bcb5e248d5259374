import type { Instant } from '../stage/track.ts';

/** One thing that happens in a recording. The steps, the event list, the sequence diagram and “Why?” all tell these. */
export interface Happening extends Instant {
  /** The process that it concerns, or one of `partyIds`. */
  who: string;
  /** One or two sentences. */
  text: string;
  /** What a sequence diagram shows of it: a note on the lifeline of `who`, unless it is a message. */
  label: string;
  /** `isReply` means that it travels to `who`. */
  message?: { party: string; label: string; isReply: boolean; isError?: boolean };
  /** A `fault` befalls a process, and a `risk` is a belief that is false or contested. Both are decisive. */
  weight?: 'fault' | 'risk' | 'change' | 'gap';
  /** It is routine, and only counted under this name when too much happens at once. */
  tally?: RoutineKind;
  /** Why a call failed, which is still told when failures are only counted. */
  reason?: string | undefined;
  cause?: Happening | undefined;
}

export type RoutineKind = 'asks' | 'waits' | 'takes' | 'releases' | 'tries' | 'ok' | 'failed' | 'refused' | 'cancelled';

export function isDecisive({ weight }: Happening): boolean {
  return weight === 'fault' || weight === 'risk';
}
