/** How a machine's state is displayed, taken from its `tags` and `description`. */
export interface StateWords {
  mark: StateMark;
  /** Follows a name: `holds the lock`. */
  word: string;
  /** From the tag `gives-up`: the process has stopped trying to get what it waited for. */
  givesUp?: boolean;
}

/** By actor address (`ana/lock`), then by dotted state path. It is passed in, since code that draws imports no machines. */
export type Words = Readonly<Record<string, Readonly<Record<string, StateWords>>>>;

/**
 * @param state as in a trace: `held.believing + held.renewing`. Of parallel regions, only the first counts.
 * @returns how to display the state; its own name if it has no description.
 */
export function wordsFor(words: Words, actor: string, state: string): StateWords {
  const path = firstRegionOf(state);
  return words[actor]?.[path] ?? { mark: 'other', word: spaced(path.slice(path.lastIndexOf('.') + 1)) };
}

/** `held.believing + held.renewing` → `held.believing`. */
export function firstRegionOf(state: string): string {
  const end = state.indexOf(' + ');
  return end === -1 ? state : state.slice(0, end);
}

/** `retryFailed` → `retry failed`. */
export function spaced(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}

/** The display classes of states. Each has one colour and weight in every view. `other` is the fallback. */
export const marks = [
  'holds',
  'calls',
  'doubtful',
  'lost',
  'still',
  'backs-off',
  'waits',
  'other',
  'idle',
  'done',
] as const;

export type StateMark = (typeof marks)[number];
