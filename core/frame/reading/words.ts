/** How a machine's state shows in a figure: from its own `tags` and `description`. */
export interface StateWords {
  mark: StateMark;
  /** As it stands beside a name: `holds the lock`. */
  word: string;
}

/** By the address of an actor (`ana/lock`), then by the dotted path of its state. The frame imports no machine: it is handed this. */
export type Words = Readonly<Record<string, Readonly<Record<string, StateWords>>>>;

/**
 * @param state as a trace has it: `held.believing + held.renewing`. The first of several regions speaks for all.
 * @returns how the state of an actor shows; one without words, by its own name.
 */
export function wordsFor(words: Words, actor: string, state: string): StateWords {
  const [path = ''] = state.split(' + ', 1);
  return words[actor]?.[path] ?? { mark: 'other', word: spaced(path.slice(path.lastIndexOf('.') + 1)) };
}

/** @returns whether an actor holds something in this state, or may still hold it. */
export function mayHold({ mark }: StateWords): boolean {
  return mark === 'holds' || mark === 'doubtful';
}

/** `is half-open` → `half-open`, where it stands by itself. */
export function alone({ mark, word }: StateWords): StateWords {
  return { mark, word: word.replace(/^is /, '') };
}

/** `retryFailed` → `retry failed`. */
export function spaced(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}

/** How a machine's state shows: one colour and one weight, the same in every view. `other` is none of these. */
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
